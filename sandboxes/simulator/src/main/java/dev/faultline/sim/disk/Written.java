package dev.faultline.sim.disk;

import dev.faultline.api.Payload;

/// The key and the value of a disk write.
///
/// @param key empty for a log append
public record Written(String key, Payload value) {}
