package dev.faultline.sim.search.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.search.GlobalState;
import dev.faultline.sim.search.ModelCheckLimits;
import dev.faultline.sim.search.ModelCheckResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// The checker must not blame a program for its own limits, or for behaviour that it does not
/// model.
@SuppressWarnings("UnusedVariable") // Write-only fields are state too.
class FairSearchTest {

  private record Big(List<Integer> numbers) implements Payload {}

  private record Reply(int number) implements Payload {}

  /// Fails if two requests arrive at the same time.
  private static final class ClockReader implements SingleNodeSearchModel.RequestHandler {

    private long before = -1;
    private boolean violated;

    @Override
    public void onRequest(int number, Context context) {
      long now = context.nowMicros();
      violated = now == before;
      before = now;
    }
  }

  /// Fails on request 1, after drawing random numbers.
  private static final class RandomUser implements SingleNodeSearchModel.RequestHandler {

    private boolean violated;

    @Override
    public void onRequest(int number, Context context) {
      violated = context.random().nextLong() == context.random().nextLong() + 1 || number == 1;
    }
  }

  /// Reads the clock on request 0, and fails on request 1.
  private static final class PartlyClockDependent implements SingleNodeSearchModel.RequestHandler {

    private boolean violated;

    @Override
    public void onRequest(int number, Context context) {
      if (number == 0) {
        context.nowMicros();
      } else {
        violated = true;
      }
    }
  }

  /// Sends a message too large to encode, and swallows the exception.
  private static final class ErrorSwallower implements SingleNodeSearchModel.RequestHandler {

    private boolean violated;

    @Override
    public void onRequest(int number, Context context) {
      try {
        Integer[] numbers = new Integer[70_000];
        Arrays.fill(numbers, number);
        context.send(context.self(), new Big(Arrays.asList(numbers)));
      } catch (IllegalStateException e) {
        throw e;
      } catch (RuntimeException e) {
        violated = true;
      }
    }
  }

  /// Always runs out of memory.
  private static final class MemoryHog implements SingleNodeSearchModel.RequestHandler {

    @Override
    public void onRequest(int number, Context context) {
      throw new OutOfMemoryError("simulated JVM error");
    }
  }

  /// Enters a new, large state with every message, and sends another.
  private static final class Unbounded implements SingleNodeSearchModel.RequestHandler {

    private int received;
    private final int[] numbers = new int[1_000];

    @Override
    public void onRequest(int number, Context context) {
      received++;
      context.send(context.self(), new Reply(received));
    }

    @Override
    public void onMessage(NodeId from, Payload message, Context context) {
      onRequest(0, context);
    }
  }

  /// Sends 300 new messages per callback.
  private static final class Flooding implements SingleNodeSearchModel.RequestHandler {

    private int received;

    @Override
    public void onRequest(int number, Context context) {
      flood(context);
    }

    @Override
    public void onMessage(NodeId from, Payload message, Context context) {
      flood(context);
    }

    private void flood(Context context) {
      received++;
      for (int i = 0; i < 300; i++) {
        context.send(context.self(), new Reply(received * 1_000 + i));
      }
    }
  }

  @Test
  void clockDependentViolationIsUndecided() {
    SingleNodeSearchModel model =
        new SingleNodeSearchModel(2, ClockReader::new).holds(state -> !isViolated(state));

    assertThat(explore(model, ModelCheckLimits.SMALL))
        .isInstanceOfSatisfying(
            ModelCheckResult.Undecided.class,
            it -> {
              assertThat(it.bound()).isEqualTo(ModelCheckResult.Bound.CLOCK);
              assertThat(it.message().key()).isEqualTo("search.clock");
              assertThat(it.message().arguments()).endsWith("n");
            });
  }

  @Test
  void randomDependentViolationIsUndecided() {
    SingleNodeSearchModel model =
        new SingleNodeSearchModel(2, RandomUser::new).holds(state -> !isViolated(state));

    assertThat(bound(explore(model, ModelCheckLimits.SMALL)))
        .isEqualTo(ModelCheckResult.Bound.CHANCE);
  }

  @Test
  void violationOnClockFreePathIsReported() {
    SingleNodeSearchModel model =
        new SingleNodeSearchModel(2, PartlyClockDependent::new).holds(state -> !isViolated(state));

    assertThat(explore(model, ModelCheckLimits.SMALL))
        .isInstanceOfSatisfying(
            ModelCheckResult.Broken.class, it -> assertThat(it.choices()).hasSize(1));
  }

  @Test
  void programCannotSwallowUnsearchableError() {
    SingleNodeSearchModel model =
        new SingleNodeSearchModel(1, ErrorSwallower::new).holds(state -> !isViolated(state));

    assertThat(bound(explore(model, ModelCheckLimits.SMALL)))
        .isEqualTo(ModelCheckResult.Bound.PROGRAM);
  }

  @Test
  void outOfMemoryIsUndecided() {
    assertThat(bound(explore(new SingleNodeSearchModel(1, MemoryHog::new), ModelCheckLimits.SMALL)))
        .isEqualTo(ModelCheckResult.Bound.MEMORY);
  }

  @Test
  void enforcesMemoryLimit() {
    ModelCheckLimits small = ModelCheckLimits.SMALL.withWords(100_000);

    assertThat(bound(explore(new SingleNodeSearchModel(1, Unbounded::new), small)))
        .isEqualTo(ModelCheckResult.Bound.MEMORY);
  }

  @Test
  void searchOfAFloodEndsSoon() {
    ModelCheckLimits few = ModelCheckLimits.SMALL.withSteps(2_000_000, 1_000_000);

    assertThat(bound(explore(new SingleNodeSearchModel(1, Flooding::new), few)))
        .isIn(ModelCheckResult.Bound.STEPS, ModelCheckResult.Bound.MEMORY);
  }

  @Test
  void everyMessageExistsInBothLanguages() {
    List<String> missing = new ArrayList<>();
    for (String key :
        List.of(
            "holds",
            "steps",
            "states",
            "depth",
            "memory",
            "clock",
            "chance",
            "unsteady",
            "unreadable",
            "extends",
            "large",
            "many",
            "deep",
            "at-risk")) {
      for (Locale locale : List.of(Locale.CHINESE, Locale.ENGLISH)) {
        Sentence sentence = Sentence.of("search." + key, "1,234", "first", "second");
        String text = SentenceRenderer.of(Engines.CUSTOM_PREFIX, locale).render(sentence);
        if (!text.contains("1,234") || text.contains("{")) {
          missing.add(locale + " " + text);
        }
      }
    }

    assertThat(missing).isEmpty();
  }

  private static boolean isViolated(GlobalState state) {
    return switch (state.program(0)) {
      case ClockReader program -> program.violated;
      case RandomUser program -> program.violated;
      case PartlyClockDependent program -> program.violated;
      case ErrorSwallower program -> program.violated;
      case null, default -> false;
    };
  }

  private static ModelCheckResult explore(SingleNodeSearchModel model, ModelCheckLimits limits) {
    return new ModelChecker(model, limits).explore();
  }

  private static ModelCheckResult.Bound bound(ModelCheckResult result) {
    return ((ModelCheckResult.Undecided) result).bound();
  }
}
