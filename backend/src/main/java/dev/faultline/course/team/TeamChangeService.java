package dev.faultline.course.team;

import dev.faultline.account.SecretTokens;
import dev.faultline.course.Assignment;
import dev.faultline.course.CourseMember;
import dev.faultline.course.grade.AssignmentGrade;
import dev.faultline.course.grade.GradeService;
import dev.faultline.course.grade.ItemAttempt;
import dev.faultline.course.grade.ItemGrade;
import dev.faultline.course.grade.LearnerGrades;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Previews and applies an instructor's changes of teams, also after closing. A preview makes the
/// change and rolls it back, so it shows exactly what applying does.
@Service
record TeamChangeService(
    TeamService service,
    TeamMover mover,
    TeamUndoService undos,
    GradeService grades,
    TransactionOperations transactions) {

  /// Above this, computing the whole gradebook is faster than computing each learner's grades.
  private static final int FEW_LEARNERS = 12;

  /// A learner whose grade, attempts or closing time a change alters.
  record GradeEffect(CourseMember learner, AssignmentGrade before, AssignmentGrade after) {
    public String mark(AssignmentGrade grade) {
      return grade.isNotDue() && !grade.waitsForStaff() ? "0" : grade.summary();
    }

    public int attempts(AssignmentGrade grade) {
      return grade.items().stream().mapToInt(ItemGrade::attemptsUsed).sum();
    }

    /// A withheld result has no score yet, so the attempts that count are compared too.
    List<?> values(AssignmentGrade grade) {
      return List.of(
          learner.id(),
          grade.summary(),
          attempts(grade),
          grade.closesAt(),
          grade.items().stream().map(it -> it.counted().map(ItemAttempt::receivedAt)).toList());
    }
  }

  record TeamPreview(List<TeamMove> moves, List<GradeEffect> effects) {
    /// Identifies the outcome, so that only what the instructor saw is applied.
    public String digest() {
      return SecretTokens.hash(
          moves.stream().map(it -> List.of(it.cell(), it.oldTeam(), it.newTeam())).toList()
              + " "
              + effects.stream().map(it -> it.values(it.after())).toList());
    }
  }

  /// Runs `change`, and keeps it only if its outcome has the digest `confirmed`.
  TeamPreview run(UUID course, @Nullable String confirmed, Supplier<List<TeamMove>> change) {
    // Submissions wait for the lock, so this is computed outside it.
    List<LearnerGrades> before = grades.gradebook(course);
    return Objects.requireNonNull(
        transactions.execute(transaction -> {
          mover.teams().lockAll(course);
          List<TeamMove> moves = change.get();
          Set<UUID> concerned =
              moves.stream().map(it -> it.cell().member()).collect(Collectors.toSet());
          TeamPreview preview =
              new TeamPreview(
                  moves.stream().filter(TeamMove::hasMoved).toList(),
                  effects(
                      course,
                      before.stream().filter(it -> concerned.contains(it.member().id())).toList()));
          if (!preview.digest().equals(confirmed)) {
            transaction.setRollbackOnly();
          }
          return preview;
        }));
  }

  List<TeamMove> undo(CourseMember actor, long change) {
    return undos.undo(actor, service.assignments().of(actor.course()), change);
  }

  /// The team of each of `learners` in `source`, or "" for none.
  Map<CourseMember, String> teamsOf(Assignment source, List<CourseMember> learners) {
    Map<UUID, String> names = new HashMap<>();
    mover
        .teams()
        .of(source.id())
        .forEach(team -> team.members().forEach(it -> names.put(it, team.name())));
    Map<CourseMember, String> wanted = new LinkedHashMap<>();
    learners.forEach(it -> wanted.put(it, names.getOrDefault(it.id(), "")));
    return wanted;
  }

  /// Lets `assignments` share teams with `source` from now on.
  void link(CourseMember actor, List<Assignment> assignments, Assignment source) {
    Set<UUID> all = new HashSet<>(mover.teams().sharing(source.id()));
    all.add(source.id());
    for (Assignment it : assignments) {
      if (all.add(it.id())) {
        mover
            .audit()
            .append(actor, Optional.empty(), "teams-shared", List.of(it.title(), source.title()));
      }
    }
    mover.teams().link(all);
  }

  /// Compares all assignments, since free late days can move between them.
  private List<GradeEffect> effects(UUID course, List<LearnerGrades> before) {
    Map<UUID, LearnerGrades> after = new HashMap<>();
    if (before.size() > FEW_LEARNERS) {
      grades.gradebook(course).forEach(it -> after.put(it.member().id(), it));
    }
    List<GradeEffect> effects = new ArrayList<>();
    for (LearnerGrades row : before) {
      LearnerGrades changed =
          after.computeIfAbsent(row.member().id(), _ -> grades.of(row.member()));
      for (AssignmentGrade old : row.assignments()) {
        changed
            .find(old.assignment().id())
            .map(it -> new GradeEffect(row.member(), old, it))
            .filter(it -> !it.values(old).equals(it.values(it.after())))
            .ifPresent(effects::add);
      }
    }
    return effects;
  }
}
