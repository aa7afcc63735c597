package dev.faultline.engine.commit.outbox;

import dev.faultline.engine.commit.api.Step;
import dev.faultline.engine.commit.shop.ShopConstants;
import dev.faultline.engine.commit.shop.ShopDatabase;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceFormatter;
import dev.faultline.sim.TraceValue;
import dev.faultline.sim.View;
import dev.faultline.sim.Widget;
import dev.faultline.sim.Widget.Item;
import dev.faultline.sim.Widget.Style;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Shows the committed outbox rows as a strip and as a table: pending while they exist, and done
/// once they are deleted. A strategy that keeps its events in another way has neither.
final class OutboxTableView {

  /// The keys of the engine's own strategy, such as `out/7/SHIP`.
  static final Pattern KEY = Pattern.compile("out/(\\d{1,10})/(SHIP|CREDIT)");

  /// Only the newest rows are shown.
  private static final int MAX_PIECES = 8;

  private static final int MAX_ROWS = 4;

  private final SequencedMap<Row, Boolean> isDone = new LinkedHashMap<>();
  private final Map<Row, Boolean> uncommitted = new LinkedHashMap<>();
  private final boolean isShown;

  private record Row(String order, Step step) {}

  OutboxTableView(Trace trace) {
    isShown =
        trace.events().stream()
            .anyMatch(it ->
                it.kind() == TraceEvent.Kind.WRITE && KEY.matcher(it.payload().key()).matches());
  }

  /// Handles an event at the account service.
  void onEvent(TraceEvent event, TraceFormatter.Changes changes) {
    if (event.kind() == TraceEvent.Kind.START && isShown) {
      // Otherwise the first rows would be shown from the start of the run.
      show(changes);
    } else if (event.kind() == TraceEvent.Kind.WRITE) {
      TraceValue write = event.payload();
      Matcher row = KEY.matcher(write.key());
      if (row.matches()) {
        uncommitted.put(
            new Row(row.group(1), Step.valueOf(row.group(2))),
            write.value().is(ShopDatabase.Deleted.class));
      }
    } else if (event.kind() == TraceEvent.Kind.CRASH) {
      uncommitted.clear();
    } else if (event.kind() == TraceEvent.Kind.SYNC && !uncommitted.isEmpty()) {
      isDone.putAll(uncommitted);
      uncommitted.clear();
      show(changes);
    }
  }

  private void show(TraceFormatter.Changes changes) {
    changes.strip(Sentence.of("strip.outbox"), newest(MAX_PIECES).map(this::piece).toList());
    List<Item> header =
        Stream.of("order", "event", "consumer", "status")
            .map(it -> Item.text("@widget.outbox." + it))
            .toList();
    changes.widget(
        Sentence.of("widget.outbox"),
        new Widget.Table(header, newest(MAX_ROWS).map(this::cells).toList()));
  }

  private Stream<Row> newest(int count) {
    return isDone.reversed().keySet().stream().limit(count).toList().reversed().stream();
  }

  /// A piece has room for three characters: S7 ships order 7.
  private View.Piece piece(Row row) {
    String text = row.step().name().charAt(0) + row.order();
    return isDone.getOrDefault(row, false)
        ? new View.Piece(text, View.Piece.Look.VOID, "piece.outbox.done")
        : new View.Piece(text, View.Piece.Look.PLAIN, "piece.outbox.open");
  }

  private List<Item> cells(Row row) {
    boolean isDeleted = isDone.getOrDefault(row, false);
    return List.of(
        Item.text("#" + row.order()),
        Item.of("@widget.outbox." + row.step(), isDeleted ? Style.INVALID : Style.BOX),
        Item.text(ShopConstants.serviceName(row.step())),
        isDeleted
            ? Item.text("@widget.outbox.done")
            : Item.of("@widget.outbox.open", Style.HIGHLIGHTED));
  }
}
