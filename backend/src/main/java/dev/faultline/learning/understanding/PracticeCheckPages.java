package dev.faultline.learning.understanding;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.infrastructure.visitor.ComputeLimiter;
import dev.faultline.infrastructure.visitor.Requester;
import dev.faultline.infrastructure.web.Page;
import dev.faultline.infrastructure.web.RequestRefusedException;
import dev.faultline.learning.access.ContentAccess;
import dev.faultline.learning.access.ContentAction;
import dev.faultline.learning.debugger.DebuggerForm;
import dev.faultline.learning.submission.StoredSubmission;
import dev.faultline.learning.submission.SubmissionLookup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Understanding checks as practice, for the owner of a passing submission. The URL determines the
/// questions, so any node can generate them again.
///
/// A check is a set of multiple-choice questions about the learner's own code. Each *round* has new
/// questions, and the *key* is the right answers.
@RestController
final class PracticeCheckPages {
  private static final String PATH = "/{language:zh|en}/submissions/{id}/check/{round}";
  private static final int MAX_ROUND = 9_999;
  private static final int MAX_CACHED = 100;

  /// The checks hold learners' sources, which must not outlive a deleted account for long.
  private static final Duration TTL = Duration.ofHours(1);

  private final SubmissionLookup submissions;
  private final UnderstandingCheckService checks;
  private final ComputeLimiter limiter;
  private final ContentAccess access;
  private final PractisedQuestionTable practised;
  private final Cache<List<Object>, UnderstandingCheck> cache =
      Caffeine.newBuilder().maximumSize(MAX_CACHED).expireAfterAccess(TTL).build();

  private record Practice(
      Exercise exercise, StoredSubmission submission, int round, UnderstandingCheck check) {
    String url(Language language) {
      return "/" + language.code() + "/submissions/" + submission.id() + "/check/";
    }

    /// A hash of the questions, which detects that they have changed since the form was shown. It
    /// does not depend on the right answers, so it cannot reveal them.
    String version() {
      return Integer.toHexString(
          check.questions().stream()
              .map(it -> List.of(it.situation(), it.options()))
              .toList()
              .toString()
              .hashCode());
    }
  }

  PracticeCheckPages(
      SubmissionLookup submissions,
      UnderstandingCheckService checks,
      ComputeLimiter limiter,
      ContentAccess access,
      PractisedQuestionTable practised) {
    this.practised = practised;
    this.submissions = submissions;
    this.checks = checks;
    this.limiter = limiter;
    this.access = access;
  }

  /// Shows the questions, or reviews the answers in the query, which then has a `version`.
  @GetMapping(PATH)
  Page show(
      Language language,
      @PathVariable UUID id,
      @PathVariable int round,
      @RequestParam Map<String, String> form,
      Requester requester) {
    Practice practice = open(id, round, requester);
    UnderstandingCheck check = practice.check();
    Exercise exercise = practice.exercise();
    boolean isAnswered = form.containsKey("version");
    if (isAnswered && !practice.version().equals(form.get("version"))) {
      throw RequestRefusedException.of(HttpStatus.CONFLICT, "understanding-changed");
    }
    List<Integer> answers = check.answers(form);
    String debugUrl =
        exercise.spec().reveal() == ExerciseSpec.Reveal.TRACE
            ? practice.url(language) + round + "/debug"
            : null;
    return Page.form(
            "understanding",
            Map.of(
                "view",
                isAnswered
                    ? UnderstandingCheckView.review(check, answers, language, debugUrl)
                    : UnderstandingCheckView.asking(check, List.of(), language),
                "score",
                check.score(answers),
                "complete",
                check.isComplete(),
                "version",
                practice.version(),
                "submissionId",
                id,
                "nextUrl",
                practice.url(language) + (round % MAX_ROUND + 1)))
        .title(exercise.title().in(language))
        .header(HttpHeaders.CACHE_CONTROL, "no-store, private");
  }

  @PostMapping(PATH + "/debug/{question}")
  Page debug(
      Language language,
      @PathVariable UUID id,
      @PathVariable int round,
      @PathVariable int question,
      @ModelAttribute DebuggerForm form,
      Requester requester) {
    Practice practice = open(id, round, requester);
    return limiter.run(
        requester.exchange(),
        () ->
            checks.debug(
                practice.exercise().spec(),
                practice.check(),
                question,
                form,
                practice.submission().visitor(),
                language));
  }

  /// Checks the requester's access, and returns the check for `round`. A newly generated check is
  /// cached, and its questions are recorded as seen by the learner.
  private Practice open(UUID id, int round, Requester requester) {
    StoredSubmission submission =
        submissions
            .find(id)
            .filter(it -> requester.id().equals(Optional.of(it.visitor())))
            .filter(_ -> 1 <= round && round <= MAX_ROUND)
            .orElseThrow(RequestRefusedException::notFound);
    Exercise exercise = access.exercise(requester, submission.exercise(), ContentAction.INSPECT);
    access.requirePracticeChecks(requester, exercise);
    if (submission.mode() != Submission.Mode.SUBMIT
        || submissions.verdict(id).filter(it -> it.verdict() == Verdict.Kind.PASSED).isEmpty()) {
      throw RequestRefusedException.of(HttpStatus.CONFLICT, "understanding-unpassed");
    }
    List<Object> key = List.of(id, round, exercise.spec().version());
    UnderstandingCheck check = cache.getIfPresent(key);
    if (check == null) {
      long seed = id.getLeastSignificantBits() + round;
      check =
          limiter.run(
              requester.exchange(),
              () -> checks.generate(exercise, submission, seed, List.of(), submission.visitor()));
      practised.add(submission.visitor(), exercise.id(), check);
      cache.put(key, check);
    }
    return new Practice(exercise, submission, round, check);
  }
}
