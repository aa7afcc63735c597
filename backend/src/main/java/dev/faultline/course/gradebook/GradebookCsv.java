package dev.faultline.course.gradebook;

import dev.faultline.course.Assignment;
import dev.faultline.course.CourseMember;
import dev.faultline.course.grade.AssignmentGrade;
import dev.faultline.course.grade.LearnerGrades;
import dev.faultline.visitor.UserDataExportZip;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes a gradebook in the layouts that Moodle and Canvas import. No cell starts a formula.
final class GradebookCsv {

  private GradebookCsv() {}

  /// Percentages, for the learners whom Moodle can match.
  static String moodle(List<Assignment> assignments, List<LearnerGrades> rows, Instant now) {
    List<List<?>> table = new ArrayList<>();
    table.add(
        row(
            List.of("Email address", "ID number", "Full name"),
            Stream.concat(titles(assignments), Stream.of("Total"))));
    for (LearnerGrades it : MoodleCsvMatching.of(rows).included()) {
      CourseMember member = it.member();
      boolean isComplete = grades(it, assignments).allMatch(grade -> isKnown(grade, member));
      Stream<Object> grades =
          Stream.concat(
              grades(it, assignments).map(grade -> cell(grade, member, 100)),
              Stream.of(isComplete ? rounded(it.total(now)) : ""));
      // If the column that it matches by is empty, Moodle can grade the previous row's user.
      String email = member.hasEmail() ? member.email() : "none";
      table.add(row(List.of(email, member.rosterIds().studentId(), member.name()), grades));
    }
    return UserDataExportZip.csv(table);
  }

  /// Points. Canvas matches learners by one of the three ids; the email address stands in for an
  /// unknown login.
  static String canvas(List<Assignment> assignments, List<LearnerGrades> rows) {
    List<List<?>> table = new ArrayList<>();
    table.add(
        row(
            List.of("Student", "ID", "SIS User ID", "SIS Login ID", "Section"),
            titles(assignments)));
    table.add(
        row(
            List.of("    Points Possible", "", "", "", ""),
            assignments.stream().map(Assignment::points)));
    for (LearnerGrades it : rows) {
      CourseMember.RosterIds ids = it.member().rosterIds();
      // Canvas would take such a row for the maximum points.
      String name = it.member().name().replace("Points Possible", "Points_Possible");
      String login =
          ids.lmsLogin().isEmpty() && it.member().hasEmail() ? it.member().email() : ids.lmsLogin();
      table.add(
          row(
              List.of(name, ids.lmsId(), ids.studentId(), login, ids.section()),
              grades(it, assignments)
                  .map(grade -> cell(grade, it.member(), grade.assignment().points()))));
    }
    return UserDataExportZip.csv(table);
  }

  /// Both platforms identify a column by its title, so a repeated one is numbered.
  private static Stream<String> titles(List<Assignment> assignments) {
    Map<String, Integer> seen = new HashMap<>();
    List<String> titles = new ArrayList<>();
    for (Assignment it : assignments) {
      int count = seen.merge(it.title(), 1, Integer::sum);
      titles.add(count == 1 ? it.title() : it.title() + " #" + count);
    }
    return titles.stream();
  }

  private static Stream<AssignmentGrade> grades(LearnerGrades row, List<Assignment> assignments) {
    Set<UUID> wanted = assignments.stream().map(Assignment::id).collect(Collectors.toSet());
    return row.assignments().stream().filter(it -> wanted.contains(it.assignment().id()));
  }

  /// Empty if the grade is unknown, because a platform would record 0 as a real grade.
  private static Object cell(AssignmentGrade grade, CourseMember member, int outOf) {
    return isKnown(grade, member) ? rounded(grade.percent() * outOf / 100) : "";
  }

  private static boolean isKnown(AssignmentGrade grade, CourseMember member) {
    boolean awaitsVerdict =
        grade.items().stream().anyMatch(it -> it.isPending() && it.percent() == 0);
    return grade.override().isPresent()
        || ((!member.isUnclaimed() || grade.isOverridden()) && !awaitsVerdict);
  }

  private static BigDecimal rounded(double number) {
    return BigDecimal.valueOf(number).setScale(2, RoundingMode.HALF_UP);
  }

  private static List<?> row(List<String> first, Stream<?> rest) {
    return Stream.concat(first.stream(), rest).toList();
  }
}
