package dev.faultline.engine.security;

import dev.faultline.api.Payload;
import dev.faultline.sim.Settled;

/// A request by somebody who proves to hold no key.
record Bare(int exchange, Payload body) implements Settled {}
