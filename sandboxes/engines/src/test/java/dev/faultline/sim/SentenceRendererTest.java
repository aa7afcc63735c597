package dev.faultline.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SentenceRendererTest {

  @Test
  void everyEventKindHasAMessageInBothLanguages() {
    List<String> kinds =
        Arrays.stream(TraceEvent.Kind.values()).map(kind -> "event." + kind).toList();

    assertThat(keys(Locale.CHINESE)).isEqualTo(keys(Locale.ENGLISH)).containsAll(kinds);
  }

  private static Set<String> keys(Locale locale) {
    return ResourceBundle.getBundle(
            "dev.faultline.sim.messages",
            locale,
            SentenceRendererTest.class.getClassLoader(),
            ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES))
        .keySet();
  }

  @Test
  void eventNamesItsNodesAsTheDiagramDoesButKeepsUserNames() {
    SentenceRenderer web = SentenceRenderer.of("web", Locale.ENGLISH).forRole("authenticator");

    assertThat(web.render(Sentence.of("event.SEND", "alice", "shop", "alice")))
        .isEqualTo("Alice → Shop: alice");
  }
}
