package dev.faultline.learning.panel.simulation;

import dev.faultline.diagram.SequenceDiagram;
import dev.faultline.learning.failingrun.StepTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The view model of an interactive panel at one event of its run. It includes the state at all
/// other events, each with the span during which it holds, so that stepping needs no request.
///
/// @param title the title of the preset, which is the run that the panel starts from
/// @param about the preset's description
/// @param presets the presets that the reader can switch to
/// @param puzzle null unless the panel is a puzzle
public record SimulationPanelView(
    String engine,
    String title,
    String about,
    List<Choice> presets,
    Position position,
    Ending ending,
    State state,
    PanelControlsView controls,
    Pictures pictures,
    @Nullable PuzzleView puzzle) {

  public SimulationPanelView {
    presets = List.copyOf(presets);
  }

  /// Where the reader is in the run, and the links that lead back.
  ///
  /// @param url the panel's URL; append `?at=N` to select an event
  /// @param at the last event of the selected step
  /// @param actions the number of manual actions so far
  /// @param missed how many of them could not be performed
  /// @param oldVersion whether the link is from another version of the engine
  /// @param begin the URL without any action
  /// @param undo the URL without the last action; null if there is none
  public record Position(
      String url,
      int at,
      int actions,
      int missed,
      boolean oldVersion,
      String begin,
      @Nullable String undo) {}

  /// How the run ends.
  ///
  /// @param violation the violation message, or empty
  /// @param violationAt the event of the violation, or -1
  /// @param endedAt the event at which a violation ended the run, or -1
  /// @param truncatedAt the event at which the run reached the panel's limit, or -1
  public record Ending(String violation, int violationAt, int endedAt, int truncatedAt) {

    /// Whether a property was violated.
    public boolean violated() {
      return violationAt >= 0;
    }
  }

  /// The state of the simulated system throughout the run.
  public record State(List<Node> nodes, List<Indicator> indicators, List<Message> messages) {

    public State {
      nodes = List.copyOf(nodes);
      indicators = List.copyOf(indicators);
      messages = List.copyOf(messages);
    }

    /// Whether the run can have messages.
    public boolean hasMessages() {
      return nodes.size() > 1;
    }
  }

  /// The ways in which the run is drawn.
  ///
  /// @param diagram the whole run, including later events; null if it has `steps`
  /// @param timelineJson the `StateTimeline` for the state view; empty if the run has none
  /// @param network the network tab that replaces the diagram; null unless the role is a web role
  /// @param steps null unless the strategy is a service
  public record Pictures(
      SequenceDiagram.@Nullable Rendered diagram,
      String timelineJson,
      @Nullable BrowserNetworkTabView network,
      @Nullable StepTable steps) {

    /// Whether the panel has tabs, and the state view among them.
    public boolean hasStateView() {
      return !timelineJson.isEmpty();
    }
  }

  /// A preset to choose.
  public record Choice(String name, String title, String url, boolean chosen) {}

  /// The span from event `from` until event `to`.
  ///
  /// @param now whether it includes the selected event
  public record Interval(int from, int to, boolean now) {}

  /// A node.
  ///
  /// @param outages when it is down
  public record Node(
      int index,
      String name,
      String role,
      List<Interval> outages,
      List<Cell> cells,
      List<DiskEntry> disk) {

    public Node {
      outages = List.copyOf(outages);
      cells = List.copyOf(cells);
      disk = List.copyOf(disk);
    }

    /// Whether it is down at the moment that is shown.
    public boolean hasCrashed() {
      return outages.stream().anyMatch(Interval::now);
    }
  }

  /// A part of a node's state.
  public record Cell(String name, String value, Interval during) {}

  /// A value on a node's disk.
  public record DiskEntry(String key, String value, boolean synced, Interval during) {}

  /// A fact about the whole system.
  public record Indicator(String name, String description, Interval during) {}

  /// A message.
  ///
  /// @param event the event that sent it
  /// @param copies how many are in flight
  public record Message(int event, String description, boolean held, int copies, Interval during) {}

  /// A read, a write or a sync.
  public record DiskStep(int event, int node, String description, Interval during) {}
}
