package dev.faultline.custom.run;

import static org.assertj.core.api.Assertions.assertThat;

import api.CheckedStore.Append;
import api.CheckedStore.Get;
import api.CheckedStore.Op;
import api.CheckedStore.Value;
import dev.faultline.api.Payload;
import dev.faultline.custom.api.Call;
import dev.faultline.custom.api.Node;
import dev.faultline.custom.api.NodeContext;
import dev.faultline.custom.spec.ExerciseBuilder;
import dev.faultline.custom.spec.Specification;
import dev.faultline.custom.spec.Workload;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.View;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// A custom spec's violation names its calls, and is drawn as a timeline.
class SpecEvidenceTest {

  /// Acknowledges writes, and forgets them.
  private static final class Forgetful implements Node {
    @Override
    public void onRequest(Call call, Payload operation, NodeContext context) {
      context.reply(call, new Value(operation instanceof Append write ? write.text() : ""));
    }
  }

  @Test
  void readyMadeModelNamesTheWriteThatAReadMisses() {
    List<View.Bar> bars =
        timeline(it ->
            it.register("current", Op.class, Op::key, "")
                .write(Append.class, Append::text)
                .read(Get.class, Value.class, Value::text));

    assertThat(bars)
        .extracting(View.Bar::part)
        .containsExactly(View.Bar.Part.CORE, View.Bar.Part.LAST);
    assertThat(bars.getFirst().does().toString()).contains("Append");
    assertThat(bars.getLast().does().toString()).contains("Get 0 → Value");
    assertThat(bars.getFirst().to()).isLessThanOrEqualTo(bars.getLast().from());
  }

  @Test
  void sequentialModelShowsTheEarlierCallsWithoutBlamingThem() {
    List<View.Bar> bars =
        timeline(it ->
            it.linearizable(
                "current",
                Op.class,
                "",
                (state, access) -> access instanceof Append write ? write.text() : state,
                (state, access) ->
                    new Value(access instanceof Append write ? write.text() : state)));

    assertThat(bars).extracting(View.Bar::part).endsWith(View.Bar.Part.NEARBY, View.Bar.Part.LAST);
  }

  private static List<View.Bar> timeline(Consumer<ExerciseBuilder> check) {
    Specification spec =
        exercise -> {
          Workload clients = exercise.clients("client", 1, exercise.learnerNodes("server", 1));
          clients.send(Append.class, Value.class, random -> new Append(0, "v" + random.nextInt()));
          clients.send(Get.class, Value.class, _ -> new Get(0));
          exercise.scenario("calm").operations(20);
          check.accept(exercise);
        };
    SpecEngine engine =
        SpecEngine.of("custom-evidence", 1, () -> spec, Optional.empty(), _ -> Map.of());
    RunResult result =
        engine.run(
            new Scenario(engine.roles().getFirst().id(), "calm", 1),
            Forgetful::new,
            new RunOptions(1_000_000, true));
    View.History history =
        engine.view(Objects.requireNonNull(result.trace())).histories().getFirst();
    assertThat(history.row()).isEqualTo(((RunOutcome.Broken) result.outcome()).brokenAt());
    return history.bars();
  }
}
