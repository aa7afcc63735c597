package dev.faultline.engine.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.engine.memory.api.Memory;
import dev.faultline.engine.memory.api.Ring;
import dev.faultline.engine.memory.api.Side;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.Trace;
import dev.faultline.sim.search.ModelCheckLimits;
import dev.faultline.sim.search.ModelCheckResult;
import dev.faultline.sim.search.ModelCheckable;
import dev.faultline.sim.search.checker.ModelChecker;
import dev.faultline.sim.trace.RunNarration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Model checks and runs of rings that are correct, incorrect, or misuse the API.
class RingBufferModelCheckerTest {

  private static final MemoryEngine ENGINE = new MemoryEngine();

  /// A ring with `spare` extra slots. Of its four ordered accesses, number `plain` is weakened to a
  /// plain one. It retains the first `Memory` that it receives.
  private static final class Weakened implements Ring {
    private final int plain;
    private final int spare;
    private Optional<Memory> firstMemory = Optional.empty();

    Weakened(int plain, int spare) {
      this.plain = plain;
      this.spare = spare;
    }

    @Override
    public boolean tryPut(int[] message, Memory current) {
      Memory memory = firstMemory.orElse(current);
      firstMemory = Optional.of(memory);
      int put = memory.get(0);
      if (put - (plain == 0 ? memory.get(1) : memory.getAcquire(1)) == memory.capacity()) {
        return false;
      }
      memory.set(slot(put, memory), message.length);
      for (int i = 0; i < message.length; i++) {
        memory.set(slot(put, memory) + 1 + i, message[i]);
      }
      store(memory, 0, put + 1, plain == 1);
      return true;
    }

    @Override
    public Optional<int[]> tryTake(Memory memory) {
      int taken = memory.get(1);
      if (taken >= (plain == 2 ? memory.get(0) : memory.getAcquire(0))) {
        return Optional.empty();
      }
      int[] message = new int[memory.get(slot(taken, memory))];
      for (int i = 0; i < message.length; i++) {
        message[i] = memory.get(slot(taken, memory) + 1 + i);
      }
      store(memory, 1, taken + 1, plain == 3);
      return Optional.of(message);
    }

    private int slot(int count, Memory memory) {
      return 2 + count % (memory.capacity() + spare) * (memory.longest() + 1);
    }

    private static void store(Memory memory, int word, int value, boolean isPlain) {
      if (isPlain) {
        memory.set(word, value);
      } else {
        memory.setRelease(word, value);
      }
    }
  }

  /// The reference ring, with a hook that runs before each take.
  private static final class HookedRing implements Ring {
    private final Ring ring = new PlainRing();
    private final Function<Memory, ?> hook;
    private long calls;

    HookedRing(Function<Memory, ?> hook) {
      this.hook = hook;
    }

    @Override
    public boolean tryPut(int[] message, Memory memory) {
      return ring.tryPut(message, memory);
    }

    @Override
    public Optional<int[]> tryTake(Memory memory) {
      calls += hook.apply(memory) == null ? 0 : 1;
      return calls < 0 ? Optional.empty() : ring.tryTake(memory);
    }

    @Override
    public void recover(Side side, Memory memory) {
      ring.recover(side, memory);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"every-order", "every-kill", "two-kills"})
  void correctRingsPassModelCheck(String spec) {
    assertThat(modelCheck(spec, PlainRing::new)).isInstanceOf(ModelCheckResult.Holds.class);
    assertThat(modelCheck(spec, () -> new Weakened(-1, 1)))
        .isInstanceOf(ModelCheckResult.Holds.class);
  }

  @ParameterizedTest
  @CsvSource({"0,0", "1,0", "2,0", "3,0", "0,1", "1,1", "2,1", "3,1"})
  void eachOfTheFourOrderedAccessesIsNeeded(int plain, int spare) {
    ModelCheckResult.Broken violation =
        (ModelCheckResult.Broken) modelCheck("every-order", () -> new Weakened(plain, spare));

    assertThat(((RunOutcome.Broken) violation.outcome()).property()).isEqualTo("intact");
  }

  @Test
  void counterexampleIsShort() {
    ModelCheckResult.Broken violation =
        (ModelCheckResult.Broken) modelCheck("every-order", () -> new Weakened(1, 0));
    Trace trace =
        new Trace(
            Trace.FORMAT,
            "memory",
            1,
            "ring",
            "every-order",
            violation.trace().nodes(),
            violation.trace().events(),
            0);

    List<String> lines = RunNarration.of(trace, trace.events().size() - 1, Locale.ENGLISH).lines();

    assertThat(lines).hasSizeLessThan(25);
    assertThat(lines).anyMatch(line -> line.contains("Consumer loads a stale value: get(2) → 0"));
    assertThat(lines.getLast()).contains("Consumer has taken a message: return []");
  }

  @Test
  void ringThatCountsCallsIsUndecided() {
    assertThat(modelCheck("every-order", () -> new HookedRing(_ -> "counted")))
        .isInstanceOfSatisfying(
            ModelCheckResult.Undecided.class,
            it -> assertThat(it.bound()).isEqualTo(ModelCheckResult.Bound.STATES));
  }

  @Test
  void endlessStoreLoopCountsAsWaiting() {
    Strategy endless =
        () ->
            new HookedRing(memory -> {
              for (int i = 0; ; i++) {
                memory.set(memory.size() - 1, i);
              }
            });

    assertThat(((RunOutcome.Broken) run(endless)).property()).isEqualTo("never-waits");
    assertThat(modelCheck("every-order", endless)).isInstanceOf(ModelCheckResult.Broken.class);
  }

  @Test
  void outOfRangeWordStopsTheStrategy() {
    Strategy outOfRange = () -> new HookedRing(memory -> memory.get(memory.size()));

    RunOutcome found = ((ModelCheckResult.Broken) modelCheck("every-order", outOfRange)).outcome();

    assertThat(((RunOutcome.Stopped) found).says().key()).isEqualTo("misuse.no-word");
    assertThat(((RunOutcome.Stopped) run(outOfRange)).handler()).isEqualTo("tryTake");
  }

  @Test
  void nondeterminismStopsTheStrategy() {
    int[] shared = {0};

    Strategy nondeterministic =
        () -> new HookedRing(memory -> memory.get(shared[0]++ == 0 ? 0 : 1));

    RunOutcome outcome =
        ((ModelCheckResult.Broken) modelCheck("every-order", nondeterministic)).outcome();

    assertThat(((RunOutcome.Stopped) outcome).says().key()).isEqualTo("misuse.unsteady");
  }

  @Test
  void planOfAHugeRingIsRefused() {
    Plan plan = ENGINE.plan("ring", "laps", 0);
    Plan huge = new Plan(plan.sizes(), List.of(1 << 30, 1), plan.operations(), plan.faults());

    assertThatIllegalArgumentException()
        .isThrownBy(() -> ENGINE.cluster("ring", huge, PlainRing::new));
  }

  private static RunOutcome run(Strategy strategy) {
    return ENGINE
        .run(new Scenario("ring", "late-stores", 1), strategy, new RunOptions(50_000_000, false))
        .outcome();
  }

  private static ModelCheckResult modelCheck(String spec, Strategy strategy) {
    return new ModelChecker(
            ModelCheckable.world(ENGINE, "ring", spec).orElseThrow().of(strategy),
            ModelCheckLimits.SMALL.withStates(60_000))
        .explore();
  }
}
