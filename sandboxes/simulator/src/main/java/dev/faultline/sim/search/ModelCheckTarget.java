package dev.faultline.sim.search;

/// Something that can be searched: nodes that share nothing, or a model with its own search.
public sealed interface ModelCheckTarget permits ModelCheckSpec, CustomModelChecker {}
