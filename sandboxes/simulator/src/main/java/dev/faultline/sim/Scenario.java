package dev.faultline.sim;

/// Identifies a run: a role, one of its scenario families, and the seed that selects a plan of that
/// family.
///
/// @param role which strategy interface is under test, such as `acceptor`
/// @param family such as `crash-at-io`
/// @param seed all randomness in the run comes from it; a grading seed never leaves the grader
public record Scenario(String role, String family, long seed) {}
