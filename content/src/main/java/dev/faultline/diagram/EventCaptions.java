package dev.faultline.diagram;

import dev.faultline.sim.FigureLabels;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The sentences of the state view that differ from the transcript's. They call a message what its
/// label in the picture calls it.
final class EventCaptions {

  /// The index of the content among an event's message arguments, after node and peer.
  private static final int CONTENT = 2;

  private static final Pattern RECORD = Pattern.compile("[A-Z]\\w*\\(");

  private final View view;
  private final SentenceRenderer messages;
  private final Map<Integer, Sentence> declared;

  /// @param declared the captions of a custom exercise's view, by event
  EventCaptions(View view, SentenceRenderer messages, Map<Integer, Sentence> declared) {
    this.view = view;
    this.messages = messages;
    this.declared = declared;
  }

  /// Empty if the transcript's sentence is used.
  Optional<String> find(View.Row row) {
    return Optional.ofNullable(declared.get(row.event()))
        .or(() -> ofLabel(row))
        .or(() -> ofMessage(row))
        .map(messages::render);
  }

  String text(View.Row row) {
    return find(row).filter(it -> !it.isEmpty()).orElseGet(() -> messages.render(row.says()));
  }

  /// The bundle's sentence `LABEL.KIND`, whose arguments are the node and those of the label.
  Optional<Sentence> ofLabel(View.Row row) {
    FigureLabels.Label label = view.figureLabels().labels().get(row.event());
    if (label == null || row.lane() < 0) {
      return Optional.empty();
    }
    List<String> arguments = new ArrayList<>(label.text().arguments());
    arguments.addFirst(view.lanes().get(row.lane()).name());
    String key = label.text().key() + "." + row.kind();
    return messages.find(key).map(_ -> new Sentence(key, arguments));
  }

  private Optional<Sentence> ofMessage(View.Row row) {
    int send = row.kind() == TraceEvent.Kind.SEND ? row.event() : row.cause();

    List<String> arguments = new ArrayList<>(row.says().arguments());
    boolean isStandard =
        row.says().key().equals("event." + row.kind()) && arguments.size() > CONTENT;
    if (send < 0 || row.peer() < 0 || !isStandard) {
      return Optional.empty();
    }
    FigureLabels.Label label = view.figureLabels().labels().get(send);
    if (label == null && !RECORD.matcher(arguments.get(CONTENT)).lookingAt()) {
      return Optional.empty();
    }
    arguments.set(
        CONTENT, label == null ? view.rows().get(send).label() : messages.render(label.text()));
    return Optional.of(new Sentence(row.says().key(), arguments));
  }
}
