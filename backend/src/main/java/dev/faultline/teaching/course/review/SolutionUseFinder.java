package dev.faultline.teaching.course.review;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.faultline.content.model.Exercise;
import dev.faultline.infrastructure.web.content.ContentSnapshotHolder;
import dev.faultline.learning.access.MilestoneChain;
import dev.faultline.learning.coursework.ItemKey;
import dev.faultline.learning.coursework.SolutionRevealTable;
import dev.faultline.learning.submission.SubmissionTable;
import dev.faultline.teaching.course.Assignment;
import dev.faultline.teaching.course.AssignmentTable;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.grade.AssignmentGrade;
import dev.faultline.teaching.course.grade.ItemAttempt;
import dev.faultline.teaching.course.grade.ItemGrade;
import dev.faultline.teaching.course.grade.RecordedAttempt;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds signs that a learner used a published solution: they revealed it on the site, or their
/// code matches it.
@Repository
final class SolutionUseFinder {

  /// The results of comparisons are cached, since the progress page requests them every few
  /// seconds.
  private final Cache<ComparisonKey, Optional<SourceSimilarity.Match>> matches =
      Caffeine.newBuilder().maximumSize(200_000).build();

  private final Cache<PublishedSolutions, SourceSimilarity> indexes =
      Caffeine.newBuilder().maximumSize(100).softValues().build();

  private final JdbcClient jdbc;
  private final SubmissionTable submissions;
  private final ContentSnapshotHolder content;
  private final AssignmentTable assignments;

  SolutionUseFinder(
      JdbcClient jdbc,
      SubmissionTable submissions,
      ContentSnapshotHolder content,
      AssignmentTable assignments) {
    this.jdbc = jdbc;
    this.submissions = submissions;
    this.content = content;
    this.assignments = assignments;
  }

  /// A learner's opening of the worked solution of one stage. Puzzles and cases have no stages.
  record StageReveal(String exercise, int stage, Instant at) {

    boolean isOf(ItemKey item) {
      return stage == SolutionRevealTable.NO_STAGE
          ? item.equals(ItemKey.puzzle(exercise)) || item.equals(ItemKey.caseStudy(exercise))
          : item.equals(ItemKey.exercise(exercise));
    }
  }

  /// @param submission one that counts, or that a check asks about
  record Copy(UUID submission, SourceSimilarity.Match match) {}

  /// @param isRevealed whether one of `reveals` came while work still counted
  record SolutionUse(List<StageReveal> reveals, boolean isRevealed, Optional<Copy> copy) {
    boolean isFlagged() {
      return isRevealed || copy.isPresent();
    }
  }

  private record ComparisonKey(UUID submission, int solutionsHash) {}

  /// The facts that decide which solutions were published, and which were allowed as starting code.
  ///
  /// @param closing the assignments that closed their solutions when the code was submitted
  private record Situation(String exercise, List<Assignment> closing) {}

  /// The worked solutions that `learner` has revealed, of all exercises, puzzles and cases.
  List<StageReveal> reveals(CourseMember learner) {
    return jdbc.sql(
            """
            select exercise, stage, created_at as at from solution_reveal where visitor = :account
            union select exercise, stage, created_at from recorded_reveal where member = :member
            order by 3
            """)
        .param("account", learner.activeAccount().orElse(null))
        .param("member", learner.id())
        .query(StageReveal.class)
        .list();
  }

  Search in(UUID course) {
    return new Search(assignments.of(course));
  }

  /// The comparisons of one request. Not thread-safe.
  final class Search {
    private final MilestoneChain chain = new MilestoneChain(content.current().catalogue());
    private final Map<Situation, Optional<PublishedSolutions>> published = new HashMap<>();
    private final List<Assignment> all;
    private int comparisons;

    private Search(List<Assignment> all) {
      this.all = all;
    }

    /// The signs for one item. It compares the submission that counts, and the passing one that an
    /// understanding check would ask about.
    SolutionUse of(AssignmentGrade grade, ItemGrade item, List<StageReveal> reveals) {
      List<StageReveal> own = reveals.stream().filter(it -> it.isOf(item.item().key())).toList();
      Stream<ItemAttempt> checked =
          item.assessed().stream()
              .map(RecordedAttempt::result)
              .filter(it -> it.submission().equals(item.passingSubmission()));
      return new SolutionUse(
          own,
          own.stream().anyMatch(it -> !it.at().isAfter(grade.closesAt())),
          Stream.concat(item.counted().stream(), checked)
              .distinct()
              .flatMap(it ->
                  it
                      .submission()
                      .flatMap(id -> copy(id, item.item().id(), it.receivedAt()))
                      .stream())
              .findFirst());
    }

    /// The published solution that `submission` matches, if any.
    Optional<Copy> copy(UUID submission, String exercise, Instant receivedAt) {
      Situation situation =
          new Situation(
              exercise, all.stream().filter(it -> closesSolutions(it, receivedAt)).toList());
      return published
          .computeIfAbsent(situation, this::solutions)
          .flatMap(it ->
              matches.get(
                  new ComparisonKey(submission, it.hashCode()),
                  _ -> {
                    comparisons++;
                    return compare(submission, it);
                  }))
          .map(it -> new Copy(submission, it));
    }

    /// How many results were not in the cache.
    int comparisons() {
      return comparisons;
    }

    private Optional<PublishedSolutions> solutions(Situation situation) {
      Predicate<Exercise> isClosed =
          exercise ->
              situation.closing().stream().anyMatch(it -> it.has(ItemKey.exercise(exercise.id())));
      return chain
          .catalogue()
          .exercise(situation.exercise())
          .map(it -> PublishedSolutions.of(it, chain, isClosed));
    }
  }

  /// Whether `assignment` hid its solutions at `time`. It ignores extensions, which may have been
  /// granted after the class had loaded a reference solution.
  private static boolean closesSolutions(Assignment assignment, Instant time) {
    return !time.isBefore(assignment.opensAt())
        && (assignment.isAssessed()
            ? !time.isAfter(assignment.latePolicy().closesAt(assignment.dueAt()))
            : assignment.withholds() && !time.isAfter(assignment.dueAt()));
  }

  @SuppressWarnings("ThreadPriorityCheck")
  private Optional<SourceSimilarity.Match> compare(UUID submission, PublishedSolutions solutions) {
    // Virtual threads are not preempted, and comparing a whole class takes seconds.
    Thread.yield();
    return submissions
        .find(submission)
        .flatMap(it -> indexes.get(solutions, SourceSimilarity::new).find(it.files()));
  }
}
