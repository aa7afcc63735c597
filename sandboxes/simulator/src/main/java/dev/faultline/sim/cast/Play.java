package dev.faultline.sim.cast;

import dev.faultline.sim.Scene;
import dev.faultline.sim.kit.AbstractCluster;

/// The former name of [AbstractCluster], kept for existing engines.
@Deprecated
public abstract class Play extends AbstractCluster implements Scene {}
