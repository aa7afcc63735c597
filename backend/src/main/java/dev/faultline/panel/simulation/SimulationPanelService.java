package dev.faultline.panel.simulation;

import dev.faultline.content.AuthorDemoStrategy;
import dev.faultline.content.Language;
import dev.faultline.content.LessonBacklinks;
import dev.faultline.content.Puzzle;
import dev.faultline.runner.RunnerReport;
import dev.faultline.runner.SingleRunRequest;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Trace;
import dev.faultline.sim.replay.ReplayableRun;
import dev.faultline.sim.replay.ShareLinkToken;
import dev.faultline.sim.trace.TraceEventGroups;
import dev.faultline.submission.run.FailingRunTable;
import dev.faultline.submission.run.StoredFailingRun;
import dev.faultline.submission.run.TraceJsonReader;
import dev.faultline.web.RequestRefusedException;
import dev.faultline.web.content.ContentSnapshotHolder;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;

/// Computes the runs of panels, each from its start.
@Service
public final class SimulationPanelService {

  private static final long STEP_BUDGET = Long.MAX_VALUE;

  private final ContentSnapshotHolder contentHolder;
  private final FailingRunTable runs;
  private final PanelStrategyRunner strategies;

  SimulationPanelService(
      ContentSnapshotHolder contentHolder, FailingRunTable runs, PanelStrategyRunner strategies) {
    this.contentHolder = contentHolder;
    this.runs = runs;
    this.strategies = strategies;
  }

  /// The address of a failing run in the panel, at the step that broke, with the strategy that
  /// failed.
  ///
  /// @param hash of the run
  /// @param submission whose strategy failed
  public static String address(
      Trace trace, String hash, UUID submission, int brokenAt, Language language) {
    ShareLinkToken.Panel panel =
        new ShareLinkToken.Panel(
            trace.engine(),
            trace.engineVersion(),
            new ShareLinkToken.Base.Run(hash),
            new ShareLinkToken.Whose.Submission(submission.toString().replace("-", "")),
            List.of());
    return PanelUrl.of(panel, brokenAt, language);
  }

  /// The address of a puzzle that nobody has touched.
  public static String address(Puzzle puzzle, Language language) {
    AuthorDemoStrategy strategy = puzzle.strategy();
    Engine engine = engine(strategy.spec().engine());
    ShareLinkToken.Panel panel =
        new ShareLinkToken.Panel(
            engine.name(),
            engine.version(),
            new ShareLinkToken.Base.Preset(puzzle.preset()),
            new ShareLinkToken.Whose.Author(strategy.id(), strategy.print()),
            List.of());
    return PanelUrl.of(panel, language);
  }

  /// The address of `preset` after `actions`, with the engine's own strategy, at event `at`.
  public static String address(
      String engine, String preset, List<ManualAction> actions, int at, Language language) {
    return PanelUrl.of(untouched(engine, preset).with(actions), at, language);
  }

  /// A panel that nobody has touched.
  ///
  /// @throws RequestRefusedException when there is no such engine or preset
  static ShareLinkToken.Panel untouched(String engine, String preset) {
    Engine named = engine(engine);
    named(named, preset);
    return new ShareLinkToken.Panel(
        engine,
        named.version(),
        new ShareLinkToken.Base.Preset(preset),
        new ShareLinkToken.Whose.Engine(),
        List.of());
  }

  /// The panel of a preset as it opens.
  public static SimulationPanelView opened(String engine, String preset, Language language) {
    Engine named = engine(engine);
    SimulationPanelRun run =
        run(
            named,
            untouched(engine, preset),
            new SimulationPanelSetup.Of(named(named, preset), Optional.empty()));
    return SimulationPanelViewFactory.of(run, run.opening(), false, language);
  }

  /// The panel that `panel` describes, as it opens.
  public SimulationPanelView opened(ShareLinkToken.Panel panel, Language language) {
    SimulationPanelRun run = run(panel);
    return SimulationPanelViewFactory.of(run, run.opening(), false, language);
  }

  /// The run that `panel` says.
  ///
  /// @throws RequestRefusedException when what it begins with is not there any more
  SimulationPanelRun run(ShareLinkToken.Panel panel) {
    Engine engine = engine(panel.engine());
    SimulationPanelSetup world = world(panel);
    return panel.whose() instanceof ShareLinkToken.Whose.Engine
        ? run(engine, panel, world)
        : runTheirs(engine, panel, world);
  }

  /// The way from `panel` to what it was opened from: an exercise that a strategy failed, what
  /// shows an author's strategy, or the place of its preset.
  List<LessonBacklinks.Way> waysBack(ShareLinkToken.Panel panel, Language language) {
    LessonBacklinks ways = new LessonBacklinks(contentHolder.current().catalogue(), language);
    return switch (panel.base()) {
      case ShareLinkToken.Base.Run(String hash) ->
          runs.exerciseOf(hash).map(ways::fromExercise).orElseGet(List::of);
      case ShareLinkToken.Base.Preset(String preset) ->
          panel.whose() instanceof ShareLinkToken.Whose.Author(String id, _)
              ? new LessonBacklinks(ways.catalogue().holding(id), language).fromStrategy(id)
              : ways.fromPanel(panel.engine(), preset);
    };
  }

  /// Makes a run with the engine's own strategy, here.
  static SimulationPanelRun run(
      Engine engine, ShareLinkToken.Panel panel, SimulationPanelSetup world) {
    List<Integer> allowed = allowed(engine, panel, world);
    RunOptions options = new RunOptions(STEP_BUDGET, true, world.maxEvents());
    RunResult result =
        engine.run(world.setting(picked(panel, allowed)), engine.plain(world.role()), options);
    Trace trace = Objects.requireNonNull(result.trace());
    return new SimulationPanelRun(
        engine,
        panel,
        world,
        result.outcome(),
        missed(panel, allowed, result.missed()),
        trace,
        TraceEventGroups.of(trace),
        result.isCutShort(),
        panel.engineVersion() != engine.version());
  }

  /// Makes a run with a learner's or an author's strategy, in a process of its own.
  private SimulationPanelRun runTheirs(
      Engine engine, ShareLinkToken.Panel panel, SimulationPanelSetup world) {
    List<Integer> allowed = allowed(engine, panel, world);
    SingleRunRequest play =
        new SingleRunRequest(
            world.replay().encode(),
            panel.with(picked(panel, allowed)).encode(),
            world.maxEvents());
    RunnerReport.Played played = strategies.play(panel.whose(), engine.name(), world.role(), play);
    if (!(TraceJsonReader.read(played.traceJson()) instanceof TraceJsonReader.Reading.Whole whole)
        || whole.trace().events().isEmpty()
        || !whole.trace().engine().equals(engine.name())) {
      throw RequestRefusedException.of(HttpStatus.UNPROCESSABLE_CONTENT, "panel-no-run");
    }
    return new SimulationPanelRun(
        engine,
        panel,
        world,
        played.outcome(),
        missed(panel, allowed, played.missed()),
        whole.trace(),
        TraceEventGroups.of(whole.trace()),
        played.isCutShort(),
        panel.engineVersion() != engine.version() || isOld(panel.whose()));
  }

  /// What `panel` begins with.
  ///
  /// @throws RequestRefusedException when that is not there any more
  SimulationPanelSetup world(ShareLinkToken.Panel panel) {
    Engine engine = engine(panel.engine());
    return switch (panel.base()) {
      case ShareLinkToken.Base.Preset(String name) -> world(named(engine, name), panel.whose());
      case ShareLinkToken.Base.Run(String hash) -> kept(engine, hash);
    };
  }

  /// A preset, or the puzzle that it is with this strategy.
  private SimulationPanelSetup world(Preset preset, ShareLinkToken.Whose whose) {
    Optional<Puzzle> puzzle =
        whose instanceof ShareLinkToken.Whose.Author(String id, _)
            ? contentHolder.current().catalogue().puzzle(id)
            : Optional.empty();
    return new SimulationPanelSetup.Of(
        preset, puzzle.filter(it -> it.preset().equals(preset.name())));
  }

  /// Whether an author has changed the strategy since the link was made.
  private boolean isOld(ShareLinkToken.Whose whose) {
    return whose instanceof ShareLinkToken.Whose.Author(String id, String print)
        && contentHolder
            .current()
            .catalogue()
            .authored(id)
            .filter(strategy -> !strategy.print().equals(print))
            .isPresent();
  }

  /// Positions of the actions that may be done.
  private static List<Integer> allowed(
      Engine engine, ShareLinkToken.Panel panel, SimulationPanelSetup world) {
    return IntStream.range(0, panel.actions().size())
        .filter(i -> world.allows(panel.actions().get(i), engine))
        .boxed()
        .toList();
  }

  private static List<ManualAction> picked(ShareLinkToken.Panel panel, List<Integer> positions) {
    return positions.stream().map(panel.actions()::get).toList();
  }

  /// Positions of the actions that were not allowed, or could not be done.
  ///
  /// @param missed positions among those that were allowed
  private static List<Integer> missed(
      ShareLinkToken.Panel panel, List<Integer> allowed, List<Integer> missed) {
    Set<Integer> done = new LinkedHashSet<>(allowed);
    missed.stream().filter(i -> i < allowed.size()).map(allowed::get).forEach(done::remove);
    return IntStream.range(0, panel.actions().size())
        .boxed()
        .filter(i -> !done.contains(i))
        .toList();
  }

  /// `panel` with other actions.
  ///
  /// @throws RequestRefusedException when these are more than are followed
  static ShareLinkToken.Panel followed(ShareLinkToken.Panel panel, List<ManualAction> actions) {
    if (actions.size() > ShareLinkToken.MAX_ACTIONS) {
      throw RequestRefusedException.of(HttpStatus.CONTENT_TOO_LARGE, "panel-full");
    }
    ShareLinkToken.Panel longer = panel.with(actions);
    // A runner is sent the link, so its length is checked before the run.
    var _ = PanelUrl.token(longer);
    return longer;
  }

  SimulationPanelSetup kept(Engine engine, String hash) {
    StoredFailingRun run = runs.open(hash).orElseThrow(RequestRefusedException::notFound);
    if (run.isLetGo()) {
      throw RequestRefusedException.of(HttpStatus.GONE, "run-let-go");
    }
    ReplayableRun replay =
        TraceJsonReader.replay(run.json())
            .orElseThrow(() -> RequestRefusedException.of(HttpStatus.GONE, "panel-no-replay"));
    boolean isOfEngine = engine.roles().stream().anyMatch(role -> role.id().equals(replay.role()));
    if (!isOfEngine) {
      throw RequestRefusedException.of(HttpStatus.GONE, "panel-gone", engine.name(), hash);
    }
    return new SimulationPanelSetup.Kept(
        hash, replay, engine.asking(replay.role(), replay.plan()), run.brokenAt());
  }

  private static Engine engine(String name) {
    return Engines.find(name)
        .orElseThrow(() -> RequestRefusedException.of(HttpStatus.GONE, "panel-engine", name));
  }

  private static Preset named(Engine engine, String preset) {
    return engine
        .preset(preset)
        .orElseThrow(
            () -> RequestRefusedException.of(HttpStatus.GONE, "panel-gone", engine.name(), preset));
  }
}
