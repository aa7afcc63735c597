package dev.faultline.engine;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.Widget;
import dev.faultline.sim.manual.ManualActionText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The widgets of a preset's run, as English text.
public record PresetWidgets(View view, SentenceRenderer messages) {

  /// Runs the preset `name` with the reference strategy and the manual `actions`.
  public static PresetWidgets of(String engineName, String name, String... actions) {
    Engine engine = Engines.named(engineName);
    Preset preset =
        engine.presets().stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
    RunResult run =
        engine.run(
            preset.toRunSpec(Arrays.stream(actions).map(ManualActionText::read).toList()),
            engine.plain(preset.role()),
            new RunOptions(Long.MAX_VALUE, true, 600));
    Trace trace = Objects.requireNonNull(run.trace());
    return new PresetWidgets(engine.view(trace), SentenceRenderer.of(trace, Locale.ENGLISH));
  }

  /// The same, with each of `actions`, such as `crash.0`, taken at the end of the run so far.
  public static PresetWidgets continued(String engineName, String name, String... actions) {
    List<String> taken = new ArrayList<>();
    PresetWidgets run = of(engineName, name);
    for (String action : actions) {
      taken.add((run.view.rows().size() - 1) + " " + action);
      run = of(engineName, name, taken.toArray(String[]::new));
    }
    return run;
  }

  /// The successive contents of the widget whose title starts with `title`.
  public List<String> versions(String title) {
    return view.drawings().stream()
        .filter(drawing -> messages.render(drawing.title()).startsWith(title))
        .map(drawing -> parts(drawing.widget()).collect(Collectors.joining("; ")))
        .toList();
  }

  /// Its contents at the end of the run.
  public String last(String title) {
    return versions(title).getLast();
  }

  private Stream<String> parts(Widget widget) {
    return switch (widget) {
      case Widget.Table it -> it.rows().stream().flatMap(List::stream).map(this::text);
      case Widget.Slots it -> it.items().stream().map(this::text);
      case Widget.Chain it -> it.items().stream().map(this::text);
      case Widget.Bars it -> it.bars().stream().map(bar -> text(bar.label()) + " = " + bar.value());
      case Widget.Countdowns it ->
          it.countdowns().stream()
              .map(ttl -> text(ttl.label()) + " until " + ttl.endMicros() / 1_000_000 + " s");
      case Widget.Graph it ->
          Stream.concat(it.vertices().stream(), it.edges().stream().map(Widget.Edge::label))
              .map(this::text);
      case Widget.Chart it -> it.values().stream().map(String::valueOf);
    };
  }

  private String text(Widget.Item item) {
    String notes = item.notes().stream().map(messages::render).collect(Collectors.joining(", "));
    boolean isPlain = item.style() == Widget.Style.TEXT || item.style() == Widget.Style.BOX;
    return messages.render(item.text())
        + (notes.isEmpty() ? "" : " (" + notes + ")")
        + (isPlain ? "" : " " + item.style());
  }
}
