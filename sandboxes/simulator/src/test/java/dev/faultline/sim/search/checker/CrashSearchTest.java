package dev.faultline.sim.search.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Context;
import dev.faultline.api.Payload;
import dev.faultline.sim.search.ModelCheckFaultModel;
import dev.faultline.sim.search.ModelCheckResult;
import dev.faultline.sim.search.SearchTransition;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Crashes occur between events and at every I/O step, and lose writes as the fault model allows.
class CrashSearchTest {

  private record Saved(int value) implements Payload {}

  /// Writes two values, a marker, and only then syncs.
  private static final class Writer implements SingleNodeSearchModel.RequestHandler {

    private List<Integer> found = new ArrayList<>();

    @Override
    public void start(Context context) {
      found = new ArrayList<>();
      for (String key : List.of("a", "b")) {
        if (context.disk().get(key).orElse(null) instanceof Saved(int value)) {
          found.add(value);
        }
      }
      for (Payload entry : context.disk().log()) {
        if (entry instanceof Saved(int value)) {
          found.add(value);
        }
      }
    }

    @Override
    public void onRequest(int number, Context context) {
      context.disk().put("a", new Saved(1));
      context.disk().put("b", new Saved(2));
      context.disk().append(new Saved(3));
      context.disk().sync();
    }
  }

  /// Replies before it has saved its state.
  private static final class EarlyReplier implements SingleNodeSearchModel.RequestHandler {

    private boolean isSaved;

    @Override
    public void start(Context context) {
      isSaved = context.disk().get("done").isPresent();
    }

    @Override
    public void onRequest(int number, Context context) {
      context.send(context.self(), new Saved(number));
      context.disk().put("done", new Saved(number));
      context.disk().sync();
    }
  }

  @ParameterizedTest
  @CsvSource({"OLDEST, '[[], [1], [1, 2], [1, 2, 3]]'", "ANY, all"})
  void survivingWritesFollowTheFaultModel(ModelCheckFaultModel.Survival survival, String expected) {
    Set<List<Integer>> found = new LinkedHashSet<>();
    SingleNodeSearchModel model =
        new SingleNodeSearchModel(1, Writer::new)
            .faultModel(ModelCheckFaultModel.plain().withCrashes(1, survival))
            .holds(state -> {
              if (state.incarnation(0) == 1 && state.program(0) instanceof Writer writer) {
                found.add(List.copyOf(writer.found));
              }
              return true;
            });

    assertThat(model.explore()).isInstanceOf(ModelCheckResult.Holds.class);
    if (expected.equals("all")) {
      assertThat(found).hasSize(8);
    } else {
      assertThat(found.stream().sorted((a, b) -> a.size() - b.size()).toList().toString())
          .isEqualTo(expected);
    }
  }

  @Test
  void exploresCrashBetweenSendAndSync() {
    SingleNodeSearchModel model =
        new SingleNodeSearchModel(1, EarlyReplier::new)
            .faultModel(
                ModelCheckFaultModel.plain().withCrashes(1, ModelCheckFaultModel.Survival.OLDEST))
            .holds(state ->
                state.incarnation(0) == 0
                    || !(state.program(0) instanceof EarlyReplier program)
                    || program.isSaved);

    ModelCheckResult.Broken violation = (ModelCheckResult.Broken) model.explore();

    assertThat(violation.choices())
        .extracting(SearchTransition::kind)
        .last()
        .isEqualTo(SearchTransition.Kind.RESTART);
    assertThat(violation.choices()).hasSize(2);
  }

  @Test
  void crashExemptNodeNeverCrashes() {
    SingleNodeSearchModel model =
        new SingleNodeSearchModel(1, Writer::new)
            .faultModel(
                ModelCheckFaultModel.plain().withCrashes(1, ModelCheckFaultModel.Survival.OLDEST))
            .withoutCrashes()
            .holds(state -> state.incarnation(0) == 0);

    assertThat(model.explore()).isInstanceOf(ModelCheckResult.Holds.class);
  }

  @Test
  void thereAreNoMoreCrashesThanAllowed() {
    for (int crashes = 0; crashes <= 3; crashes++) {
      int max = crashes;
      SingleNodeSearchModel model =
          new SingleNodeSearchModel(1, Writer::new)
              .faultModel(
                  ModelCheckFaultModel.plain()
                      .withCrashes(crashes, ModelCheckFaultModel.Survival.OLDEST))
              .holds(state -> state.incarnation(0) < max);

      assertThat(model.explore())
          .as(crashes + " crashes")
          .isInstanceOfSatisfying(
              ModelCheckResult.Broken.class,
              it ->
                  assertThat(
                          it.choices().stream()
                              .filter(c -> c.kind() != SearchTransition.Kind.RESTART))
                      .hasSize(max));
    }
  }
}
