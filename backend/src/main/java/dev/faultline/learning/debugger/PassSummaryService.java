package dev.faultline.learning.debugger;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.faultline.content.model.Exercise;
import dev.faultline.grader.DebugResult;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.infrastructure.web.RequestRefusedException;
import dev.faultline.learning.coursework.AssignmentRules;
import dev.faultline.learning.coursework.ItemKey;
import dev.faultline.learning.submission.StoredSubmission;
import dev.faultline.learning.submission.VerdictTable;
import dev.faultline.learning.submission.grading.GraderGateway;
import dev.faultline.runner.DebugRequest;
import dev.faultline.runner.RunTally.Count;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.stereotype.Service;

/// Repeats the visible runs of a passing submission and of the reference, to count their faults and
/// costs. It runs on request, so it adds nothing to the wait for a verdict.
@Service
final class PassSummaryService {

  private static final int MAX_CACHED = 200;

  /// The keys hold learners' sources, which must not outlive a deleted account for long.
  private static final Duration TTL = Duration.ofHours(1);

  private final GraderGateway grader;
  private final AssignmentRules rules;
  private final VerdictTable verdicts;
  private final Cache<Submission, Map<Count, Long>> cache =
      Caffeine.newBuilder().maximumSize(MAX_CACHED).expireAfterAccess(TTL).build();

  PassSummaryService(GraderGateway grader, AssignmentRules rules, VerdictTable verdicts) {
    this.grader = grader;
    this.rules = rules;
    this.verdicts = verdicts;
  }

  PassSummaryView of(Exercise exercise, StoredSubmission stored) {
    if (verdicts.latest(stored.id()).filter(it -> it.verdict() == Verdict.Kind.PASSED).isEmpty()) {
      throw RequestRefusedException.notFound();
    }
    Map<Count, Long> own =
        exercise.spec().isService() ? Map.of() : tally(exercise, stored.files(), stored.visitor());
    boolean compares =
        !own.isEmpty()
            && exercise.showsReference()
            && !rules.of(stored.visitor(), ItemKey.exercise(exercise.id())).hidesSolutions();
    // Runner processes are kept for each user. The reference runs under an id derived from the
    // exercise, so that it never shares a process with a learner's or another author's code.
    UUID author = UUID.nameUUIDFromBytes(exercise.id().getBytes(StandardCharsets.UTF_8));
    return PassSummaryView.of(
        own, compares ? tally(exercise, List.of(exercise.reference()), author) : Map.of());
  }

  /// Returns the totals of the visible runs of `files`, executed in the runner of `owner`. The map
  /// is empty, and is not cached, if the grader could not count them.
  private Map<Count, Long> tally(Exercise exercise, List<SourceFile> files, UUID owner) {
    Submission submission = new Submission(exercise.spec(), files, Submission.Mode.RUN);
    Map<Count, Long> known = cache.getIfPresent(submission);
    if (known != null) {
      return known;
    }
    if (!(grader.debug(submission, DebugRequest.TALLY, owner)
        instanceof DebugResult.Tallied(var totals))) {
      return Map.of();
    }
    cache.put(submission, totals);
    return totals;
  }
}
