package dev.faultline.sim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What a [FigureLabeler] reported for one trace.
///
/// @param labels by event index
/// @param cells state that figures can show in addition to [View#cells], in event order
/// @param stateActors by the name of a state, the actor that shows it in place of its node
public record FigureLabels(
    Map<Integer, Label> labels, List<View.Cell> cells, Map<String, String> stateActors) {

  /// For a role without a labeler.
  public static final FigureLabels NONE =
      new FigureLabels(new TreeMap<>(), List.of(), new TreeMap<>());

  public FigureLabels {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    cells = List.copyOf(cells);
    stateActors = Collections.unmodifiableMap(new TreeMap<>(stateActors));
  }

  /// The label of one event.
  ///
  /// @param actor the column of the event, such as `T1`; empty for the column of its node
  public record Label(Optional<String> actor, Sentence text) {}

  static FigureLabels of(Trace trace, FigureLabeler labeler) {
    Builder builder = new Builder();
    for (TraceEvent event : trace.events()) {
      labeler.label(event, builder);
      builder.row++;
    }
    return new FigureLabels(builder.labels, builder.cells, builder.stateActors);
  }

  /// Collects the label and the state changes of the current event.
  public static final class Builder {

    private final Map<Integer, Label> labels = new TreeMap<>();
    private final List<View.Cell> cells = new ArrayList<>();
    private final Map<String, String> stateActors = new TreeMap<>();
    private int row;

    private Builder() {}

    /// Labels the event with the message `key`. A column has room for two or three words.
    public void label(String key, Object... arguments) {
      labels.put(row, new Label(Optional.empty(), Sentence.of(key, arguments)));
    }

    /// Labels the event, and moves it to the column of an actor that is not a node.
    public void labelAt(String actor, String key, Object... arguments) {
      labels.put(row, new Label(Optional.of(actor), Sentence.of(key, arguments)));
    }

    /// Sets the state `name` (a key such as `cell.balance`) of `node` from this event on.
    public void state(int node, String name, Object value) {
      cells.add(new View.Cell(row, node, name, String.valueOf(value)));
    }

    /// Shows the state `name` in the column of an actor that is not a node, for the whole trace.
    public void moveState(String name, String actor) {
      stateActors.put(name, actor);
    }
  }
}
