package dev.faultline.course.roster;

import dev.faultline.course.CourseAuditLog;
import dev.faultline.course.CourseMember;
import dev.faultline.course.CourseMemberTable;
import dev.faultline.web.RequestRefusedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Changes a course's members, and records each change.
@Service
final class RosterService {

  private final CourseMemberTable members;
  private final CourseAuditLog audit;
  private final TransactionOperations transactions;

  record RosterImport(int added, int updated, List<RosterParser.SkippedRow> skipped) {}

  RosterService(
      CourseMemberTable members, CourseAuditLog audit, TransactionOperations transactions) {
    this.members = members;
    this.audit = audit;
    this.transactions = transactions;
  }

  /// Adds the file's learners, and updates those who are already members. It removes nobody. A new
  /// entry gets its account when that person opens the join link, so an import reveals nothing
  /// about accounts and gives access to nobody's work.
  RosterImport importFile(CourseMember teacher, byte[] file) {
    RosterParser.ParsedRoster roster = RosterParser.parse(SpreadsheetReader.read(file));
    Map<String, CourseMember> known =
        members.of(teacher.course()).stream()
            .collect(Collectors.toMap(CourseMember::email, it -> it));
    int added =
        (int) roster.entries().stream().filter(it -> !known.containsKey(it.email())).count();
    if (known.size() + added > SpreadsheetReader.MAX_ROWS) {
      throw RequestRefusedException.field("file", "roster-size", SpreadsheetReader.MAX_ROWS);
    }
    int updated = roster.entries().size() - added;
    transactions.executeWithoutResult(_ -> {
      for (RosterParser.RosterEntry entry : roster.entries()) {
        CourseMember old = known.get(entry.email());
        if (old == null) {
          members.insert(
              CourseMember.unclaimed(
                  teacher.course(),
                  CourseMember.CourseRole.LEARNER,
                  entry.email(),
                  entry.name(),
                  entry.ids()));
        } else {
          members.update(
              old.id(),
              entry.name().equals(entry.email()) ? old.name() : entry.name(),
              entry.ids().or(old.rosterIds()));
        }
      }
      audit.append(
          teacher,
          Optional.empty(),
          "roster-imported",
          List.of(String.valueOf(added), String.valueOf(updated)));
    });
    return new RosterImport(added, updated, roster.skipped());
  }
}
