package dev.faultline.engine;

import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.View;
import dev.faultline.sim.Widget;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The successive contents of a widget as English text, for tests.
public final class WidgetHistory {

  private final SentenceRenderer messages;

  public WidgetHistory(String engine, String role) {
    messages = SentenceRenderer.of(engine, Locale.ENGLISH).forRole(role);
  }

  /// Rows and bars are separated by semicolons, and a style other than the plain ones follows its
  /// item.
  public List<String> of(View view, String title) {
    return view.drawings().stream()
        .filter(it -> messages.render(it.title()).equals(title))
        .map(it -> text(it.widget()))
        .toList();
  }

  private String text(Widget widget) {
    Stream<String> parts =
        switch (widget) {
          case Widget.Table it -> it.rows().stream().map(this::text);
          case Widget.Slots it -> Stream.of(text(it.items()));
          case Widget.Bars it ->
              it.bars().stream().map(bar -> text(bar.label()) + " " + bar.value());
          case Widget.Countdowns it ->
              it.countdowns().stream()
                  .map(bar -> text(bar.label()) + " until " + bar.endMicros() / 1_000 + " ms");
          default -> throw new IllegalArgumentException("no text for " + widget);
        };
    return parts.collect(Collectors.joining("; "));
  }

  private String text(List<Widget.Item> items) {
    return items.stream().map(this::text).collect(Collectors.joining("|"));
  }

  private String text(Widget.Item item) {
    boolean isPlain = item.style() == Widget.Style.TEXT || item.style() == Widget.Style.BOX;
    return messages.render(item.text())
        + item.notes().stream()
            .map(it -> " (" + messages.render(it) + ")")
            .collect(Collectors.joining())
        + (isPlain ? "" : " " + item.style());
  }
}
