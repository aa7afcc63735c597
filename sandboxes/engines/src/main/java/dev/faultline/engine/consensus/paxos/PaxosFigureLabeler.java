package dev.faultline.engine.consensus.paxos;

import static dev.faultline.engine.consensus.paxos.PaxosTraceFormatter.ABBREVIATIONS;

import dev.faultline.engine.consensus.api.Accept;
import dev.faultline.engine.consensus.api.Nack;
import dev.faultline.engine.consensus.api.Prepare;
import dev.faultline.sim.FigureLabeler;
import dev.faultline.sim.FigureLabels;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceValue;
import java.util.List;

/// Gives a proposer its value, ballot and phase, and an acceptor its promise in memory and on disk.
final class PaxosFigureLabeler implements FigureLabeler {

  private final List<String> names;
  private final AcceptorStates acceptors;

  PaxosFigureLabeler(Trace trace) {
    names = trace.nodes();
    acceptors = new AcceptorStates(trace);
  }

  @Override
  public void label(TraceEvent event, FigureLabels.Builder figure) {
    int node = event.node();
    TraceValue payload = event.payload();
    if (payload.is(Nack.class) && event.peer() >= 0) {
      figure.label("plain", "Nack " + ABBREVIATIONS.apply(payload.get(0)));
    }
    if (!PaxosTraceFormatter.isAcceptor(names.get(node))) {
      proposer(event, payload, figure);
    } else if (acceptors.update(event)) {
      figure.state(node, "cell.memory", acceptors.memory(node).promised());
      figure.state(node, "cell.disk", acceptors.disk(node).promised());
      if (event.kind() == TraceEvent.Kind.WRITE) {
        figure.label("figure.paxos.write");
      }
    }
  }

  private static void proposer(TraceEvent event, TraceValue payload, FigureLabels.Builder figure) {
    int node = event.node();
    TraceEvent.Kind kind = event.kind();
    if (kind == TraceEvent.Kind.START || kind == TraceEvent.Kind.RESTART) {
      figure.state(node, "cell.phase", "@phase.idle");
      figure.state(node, "cell.ballot", "–");
      figure.state(node, "cell.value", "–");
    } else if (kind == TraceEvent.Kind.CLIENT) {
      figure.state(node, "cell.value", payload.get(0).asText());
    } else if (kind == TraceEvent.Kind.SEND && payload.is(Prepare.class)) {
      figure.state(node, "cell.phase", "1: Prepare");
      figure.state(node, "cell.ballot", ABBREVIATIONS.apply(payload.get(0)));
    } else if (kind == TraceEvent.Kind.SEND && payload.is(Accept.class)) {
      figure.state(node, "cell.phase", "2: Accept");
      figure.state(node, "cell.value", payload.get(0).get("value").asText());
    } else if (kind == TraceEvent.Kind.DECIDE) {
      figure.state(node, "cell.phase", "@phase.decided");
    }
  }
}
