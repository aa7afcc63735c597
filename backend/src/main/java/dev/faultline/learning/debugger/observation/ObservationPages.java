package dev.faultline.learning.debugger.observation;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.faultline.content.model.Language;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.Submission;
import dev.faultline.infrastructure.visitor.ComputeLimiter;
import dev.faultline.infrastructure.visitor.Requester;
import dev.faultline.infrastructure.web.Page;
import dev.faultline.infrastructure.web.RequestRefusedException;
import dev.faultline.learning.access.ContentAccess;
import dev.faultline.learning.access.ContentAction;
import dev.faultline.learning.failingrun.FailingRunTable;
import dev.faultline.learning.failingrun.StoredFailingRun;
import dev.faultline.learning.submission.StoredSubmission;
import dev.faultline.learning.submission.SubmissionTable;
import dev.faultline.learning.submission.grading.GraderGateway;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// Serves the [Observation]s that the page of a failing verdict loads for the submission's owner.
/// They show the values of fields, so the debugger's access rules apply.
@RestController
final class ObservationPages {
  private static final int MAX_CACHED = 200;

  /// The id of a stored failing run: 32 hexadecimal digits.
  private static final String RUN_HASH = "[0-9a-f]{32}";

  /// A learner's values must not outlive a deleted account for long.
  private static final Duration TTL = Duration.ofHours(1);

  private final SubmissionTable submissions;
  private final FailingRunTable runs;
  private final GraderGateway grader;
  private final ComputeLimiter limiter;
  private final ContentAccess access;
  private final Cache<Key, List<Observation>> cache =
      Caffeine.newBuilder().maximumSize(MAX_CACHED).expireAfterWrite(TTL).build();

  private record Key(Submission submission, UUID owner, String run, Language language) {}

  ObservationPages(
      SubmissionTable submissions,
      FailingRunTable runs,
      GraderGateway grader,
      ComputeLimiter limiter,
      ContentAccess access) {
    this.submissions = submissions;
    this.runs = runs;
    this.grader = grader;
    this.limiter = limiter;
    this.access = access;
  }

  @GetMapping("/{language:zh|en}/submissions/{id}/observations")
  Page observations(
      Language language,
      @PathVariable UUID id,
      @RequestParam(defaultValue = "") String run,
      Requester requester,
      ServerWebExchange exchange) {
    StoredSubmission stored =
        submissions
            .find(id)
            .filter(it -> requester.id().equals(Optional.of(it.visitor())))
            .orElseThrow(RequestRefusedException::notFound);
    List<Observation> found;
    try {
      ExerciseSpec exercise =
          access.exercise(requester, stored.exercise(), ContentAction.INSPECT).spec();
      Key key =
          new Key(
              new Submission(exercise, stored.files(), Submission.Mode.RUN),
              stored.visitor(),
              run,
              language);
      found = exercise.isService() ? List.of() : cache.getIfPresent(key);
      if (found == null) {
        found = limiter.runInBackground(exchange, () -> observe(key));
      }
    } catch (RequestRefusedException _) {
      // The learner did not ask for them, so a busy server or a closed exercise shows no error.
      found = List.of();
    }
    return Page.fragment(
            "fragments/debugger",
            "observations",
            Map.of(
                "observations", found, "leading", Observation.leading(found), "run", run, "id", id))
        .header(HttpHeaders.CACHE_CONTROL, "no-store, private");
  }

  private List<Observation> observe(Key key) {
    StoredFailingRun run =
        Optional.of(key.run())
            .filter(it -> it.matches(RUN_HASH))
            .flatMap(runs::find)
            .orElseThrow(RequestRefusedException::notFound);
    List<Observation> found =
        RunObserver.observe(
            key.submission(),
            run,
            it -> grader.debug(key.submission(), it, key.owner()),
            key.language());
    if (!found.isEmpty()) {
      cache.put(key, found);
    }
    return found;
  }
}
