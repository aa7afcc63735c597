package dev.faultline.engine.commit.at;

import dev.faultline.engine.commit.api.AtRow;
import dev.faultline.engine.commit.api.Step;
import dev.faultline.engine.commit.shop.LedgerEntry;
import dev.faultline.engine.commit.shop.ShopConstants;
import dev.faultline.engine.commit.shop.ShopDatabase;
import dev.faultline.engine.commit.shop.ShopTopology;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceFormatter;
import dev.faultline.sim.TraceValue;
import dev.faultline.sim.Widget;
import dev.faultline.sim.Widget.Item;
import dev.faultline.sim.Widget.Style;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// Draws the coordinator's global locks, and the undo records in each service's database.
final class AtModeWidgets {

  /// The most records that are shown for one service.
  private static final int MAX_RECORDS = 2;

  private final Map<Step, Integer> lockHolders = new EnumMap<>(Step.class);
  private final List<UndoLog> logs =
      Stream.generate(UndoLog::new).limit(ShopTopology.STEPS.size()).toList();

  /// The newest rows that a strategy keeps for itself, by key.
  private static final class UndoLog {
    SequencedMap<String, String> current = new LinkedHashMap<>();
    SequencedMap<String, String> committed = new LinkedHashMap<>();

    void onEvent(TraceEvent event, String brief) {
      TraceValue write = event.payload();
      if (event.kind() == TraceEvent.Kind.SYNC) {
        committed = new LinkedHashMap<>(current);
      } else if (event.kind() == TraceEvent.Kind.CRASH) {
        current = new LinkedHashMap<>(committed);
      } else if (write.value().is(ShopDatabase.Deleted.class)) {
        current.remove(write.key());
      } else if (!write.key().isEmpty() && !write.value().is(AtRow.class)) {
        current.put(write.key(), brief.substring(brief.indexOf('=') + 1).strip());
        if (current.size() > Widget.MAX_ITEMS) {
          current.pollFirstEntry();
        }
      }
    }

    Stream<Item> items() {
      return current.entrySet().stream()
          .skip(Math.max(0, current.size() - MAX_RECORDS))
          .map(it ->
              Item.of(
                  it.getKey() + ": " + it.getValue(),
                  it.getValue().equals(committed.get(it.getKey())) ? Style.BOX : Style.TENTATIVE));
    }
  }

  void onEvent(TraceEvent event, String brief, TraceFormatter.Changes changes) {
    switch (event.kind()) {
      case START -> show(changes);
      case WRITE, SYNC, CRASH -> {
        if (event.node() != ShopTopology.SHOP) {
          logs.get(event.node() - ShopTopology.ACCOUNT).onEvent(event, brief);
          show(changes);
        }
      }
      default -> LedgerEntry.of(event).ifPresent(entry -> onEntry(entry, changes));
    }
  }

  private void onEntry(LedgerEntry entry, TraceFormatter.Changes changes) {
    if (entry.kind() == LedgerEntry.Kind.GUARD) {
      lockHolders.put(entry.step(), entry.order());
    } else if (entry.kind() == LedgerEntry.Kind.FREE) {
      lockHolders.remove(entry.step(), entry.order());
    }
    show(changes);
  }

  private void show(TraceFormatter.Changes changes) {
    List<List<Item>> rows = new ArrayList<>();
    for (Step step : ShopTopology.STEPS) {
      Integer holder = lockHolders.get(step);
      Item lock =
          holder == null
              ? Item.text("@widget.at.free")
              : Item.of(Sentence.of("widget.at.holder", holder), Style.HIGHLIGHTED);
      Stream<Item> start = Stream.of(Item.text(ShopConstants.serviceName(step)), lock);
      rows.add(Stream.concat(start, logs.get(ShopTopology.STEPS.indexOf(step)).items()).toList());
    }
    List<Item> header =
        List.of(Item.NONE, Item.text("@widget.at.lock"), Item.text("@widget.at.undo"));
    changes.widget(Sentence.of("widget.at"), new Widget.Table(header, rows));
  }
}
