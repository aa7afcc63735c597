package dev.faultline.sim.cast;

import dev.faultline.sim.kit.ScenarioFamily;

/// The former name of [ScenarioFamily], kept for existing engines.
@Deprecated
public interface PlanFamily extends ScenarioFamily {}
