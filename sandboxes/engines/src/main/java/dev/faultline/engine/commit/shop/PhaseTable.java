package dev.faultline.engine.commit.shop;

import dev.faultline.sim.Sentence;
import dev.faultline.sim.TraceFormatter;
import dev.faultline.sim.Widget;
import dev.faultline.sim.Widget.Item;
import dev.faultline.sim.Widget.Style;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A widget with a row for each phase of a commit protocol and a column for each participant. It
/// shows the transaction that changed last.
public final class PhaseTable {

  private final String key;
  private final List<String> phases;
  private final List<String> participants;
  private final Map<Long, Item[][]> transactions = new TreeMap<>();

  /// @param key of the title. `KEY.PHASE` names a phase, and `KEY.id` a transaction
  /// @param participants their names as arguments of a sentence; the first is node 1
  public PhaseTable(String key, List<String> phases, List<String> participants) {
    this.key = key;
    this.phases = List.copyOf(phases);
    this.participants = List.copyOf(participants);
  }

  /// A table for the shop's three services.
  public static PhaseTable ofServices(String key, String... phases) {
    return new PhaseTable(
        key, List.of(phases), ShopTopology.STEPS.stream().map(ShopConstants::serviceName).toList());
  }

  /// Shows the table before any transaction.
  public void showEmpty(TraceFormatter.Changes changes) {
    show(Item.NONE, emptyCells(), changes);
  }

  /// Sets a cell, unless `node` is not a participant. A tentative item fills only an empty cell, so
  /// that a retry does not hide the result of an earlier request.
  public void set(
      long transaction, String phase, int node, Item item, TraceFormatter.Changes changes) {
    if (node < 1 || node > participants.size()) {
      return;
    }
    Item[][] cells = transactions.computeIfAbsent(transaction, _ -> emptyCells());
    Item[] row = cells[phases.indexOf(phase)];
    if (item.style() != Style.TENTATIVE || row[node - 1].equals(Item.NONE)) {
      row[node - 1] = item;
      show(Item.text(Sentence.of(key + ".id", transaction)), cells, changes);
    }
  }

  private Item[][] emptyCells() {
    Item[][] cells = new Item[phases.size()][participants.size()];
    Arrays.stream(cells).forEach(row -> Arrays.fill(row, Item.NONE));
    return cells;
  }

  private void show(Item corner, Item[][] cells, TraceFormatter.Changes changes) {
    List<List<Item>> rows = new ArrayList<>();
    for (int phase = 0; phase < cells.length; phase++) {
      rows.add(row(Item.text("@" + key + "." + phases.get(phase)), Arrays.stream(cells[phase])));
    }
    List<Item> header = row(corner, participants.stream().map(Item::text));
    changes.widget(Sentence.of(key), new Widget.Table(header, rows));
  }

  private static List<Item> row(Item name, Stream<Item> cells) {
    return Stream.concat(Stream.of(name), cells).toList();
  }
}
