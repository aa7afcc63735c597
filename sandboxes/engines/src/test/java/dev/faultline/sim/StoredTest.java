package dev.faultline.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.api.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StoredTest {

  private record Table(Map<Integer, ?> rows) implements Payload {}

  private record Defensive(List<String> names) implements Payload {

    Defensive {
      names = new ArrayList<>(names);
    }
  }

  @Test
  void readersShareWhatNoneOfThemCanChange() {
    Map<Integer, String> rows = new TreeMap<>(Map.of(1, "a"));
    Stored stored = lastOf(new Table(Map.of(1, new byte[1])), new Table(rows));

    rows.clear();

    assertThat(stored.read()).isSameAs(stored.value()).isEqualTo(new Table(Map.of(1, "a")));
    assertThatThrownBy(() -> ((Table) stored.read()).rows().clear())
        .isInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void eachReaderGetsItsOwnArrayHoweverDeepItLies() {
    Stored stored = lastOf(new Table(Map.of(1, List.of(Optional.of(new byte[] {7})))));

    List<?> row = (List<?>) firstRow(stored);
    ((byte[]) ((Optional<?>) row.getFirst()).orElseThrow())[0]++;

    assertThat(Values.render(firstRow(stored))).isEqualTo("[0x07]");
  }

  @Test
  void eachReaderGetsItsOwnOfWhatAConstructorHasMade() {
    Stored stored = lastOf(new Table(Map.of(1, new Defensive(List.of("ann")))));

    ((Defensive) firstRow(stored)).names().clear();

    assertThat(firstRow(stored)).isEqualTo(new Defensive(List.of("ann")));
  }

  private static Object firstRow(Stored stored) {
    return ((Table) stored.read()).rows().values().iterator().next();
  }

  private static Stored lastOf(Payload... values) {
    List<Stored> written = new ArrayList<>();
    new World()
        .onStart((_, context) -> {
          for (Payload value : values) {
            context.disk().put("key", value);
            written.add(Stored.written(value, context.disk()));
          }
        })
        .run(1);
    return written.getLast();
  }
}
