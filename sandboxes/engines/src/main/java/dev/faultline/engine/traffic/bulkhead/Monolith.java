package dev.faultline.engine.traffic.bulkhead;

import dev.faultline.engine.traffic.api.Bulkhead;
import dev.faultline.sim.Misuse;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.flow.Affliction;
import dev.faultline.sim.flow.Arrivals;
import dev.faultline.sim.flow.Fate;
import dev.faultline.sim.flow.Flow;
import dev.faultline.sim.flow.Health;
import dev.faultline.sim.flow.Request;
import dev.faultline.sim.flow.Script;
import dev.faultline.sim.flow.Station;
import dev.faultline.sim.flow.Visit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// One process: a request takes a worker of the pool, and holds it while it calls its module.
final class Monolith {

  private final Flow flow;
  private final Station users;
  private final Station pool;
  private final ShopModule[] modules = new ShopModule[Shop.MODULES.size()];
  private final List<Loss> losses = new ArrayList<>();
  private final Bulkhead bulkhead;
  private final Consumer<Visit> leaving = this::leave;

  /// The stations are made first, so that there is a picture even of a strategy that fails at once.
  Monolith(Flow flow, Supplier<Bulkhead> strategies) {
    this.flow = flow;
    users = flow.station(Sentence.of("station.users"), 0);
    pool = flow.station(Sentence.of("station.worker-pool"), 1);
    Arrays.setAll(modules, index -> new ShopModule(flow, index));
    bulkhead = strategies.get();
  }

  /// Lets the flow run, and judges it.
  void play() {
    Script script = flow.script();
    pool.workers(script.get(Shop.WORKERS)).then(this::call);
    flow.tell("onStart", () -> bulkhead.onStart(pool.workers()));
    flow.whenTroublesChange(() -> List.of(modules).forEach(ShopModule::refresh));
    double usual = Shop.perSecond(script);
    for (ShopModule module : modules) {
      Affliction rush = script.affliction(Shop.RUSH, module.index);
      Arrivals.start(flow, micros -> usual * Math.max(1, rush.amountAt(micros)), this::arrive);
    }
    Supervisor supervisor = new Supervisor(flow, bulkhead, pool, List.of(modules));
    supervisor.watch();
    if (flow.run()) {
      new BulkheadJudge(flow, losses, supervisor.restarts()).judge();
    }
  }

  private void arrive(Request request) {
    ShopModule module = modules[request.group()];
    if (module.isAway()) {
      lose(request, Fate.REFUSED, module.restartCause());
    } else if (admits(module)) {
      module.inUse++;
      Visit worker = users.call(pool, request, 0, leaving);
      flow.timeout(Shop.PATIENCE_MICROS, new Stay(worker));
    } else {
      lose(request, Fate.REFUSED, Loss.Cause.REFUSED);
    }
  }

  private boolean admits(ShopModule module) {
    int free = pool.workers() - pool.busy();
    try {
      return bulkhead.admit(module.index, module.inUse, free, flow.nowMicros());
    } catch (Exception | Error thrown) {
      throw Flow.blamed("admit", thrown);
    }
  }

  /// A user who gives up leaves the queue. A worker that has begun knows nothing of that.
  private void giveUp(Visit worker) {
    lose(worker.request(), Fate.LATE, Loss.Cause.WAITED);
    if (worker.beganMicros() < 0) {
      worker.finish(Fate.LATE);
    }
  }

  private void call(Visit worker) {
    ShopModule module = modules[worker.request().group()];
    long timeout = timeoutMicros(module);
    long work = Shop.workMicros(worker.request());
    Visit call = pool.call(module.station, worker.request(), work, new Stay(worker));
    // Most calls are sure to end in time, and are spared the cost of a timer.
    if (timeout < work || !module.station.health().is(Health.WELL)) {
      flow.after(timeout, () -> call.finish(Fate.LATE));
    }
  }

  private long timeoutMicros(ShopModule module) {
    try {
      return checked(bulkhead.timeoutMicros(module.index));
    } catch (Exception | Error thrown) {
      throw Flow.blamed("timeoutMicros", thrown);
    }
  }

  private static long checked(long timeoutMicros) {
    if (timeoutMicros < 1) {
      throw new Misuse("module-timeout", "a timeout is 1 or greater", timeoutMicros);
    }
    return timeoutMicros;
  }

  private void returned(Visit worker, Fate fate) {
    Request request = worker.request();
    ShopModule module = modules[request.group()];
    if (fate == Fate.SERVED && !module.rejects(request)) {
      module.faultsInARow = 0;
      worker.finish(Fate.SERVED);
      return;
    }
    if (module.isAway() || fate == Fate.REFUSED) {
      lose(request, Fate.FAILED, module.restartCause());
    } else {
      module.faultsInARow++;
      Loss.Cause fault = fate == Fate.LATE ? Loss.Cause.TIMED_OUT : Loss.Cause.STILL_CRASHED;
      lose(request, Fate.FAILED, fate == Fate.SERVED ? Loss.Cause.NOBODYS_FAULT : fault);
    }
    worker.finish(Fate.FAILED);
  }

  /// A request that fails here, and was not lost before, went down with the pool.
  private void leave(Visit worker) {
    modules[worker.request().group()].inUse--;
    if (worker.fate() == Fate.SERVED) {
      worker.request().end(Fate.SERVED);
    } else {
      lose(worker.request(), worker.fate(), Loss.Cause.PROCESS_RESTART);
    }
  }

  private void lose(Request request, Fate how, Loss.Cause cause) {
    if (request.fate() == Fate.OPEN) {
      request.end(how);
      ShopModule hog = busiest();
      int inUse = modules[request.group()].inUse;
      losses.add(new Loss(request, cause, inUse, hog.index, hog.station.busy()));
    }
  }

  /// The first of those that hold the most workers.
  private ShopModule busiest() {
    ShopModule busiest = modules[0];
    for (ShopModule module : modules) {
      busiest = module.station.busy() > busiest.station.busy() ? module : busiest;
    }
    return busiest;
  }

  /// What a request in the pool waits for: its user's patience to end, and its module to answer.
  private final class Stay implements Runnable, Consumer<Visit> {
    private final Visit worker;

    Stay(Visit worker) {
      this.worker = worker;
    }

    @Override
    public void run() {
      giveUp(worker);
    }

    @Override
    public void accept(Visit call) {
      returned(worker, call.fate());
    }
  }
}
