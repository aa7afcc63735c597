package dev.faultline.engine.fleet.world;

import dev.faultline.api.Payload;
import dev.faultline.engine.fleet.api.ServiceRequest;

/// The messages and timers of the shared nodes. A client sends a plain [ServiceRequest].
public final class FleetMessages {

  /// The status of an attempt whose connection was refused.
  public static final int REFUSED = 0;

  /// The status of an attempt that got no response in time.
  public static final int TIMED_OUT = -1;

  private FleetMessages() {}

  /// A proxy forwards `request`.
  ///
  /// @param number counts the attempts for this request, from 1
  /// @param instance the position of the instance that receives it
  public record UpstreamAttempt(ServiceRequest request, int number, int instance)
      implements Payload {}

  /// A response to a proxy, or from a proxy to a client.
  ///
  /// @param attempt the number of the attempt; 0 for a response to a client
  public record ServiceResponse(long id, int attempt, int status) implements Payload {}

  public record AttemptTimeout(long id, int attempt) implements Payload {}

  /// A role's configuration, from the control plane to a proxy. Versions are positive.
  public record ConfigPush(int version, Payload config) implements Payload {}

  public record ConfigAck(int version) implements Payload {}

  public record ConfigResend(int version) implements Payload {}
}
