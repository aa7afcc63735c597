package dev.faultline.runner;

import dev.faultline.custom.api.Node;
import dev.faultline.custom.run.SpecCaller;
import dev.faultline.custom.run.SpecEngine;
import dev.faultline.custom.run.SpecException;
import dev.faultline.custom.run.SpecHost;
import dev.faultline.custom.spec.Specification;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.metering.StrategyLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The engine of a job. For a custom exercise, the spec, the reference and the strategy get sibling
/// class loaders below that of the package `api`, so none can reach another's classes.
///
/// @param apiLoader the parent of a strategy's class loader
/// @param hosted the spec, if a built-in engine runs it
/// @param reference the reference solution of a custom exercise, unless it is itself being graded
record LoadedEngine(
    Engine engine,
    ClassLoader apiLoader,
    Optional<SpecHost.Hosted> hosted,
    Optional<Strategy> reference) {
  /// Loads the engine of `job`, with new class loaders if it is a custom one.
  ///
  /// @throws SpecException if the author's code fails
  static LoadedEngine of(GradingJob job) throws ReflectiveOperationException {
    ClassLoader ours = StrategyLoader.class.getClassLoader();
    CompiledSpec spec = job.spec().orElse(null);
    if (spec == null) {
      return new LoadedEngine(
          Engines.named(job.engine()), ours, Optional.empty(), Optional.empty());
    }
    Map<Boolean, List<CompiledClassFile>> byIsApi =
        spec.classes().stream()
            .collect(
                Collectors.partitioningBy(
                    it -> it.name().startsWith(CompiledSpec.API_PACKAGE + ".")));
    ClassLoader api = load(byIsApi.getOrDefault(true, List.of()), ours);
    Strategy specs =
        StrategyLoader.factory(
            load(byIsApi.getOrDefault(false, List.of()), api).loadClass(CompiledSpec.SPEC_CLASS));
    if (Engines.hostOf(job.engine()).map(Engines::named).orElse(null) instanceof SpecHost host) {
      SpecHost.Hosted hosted = host.load(job.engine(), spec.version(), specs);
      return new LoadedEngine(
          hosted.engine(), api, Optional.of(hosted), referenceIn(hosted.engine(), spec, api));
    }
    Optional<Strategy> reference = Optional.empty();
    if (!spec.reference().isEmpty()) {
      Class<?> type = load(spec.reference(), api).loadClass(spec.referenceClass());
      if (!Node.class.isAssignableFrom(type)) {
        throw SpecException.here("not-a-node");
      }
      reference = Optional.of(StrategyLoader.factory(type));
    }
    return new LoadedEngine(
        SpecEngine.of(
            job.engine(),
            spec.version(),
            () -> (Specification) specs.create(),
            reference,
            _ -> Map.of()),
        api,
        Optional.empty(),
        reference);
  }

  private static Optional<Strategy> referenceIn(Engine engine, CompiledSpec spec, ClassLoader api)
      throws ReflectiveOperationException {
    if (spec.reference().isEmpty()) {
      return Optional.empty();
    }
    ClassLoader loader = load(spec.reference(), api);
    List<Class<?>> classes = new ArrayList<>();
    for (String name : spec.reference().stream().map(CompiledClassFile::name).sorted().toList()) {
      classes.add(loader.loadClass(name));
    }
    return engine.strategy(loader.loadClass(spec.referenceClass()), classes);
  }

  /// Runs all static initialisers now, so that no strategy pays for them.
  private static ClassLoader load(List<CompiledClassFile> files, ClassLoader parent) {
    Map<String, byte[]> classes = new TreeMap<>();
    files.forEach(file -> classes.put(file.name(), file.bytes()));
    ClassLoader loader = new StrategyLoader(classes, parent);
    new SpecCaller().run(() -> classes.keySet().forEach(name -> initialize(name, loader)));
    return loader;
  }

  private static void initialize(String name, ClassLoader loader) {
    try {
      StableEnumHashCodes.fix(Class.forName(name, /* initialize= */ true, loader));
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("a compiled class is missing", e);
    }
  }

  /// Throws [SpecException] if `result` is a failure that a custom exercise's reference has too.
  void checkIsFair(RunResult result, Scenario scenario, long stepBudget) {
    if (reference.isPresent() && !(result.outcome() instanceof RunOutcome.Passed)) {
      OutputCapture.discarding(() -> checkReferencePasses(scenario, stepBudget));
    }
  }

  /// A run that the reference fails may be impossible to pass, which is the spec's mistake and not
  /// the learner's.
  private void checkReferencePasses(Scenario scenario, long stepBudget) {
    RunOutcome outcome =
        engine.run(scenario, reference.orElseThrow(), new RunOptions(stepBudget, false)).outcome();
    if (outcome instanceof RunOutcome.Broken || outcome instanceof RunOutcome.Stopped) {
      throw SpecException.here("reference-fails", scenario.family());
    }
  }
}
