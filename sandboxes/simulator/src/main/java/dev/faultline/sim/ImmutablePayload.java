package dev.faultline.sim;

import dev.faultline.api.Payload;

/// An engine's own payload that holds only immutable copies, so the simulator does not copy it.
public interface ImmutablePayload extends Payload {}
