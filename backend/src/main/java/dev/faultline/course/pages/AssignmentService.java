package dev.faultline.course.pages;

import dev.faultline.course.Assignment;
import dev.faultline.course.AssignmentTable;
import dev.faultline.course.Course;
import dev.faultline.course.CourseAccess;
import dev.faultline.course.CourseAuditLog;
import dev.faultline.course.CourseMember;
import dev.faultline.course.MemberAssignment;
import dev.faultline.course.MemberScope;
import dev.faultline.course.RetainedWorkPurger;
import dev.faultline.web.RequestRefusedException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Stores assignments and extensions, and records each change.
@Service
final class AssignmentService {

  private static final int MAX_ASSIGNMENTS = 200;

  private final AssignmentTable assignments;
  private final CourseAuditLog audit;
  private final TransactionOperations transactions;
  private final AssignmentParser parser;
  private final RetainedWorkPurger purger;

  AssignmentService(
      AssignmentTable assignments,
      CourseAuditLog audit,
      TransactionOperations transactions,
      AssignmentParser parser,
      RetainedWorkPurger purger) {
    this.assignments = assignments;
    this.audit = audit;
    this.transactions = transactions;
    this.parser = parser;
    this.purger = purger;
  }

  Assignment find(Course course, UUID id) {
    return assignments.find(course.id(), id).orElseThrow(RequestRefusedException::notFound);
  }

  /// Replaces `existing`, or creates an assignment.
  Assignment save(
      CourseAccess.Membership teacher, Optional<Assignment> existing, AssignmentForm form) {
    Course course = teacher.course();
    if (existing.isEmpty() && assignments.of(course.id()).size() >= MAX_ASSIGNMENTS) {
      throw RequestRefusedException.of(
          HttpStatus.CONFLICT, "too-many-assignments", MAX_ASSIGNMENTS);
    }
    Assignment it = parser.parse(course, existing, form);
    List<String> details =
        List.of(
            it.title(),
            course.format(it.dueAt()),
            String.valueOf(it.latePolicy().days()),
            String.valueOf(it.latePolicy().percentPerDay()),
            String.valueOf(it.weight()),
            String.valueOf(it.items().size()),
            String.valueOf(it.points()));
    transactions.executeWithoutResult(_ -> {
      assignments.save(it);
      audit.append(teacher.member(), Optional.empty(), "assignment-saved", details);
      if (!it.assessment().equals(existing.flatMap(Assignment::assessment))) {
        audit.append(
            teacher.member(),
            Optional.empty(),
            it.isAssessed() ? "made-assessed" : "made-practice",
            List.of(
                it.title(),
                String.valueOf(it.limits().attempts()),
                String.valueOf(it.limits().minutes())));
      }
    });
    return it;
  }

  void delete(CourseAccess.Membership teacher, Assignment assignment) {
    transactions.executeWithoutResult(_ -> {
      purger.after(
          MemberScope.allOf(assignment.course()), () -> assignments.delete(assignment.id()));
      audit.append(
          teacher.member(), Optional.empty(), "assignment-deleted", List.of(assignment.title()));
    });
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
