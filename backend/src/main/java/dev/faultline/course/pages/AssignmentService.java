package dev.faultline.course.pages;

import dev.faultline.course.Assignment;
import dev.faultline.course.AssignmentItem;
import dev.faultline.course.AssignmentTable;
import dev.faultline.course.Course;
import dev.faultline.course.CourseAccess;
import dev.faultline.course.CourseAuditLog;
import dev.faultline.course.CourseMember;
import dev.faultline.course.ItemCatalogue;
import dev.faultline.course.LatePolicy;
import dev.faultline.course.MemberAssignment;
import dev.faultline.coursework.ItemKind;
import dev.faultline.web.RequestRefusedException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Validates and stores assignments and extensions, and records each change.
@Service
final class AssignmentService {

  private static final int MAX_ASSIGNMENTS = 200;
  private static final int MAX_ITEMS = 100;
  private static final int MAX_POINTS = 1000;
  private static final int MAX_LATE_DAYS = 365;

  private final AssignmentTable assignments;
  private final ItemCatalogue catalogue;
  private final CourseAuditLog audit;
  private final TransactionOperations transactions;
  private final Clock clock;

  AssignmentService(
      AssignmentTable assignments,
      ItemCatalogue catalogue,
      CourseAuditLog audit,
      TransactionOperations transactions,
      Clock clock) {
    this.assignments = assignments;
    this.catalogue = catalogue;
    this.audit = audit;
    this.transactions = transactions;
    this.clock = clock;
  }

  static int standardPoints(ItemKind kind) {
    return switch (kind) {
      case EXERCISE -> 10;
      case PUZZLE -> 3;
      case QUIZ -> 1;
    };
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
    Assignment it = parse(course, existing, form);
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
    });
    return it;
  }

  void delete(CourseAccess.Membership teacher, Assignment assignment) {
    transactions.executeWithoutResult(_ -> {
      assignments.delete(assignment.id());
      audit.append(
          teacher.member(), Optional.empty(), "assignment-deleted", List.of(assignment.title()));
    });
  }

  /// Gives `learner` a later deadline, or removes it if `due` is empty.
  void extend(
      CourseAccess.Membership teacher, Assignment assignment, CourseMember learner, String due) {
    Course course = teacher.course();
    Optional<Instant> dueAt =
        due.isBlank()
            ? Optional.empty()
            : Optional.of(CourseFields.deadline("due", due, course.zone()));
    if (dueAt.isPresent() && !dueAt.get().isAfter(assignment.dueAt())) {
      throw RequestRefusedException.field(
          "due", "extension-early", course.format(dueAt.get()), course.format(assignment.dueAt()));
    }
    transactions.executeWithoutResult(_ -> {
      assignments.setExtension(new MemberAssignment(learner.id(), assignment.id()), dueAt);
      audit.append(
          teacher.member(),
          Optional.of(learner.id()),
          dueAt.isPresent() ? "extension-set" : "extension-removed",
          List.of(assignment.title(), dueAt.map(course::format).orElse("")));
    });
  }

  private Assignment parse(Course course, Optional<Assignment> existing, AssignmentForm form) {
    String title = CourseFields.title(form.title());
    Instant opensAt =
        form.opens() == null || form.opens().isBlank()
            ? clock.instant().truncatedTo(ChronoUnit.MINUTES)
            : CourseFields.start("opens", form.opens(), course.zone());
    Instant dueAt = CourseFields.deadline("due", form.due(), course.zone());
    if (dueAt.isBefore(opensAt)) {
      throw RequestRefusedException.field(
          "due", "due-before-opening", course.format(dueAt), course.format(opensAt));
    }
    return new Assignment(
        existing.map(Assignment::id).orElseGet(UUID::randomUUID),
        course.id(),
        title,
        opensAt,
        dueAt,
        new LatePolicy(
            CourseFields.number("lateDays", form.lateDays(), 0, MAX_LATE_DAYS),
            CourseFields.number("latePercent", form.latePercent(), 0, 100),
            // An edit that keeps the deadline must not move the late days.
            existing
                .filter(it -> it.dueAt().equals(dueAt))
                .map(it -> it.latePolicy().zone())
                .orElse(course.zone())),
        CourseFields.number("weight", form.weight(), 1, MAX_POINTS),
        Boolean.TRUE.equals(form.withholds()),
        items(course, form.chosen(), existing.map(Assignment::items).orElse(List.of())),
        Optional.empty());
  }

  /// @param before may stay, even if they have been removed from the site
  private List<AssignmentItem> items(
      Course course, List<AssignmentForm.AssignmentItemForm> chosen, List<AssignmentItem> before) {
    if (chosen.isEmpty() || chosen.size() > MAX_ITEMS) {
      throw RequestRefusedException.field("items", "assignment-items", chosen.size(), MAX_ITEMS);
    }
    Map<String, AssignmentItem> items = new LinkedHashMap<>();
    for (AssignmentForm.AssignmentItemForm typed : chosen) {
      AssignmentItem item = item(typed);
      if (!catalogue.isAssignable(item, course.id())
          && before.stream()
              .noneMatch(it -> it.kind() == item.kind() && it.id().equals(item.id()))) {
        throw RequestRefusedException.field(
            "items",
            "assignment-item",
            RequestRefusedException.shown(item.id()),
            item.kind().name().toLowerCase(Locale.ROOT));
      }
      items.put(item.kind() + item.id(), item);
    }
    if (items.values().stream().allMatch(it -> it.points() == 0)) {
      throw RequestRefusedException.field("items", "assignment-points");
    }
    return List.copyOf(items.values());
  }

  private static AssignmentItem item(AssignmentForm.@Nullable AssignmentItemForm typed) {
    if (typed == null) {
      throw RequestRefusedException.field("items", "malformed");
    }
    String name = Objects.requireNonNullElse(typed.kind(), "exercise");
    ItemKind kind =
        Stream.of(ItemKind.values())
            .filter(it -> it.name().equalsIgnoreCase(name))
            .findFirst()
            .orElseThrow(() ->
                RequestRefusedException.choice(
                    "kind", name, List.of("exercise", "puzzle", "quiz")));
    return new AssignmentItem(
        kind,
        Objects.requireNonNullElse(typed.id(), ""),
        CourseFields.number("points", typed.points(), standardPoints(kind), MAX_POINTS));
  }
}
