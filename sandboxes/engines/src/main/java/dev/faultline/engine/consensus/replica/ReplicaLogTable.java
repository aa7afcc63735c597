package dev.faultline.engine.consensus.replica;

import dev.faultline.sim.Sentence;
import dev.faultline.sim.View;
import dev.faultline.sim.Widget;
import dev.faultline.sim.Widget.Item;
import dev.faultline.sim.Widget.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The replicas' logs as a table: a row for each node, a column for each index, and a colour for
/// each term. Long logs show their last indices.
final class ReplicaLogTable {

  private static final int MAX_COLUMNS = 7;

  private final List<String> names;
  private final List<Log> logs = new ArrayList<>();

  private record Log(int length, IntFunction<View.Piece> entries) {}

  ReplicaLogTable(List<String> names) {
    this.names = names;
    names.forEach(_ -> logs.add(new Log(0, _ -> new View.Piece("", View.Piece.Look.PLAIN, ""))));
  }

  /// @param entries by zero-based position
  void update(int node, int length, IntFunction<View.Piece> entries) {
    logs.set(node, new Log(length, entries));
  }

  Widget.Table table() {
    int end = logs.stream().mapToInt(Log::length).reduce(1, Math::max);
    List<List<Item>> rows = new ArrayList<>();
    for (int node = 0; node < names.size(); node++) {
      Log log = logs.get(node);
      rows.add(
          row(
              names.get(node),
              end,
              i -> i < log.length() ? item(log.entries().apply(i)) : Item.NONE));
    }
    return new Widget.Table(row("@widget.logs.index", end, i -> Item.text(i + 1)), rows);
  }

  private static List<Item> row(String name, int end, IntFunction<Item> items) {
    return Stream.concat(
            Stream.of(Item.text(name)),
            IntStream.range(Math.max(0, end - MAX_COLUMNS), end).mapToObj(items))
        .toList();
  }

  private static Item item(View.Piece entry) {
    if (entry.look() == View.Piece.Look.VOID) {
      return Item.text("@piece.snapshot");
    }
    Item item =
        Item.of(entry.text(), entry.look() == View.Piece.Look.LOOSE ? Style.TENTATIVE : Style.BOX);
    return entry.tag().matches("\\d{1,9}")
        ? item.withNotes(Sentence.of("strip.log.tag", entry.tag()))
            .withTint(Integer.parseInt(entry.tag()))
        : item;
  }
}
