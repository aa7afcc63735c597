package dev.faultline.custom.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import api.FaultLab.Pong;
import dev.faultline.custom.spec.ExerciseBuilder;
import dev.faultline.sim.Engines;
import dev.faultline.sim.SentenceRenderer;
import java.util.Locale;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SpecIdsTest {

  @Test
  void eachMistakeInAnIdHasItsOwnMessage() {
    assertThat(error(it -> it.scenario("Calm"))).contains("“Calm” is malformed");
    assertThat(error(it -> it.completes("1st"))).contains("“1st” is malformed");
    assertThat(error(it -> it.scenario("storm"))).contains("reserved for the fuzzer");
    assertThat(error(it -> it.completes("canary"))).contains("reserved for the grader");
    assertThat(error(it -> it.scenario("test"))).contains("scenario(\"test\") is declared twice");
    assertThat(error(it -> it.invariant("answered", Pong.class, (_, _) -> {})))
        .containsSubsequence("“answered” already names a liveness", "also name a safety");
  }

  @Test
  void eachMistakeInANodeKindHasItsOwnMessage() {
    assertThat(error(it -> it.learnerNodes("node1", 1))).contains("“node1” is malformed");
    assertThat(error(it -> it.learnerNodes("server", 1))).contains("“server” is declared twice");
  }

  private static String error(Consumer<ExerciseBuilder> mistake) {
    SpecException thrown =
        catchThrowableOfType(
            SpecException.class,
            () ->
                FaultLabFixture.engine(lab -> {
                  lab.scenario();
                  mistake.accept(lab.exercise());
                }));
    return SentenceRenderer.of(Engines.CUSTOM_PREFIX, Locale.ENGLISH).render(thrown.reason());
  }
}
