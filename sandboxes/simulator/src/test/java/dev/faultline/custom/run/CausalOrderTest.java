package dev.faultline.custom.run;

import static dev.faultline.custom.run.FaultLabFixture.events;
import static org.assertj.core.api.Assertions.assertThat;

import api.CheckedStore.Append;
import api.CheckedStore.Get;
import api.CheckedStore.Op;
import api.CheckedStore.Value;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.FuzzSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CausalOrderTest {
  private static final int CALLERS = 3;

  @Test
  void agreesWithASearchOverAllOrders() {
    int rejected = 0;
    for (int seed = 0; seed < 2_000; seed++) {
      List<HistoryEvent<?>> events =
          history(SeededRandom.stream(seed, RandomStreamName.of("causal")));
      CheckHarness harness = harness();
      events.forEach(harness::add);

      int expected =
          events.stream()
              .filter(it -> !isExplained(it, events))
              .mapToInt(HistoryEvent::index)
              .findFirst()
              .orElse(-1);
      assertThat(harness.failedAt).as("seed %d", seed).isEqualTo(expected);
      rejected += expected < 0 ? 0 : 1;
    }
    assertThat(rejected).isBetween(300, 1_700);
  }

  @Test
  void dependencyThroughAnotherKeyIsReported() {
    CheckHarness harness = harness();
    List<Payload> calls =
        List.of(
            new Append(0, "post"),
            new Value(""),
            new Append(1, "link"),
            new Value(""),
            new Get(1),
            new Value("link"),
            new Get(0),
            new Value(""));

    for (int i = 0; i < calls.size(); i++) {
      harness.add(
          new HistoryEvent<>(
              calls.get(i),
              new NodeId(i / 4),
              i,
              i,
              0,
              i % 2 == 0 ? null : harness.history.events.getLast(),
              i % 2 == 0));
    }

    assertThat(harness.finish()).startsWith("Causality violation: caller2").contains("post");
    assertThat(
            harness.history.cited.toEvidence(harness.history.events, FuzzSpec.nodes(0, 8)).calls())
        .hasSize(4);
  }

  private static CheckHarness harness() {
    return new CheckHarness(exercise -> {
      exercise.learnerNodes("caller", CALLERS);
      exercise
          .causal("causal", Op.class, Op::key, "")
          .write(Append.class, Append::text)
          .read(Get.class, Value.class, Value::text);
    });
  }

  /// Calls overlap, also on one caller, and a crash leaves some without a reply.
  private static List<HistoryEvent<?>> history(SeededRandom random) {
    List<HistoryEvent<?>> events = new ArrayList<>();
    List<HistoryEvent<?>> pending = new ArrayList<>();
    int[] crashes = new int[CALLERS];
    for (int i = 0; i < 26; i++) {
      int node = random.index(CALLERS);
      if (random.oneIn(20)) {
        crashes[node]++;
        pending.removeIf(it -> it.node().index() == node);
      }
      if (pending.isEmpty() || random.oneIn(4)) {
        Op op =
            random.nextBoolean() ? new Append(random.index(2), "v" + i) : new Get(random.index(2));
        pending.add(new HistoryEvent<>(op, new NodeId(node), i, i, crashes[node], null, true));
        events.add(pending.getLast());
      } else {
        HistoryEvent<?> request = pending.remove(random.index(pending.size()));
        List<String> values =
            Stream.concat(
                    Stream.of(""),
                    events.stream()
                        .filter(it -> writesKeyOf(it, request))
                        .map(CausalOrderTest::text))
                .toList();
        Value reply = new Value(random.nextBoolean() ? values.getLast() : random.pick(values));
        events.add(
            new HistoryEvent<>(reply, request.node(), i, i, request.incarnation(), request, false));
      }
    }
    return events;
  }

  /// The definition: some serial order of a read's causal past gives its result.
  private static boolean isExplained(HistoryEvent<?> reply, List<HistoryEvent<?>> events) {
    if (!isRead(reply)) {
      return true;
    }
    boolean[][] precedes = new boolean[events.size()][events.size()];
    for (HistoryEvent<?> second : events) {
      for (HistoryEvent<?> first : events.subList(0, second.index())) {
        boolean isSession =
            !first.isRequest()
                && second.isRequest()
                && first.node().equals(second.node())
                && first.incarnation() == second.incarnation();
        boolean isSource =
            isRead(second) && first.value() instanceof Append && text(first).equals(text(second));
        if (isSession || isSource || second.request().equals(first)) {
          for (int i = 0; i <= first.index(); i++) {
            precedes[i][second.index()] |= i == first.index() || precedes[i][first.index()];
          }
        }
      }
    }
    List<HistoryEvent<?>> writes =
        events.stream()
            .filter(it -> writesKeyOf(it, reply.request()) && precedes[it.index()][reply.index()])
            .toList();
    return results(writes, "", precedes).anyMatch(text(reply)::equals);
  }

  private static Stream<String> results(
      List<HistoryEvent<?>> left, String value, boolean[][] precedes) {
    return left.isEmpty()
        ? Stream.of(value)
        : left.stream()
            .filter(next -> left.stream().noneMatch(it -> precedes[it.index()][next.index()]))
            .flatMap(next ->
                results(
                    left.stream().filter(it -> !it.equals(next)).toList(), text(next), precedes));
  }

  private static boolean isRead(HistoryEvent<?> reply) {
    return !reply.isRequest() && reply.request().value() instanceof Get;
  }

  private static boolean writesKeyOf(HistoryEvent<?> event, HistoryEvent<?> request) {
    return event.value() instanceof Append write && write.key() == ((Op) request.value()).key();
  }

  private static String text(HistoryEvent<?> event) {
    return event.value() instanceof Append write ? write.text() : ((Value) event.value()).text();
  }
}
