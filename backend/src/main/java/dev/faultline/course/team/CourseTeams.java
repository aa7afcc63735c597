package dev.faultline.course.team;

import dev.faultline.course.Assignment;
import dev.faultline.course.AssignmentTable;
import dev.faultline.course.CourseMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// What the course's other pages need to know or do about teams.
@Service
public final class CourseTeams {
  private final TeamChangeService changes;
  private final TeamViewFactory views;
  private final TeamMover mover;
  private final AssignmentTable assignments;
  private final TransactionOperations transactions;

  CourseTeams(
      TeamChangeService changes,
      TeamViewFactory views,
      TeamMover mover,
      AssignmentTable assignments,
      TransactionOperations transactions) {
    this.changes = changes;
    this.views = views;
    this.mover = mover;
    this.assignments = assignments;
    this.transactions = transactions;
  }

  /// Adds to the model of the course's front page the assignments in which a learner has a team, or
  /// whose teams staff should look at.
  public Map<String, Object> withTeams(CourseMember viewer, Map<String, Object> model) {
    if (viewer.isStaff()) {
      model.put("teamsToReview", mover.history().needingReview(viewer.course()));
      model.put(
          "withoutTeams",
          assignments.of(viewer.course()).stream()
              .filter(it -> it.hasTeams() && mover.teams().of(it.id()).isEmpty())
              .toList());
    } else {
      model.put("withTeam", mover.teams().assignmentsOf(viewer.id()));
    }
    return model;
  }

  /// The assignment with teams that has this id.
  public Optional<Assignment> source(UUID course, @Nullable String id) {
    return assignments.of(course).stream()
        .filter(it -> it.hasTeams() && it.id().toString().equals(id))
        .findFirst();
  }

  /// Creates an assignment that shares the teams of `source`. It has no grades to preview.
  public void createSharing(CourseMember actor, Assignment source, Supplier<Assignment> creation) {
    transactions.executeWithoutResult(_ -> {
      mover.teams().lockAll(source.course());
      Assignment created = creation.get();
      if (created.hasTeams()) {
        changes.link(actor, List.of(created), source);
        mover.move(
            actor, List.of(created), changes.teamsOf(source, views.learners(source.course())));
      }
    });
  }
}
