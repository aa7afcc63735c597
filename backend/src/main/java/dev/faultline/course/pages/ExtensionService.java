package dev.faultline.course.pages;

import dev.faultline.course.Assignment;
import dev.faultline.course.AssignmentTable;
import dev.faultline.course.Course;
import dev.faultline.course.CourseAccess;
import dev.faultline.course.CourseAuditLog;
import dev.faultline.course.CourseMember;
import dev.faultline.course.CourseMemberTable;
import dev.faultline.course.MemberAssignment;
import dev.faultline.course.MemberScope;
import dev.faultline.web.RequestRefusedException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Grants and removes extensions, and logs each.
@Service
final class ExtensionService {

  private final AssignmentTable assignments;
  private final CourseMemberTable members;
  private final CourseAuditLog audit;
  private final TransactionOperations transactions;
  private final Clock clock;

  ExtensionService(
      AssignmentTable assignments,
      CourseMemberTable members,
      CourseAuditLog audit,
      TransactionOperations transactions,
      Clock clock) {
    this.assignments = assignments;
    this.members = members;
    this.audit = audit;
    this.transactions = transactions;
    this.clock = clock;
  }

  CourseMember learner(UUID course, @Nullable String id) {
    return members.of(course).stream()
        .filter(it -> it.id().toString().equals(id))
        .findFirst()
        .orElseThrow(RequestRefusedException::notFound);
  }

  /// Gives `learner` a later deadline and more time on the timer. An empty value removes either.
  void extend(
      CourseAccess.Membership teacher,
      Assignment assignment,
      CourseMember learner,
      String due,
      @Nullable String extraMinutes) {
    int minutes =
        CourseFields.number("extraMinutes", extraMinutes, 0, AssignmentParser.MAX_MINUTES);
    Course course = teacher.course();
    Optional<Instant> dueAt =
        due.isBlank()
            ? Optional.empty()
            : Optional.of(CourseFields.deadline("due", due, course.zone()));
    if (dueAt.isPresent()
        && (dueAt.get().isBefore(assignment.dueAt())
            || (minutes == 0 && dueAt.get().equals(assignment.dueAt())))) {
      throw RequestRefusedException.field(
          "due", "extension-early", course.format(dueAt.get()), course.format(assignment.dueAt()));
    }
    transactions.executeWithoutResult(_ -> {
      if (clock
          .instant()
          .isAfter(
              assignments.schedule(MemberScope.only(learner)).of(learner, assignment).endsAt())) {
        assignments.keepResultsReleased(assignment.id());
      }
      MemberAssignment cell = new MemberAssignment(learner.id(), assignment.id());
      assignments.setExtension(cell, dueAt);
      assignments.setExtraMinutes(cell, dueAt.isPresent() ? minutes : 0);
      if (dueAt.isPresent() && minutes > 0) {
        audit.append(
            teacher.member(),
            Optional.of(learner.id()),
            "extra-minutes",
            List.of(assignment.title(), String.valueOf(minutes)));
      }
      audit.append(
          teacher.member(),
          Optional.of(learner.id()),
          dueAt.isPresent() ? "extension-set" : "extension-removed",
          List.of(assignment.title(), dueAt.map(course::format).orElse("")));
    });
  }
}
