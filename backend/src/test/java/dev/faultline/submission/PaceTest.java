package dev.faultline.submission;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;

class PaceTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Status RED = status(Status.State.RUNNING, Status.Step.FAILED, 5);
  private static final Status LATER = status(Status.State.RUNNING, Status.Step.FAILED, 6);
  private static final Status DONE = status(Status.State.DONE, Status.Step.FAILED, 6);

  private final Sinks.Many<Status> statuses = Sinks.many().replay().latest();

  @Test
  void firstRedAndVerdictComeAtOnceWithNothingInTheirWay() {
    StepVerifier.withVirtualTime(() -> Pace.of(statuses.asFlux()))
        .then(() -> tell(running(1), running(2), running(3), RED))
        .expectNext(running(1), RED)
        .then(() -> tell(LATER, DONE))
        .expectNext(DONE)
        .then(() -> statuses.tryEmitComplete().orThrow())
        .expectComplete()
        .verify(PATIENCE);
  }

  @Test
  void latestStatusComesThoughNothingFollowsIt() {
    StepVerifier.withVirtualTime(() -> Pace.of(statuses.asFlux()))
        .then(() -> tell(running(1), running(2), running(3)))
        .expectNext(running(1))
        .expectNoEvent(Pace.BETWEEN)
        .expectNext(running(3))
        .thenCancel()
        .verify(PATIENCE);
  }

  @Test
  void whoComesAfterTheEndGetsTheVerdict() {
    StepVerifier.create(Pace.of(Flux.just(DONE)))
        .expectNext(DONE)
        .expectComplete()
        .verify(PATIENCE);
  }

  @Test
  void slowListenerMissesNeitherRedNorVerdict() {
    StepVerifier.withVirtualTime(() -> Pace.of(statuses.asFlux().onBackpressureLatest()), 1)
        .then(() -> tell(running(1), running(2), RED, LATER, DONE))
        .then(() -> statuses.tryEmitComplete().orThrow())
        .expectNext(running(1))
        .thenRequest(5)
        .expectNext(RED, DONE)
        .expectComplete()
        .verify(PATIENCE);
  }

  private void tell(Status... all) {
    Stream.of(all).forEach(status -> statuses.tryEmitNext(status).orThrow());
  }

  private static Status running(int done) {
    return status(Status.State.RUNNING, Status.Step.RUNNING, done);
  }

  private static Status status(Status.State state, Status.Step step, int done) {
    return new Status(state, List.of(new Status.Family("calm", step, done, 9, false, null)), null);
  }
}
