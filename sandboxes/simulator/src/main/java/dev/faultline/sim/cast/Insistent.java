package dev.faultline.sim.cast;

import dev.faultline.api.Payload;
import dev.faultline.sim.kit.RetryingClient;
import java.util.function.Function;

/// The former name of [RetryingClient], kept for existing engines.
@Deprecated
public final class Insistent<R extends Payload> extends RetryingClient<R> {

  public Insistent(int server, Class<R> replies, Function<R, Payload> requestOf) {
    super(server, replies, requestOf);
  }
}
