package dev.faultline.course;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A course's assignments with its learners' extensions, timers and frozen items.
public final class CourseSchedule {

  private final List<Assignment> assignments;
  private final Map<MemberAssignment, Instant> extensions;
  private final Map<MemberAssignment, AssignmentTimer> timers;
  private final Map<MemberItem, Instant> frozen;
  private final Set<UUID> released;
  private final Map<UUID, Instant> ends = new HashMap<>();

  record AssignmentTimer(Optional<Instant> startedAt, int extraMinutes) {
    static final AssignmentTimer NONE = new AssignmentTimer(Optional.empty(), 0);
  }

  CourseSchedule(
      List<Assignment> assignments,
      Map<MemberAssignment, Instant> extensions,
      Map<MemberAssignment, AssignmentTimer> timers,
      Map<MemberItem, Instant> frozen,
      Set<UUID> released) {
    this.assignments = assignments;
    this.extensions = extensions;
    this.timers = timers;
    this.frozen = frozen;
    this.released = released;
    Map<UUID, Instant> latest = new HashMap<>();
    extensions.forEach((cell, due) -> latest.merge(cell.assignment(), due, CourseSchedule::later));
    assignments.forEach(
        it -> ends.put(it.id(), it.latePolicy().closesAt(later(it.dueAt(), latest.get(it.id())))));
  }

  /// By due date.
  public List<Assignment> assignments() {
    return assignments;
  }

  public LearnerSchedule of(CourseMember learner, Assignment assignment) {
    MemberAssignment cell = new MemberAssignment(learner.id(), assignment.id());
    // An extension never shortens the time, even if the course's deadline was moved past it.
    Instant dueAt = later(assignment.dueAt(), extensions.get(cell));
    Instant lateUntil = assignment.latePolicy().closesAt(dueAt);
    AssignmentTimer timer = timers.getOrDefault(cell, AssignmentTimer.NONE);
    int minutes = assignment.limits().minutes();
    Instant endsAt = later(lateUntil, ends.get(assignment.id()));
    return new LearnerSchedule(
        dueAt,
        lateUntil,
        endsAt,
        released.contains(assignment.id()) ? lateUntil : endsAt,
        minutes == 0 ? 0 : minutes + timer.extraMinutes(),
        timer.startedAt());
  }

  /// Whether the learner's account gained work on the item after `closesAt`. Then only recorded
  /// attempts count, until an extension moves that time.
  public boolean isFrozen(MemberItem cell, Instant closesAt) {
    return frozen.getOrDefault(cell, closesAt).isAfter(closesAt);
  }

  private static Instant later(Instant time, @Nullable Instant other) {
    return other != null && other.isAfter(time) ? other : time;
  }
}
