package dev.faultline.runner;

import dev.faultline.runner.OutputCapture.Captured;
import dev.faultline.sim.CanarySeeds;
import dev.faultline.sim.CodeProbes;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Meter;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.StrategyAbortError;
import dev.faultline.sim.adversary.Fuzzer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// Runs a job: every family up to its first failure, the first failure once more for its trace, and
/// a sample of all runs a second time. A search is made once, since it tries each step twice.
final class GradingJobRunner {

  /// Hears reports as they come.
  interface Listener {
    void hear(RunnerReport report) throws IOException;
  }

  private static final long PROGRESS_EVERY_NANOS = Duration.ofMillis(25).toNanos();

  private static final int REHEARSED_LOADS = 5;

  private final GradingJob job;
  private final boolean isRehearsal;
  private final Listener listener;
  private final RunnerReuseCheck renewal;
  private final GradingJobController lead;
  private final Engine engine;
  private final DeterminismCheckSample sample = new DeterminismCheckSample();
  private final ModelCheckJobRunner searches;
  private final FuzzJobRunner hunts;
  private final Map<String, ModelCheckJobRunner.Found> found = new LinkedHashMap<>();

  /// What came of visible runs. They are the same under all secrets, so a job of many makes them
  /// once.
  private final Map<Visible, Captured<RunResult>> visible = new HashMap<>();

  /// All that is static in the strategy; empty where runs can leave something there.
  private Optional<List<String>> constants = Optional.empty();

  private final long catchesBefore = Meter.catches();
  private final long writesBefore = OutputCapture.writes();
  private BitSet linesOfInitialisers = new BitSet();
  private boolean recorded;
  private boolean isHuntSampled;

  private record Visible(String family, long seed) {}

  /// @param isRehearsal whether families go on after a failure
  /// @param renewal hears of what may be left behind
  GradingJobRunner(
      GradingJob job,
      boolean isRehearsal,
      Listener listener,
      RunnerReuseCheck renewal,
      GradingJobController lead) {
    this.lead = lead;
    this.job = job;
    this.isRehearsal = isRehearsal;
    this.listener = listener;
    this.renewal = renewal;
    this.engine = Engines.named(job.engine());
    this.searches = new ModelCheckJobRunner(job, engine);
    this.hunts = new FuzzJobRunner(job, engine, this::runOnce);
  }

  /// Runs all, and reports it. Whatever is thrown is our fault.
  void run() throws IOException, InterruptedException, ReflectiveOperationException {
    BitSet _ = CodeProbes.takeExecutedLines();
    switch (load()) {
      case LoadedStrategy.Failed(RunOutcome.Stopped why) ->
          listener.hear(new RunnerReport.NotStarted(why));
      case LoadedStrategy.Loaded loaded -> {
        linesOfInitialisers = CodeProbes.takeExecutedLines();
        constants = StaticStateInspector.constants(loaded.classes());
        if (isRehearsal) {
          rehearse();
        }
        for (NextRunnerInstruction turn = lead.turn(0);
            turn.family() < job.families().size();
            turn = lead.turn(turn.family() + 1)) {
          recorded |= !turn.mayShow();
          run(turn.family(), loaded.strategy());
        }
        runSampleAgain(loaded.strategy());
      }
    }
  }

  private void run(int family, Strategy strategy) throws IOException {
    GradingJob.Family world = job.families().get(family);
    BitSet _ = CodeProbes.takeExecutedLines();
    if (world.isSearched()) {
      lead.beforeRun();
      search(family, strategy);
    } else if (world.isHunted()) {
      hunt(family, strategy);
    } else {
      runFamily(family, strategy);
    }
  }

  /// The lines that the current family has executed. They describe hidden runs too, so they are
  /// reported only where such runs may be shown.
  private BitSet executedLines() {
    BitSet lines = CodeProbes.takeExecutedLines();
    lines.or(linesOfInitialisers);
    return job.isShown() && job.hiddenMayBeShown() ? lines : new BitSet();
  }

  /// Loads the strategy anew. One that cannot be loaded may leave anything half done.
  private LoadedStrategy load() throws ReflectiveOperationException {
    LoadedStrategy loaded = LoadedStrategy.of(job);
    switch (loaded) {
      case LoadedStrategy.Failed _ -> renewal.spend();
      case LoadedStrategy.Loaded(_, ClassLoader loader, _) -> renewal.loaded(loader);
    }
    return loaded;
  }

  /// Makes hot what loading makes use of, and then what running does.
  private void rehearse() throws ReflectiveOperationException {
    for (int i = 0; i < REHEARSED_LOADS; i++) {
      LoadedStrategy.of(job);
    }
    JitWarmup.of(job, lead);
  }

  private void runFamily(int family, Strategy strategy) throws IOException {
    GradingJob.Family world = job.families().get(family);
    int runs = world.runs();
    List<Long> digests = new ArrayList<>(runs);
    long maxSteps = 0;
    long events = 0;
    int armedRuns = 0;
    long told = System.nanoTime();
    RunOutcome outcome = new RunOutcome.Passed();
    String output = "";
    for (int run = 0;
        run < runs
            && (isRehearsal ? events < JitWarmup.EVENTS : outcome instanceof RunOutcome.Passed);
        run++) {
      Visible seen = new Visible(world.id(), world.seed(run));
      int made = run;
      boolean isNew = !visible.containsKey(seen);
      RunResult result;
      if (world.isHidden(run)) {
        result = runOnce(family, run, strategy, false);
      } else {
        Captured<RunResult> captured =
            visible.computeIfAbsent(
                seen, _ -> OutputCapture.of(() -> runOnce(family, made, strategy, false)));
        result = captured.result();
        output = output.isEmpty() ? captured.output() : output;
      }
      digests.add(result.digest());
      maxSteps = Math.max(maxSteps, result.steps());
      events += result.events();
      armedRuns += result.faultsArmed() == result.faultsPlanned() ? 1 : 0;
      outcome = result.outcome();
      boolean isLast = run == runs - 1 || !(outcome instanceof RunOutcome.Passed);
      if (isNew
          && !CanarySeeds.isOne(world.seed(run))
          && sample.wants(result, run, runs, needsFreshClasses())) {
        sample.add(
            family, run, digest(result), other -> digest(runOnce(family, made, other, false)));
      }
      if (!isLast && System.nanoTime() - told > PROGRESS_EVERY_NANOS) {
        told = System.nanoTime();
        listener.hear(new RunnerReport.Progress(family, run + 1));
      }
    }
    listener.hear(
        new RunnerReport.FamilyEnded(family, digests, maxSteps, events, armedRuns, outcome)
            .with(output, executedLines()));
    int last = digests.size() - 1;
    if (last >= 0 && isShown(family, last, outcome)) {
      Plan plan = engine.plan(job.role(), world.id(), world.seed(last));
      record(
          family,
          last,
          new FailingRunRecorder.Failure(world, plan, world.seed(last), null),
          strategy);
    }
  }

  /// Makes hunts until one finds something.
  private void hunt(int family, Strategy strategy) throws IOException {
    GradingJob.Family world = job.families().get(family);
    List<Long> digests = new ArrayList<>();
    long maxSteps = 0;
    long events = 0;
    int runs = 0;
    Fuzzer.Found found = null;
    for (int run = 0;
        run < world.runs() && (found == null || found.outcome() instanceof RunOutcome.Passed);
        run++) {
      found =
          isRehearsal
              ? hunts.hunt(world.seed(run), strategy, FuzzJobRunner.FEW_EVENTS)
              : hunts.hunt(world, run, strategy);
      digests.add(found.digest());
      maxSteps = Math.max(maxSteps, found.maxSteps());
      events += found.events();
      runs += found.runs();
      if (found.outcome() instanceof RunOutcome.Passed) {
        listener.hear(new RunnerReport.Progress(family, run + 1));
      }
    }
    RunOutcome outcome = found == null ? new RunOutcome.Passed() : found.outcome();
    if (outcome instanceof RunOutcome.Passed) {
      listener.hear(new RunnerReport.Searched(family, runs, false, FuzzJobRunner.says()));
    }
    BitSet lines = executedLines();
    sampleHunt(family, world.seed(0), strategy);
    listener.hear(
        new RunnerReport.FamilyEnded(family, digests, maxSteps, events, digests.size(), outcome)
            .with("", lines));
    if (found != null && isShown(family, digests.size() - 1, outcome)) {
      var failure =
          new FailingRunRecorder.Failure(world, found.last(), found.seed(), found.threshold());
      record(family, digests.size() - 1, failure, strategy);
    }
  }

  /// One short hunt stands for all that this process makes, where fresh classes can differ.
  private void sampleHunt(int family, long seed, Strategy strategy) {
    if (!isHuntSampled && needsFreshClasses() && !CanarySeeds.isOne(seed)) {
      isHuntSampled = true;
      ToLongFunction<Strategy> again =
          other -> hunts.hunt(seed, other, FuzzJobRunner.FEW_EVENTS).digest();
      sample.add(family, 0, again.applyAsLong(strategy), again);
    }
  }

  /// Searches a small world. It has no seeds, so a job of many secrets searches it once.
  private void search(int family, Strategy strategy) throws IOException {
    GradingJob.Family world = job.families().get(family);
    ModelCheckJobRunner.Found found =
        this.found.computeIfAbsent(world.id(), _ -> searches.search(world, strategy));
    renewal.ended(found.outcome());
    if (found.says() != null) {
      listener.hear(
          new RunnerReport.Searched(family, found.states(), found.isWhole(), found.says()));
    }
    listener.hear(
        new RunnerReport.FamilyEnded(
                family, List.of(found.digest()), 0, found.states(), 1, found.outcome())
            .with("", executedLines()));
    if (!recorded && job.isShown() && found.says() == null && isShort(found.traceJson())) {
      tell(family, 0, found.traceJson(), found.outcome(), "");
    }
  }

  /// Whether a run that ended so is to be shown: the first that failed, and may be seen.
  private boolean isShown(int family, int run, RunOutcome outcome) {
    if (recorded
        || !job.isShown()
        || CanarySeeds.isOne(job.families().get(family).seed(run))
        || (job.families().get(family).isHidden(run) && !job.hiddenMayBeShown())) {
      return false;
    }
    return switch (outcome) {
      case RunOutcome.Passed _, RunOutcome.Inconclusive _ -> false;
      case RunOutcome.Broken _, RunOutcome.Stopped _ -> true;
    };
  }

  private void record(int family, int run, FailingRunRecorder.Failure failure, Strategy strategy)
      throws IOException {
    FailingRunRecorder recorder = new FailingRunRecorder(job, this::runOnce, hunts, writesBefore);
    Captured<RunResult> whole = OutputCapture.of(() -> recorder.replay(failure, strategy));
    sample.add(
        family, run, digest(whole.result()), other -> digest(recorder.replay(failure, other)));
    var shown = recorder.record(failure, whole, strategy, isRehearsal).orElse(null);
    if (shown != null) {
      tell(family, run, shown.traceJson(), shown.outcome(), shown.output());
    }
  }

  /// Whether a trace is short enough to be told.
  static boolean isShort(String json) {
    return json.getBytes(StandardCharsets.UTF_8).length <= RunnerReportCodec.MAX_TRACE_BYTES;
  }

  private void tell(int family, int run, String json, RunOutcome outcome, String output)
      throws IOException {
    recorded = true;
    switch (outcome) {
      case RunOutcome.Passed(), RunOutcome.Inconclusive _ -> {}
      case RunOutcome.Broken(_, _, int brokenAt, Sentence says) ->
          listener.hear(new RunnerReport.Recorded(family, run, json, brokenAt, says, output));
      case RunOutcome.Stopped(_, _, int brokenAt, Sentence says) ->
          listener.hear(new RunnerReport.Recorded(family, run, json, brokenAt, says, output));
    }
  }

  /// Makes the sampled runs again, in a fresh class loader and in reverse order: state that leaks
  /// from one run into the next shows. Classes that hold the same constants as fresh ones, and
  /// nothing else, stand in for those: they are compiled already.
  private void runSampleAgain(Strategy used) throws IOException, ReflectiveOperationException {
    if (load() instanceof LoadedStrategy.Loaded fresh) {
      boolean isAsNew =
          !needsFreshClasses() && constants.equals(StaticStateInspector.constants(fresh.classes()));
      Optional<RunnerReport> unequal = sample.unequal(isAsNew ? used : fresh.strategy());
      unequal.ifPresent(_ -> renewal.spend());
      listener.hear(unequal.orElseGet(RunnerReport.Done::new));
    } else {
      listener.hear(new RunnerReport.Unequal(0, 0));
    }
  }

  /// Whether a run can have told these classes from others: by what an earlier one left in them, or
  /// by the address of their loader, which stands in messages of the virtual machine.
  private boolean needsFreshClasses() {
    return constants.isEmpty() || Meter.catches() != catchesBefore;
  }

  /// Over all of a run that has to be the same each time.
  private static long digest(RunResult result) {
    long digest = result.digest() * 31 + result.steps();
    return digest * 31 + result.outcome().toString().hashCode();
  }

  private RunResult runOnce(int family, int run, Strategy strategy, boolean isRecorded) {
    GradingJob.Family runs = job.families().get(family);
    long seed = runs.seed(run);
    Plan plan = engine.plan(job.role(), runs.id(), seed);
    RunSpec setting = new RunSpec(job.role(), runs.id(), plan, RandomSource.ofSeed(seed));
    RunResult result = runOnce(setting, strategy, isRecorded);
    return CanarySeeds.isOne(seed) ? CanarySeeds.broken(result) : result;
  }

  private RunResult runOnce(RunSpec setting, Strategy strategy, boolean isRecorded) {
    return runOnce(setting, strategy, new RunOptions(job.stepBudget(), isRecorded));
  }

  private RunResult runOnce(RunSpec setting, Strategy strategy, RunOptions options) {
    lead.beforeRun();
    RunResult result = result(setting, strategy, options);
    renewal.ended(result.outcome());
    return result;
  }

  private RunResult result(RunSpec setting, Strategy strategy, RunOptions options) {
    try {
      return AbortedRunClassifier.settled(engine.runIfValid(setting, strategy, options));
    } catch (StrategyAbortError signal) {
      return AbortedRunClassifier.run(AbortedRunClassifier.why(signal));
    } catch (StackOverflowError e) {
      return AbortedRunClassifier.run(RunOutcome.Why.DEPTH);
    } catch (OutOfMemoryError e) {
      return AbortedRunClassifier.run(RunOutcome.Why.MEMORY);
    }
  }
}
