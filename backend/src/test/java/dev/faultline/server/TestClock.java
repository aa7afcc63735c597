package dev.faultline.server;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicLong;

/// The clock of a [TestServer]: real time, which a test can move forward.
final class TestClock extends Clock {

  private final AtomicLong offsetMinutes = new AtomicLong();

  void advanceMinutes(long minutes) {
    offsetMinutes.addAndGet(minutes);
  }

  void reset() {
    offsetMinutes.set(0);
  }

  @Override
  public Instant instant() {
    return Instant.now().plus(Duration.ofMinutes(offsetMinutes.get()));
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return Clock.offset(Clock.system(zone), Duration.ofMinutes(offsetMinutes.get()));
  }
}
