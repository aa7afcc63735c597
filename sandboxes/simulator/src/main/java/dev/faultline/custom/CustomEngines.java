package dev.faultline.custom;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// The custom engines that this process has loaded, by name. They serve only for display: grading
/// takes the spec from the exercise itself.
public final class CustomEngines implements Engines.Registry {
  private static final Map<String, CustomEngine> REGISTERED =
      Collections.synchronizedMap(new TreeMap<>());

  /// Makes [Engines#named] return `engine`, in place of any earlier one of that name.
  public static void register(CustomEngine engine) {
    REGISTERED.put(engine.name(), engine);
  }

  /// An unknown name gives an engine without presets, so that the stored runs of a removed exercise
  /// still open.
  @Override
  public Engine named(String name) {
    CustomEngine engine = REGISTERED.get(name);
    return engine != null
        ? engine
        : new CustomEngine(name, 0, SpecDescription.EMPTY, _ -> Collections.emptyMap());
  }
}
