package dev.faultline.sim.adversary;

/// The former name of [FuzzSpecFactory], kept for existing engines.
@FunctionalInterface
@Deprecated
public interface Arena extends FuzzSpecFactory {}
