package api;

import dev.faultline.api.Payload;

/// The records of the specs in the tests of faults and availability.

public interface FaultLab {
  record Ping(int number) implements Payload {}

  record Pong() implements Payload {}

  record Status(boolean leads) implements Payload {}
}
