package dev.faultline.sim.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.api.Payload;
import dev.faultline.sim.value.PayloadValues;
import dev.faultline.sim.value.StoredValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StoredValueTest {

  private record Table(Map<Integer, ?> rows) implements Payload {}

  private record Defensive(List<String> names) implements Payload {

    Defensive {
      names = new ArrayList<>(names);
    }
  }

  @Test
  void readersShareImmutableValues() {
    Map<Integer, String> rows = new TreeMap<>(Map.of(1, "a"));
    StoredValue stored = lastOf(new Table(Map.of(1, new byte[1])), new Table(rows));

    rows.clear();

    assertThat(stored.read()).isSameAs(stored.value()).isEqualTo(new Table(Map.of(1, "a")));
    assertThatThrownBy(() -> ((Table) stored.read()).rows().clear())
        .isInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void nestedArraysAreCopiedPerReader() {
    StoredValue stored = lastOf(new Table(Map.of(1, List.of(Optional.of(new byte[] {7})))));

    List<?> row = (List<?>) firstRow(stored);
    ((byte[]) ((Optional<?>) row.getFirst()).orElseThrow())[0]++;

    assertThat(PayloadValues.render(firstRow(stored))).isEqualTo("[0x07]");
  }

  @Test
  void collectionsCreatedByConstructorsAreCopiedPerReader() {
    StoredValue stored = lastOf(new Table(Map.of(1, new Defensive(List.of("ann")))));

    ((Defensive) firstRow(stored)).names().clear();

    assertThat(firstRow(stored)).isEqualTo(new Defensive(List.of("ann")));
  }

  private static Object firstRow(StoredValue stored) {
    return ((Table) stored.read()).rows().values().iterator().next();
  }

  private static StoredValue lastOf(Payload... values) {
    List<StoredValue> written = new ArrayList<>();
    new KernelTestCluster()
        .onStart((_, context) -> {
          for (Payload value : values) {
            context.disk().put("key", value);
            written.add(StoredValue.written(value, context.disk()));
          }
        })
        .run(1);
    return written.getLast();
  }
}
