package dev.faultline.engine.traffic.breaker;

import dev.faultline.engine.traffic.api.CircuitBreaker;
import dev.faultline.engine.traffic.api.CircuitBreaker.Result;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.flow.Affliction;
import dev.faultline.sim.flow.Arrivals;
import dev.faultline.sim.flow.Dial;
import dev.faultline.sim.flow.Fate;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.Request;
import dev.faultline.sim.flow.Script;
import dev.faultline.sim.flow.Station;
import dev.faultline.sim.flow.Trouble;
import dev.faultline.sim.flow.Visit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The world: twelve services, or just the product page and its reviews. A service holds its worker
/// until those whom it calls have answered. A call that times out is cancelled.
final class Shop {

  static final Dial RATE =
      Dial.of("shoppers", 50, 2, 5, 10, 20, 50, 100, 150, 200, 300, 500, 1_000, 3_000, 30_000);
  static final Dial WHOLE = Dial.of("whole-shop", 0, 0, 1);
  static final Dial REVIEW_MILLIS = Dial.of("review-millis", 40, 5, 10, 20, 40, 70, 100, 150);
  static final Dial SECONDS = Dial.of("seconds", 15, 5, 10, 15, 20, 30, 60, 120);

  /// So many of a hundred calls ask for something that is not there.
  static final Trouble.Kind WRONG_REQUESTS =
      new Trouble.Kind("wrong-requests", Dial.of("share-of-calls", 50, 1, 10, 25, 50, 75, 100));

  /// Of so many of a hundred calls the breaker is never told the result.
  static final Trouble.Kind UNREPORTED = new Trouble.Kind("unreported", WRONG_REQUESTS.amount());

  /// So many times as many users come.
  static final Trouble.Kind SALE = new Trouble.Kind("sale", Dial.of("sale-factor", 3, 2, 3, 5, 10));

  /// Whom troubles strike, by target.
  static final List<Service> TARGETS =
      List.of(
          Service.REVIEWS,
          Service.CATALOG,
          Service.INDEX,
          Service.STOCK,
          Service.PAYMENT,
          Service.PRICES,
          Service.WAREHOUSE,
          Service.FRAUD,
          Service.PRODUCT,
          Service.SEARCH,
          Service.CHECKOUT,
          Service.GATEWAY);

  private static final List<Service> PAIR = List.of(Service.PRODUCT, Service.REVIEWS);
  private static final List<Service> PAGES =
      List.of(Service.PRODUCT, Service.PRODUCT, Service.SEARCH, Service.CHECKOUT);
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
  private final Map<Service, Station> stations = new EnumMap<>(Service.class);

  /// A breaker before the calls to `callee`, who watches it, and what befalls them.
  private record Line(
      Service callee, Guard guard, Witness witness, Affliction wrong, Affliction unreported) {}

  private Shop(Flow flow) {
    this.flow = flow;
    reviewMillis = flow.script().get(REVIEW_MILLIS);
  }

  /// Builds the shop of the flow's script.
  ///
  /// @param breakers makes the one that stands before a station
  static void build(Flow flow, Function<Station, Guard> breakers) {
    new Shop(flow).open(breakers);
  }

  static boolean isWhole(Script script) {
    return script.get(WHOLE) == 1;
  }

  /// Whom troubles can strike in the world of `script`, by target.
  static List<Service> targets(Script script) {
    return isWhole(script) ? TARGETS : List.of(Service.REVIEWS);
  }

  private void open(Function<Station, Guard> breakers) {
    Script script = flow.script();
    boolean isWhole = isWhole(script);
    List<Service> services = isWhole ? List.of(Service.values()) : PAIR;
    int workers = isWhole ? WORKERS : PAIR_WORKERS;
    Station users = flow.station(Sentence.of("station.users"), 0);
    for (Service service : services) {
      Station station =
          flow.station(Sentence.of(service.key()), service.column - (isWhole ? 0 : 1));
      stations.put(service, station.workers(workers).room(workers));
    }
    targets(script).forEach(it -> flow.expose(station(it), TARGETS.indexOf(it)));
    services.forEach(it -> connect(it, breakers));
    int rate = script.get(RATE);
    Affliction sale = script.affliction(SALE, 0);
    Arrivals.start(
        flow,
        micros -> rate * Math.max(1, sale.amountAt(micros)),
        request -> call(users, services.getFirst(), request, it -> it.request().end(it.fate())));
  }

  private void connect(Service caller, Function<Station, Guard> breakers) {
    List<Line> lines = new ArrayList<>();
    for (Service callee : caller.callees()) {
      if (stations.containsKey(callee)) {
        Station station = station(callee).link(Flow.MILLI);
        lines.add(
            new Line(
                callee,
                breakers.apply(station),
                new Witness(flow, callee),
                flow.script().affliction(WRONG_REQUESTS, TARGETS.indexOf(callee)),
                flow.script().affliction(UNREPORTED, TARGETS.indexOf(callee))));
      }
    }
    station(caller)
        .then(caller == Service.GATEWAY ? this::route : it -> goOn(it, lines, 0, Fate.SERVED));
  }

  private void route(Visit visit) {
    Service page = PAGES.get((int) (visit.request().luck(PAGE_LUCK) * PAGES.size()));
    call(visit.to(), page, visit.request(), it -> visit.finish(it.fate()));
  }

  /// Makes the calls for `visit` from line `next` on, and then answers it.
  private void goOn(Visit visit, List<Line> lines, int next, Fate soFar) {
    if (next == lines.size() || soFar.isLost() || visit.leftMicros() >= 0) {
      visit.finish(soFar);
    } else {
      new GuardedCall(visit, lines, next, soFar).make();
    }
  }

  private boolean strikes(Affliction affliction, int luck, Service callee, Request request) {
    int percent = affliction.amountAt(flow.nowMicros());
    return percent > 0 && 100 * request.luck(luck + TARGETS.indexOf(callee)) < percent;
  }

  private static Result result(Fate fate, boolean isWrong) {
    if (fate.isLost()) {
      return fate == Fate.LATE ? Result.TIMEOUT : Result.ERROR;
    }
    return isWrong ? Result.CLIENT_ERROR : Result.OK;
  }

  private Visit call(Station from, Service to, Request request, Consumer<Visit> caller) {
    int millis = to == Service.REVIEWS ? reviewMillis : to.workMillis;
    double factor = 1 + SPREAD * (request.luck(WORK_LUCK + TARGETS.indexOf(to)) - 0.5);
    return from.call(station(to), request, Math.round(factor * millis * Flow.MILLI), caller);
  }

  private Station station(Service service) {
    return Objects.requireNonNull(stations.get(service));
  }

  /// One call through a breaker, for a visit that waits for it.
  private final class GuardedCall implements Consumer<Visit> {
    private final Visit visit;
    private final List<Line> lines;
    private final int index;
    private final Line line;
    private final Fate soFar;
    private boolean isWrong;

    /// Null where the breaker is not told how it ends.
    private @Nullable Passage reported;

    GuardedCall(Visit visit, List<Line> lines, int index, Fate soFar) {
      this.visit = visit;
      this.lines = lines;
      this.index = index;
      this.line = lines.get(index);
      this.soFar = soFar;
    }

    void make() {
      Request request = visit.request();
      if (!line.guard().allow(flow.nowMicros())) {
        line.witness().refused(request);
        station(line.callee()).badge("badge.breaker.open");
        end(Fate.REFUSED);
        return;
      }
      isWrong = strikes(line.wrong(), WRONG_LUCK, line.callee(), request);
      boolean isReported = !strikes(line.unreported(), REPORT_LUCK, line.callee(), request);
      Passage passage = line.witness().allowed(request, isReported);
      reported = isReported ? passage : null;
      station(line.callee()).badge(line.witness().isOpen() ? "badge.breaker.probing" : "");
      call(visit.to(), line.callee(), request, this).giveUpAfter(CircuitBreaker.TIMEOUT_MICROS);
    }

    @Override
    public void accept(Visit made) {
      // This cancels what has timed out, and does nothing to a call that was answered.
      made.finish(Fate.FAILED);
      if (reported != null) {
        boolean isBad = made.fate().isLost() || made.tookMicros() > CircuitBreaker.SLOW_MICROS;
        line.witness().told(reported, isBad);
        line.guard().tell(flow.nowMicros(), made.tookMicros(), result(made.fate(), isWrong));
      }
      end(made.fate());
    }

    private void end(Fate fate) {
      Fate without = line.callee() == Service.REVIEWS ? Fate.DEGRADED : Fate.FAILED;
      goOn(visit, lines, index + 1, fate.isLost() ? without : soFar);
    }
  }
}
