package dev.faultline.sim;

import java.util.Arrays;
import java.util.List;

/// A drawing of some state in a panel, such as a lock table. See [TraceFormatter.Changes#widget].
///
/// A panel shows the last [#MAX_ITEMS] elements of each list, so a formatter need not keep more.
public sealed interface Widget {

  /// The most rows, columns, items or bars that are shown.
  int MAX_ITEMS = 16;

  /// The most values that a chart shows.
  int MAX_VALUES = 64;

  /// Aligned rows, such as replica logs or a lock table.
  ///
  /// @param header may be empty
  /// @param rows the first item of each names the row
  record Table(List<Item> header, List<List<Item>> rows) implements Widget {

    public Table {
      header = List.copyOf(header);
      rows = rows.stream().map(List::copyOf).toList();
    }
  }

  /// A queue, a buffer pool or a token bucket.
  ///
  /// @param capacity empty slots are drawn up to this number; 0 if there is no bound
  record Slots(List<Item> items, int capacity) implements Widget {

    public Slots {
      items = List.copyOf(items);
    }
  }

  /// Items that each point to the next, such as certificates, row versions or the steps of a saga.
  ///
  /// @param link the label of the arrows, such as *signed by*
  record Chain(List<Item> items, Sentence link) implements Widget {

    public Chain {
      items = List.copyOf(items);
    }
  }

  /// Quantities on one scale, such as a traffic split.
  ///
  /// @param max the value of a full bar
  record Bars(List<Bar> bars, long max) implements Widget {

    public Bars {
      bars = List.copyOf(bars);
    }
  }

  /// Timeouts, leases or TTLs. The panel computes the time left at each step.
  record Countdowns(List<Countdown> countdowns) implements Widget {

    public Countdowns {
      countdowns = List.copyOf(countdowns);
    }
  }

  /// A small directed graph, such as a wait-for graph.
  record Graph(List<Item> vertices, List<Edge> edges) implements Widget {

    public Graph {
      vertices = List.copyOf(vertices);
      edges = List.copyOf(edges);
    }
  }

  /// A quantity over time, such as a congestion window. The latest value is last.
  ///
  /// @param limit drawn as a labelled line
  record Chart(List<Long> values, Bar limit) implements Widget {

    public Chart {
      values = List.copyOf(values);
    }
  }

  /// One bar of [Bars].
  record Bar(Item label, long value) {}

  /// A period in the run's virtual time.
  record Countdown(Item label, long startMicros, long endMicros) {}

  /// An arrow between two vertices, which are given by their indices.
  ///
  /// @param label its style also applies to the arrow
  record Edge(int from, int to, Item label) {}

  /// How an item is drawn.
  enum Style {
    /// Without a box.
    TEXT,
    BOX,
    /// Dashed: not yet committed, or not yet durable.
    TENTATIVE,
    /// Struck out: aborted, expired or obsolete.
    INVALID,
    HIGHLIGHTED,
    /// The cause of a failure.
    FAILED
  }

  /// A short text, usually in a box.
  ///
  /// @param notes smaller lines below the text
  /// @param tint items with the same positive number, such as a term, get the same colour; 0 for
  ///   none. Also say it in a note, since colour alone is not accessible
  record Item(Sentence text, Style style, List<Sentence> notes, int tint) {

    /// An empty cell.
    public static final Item NONE = text("");

    public Item {
      notes = List.copyOf(notes);
    }

    /// An item without a box.
    ///
    /// @param text a [Sentence], a key of the form `@key`, a node's id or any other value
    public static Item text(Object text) {
      return of(text, Style.TEXT);
    }

    /// An item in a plain box; see [#text(Object)].
    public static Item box(Object text) {
      return of(text, Style.BOX);
    }

    /// An item in `style`; see [#text(Object)].
    public static Item of(Object text, Style style) {
      return new Item(Sentence.plain(text), style, List.of(), 0);
    }

    /// This item with `lines` below its text.
    public Item withNotes(Object... lines) {
      return new Item(text, style, Arrays.stream(lines).map(Sentence::plain).toList(), tint);
    }

    /// This item in the colour of `number`.
    public Item withTint(int number) {
      return new Item(text, style, notes, number);
    }
  }
}
