package dev.faultline.engine.commit.proxy;

import dev.faultline.engine.commit.api.Step;
import dev.faultline.engine.commit.shop.LedgerEntry;
import dev.faultline.engine.commit.shop.ShopBalances;
import dev.faultline.engine.commit.shop.ShopTopology;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.TraceFormatter;
import dev.faultline.sim.Widget;
import dev.faultline.sim.Widget.Item;
import dev.faultline.sim.Widget.Style;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Draws the three rows of the shared database: their committed values, and who has locked them.
final class SharedDatabaseWidget {

  private final Map<Step, Integer> lockHolders = new EnumMap<>(Step.class);

  void onEntry(LedgerEntry entry, TraceFormatter.Changes changes) {
    if (entry.kind() == LedgerEntry.Kind.LOCK) {
      lockHolders.put(entry.step(), entry.order());
    } else if (entry.kind() == LedgerEntry.Kind.FREE) {
      lockHolders.remove(entry.step(), entry.order());
    }
    List<Item> header =
        Stream.of("row", "value", "lock").map(it -> Item.text("@widget.proxy-rows." + it)).toList();
    List<List<Item>> rows = ShopTopology.STEPS.stream().map(it -> row(it, entry.levels())).toList();
    changes.widget(Sentence.of("widget.proxy-rows"), new Widget.Table(header, rows));
  }

  private List<Item> row(Step step, ShopBalances levels) {
    Integer xid = lockHolders.get(step);
    return List.of(
        Item.text("@piece.shop." + step),
        Item.box(levels.of(step)),
        xid == null ? Item.text("–") : Item.of("XID " + xid, Style.BOX).withTint(xid));
  }
}
