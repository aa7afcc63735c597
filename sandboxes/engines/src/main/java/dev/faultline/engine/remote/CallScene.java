package dev.faultline.engine.remote;

import dev.faultline.api.Payload;
import dev.faultline.engine.remote.api.RemoteCall;
import dev.faultline.engine.remote.api.Reply;
import dev.faultline.engine.remote.api.Request;
import dev.faultline.engine.remote.roster.Roster;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.cast.Play;

/// Clients and a server under test, and the one coffee machine.
final class CallScene extends Play {

  private final CallMonitor monitor;
  private final long healMicros;
  private final CallIds ids = new CallIds();
  private int cups;

  CallScene(Plan plan, Strategy strategy) {
    healMicros = plan.faults().healMicros();
    monitor = new CallMonitor(Roster.of(plan), healMicros, plan.faults().endMicros());
    add(
        Roster.name(Roster.SERVER),
        true,
        () -> new ServerNode((RemoteCall) strategy.create(), this));
    for (int client : Roster.of(plan).allClients()) {
      add(Roster.name(client), true, () -> new ClientNode((RemoteCall) strategy.create(), this));
    }
  }

  @Override
  public Payload request(Operation operation) {
    return new Ask(ids.request(operation));
  }

  /// A person at `client` wants `request` done.
  void asked(int client, Request request) {
    monitor.asked(client, request, nowMicros() <= healMicros);
  }

  /// Makes a cup for `client`, whatever was made before.
  Reply execute(int client, Request request) {
    cups++;
    Reply reply = new Reply(request.id(), request.order() + " #" + cups);
    if (monitor.broken() == null) {
      String what = Roster.name(client) + "/" + request.id() + ": " + reply.result();
      int event = mark(TraceEvent.Kind.EXECUTE, Roster.SERVER, what);
      monitor.executed(event, client, request, reply);
    }
    return reply;
  }

  /// `client` hands `reply` to a person.
  void complete(int client, Reply reply) {
    if (monitor.broken() == null) {
      String what = reply.id() + ": " + CallMonitor.shown(reply);
      int event = mark(TraceEvent.Kind.COMPLETE, client, what);
      monitor.completed(event, client, reply);
    }
  }

  @Override
  public CallMonitor monitor() {
    return monitor;
  }
}
