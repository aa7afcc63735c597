package dev.faultline.engine.traffic.breaker;

import dev.faultline.engine.traffic.api.CircuitBreaker;
import dev.faultline.engine.traffic.api.CircuitBreaker.Result;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.flow.CallOutcome;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.FlowFault;
import dev.faultline.sim.flow.FlowParameter;
import dev.faultline.sim.flow.FlowRequest;
import dev.faultline.sim.flow.PoissonArrivals;
import dev.faultline.sim.flow.QueueingStation;
import dev.faultline.sim.flow.QueueingStationCall;
import dev.faultline.sim.flow.TargetFaultSchedule;
import dev.faultline.sim.flow.TrafficScript;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The simulated system: twelve services, or only the product page and its reviews. A service holds
/// its worker until those whom it calls have answered. A call that times out is cancelled.
final class CircuitBreakerSimulation {

  static final FlowParameter RATE =
      FlowParameter.of(
          "shoppers", 50, 2, 5, 10, 20, 50, 100, 150, 200, 300, 500, 1_000, 3_000, 30_000);
  static final FlowParameter WHOLE = FlowParameter.of("whole-shop", 0, 0, 1);
  static final FlowParameter REVIEW_MILLIS =
      FlowParameter.of("review-millis", 40, 5, 10, 20, 40, 70, 100, 150);
  static final FlowParameter SECONDS = FlowParameter.of("seconds", 15, 5, 10, 15, 20, 30, 60, 120);

  /// So many of a hundred calls ask for something that is not there.
  static final FlowFault.Kind WRONG_REQUESTS =
      new FlowFault.Kind(
          "wrong-requests", FlowParameter.of("share-of-calls", 50, 1, 10, 25, 50, 75, 100));

  /// Of so many of a hundred calls the breaker is never told the result.
  static final FlowFault.Kind UNREPORTED =
      new FlowFault.Kind("unreported", WRONG_REQUESTS.amount());

  /// All calls fail except every nth, as when round robin reaches one healthy replica of n.
  static final FlowFault.Kind PERIODIC_ERRORS =
      new FlowFault.Kind("periodic-errors", FlowParameter.of("error-period", 10, 2, 3, 5, 10, 20));

  /// So many times as many users come.
  static final FlowFault.Kind SALE =
      new FlowFault.Kind("sale", FlowParameter.of("sale-factor", 3, 2, 3, 5, 10));

  /// Whom troubles strike, by target.
  static final List<ShopMicroservice> TARGETS =
      List.of(
          ShopMicroservice.REVIEWS,
          ShopMicroservice.CATALOG,
          ShopMicroservice.INDEX,
          ShopMicroservice.STOCK,
          ShopMicroservice.PAYMENT,
          ShopMicroservice.PRICES,
          ShopMicroservice.WAREHOUSE,
          ShopMicroservice.FRAUD,
          ShopMicroservice.PRODUCT,
          ShopMicroservice.SEARCH,
          ShopMicroservice.CHECKOUT,
          ShopMicroservice.GATEWAY);

  private static final List<ShopMicroservice> PAIR =
      List.of(ShopMicroservice.PRODUCT, ShopMicroservice.REVIEWS);
  private static final List<ShopMicroservice> PAGES =
      List.of(
          ShopMicroservice.PRODUCT,
          ShopMicroservice.PRODUCT,
          ShopMicroservice.SEARCH,
          ShopMicroservice.CHECKOUT);
  private static final int WORKERS = 16;
  private static final int PAIR_WORKERS = 100;

  /// Work takes from three to five quarters of its mean, so a service that is well is never slow.
  private static final double SPREAD = 0.5;

  /// What a request's luck is asked for; the target is added.
  private static final int WORK_LUCK = 0;

  private static final int WRONG_LUCK = 100;
  private static final int REPORT_LUCK = 200;
  private static final int PAGE_LUCK = 300;

  private final Flow flow;
  private final int reviewMillis;
  private final Map<ShopMicroservice, QueueingStation> stations =
      new EnumMap<>(ShopMicroservice.class);

  /// A breaker before the calls to `callee`, who watches it, and what befalls them.
  private record Line(
      ShopMicroservice callee,
      CircuitBreakerGuard guard,
      CircuitBreakerMonitor witness,
      TargetFaultSchedule wrong,
      TargetFaultSchedule unreported) {}

  private CircuitBreakerSimulation(Flow flow) {
    this.flow = flow;
    reviewMillis = flow.script().get(REVIEW_MILLIS);
  }

  /// Builds the shop of the flow's script.
  ///
  /// @param breakers makes the one that stands before a station
  static void build(Flow flow, Function<QueueingStation, CircuitBreakerGuard> breakers) {
    new CircuitBreakerSimulation(flow).open(breakers);
  }

  static boolean isWhole(TrafficScript script) {
    return script.get(WHOLE) == 1;
  }

  /// Whom troubles can strike in the world of `script`, by target.
  static List<ShopMicroservice> targets(TrafficScript script) {
    return isWhole(script) ? TARGETS : List.of(ShopMicroservice.REVIEWS);
  }

  private void open(Function<QueueingStation, CircuitBreakerGuard> breakers) {
    TrafficScript script = flow.script();
    boolean isWhole = isWhole(script);
    List<ShopMicroservice> services = isWhole ? List.of(ShopMicroservice.values()) : PAIR;
    int workers = isWhole ? WORKERS : PAIR_WORKERS;
    QueueingStation users = flow.station(Sentence.of("station.users"), 0);
    for (ShopMicroservice service : services) {
      QueueingStation station =
          flow.station(Sentence.of(service.key()), service.column - (isWhole ? 0 : 1));
      stations.put(service, station.workers(workers).room(workers));
    }
    targets(script).forEach(it -> flow.expose(station(it), TARGETS.indexOf(it)));
    services.forEach(it -> connect(it, breakers));
    int rate = script.get(RATE);
    TargetFaultSchedule sale = script.affliction(SALE, 0);
    PoissonArrivals.start(
        flow,
        micros -> rate * Math.max(1, sale.amountAt(micros)),
        request -> call(users, services.getFirst(), request, it -> it.request().end(it.fate())));
  }

  private void connect(
      ShopMicroservice caller, Function<QueueingStation, CircuitBreakerGuard> breakers) {
    List<Line> lines = new ArrayList<>();
    for (ShopMicroservice callee : caller.callees()) {
      if (stations.containsKey(callee)) {
        QueueingStation station = station(callee).link(Flow.MILLI);
        lines.add(
            new Line(
                callee,
                breakers.apply(station),
                new CircuitBreakerMonitor(flow, callee),
                flow.script().affliction(WRONG_REQUESTS, TARGETS.indexOf(callee)),
                flow.script().affliction(UNREPORTED, TARGETS.indexOf(callee))));
      }
    }
    PeriodicErrors errors =
        new PeriodicErrors(flow.script().affliction(PERIODIC_ERRORS, TARGETS.indexOf(caller)));
    station(caller)
        .then(
            caller == ShopMicroservice.GATEWAY
                ? this::route
                : it -> goOn(it, lines, 0, errors.next(flow.nowMicros())));
  }

  private void route(QueueingStationCall visit) {
    ShopMicroservice page = PAGES.get((int) (visit.request().luck(PAGE_LUCK) * PAGES.size()));
    call(visit.to(), page, visit.request(), it -> visit.finish(it.fate()));
  }

  /// Makes the calls for `visit` from line `next` on, and then answers it.
  private void goOn(QueueingStationCall visit, List<Line> lines, int next, CallOutcome soFar) {
    if (next == lines.size() || soFar.isLost() || visit.leftMicros() >= 0) {
      visit.finish(soFar);
    } else {
      new GuardedCall(visit, lines, next, soFar).make();
    }
  }

  private boolean strikes(
      TargetFaultSchedule affliction, int luck, ShopMicroservice callee, FlowRequest request) {
    int percent = affliction.amountAt(flow.nowMicros());
    return percent > 0 && 100 * request.luck(luck + TARGETS.indexOf(callee)) < percent;
  }

  private static Result result(CallOutcome fate, boolean isWrong) {
    if (fate.isLost()) {
      return fate == CallOutcome.LATE ? Result.TIMEOUT : Result.ERROR;
    }
    return isWrong ? Result.CLIENT_ERROR : Result.OK;
  }

  private QueueingStationCall call(
      QueueingStation from,
      ShopMicroservice to,
      FlowRequest request,
      Consumer<QueueingStationCall> caller) {
    int millis = to == ShopMicroservice.REVIEWS ? reviewMillis : to.workMillis;
    double factor = 1 + SPREAD * (request.luck(WORK_LUCK + TARGETS.indexOf(to)) - 0.5);
    return from.call(station(to), request, Math.round(factor * millis * Flow.MILLI), caller);
  }

  private QueueingStation station(ShopMicroservice service) {
    return Objects.requireNonNull(stations.get(service));
  }

  /// One call through a breaker, for a visit that waits for it.
  private final class GuardedCall implements Consumer<QueueingStationCall> {
    private final QueueingStationCall visit;
    private final List<Line> lines;
    private final int index;
    private final Line line;
    private final CallOutcome soFar;
    private boolean isWrong;

    /// Null where the breaker is not told how it ends.
    private @Nullable AllowedCall reported;

    GuardedCall(QueueingStationCall visit, List<Line> lines, int index, CallOutcome soFar) {
      this.visit = visit;
      this.lines = lines;
      this.index = index;
      this.line = lines.get(index);
      this.soFar = soFar;
    }

    void make() {
      FlowRequest request = visit.request();
      if (!line.guard().allow(flow.nowMicros())) {
        line.witness().refused(request);
        station(line.callee()).badge("badge.breaker.open");
        end(CallOutcome.REFUSED);
        return;
      }
      isWrong = strikes(line.wrong(), WRONG_LUCK, line.callee(), request);
      boolean isReported = !strikes(line.unreported(), REPORT_LUCK, line.callee(), request);
      AllowedCall passage = line.witness().allowed(request, isReported);
      reported = isReported ? passage : null;
      station(line.callee()).badge(line.witness().isOpen() ? "badge.breaker.probing" : "");
      call(visit.to(), line.callee(), request, this).giveUpAfter(CircuitBreaker.TIMEOUT_MICROS);
    }

    @Override
    public void accept(QueueingStationCall made) {
      // This cancels what has timed out, and does nothing to a call that was answered.
      made.finish(CallOutcome.FAILED);
      if (reported != null) {
        boolean isBad = made.fate().isLost() || made.tookMicros() > CircuitBreaker.SLOW_MICROS;
        line.witness().told(reported, isBad);
        line.guard().tell(flow.nowMicros(), made.tookMicros(), result(made.fate(), isWrong));
      }
      end(made.fate());
    }

    private void end(CallOutcome fate) {
      CallOutcome without =
          line.callee() == ShopMicroservice.REVIEWS ? CallOutcome.DEGRADED : CallOutcome.FAILED;
      goOn(visit, lines, index + 1, fate.isLost() ? without : soFar);
    }
  }
}
