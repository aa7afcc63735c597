package dev.faultline.content.trace;

import dev.faultline.content.trace.StoryboardScript.EventPattern;
import dev.faultline.sim.FigureLabels;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.TraceEvent.Kind;
import dev.faultline.sim.View;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The events of a run with the actors and labels that a storyboard gives them.
record FigureEvents(View view, SentenceRenderer messages) {

  /// All actors: the nodes in their order, then the others as they appear.
  List<String> actors() {
    return Stream.concat(
            view.lanes().stream().map(View.Lane::name),
            view.rows().stream().filter(row -> row.lane() >= 0).map(this::actor))
        .distinct()
        .toList();
  }

  /// The index of the node `actor`; -1 if it is not a node.
  int node(String actor) {
    return view.lanes().stream().map(View.Lane::name).toList().indexOf(actor);
  }

  /// The actor at which `row` happens.
  String actor(View.Row row) {
    return figureLabel(row).flatMap(FigureLabels.Label::actor).orElseGet(() -> name(row.lane()));
  }

  /// The sender and the receiver of a message; the actor twice for any other event.
  List<String> ends(View.Row row) {
    if (row.peer() >= 0 && row.kind() == Kind.SEND) {
      return List.of(actor(row), name(row.peer()));
    }
    boolean arrives = row.peer() >= 0 && (row.kind() == Kind.DELIVER || row.kind() == Kind.LOSE);
    return List.of(arrives ? name(row.peer()) : actor(row), actor(row));
  }

  /// The engine's label for figures, or else the kernel's for this kind of event.
  String label(View.Row row) {
    String key = "figure." + row.kind();
    Sentence byKind = Sentence.of(key, row.label());
    return figureLabel(row)
        .map(FigureLabels.Label::text)
        .or(() -> messages.text(key).equals(key) ? Optional.empty() : Optional.of(byKind))
        .map(messages::render)
        .orElseGet(() -> messages.withNodeNames(row.label()));
  }

  /// Whether `pattern` selects `row`, by its label in a storyboard or in a sequence diagram.
  boolean matches(EventPattern pattern, View.Row row) {
    return row.kind() == pattern.kind()
        && (pattern.actor().isEmpty() || pattern.actor().equals(actor(row)))
        && (pattern.label().isEmpty()
            || startsWithWords(label(row), pattern.label())
            || startsWithWords(row.label(), pattern.label()));
  }

  /// A pattern that selects `row`, for an author to copy.
  String patternFor(View.Row row) {
    String label = figureLabel(row).isPresent() ? label(row) : row.label();
    String firstWords = label.replaceFirst("[,\"].*", "");
    return (TraceAssertionParser.word(row.kind()) + " " + firstWords).strip() + " at " + actor(row);
  }

  private Optional<FigureLabels.Label> figureLabel(View.Row row) {
    return Optional.ofNullable(view.figureLabels().labels().get(row.event()));
  }

  private String name(int lane) {
    return view.lanes().get(lane).name();
  }

  private static boolean startsWithWords(String label, String words) {
    return label.startsWith(words)
        && (label.length() == words.length()
            || !Character.isLetterOrDigit(label.charAt(words.length())));
  }
}
