package dev.faultline.sim.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.sim.Sentence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Flows agree with queueing theory. Each measurement is a mean over independent seeds. It may be
/// off by four standard errors, which must be small.
@Tag("integration")
class QueueingLawsTest {

  private static final int SEEDS = 16;
  private static final int REQUESTS = 40_000;
  private static final long WORK_MICROS = 10 * Flow.MILLI;

  /// Erlang's C formula, which for one worker is ρ / (1 − ρ) times the work.
  @ParameterizedTest
  @CsvSource({"1, 0.5", "1, 0.8", "2, 0.7", "8, 0.8"})
  void meanWaitIsThatOfMMc(int workers, double load) {
    double blocked = erlangB(workers, workers * load);
    double waits = blocked / (1 - load * (1 - blocked));

    assertMean(
        waits / (workers * (1 - load)),
        seed -> meanWait(queue(seed, workers, load, true, REQUESTS)));
  }

  /// Pollaczek and Khinchine: with constant service times, the wait is half as long.
  @ParameterizedTest
  @CsvSource({"0.5", "0.8"})
  void meanWaitIsThatOfMD1(double load) {
    assertMean(load / (2 * (1 - load)), seed -> meanWait(queue(seed, 1, load, false, REQUESTS)));
  }

  /// Erlang's B formula holds however the work is distributed.
  @ParameterizedTest
  @CsvSource({"true", "false"})
  void rejectionRateWithoutQueueMatchesErlangB(boolean varies) {
    assertMean(
        erlangB(5, 4),
        seed -> {
          RequestStatistics all = RequestStatistics.of(queue(seed, 5, 0.8, varies, 0).requests());
          return (double) all.lost() / all.count();
        });
  }

  /// In M/M/1 the time in the system is exponentially distributed.
  @Test
  void tailIsThatOfMM1() {
    assertMean(
        StrictMath.log(100) / (1 - 0.5),
        seed ->
            (double)
                    RequestStatistics.of(queue(seed, 1, 0.5, true, REQUESTS).requests()).p99Micros()
                / WORK_MICROS);
  }

  /// M. Mitzenmacher, *The power of two choices in randomized load balancing*: of many servers, the
  /// share with `length` or more is ρ to the power of 1 + d + … + d^(length − 1).
  @ParameterizedTest
  @CsvSource({"1, 3, 3", "2, 2, 3", "2, 3, 7"})
  void queueLengthsMatchSupermarketModel(int choices, int length, int power) {
    assertMean(
        StrictMath.pow(0.7, power),
        seed -> {
          List<Integer> samples = supermarket(seed, choices);
          return (double) samples.stream().filter(it -> it >= length).count() / samples.size();
        });
  }

  /// By the same law a queue of 12 occurs once in 72 samples with one choice, and with two choices
  /// one of 7 less than once in 10^19.
  @Test
  void secondChoiceCutsTheLongestQueue() {
    assertThat(Collections.max(supermarket(1, 1))).isGreaterThanOrEqualTo(12);
    assertThat(Collections.max(supermarket(1, 2))).isLessThan(7);
  }

  /// To the last level it is as if one caller had attempts^levels tries, and stopped at a success.
  @ParameterizedTest
  @CsvSource({"4, 4, 100", "3, 2, 100", "2, 3, 75", "3, 2, 90"})
  void retriesMultiplyOverLevels(int attempts, int levels, int errorPercent) {
    double tries = StrictMath.pow(attempts, levels);
    double fails = errorPercent / 100.0;

    assertMean(
        errorPercent == 100 ? tries : (1 - StrictMath.pow(fails, tries)) / (1 - fails),
        seed -> {
          Flow flow = flow(seed, Flow.SECOND);
          QueueingStation last = station(flow, REQUESTS);
          last.health(new QueueingStationHealth(QueueingStationHealth.State.UP, 1, errorPercent));
          QueueingStation first = last;
          for (int level = 0; level < levels; level++) {
            QueueingStation next = first;
            first = station(flow, REQUESTS).then(call -> callWithRetries(next, call, attempts));
          }
          QueueingStation entry = first;
          PoissonArrivals.start(
              flow,
              _ -> 10_000 / tries,
              request -> entry.call(entry, request, 0, QueueingLawsTest::end));
          assertThat(flow.run()).isTrue();
          return (double) last.received() / flow.requests().size();
        });
  }

  private static void callWithRetries(
      QueueingStation next, QueueingStationCall incoming, int left) {
    incoming
        .to()
        .call(
            next,
            incoming.request(),
            0,
            outgoing -> {
              if (outgoing.outcome().isLost() && left > 1) {
                callWithRetries(next, incoming, left - 1);
              } else {
                incoming.finish(outgoing.outcome());
              }
            });
  }

  private static Flow queue(int seed, int workers, double load, boolean varies, int queueSize) {
    double perSecond = load * workers * Flow.SECOND / WORK_MICROS;
    Flow flow = flow(seed, (long) (REQUESTS / perSecond * Flow.SECOND));
    QueueingStation users = station(flow, 0);
    QueueingStation server = station(flow, workers).queueSize(queueSize);
    PoissonArrivals.start(
        flow,
        _ -> perSecond,
        request ->
            users.call(
                server,
                request,
                varies ? request.exponentialMicros(0, WORK_MICROS) : WORK_MICROS,
                QueueingLawsTest::end));
    assertThat(flow.run()).isTrue();
    return flow;
  }

  /// The queue lengths at random servers, sampled by the arrivals of the run's second half.
  private static List<Integer> supermarket(int seed, int choices) {
    Flow flow = flow(seed, 240 * WORK_MICROS);
    QueueingStation users = station(flow, 0);
    List<QueueingStation> servers = Stream.generate(() -> station(flow, 1)).limit(400).toList();
    List<Integer> samples = new ArrayList<>();
    PoissonArrivals.start(
        flow,
        _ -> 0.7 * servers.size() * Flow.SECOND / WORK_MICROS,
        request -> {
          QueueingStation one = servers.get((int) (request.luck(1) * servers.size()));
          QueueingStation other = servers.get((int) (request.luck(choices) * servers.size()));
          if (2 * flow.nowMicros() > flow.endMicros()) {
            samples.add(length(one));
          }
          QueueingStation shorter = length(other) < length(one) ? other : one;
          users.call(
              shorter, request, request.exponentialMicros(0, WORK_MICROS), QueueingLawsTest::end);
        });
    assertThat(flow.run()).isTrue();
    return samples;
  }

  private static int length(QueueingStation station) {
    return station.busy() + station.waiting();
  }

  /// In units of the mean work.
  private static double meanWait(Flow flow) {
    return flow.visits().stream()
            .skip(REQUESTS / 20)
            .filter(call -> call.beganMicros() >= 0)
            .mapToLong(call -> call.beganMicros() - call.sentMicros())
            .average()
            .orElseThrow()
        / WORK_MICROS;
  }

  private static double erlangB(int workers, double offered) {
    double blocked = 1;
    for (int count = 1; count <= workers; count++) {
      blocked = offered * blocked / (count + offered * blocked);
    }
    return blocked;
  }

  private static void assertMean(double expected, IntFunction<Double> measurement) {
    double[] samples = IntStream.rangeClosed(1, SEEDS).mapToDouble(measurement::apply).toArray();
    double mean = Arrays.stream(samples).sum() / SEEDS;
    double squares = Arrays.stream(samples).map(it -> (it - mean) * (it - mean)).sum();
    double error = Math.sqrt(squares / (SEEDS - 1) / SEEDS);

    assertThat(error).isLessThan(0.03 * expected);
    assertThat(mean).isCloseTo(expected, within(4 * error));
  }

  static Flow flow(int seed, long micros) {
    return new Flow(
        TrafficScript.CALM.with(FlowParameter.DAY, seed), micros, /* isInteractive= */ false);
  }

  static QueueingStation station(Flow flow, int workers) {
    return flow.station(Sentence.of("station"), 0).workers(workers);
  }

  static void end(QueueingStationCall call) {
    call.request().end(call.outcome());
  }
}
