package dev.faultline.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Fault;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PowerCutMode;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceEvent.Kind;
import dev.faultline.sim.trace.TraceEventGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Why graded runs need no power cut at a read. A disk's state is determined by its writes, its
/// syncs and what each crash kept; two runs that agree in these leave the same disk.
class PowerCutAtReadTest {

  private static final Engine ENGINE = Engines.named("store");

  @ParameterizedTest
  @ValueSource(strings = {"page-reads", "block-reads"})
  void powerCutAtReadEqualsSomePlannedCrash(String name) {
    Preset preset = ENGINE.preset(name).orElseThrow();
    int end = run(preset, List.of(), List.of()).size() - 1;
    List<ManualAction> restart =
        List.of(
            new ManualAction.Crash(end, 0, ManualAction.CrashTiming.NOW),
            new ManualAction.Restart(end + 1, 0));
    List<TraceEvent> events = run(preset, List.of(), restart);
    int[] reads =
        IntStream.range(0, events.size()).filter(at -> events.get(at).readsDisk()).toArray();

    assertThat(reads).hasSizeGreaterThan(5);
    for (int read : reads) {
      List<ManualAction> before = read > end ? restart : List.of();
      List<List<String>> planned = plannedAfter(read, preset, before);
      for (PowerCutMode mode : ENGINE.powerCuts(preset.role(), preset.plan())) {
        List<ManualAction> cut = with(before, new ManualAction.PowerCut(read, 0, mode));
        assertThat(planned).as("%s", cut).contains(disk(run(preset, List.of(), cut)));
      }
    }
  }

  /// The disks that a crash can leave before the next write or sync, or at the callback's end.
  private static List<List<String>> plannedAfter(
      int read, Preset preset, List<ManualAction> before) {
    List<TraceEvent> events = run(preset, List.of(), before);
    int last = TraceEventGroups.of(events).of(read).last();
    int step = steps(events.subList(0, read));
    boolean hasNext = steps(events.subList(read, last + 1)) > 0;
    List<Fault> atStep =
        hasNext ? List.of(new Fault.CrashAtIo(0, step, Fault.Moment.BEFORE, 1)) : List.of();
    List<ManualAction> atEnd =
        hasNext
            ? before
            : with(before, new ManualAction.Crash(last, 0, ManualAction.CrashTiming.NOW));
    int crash = before.isEmpty() ? 0 : 1;
    List<List<String>> disks = new ArrayList<>();
    // No more than three writes are unsynced at a read of these presets.
    for (int lost = 0; lost < 1 << 3; lost++) {
      List<TraceEvent> run = run(preset, with(atStep, new Fault.LoseWrites(0, crash, lost)), atEnd);
      disks.add(disk(run).subList(0, step + crash + 1));
    }
    return disks;
  }

  private static int steps(List<TraceEvent> events) {
    return (int) events.stream().filter(PowerCutAtReadTest::isStep).count();
  }

  private static List<String> disk(List<TraceEvent> events) {
    return events.stream()
        .filter(event -> isStep(event) || event.kind() == Kind.CRASH)
        .map(event -> event.kind() + " " + event.content())
        .toList();
  }

  private static boolean isStep(TraceEvent event) {
    return event.kind() == Kind.WRITE || event.kind() == Kind.SYNC;
  }

  private static <T> List<T> with(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  private static List<TraceEvent> run(
      Preset preset, List<Fault> faults, List<ManualAction> actions) {
    Plan base = preset.plan();
    FaultPlan planned =
        new FaultPlan(base.faults().network(), faults, FaultPlan.NEVER, FaultPlan.NEVER + 1);
    Plan plan = new Plan(base.sizes(), base.bounds(), base.operations(), planned);
    Preset modified =
        new Preset(preset.name(), preset.role(), plan, preset.asked(), preset.wishes(), true);
    RunResult run =
        ENGINE.run(
            modified.toRunSpec(actions),
            ENGINE.plain(preset.role()),
            new RunOptions(1_000_000, true));
    assertThat(run.skippedActions()).isEmpty();
    return Objects.requireNonNull(run.trace()).events();
  }
}
