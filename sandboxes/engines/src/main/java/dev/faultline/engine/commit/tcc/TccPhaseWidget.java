package dev.faultline.engine.commit.tcc;

import dev.faultline.engine.commit.shop.LedgerEntry;
import dev.faultline.engine.commit.shop.PhaseTable;
import dev.faultline.engine.commit.shop.ShopTopology;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceFormatter;
import dev.faultline.sim.TraceValue;
import dev.faultline.sim.Widget.Item;
import dev.faultline.sim.Widget.Style;
import java.util.Set;
import java.util.TreeSet;

/// Draws what each service has reserved for an order, and whether it has consumed or released it.
final class TccPhaseWidget {

  private final PhaseTable phases = PhaseTable.ofServices("widget.tcc", "Try", "Confirm", "Cancel");

  /// The branches that have had a reservation, as their order and node.
  private final Set<String> reserved = new TreeSet<>();

  void onEvent(TraceEvent event, TraceFormatter.Changes changes) {
    TraceValue message = event.payload();
    if (event.kind() == TraceEvent.Kind.START && event.timeMicros() == 0) {
      phases.showEmpty(changes);
    } else if (event.kind() == TraceEvent.Kind.SEND && event.node() == TccTopology.SHOP) {
      long order = message.get("branch").get("order").asLong();
      phases.set(
          order, message.type(), event.peer(), Item.of("@phase.sent", Style.TENTATIVE), changes);
    } else if (event.kind() == TraceEvent.Kind.SEND) {
      onResponse(message, event.node(), changes);
    }
    LedgerEntry.of(event).ifPresent(entry -> onEntry(entry, changes));
  }

  private void onResponse(TraceValue response, int node, TraceFormatter.Changes changes) {
    long order = response.get("order").asLong();
    if (reserved.contains(order + " " + node)) {
      return;
    }
    if (response.is(TccMessages.No.class)) {
      phases.set(order, "Try", node, Item.of("@widget.tcc.refused", Style.FAILED), changes);
    } else if (response.is(TccMessages.Cancelled.class)) {
      phases.set(order, "Cancel", node, Item.box("@widget.tcc.empty"), changes);
    }
  }

  private void onEntry(LedgerEntry entry, TraceFormatter.Changes changes) {
    String phase =
        switch (entry.kind()) {
          case RESERVE -> "Try";
          case DO -> "Confirm";
          case FREE -> "Cancel";
          case ORDER, UNDO, LOCK, GUARD, ADJUST -> "";
        };
    if (!phase.isEmpty()) {
      int node = ShopTopology.node(entry.step());
      reserved.add(entry.order() + " " + node);
      Sentence text = Sentence.of("widget.tcc." + phase + ".done", entry.quantity());
      phases.set(entry.order(), phase, node, Item.of(text, Style.HIGHLIGHTED), changes);
    }
  }
}
