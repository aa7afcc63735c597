package dev.faultline.oauth2;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// A rate limiter that allows a burst and then a steady rate.
public final class TokenBucket {

  private final int most;
  private final Duration each;
  private final InstantSource clock;
  private int left;
  private Instant counted;

  /// @param most how often at once
  /// @param each how long it takes until it may be done once more
  public TokenBucket(int most, Duration each, InstantSource clock) {
    this.most = most;
    this.each = each;
    this.clock = clock;
    this.left = most;
    this.counted = clock.instant();
  }

  /// Whether it may be done now; then it counts as done.
  public synchronized boolean take() {
    if (!isLeft()) {
      return false;
    }
    left--;
    return true;
  }

  /// Whether it may be done now.
  private boolean isLeft() {
    long earned = Duration.between(counted, clock.instant()).dividedBy(each);
    if (earned > 0) {
      left = (int) Math.min(most, left + earned);
      counted = counted.plus(each.multipliedBy(earned));
    }
    return left > 0;
  }
}
