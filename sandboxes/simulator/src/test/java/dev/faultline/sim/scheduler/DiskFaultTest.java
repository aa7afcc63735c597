package dev.faultline.sim.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Context;
import dev.faultline.sim.Fault;
import dev.faultline.sim.metering.StrategyAbortError;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests planned, rather than random, loss of unsynced writes in a crash.
class DiskFaultTest {

  private final KernelTestCluster cluster = new KernelTestCluster();

  @Test
  void losesSelectedPutsAndAppends() {
    Simulation run = runWithCrash(new Fault.LoseWrites(1, 0, 0b01010), this::threePutsTwoAppends);

    assertThat(cluster.log()).containsExactly("a=1 b=none c=3 log=[5]");
    assertThat(run.faults.armed()).isEqualTo(2);
  }

  @Test
  void allOrNoneMayBeLost() {
    runWithCrash(new Fault.LoseWrites(1, 0, 0), this::threePutsTwoAppends);
    assertThat(cluster.log()).containsExactly("a=1 b=2 c=3 log=[4, 5]");

    cluster.log().clear();
    runWithCrash(new Fault.LoseWrites(1, 0, -1), this::threePutsTwoAppends);
    assertThat(cluster.log()).containsExactly("a=none b=none c=none log=[]");
  }

  @Test
  void syncedWritesAreNeverLost() {
    Simulation run =
        runWithCrash(
            new Fault.LoseWrites(1, 0, -1),
            context -> {
              threePutsTwoAppends(context);
              context.disk().sync();
            });

    assertThat(cluster.log()).containsExactly("a=1 b=2 c=3 log=[4, 5]");
    assertThat(run.faults.armed()).as("only the crash").isEqualTo(1);
  }

  @Test
  void tornPutLeavesNeitherTheNewValueNorTheOld() {
    Simulation run =
        runWithCrash(
            new Fault.TearPut(1, 0),
            context -> {
              put(context, "a", 1);
              put(context, "b", 2);
              context.disk().sync();
              put(context, "b", 3);
            });

    assertThat(cluster.log()).containsExactly("a=1 b=none c=none log=[]");
    assertThat(run.faults.armed()).isEqualTo(2);
  }

  @Test
  void syncedPutIsNotTorn() {
    Simulation run =
        runWithCrash(
            new Fault.TearPut(1, 0),
            context -> {
              put(context, "b", 3);
              context.disk().sync();
              context.disk().append(new KernelTestCluster.Ping(4));
            });

    assertThat(cluster.log().getFirst()).startsWith("a=none b=3 c=none");
    assertThat(run.faults.armed()).as("only the crash").isEqualTo(1);
  }

  @Test
  void faultOfASecondCrashWaitsForIt() {
    Simulation run = runWithCrash(new Fault.TearPut(1, 1), this::threePutsTwoAppends);

    assertThat(run.faults.armed()).isEqualTo(1);
  }

  @Test
  void crashWhoseSignalIsSwallowedIsMissed() {
    cluster
        .fault(new Fault.CrashAtIo(1, 0, Fault.Moment.BEFORE, 1_000))
        .onStart((node, context) -> {
          if (node == 1) {
            swallowing(context);
          }
        });

    assertThat(cluster.run(1).crashesMissed()).isEqualTo(1);
  }

  @SuppressWarnings("EmptyCatch") // Deliberate: metered code cannot do this.
  private static void swallowing(Context context) {
    try {
      context.disk().sync();
    } catch (StrategyAbortError _) {
      // The crash does not happen.
    }
  }

  /// Node 1 writes at its first start and crashes; at its second it reads.
  private Simulation runWithCrash(Fault fault, java.util.function.Consumer<Context> writes) {
    KernelTestCluster fresh = new KernelTestCluster();
    fresh
        .fault(new Fault.Crash(1, 5_000, 1_000))
        .fault(fault)
        .onStart((node, context) -> {
          if (node == 1 && context.nowMicros() == 0) {
            writes.accept(context);
          } else if (node == 1) {
            cluster.log().add(contents(context));
          }
        });
    Simulation run = fresh.run(1);
    assertThat(run.crashesMissed()).isZero();
    return run;
  }

  private void threePutsTwoAppends(Context context) {
    put(context, "a", 1);
    put(context, "b", 2);
    put(context, "c", 3);
    context.disk().append(new KernelTestCluster.Ping(4));
    context.disk().append(new KernelTestCluster.Ping(5));
  }

  private static void put(Context context, String key, int number) {
    context.disk().put(key, new KernelTestCluster.Ping(number));
  }

  private static String contents(Context context) {
    List<Integer> log = context.disk().log().stream().map(DiskFaultTest::number).toList();
    return "a=%s b=%s c=%s log=%s"
        .formatted(read(context, "a"), read(context, "b"), read(context, "c"), log);
  }

  private static String read(Context context, String key) {
    return context.disk().get(key).map(value -> "" + number(value)).orElse("none");
  }

  private static int number(Object ping) {
    return ((KernelTestCluster.Ping) ping).number();
  }
}
