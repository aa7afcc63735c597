package dev.faultline.sim.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class MapEntriesTest {

  @Test
  void oversizedMapIsRejected() {
    assertThatThrownBy(() -> MapEntries.of(mapOf(MapEntriesTest::flood)))
        .hasMessageContaining("send it in pieces");
  }

  @Test
  void entriesReportedAfterForEachAreIgnored() {
    List<BiConsumer<Object, Object>> retained = new ArrayList<>();
    assertThat(MapEntries.of(mapOf(retained::add))).isEmpty();

    assertThatCode(() -> flood(retained.getFirst())).doesNotThrowAnyException();
  }

  private static void flood(BiConsumer<Object, Object> reader) {
    for (int i = 0; i < 2 * PayloadValues.MAX_PARTS; i++) {
      reader.accept(i, "");
    }
  }

  private static Map<Object, Object> mapOf(Consumer<BiConsumer<Object, Object>> entries) {
    return new AbstractMap<>() {
      @Override
      public Set<Entry<Object, Object>> entrySet() {
        throw new AssertionError("entrySet was called");
      }

      @Override
      public void forEach(BiConsumer<Object, Object> reader) {
        entries.accept(reader);
      }
    };
  }
}
