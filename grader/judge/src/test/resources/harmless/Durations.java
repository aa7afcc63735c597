// answers: PT0.0305S 30500 2000000 1 3
import java.time.*;
import java.time.temporal.*;
import java.util.concurrent.*;
import java.util.function.*;

class Durations implements Supplier<String> {
  static final Duration RETRY = Duration.ofMillis(10);
  static final TimeUnit UNIT = TimeUnit.MICROSECONDS;

  @Override
  public String get() {
    Duration backoff = RETRY.multipliedBy(3).plus(Duration.of(500, ChronoUnit.MICROS));
    return backoff + " " + UNIT.convert(backoff) + " " + TimeUnit.SECONDS.toMicros(2) + " " + backoff.compareTo(RETRY) / 20_500_000 + " " + backoff.dividedBy(RETRY);
  }
}
