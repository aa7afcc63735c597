package dev.faultline.visitor;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// The visitors who were created within the last minute. A browser may send its first draft and its
/// first submission side by side, both without a cookie: they are known as one visitor's by the
/// CSRF token that both carry.
@Component
final class NewVisitorCache {

  private static final Duration SIDE_BY_SIDE = Duration.ofMinutes(1);
  private static final int MAX = 10_000;

  private final Clock clock;
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Newcomer> byToken = new LinkedHashMap<>();

  private record Newcomer(UUID visitor, Instant at) {}

  NewVisitorCache(Clock clock) {
    this.clock = clock;
  }

  /// The visitor whose browser sends `token`; a new one where none came with it just now.
  synchronized UUID visitor(String token) {
    Instant oldest = clock.instant().minus(SIDE_BY_SIDE);
    byToken.values().removeIf(newcomer -> newcomer.at().isBefore(oldest));
    if (byToken.size() >= MAX) {
      byToken.remove(byToken.keySet().iterator().next());
    }
    return byToken
        .computeIfAbsent(
            token,
            _ -> new Newcomer(new UUID(random.nextLong(), random.nextLong()), clock.instant()))
        .visitor();
  }

  /// Forgets `visitor`, whose browser begins anew.
  synchronized void forget(UUID visitor) {
    byToken.values().removeIf(newcomer -> newcomer.visitor().equals(visitor));
  }
}
