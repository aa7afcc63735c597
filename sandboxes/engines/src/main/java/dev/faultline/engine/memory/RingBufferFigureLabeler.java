package dev.faultline.engine.memory;

import dev.faultline.sim.FigureLabeler;
import dev.faultline.sim.FigureLabels;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceValue;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Names the words in figures: `PUT = 1` for `set(0, 1)`.
///
/// It assumes the presets' ring of one slot, laid out as in [PlainRing].
final class RingBufferFigureLabeler implements FigureLabeler {

  static final List<String> WORDS = List.of("PUT", "TAKEN", "length", "data[0]", "data[1]");

  /// An access to one of [#WORDS], and the last value that its description mentions.
  private static final Pattern ACCESS =
      Pattern.compile("(set|setRelease|get|getAcquire)\\(([0-4])\\b.* (-?\\d+)\\)?$");

  @Override
  public void label(TraceEvent event, FigureLabels.Builder figure) {
    TraceValue payload = event.payload();
    boolean isStore = payload.is(Stored.class);
    if (!isStore && event.kind() != TraceEvent.Kind.EXECUTE) {
      return;
    }
    Matcher access = ACCESS.matcher(isStore ? payload.get("says").asText() : event.content());
    if (access.find()) {
      String kind = !isStore && payload.word(0).equals("late") ? "late" : access.group(1);
      String word = WORDS.get(Integer.parseInt(access.group(2)));
      figure.label("figure.ring." + kind, word, access.group(3));
    } else if (payload.word(0).equals("brings")) {
      // Such as "brings 1 [4] = 12": store 1 to word 4.
      int word = payload.token(2).get(0).asInt();
      if (word >= 0 && word < WORDS.size()) {
        figure.label("figure.ring.brings", WORDS.get(word), payload.word(4));
      }
    }
  }
}
