package dev.faultline.course.grade;

import dev.faultline.course.Assignment;
import dev.faultline.course.LearnerSchedule;
import dev.faultline.coursework.AssignmentState;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A learner's grade for one assignment.
public record AssignmentGrade(
    Assignment assignment,
    LearnerSchedule schedule,
    List<ItemGrade> items,
    Optional<GradeOverride> override) {

  public AssignmentGrade {
    items = List.copyOf(items);
  }

  /// A percentage with at most one decimal.
  public static String format(double percent) {
    return BigDecimal.valueOf(percent)
        .setScale(1, RoundingMode.HALF_UP)
        .stripTrailingZeros()
        .toPlainString();
  }

  /// The grade for a table's cell, with `*` if it is overridden and `…` if it is pending.
  public String summary() {
    return format(percent()) + (isOverridden() ? "*" : "") + (isPending() ? "…" : "");
  }

  /// The learner's own deadline, which includes an extension.
  public Instant dueAt() {
    return schedule.dueAt();
  }

  /// The last moment at which the learner's work counts.
  public Instant closesAt() {
    return schedule.closesAt();
  }

  /// Whether new work counts, apart from the limit on each item's attempts.
  public AssignmentState state(Instant now) {
    if (now.isBefore(assignment.opensAt())) {
      return AssignmentState.NOT_OPEN;
    }
    if (now.isAfter(closesAt())) {
      return now.isAfter(schedule.lateUntil()) ? AssignmentState.CLOSED : AssignmentState.TIME_UP;
    }
    if (schedule.awaitsStart()) {
      return AssignmentState.NOT_STARTED;
    }
    return now.isAfter(dueAt()) ? AssignmentState.LATE : AssignmentState.OPEN;
  }

  /// Whether it is assessed, and somebody in the class can still work on it.
  public boolean isUnderAssessment(Instant now) {
    return assignment.isAssessed() && !now.isAfter(schedule.endsAt());
  }

  /// Whether the learner may not see its items yet.
  public boolean hidesItems(Instant now) {
    return isUnderAssessment(now) && (now.isBefore(assignment.opensAt()) || schedule.awaitsStart());
  }

  /// Whether staff have set this grade, or that of one of its items.
  public boolean isOverridden() {
    return override.isPresent() || items.stream().anyMatch(it -> it.override().isPresent());
  }

  /// From 0 to 100, without the override.
  public double computedPercent() {
    return 100
        * items.stream().mapToDouble(ItemGrade::points).sum()
        / Math.max(1, assignment.points());
  }

  /// From 0 to 100.
  public double percent() {
    return override.map(GradeOverride::percent).orElseGet(this::computedPercent);
  }

  /// Whether a verdict or an extended check that is still to come can change it.
  public boolean isPending() {
    return override.isEmpty() && items.stream().anyMatch(ItemGrade::isPending);
  }
}
