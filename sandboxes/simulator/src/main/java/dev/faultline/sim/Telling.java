package dev.faultline.sim;

/// The former name of [TraceFormatter], kept for existing engines.
@Deprecated
public interface Telling extends TraceFormatter {}
