package dev.faultline.live;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.faultline.oauth2.Allowance;
import java.time.Clock;
import java.time.Duration;
import org.springframework.stereotype.Component;

/// Bounds how many realms are made for requests from one address: enough for a class behind one,
/// too few to drive all others out.
@Component
final class Newcomers {

  private static final int MOST_AT_ONCE = 100;
  private static final Duration EACH = Duration.ofSeconds(30);
  private static final int MOST_ADDRESSES = 10_000;

  private final Clock clock;
  private final Cache<String, Allowance> byAddress =
      Caffeine.newBuilder().maximumSize(MOST_ADDRESSES).executor(Runnable::run).build();

  Newcomers(Clock clock) {
    this.clock = clock;
  }

  /// Whether one more may come from `address`.
  synchronized boolean admit(String address) {
    return byAddress.get(address, _ -> new Allowance(MOST_AT_ONCE, EACH, clock)).take();
  }
}
