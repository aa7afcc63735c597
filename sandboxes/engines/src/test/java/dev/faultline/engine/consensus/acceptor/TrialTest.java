package dev.faultline.engine.consensus.acceptor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.engine.consensus.api.Accept;
import dev.faultline.engine.consensus.api.Acceptor;
import dev.faultline.engine.consensus.api.Prepare;
import dev.faultline.engine.consensus.api.Promise;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.trial.LocalStrategy;
import dev.faultline.sim.trial.Trial;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TrialTest {

  /// Promises every ballot.
  private static class AlwaysPromises implements Acceptor {
    @Override
    public void start(Context context) {}

    @Override
    public void onPrepare(NodeId proposer, Prepare prepare, Context context) {
      context.send(proposer, new Promise(prepare.ballot(), Optional.empty()));
    }

    @Override
    public void onAccept(NodeId proposer, Accept accept, Context context) {}
  }

  @Test
  void correctStrategyPasses() {
    assertThat(trial("crash-at-io").failure(PlainAcceptor::new, Locale.ENGLISH)).isEmpty();
  }

  @Test
  void failureNamesViolationAndEndsAtItsStep() {
    Trial.Failure failure = failure(AlwaysPromises::new, Locale.ENGLISH);

    assertThat(failure.says())
        .containsPattern(
            "^Broken promise: Acceptor \\d promised ballot .* higher ballot .*\\.\nViolated rule: After promising ");
    assertThat(failure.steps()).hasSizeGreaterThan(5);
    assertThat(failure.steps().getLast())
        .containsPattern("Acceptor \\d → Proposer \\d: Promise .* {2}<--$");
    assertThat(failure.steps().subList(0, failure.steps().size() - 1))
        .noneMatch(step -> step.endsWith("<--"));
  }

  @Test
  void eachNodeHasItsOwnStaticFieldsInADownloadedProject() {
    Strategy strategy = LocalStrategy.of(CountingAcceptor.class, CountingAcceptor::new);

    assertThat(trial("crash-at-io").failure(strategy, Locale.ENGLISH)).isEmpty();
  }

  @Test
  void failureIsLocalized() {
    assertThat(failure(AlwaysPromises::new, Locale.SIMPLIFIED_CHINESE).says()).contains("承诺了编号");
  }

  @Test
  void failureIsDeterministic() {
    assertThat(failure(AlwaysPromises::new, Locale.ENGLISH))
        .isEqualTo(failure(AlwaysPromises::new, Locale.ENGLISH));
  }

  @Test
  void strategyExceptionIsReportedWithSteps() {
    Strategy throwing =
        () ->
            new AlwaysPromises() {
              @Override
              public void onPrepare(NodeId proposer, Prepare prepare, Context context) {
                throw new IllegalStateException("mine");
              }
            };

    Trial.Failure failure = failure(throwing, Locale.ENGLISH);

    assertThat(failure.says()).contains("IllegalStateException");
    assertThat(failure.steps()).isNotEmpty();
  }

  @Test
  void longRunOmitsEarlySteps() {
    Strategy silent =
        () ->
            new AlwaysPromises() {
              @Override
              public void onPrepare(NodeId proposer, Prepare prepare, Context context) {}
            };

    List<String> steps = failure(silent, Locale.ENGLISH).steps();

    assertThat(steps).hasSize(201);
    assertThat(steps.getFirst()).matches("\\([\\d,]+ earlier steps\\)");
    assertThat(steps.getLast()).endsWith("<--");
  }

  private static Trial.Failure failure(Strategy strategy, Locale locale) {
    return trial("duel").failure(strategy, locale).orElseThrow();
  }

  private static Trial trial(String family) {
    return new Trial("consensus", new Scenario("acceptor", family, 7), 200_000);
  }
}
