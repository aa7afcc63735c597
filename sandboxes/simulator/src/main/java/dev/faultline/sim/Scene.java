package dev.faultline.sim;

/// The former name of [Cluster], kept for existing engines.
@Deprecated
public interface Scene extends Cluster {}
