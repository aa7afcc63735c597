package dev.faultline.engine.cache.aside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.engine.cache.api.AsideNode;
import dev.faultline.engine.cache.api.AsideRow;
import dev.faultline.engine.cache.api.AsideWrite;
import dev.faultline.engine.cache.api.CacheAside;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.View;
import dev.faultline.sim.manual.ManualActionText;
import dev.faultline.sim.search.ModelCheckLimits;
import dev.faultline.sim.search.ModelCheckResult;
import dev.faultline.sim.search.ModelCheckable;
import dev.faultline.sim.search.checker.ModelChecker;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CacheAsideRoleTest {

  private static final SentenceRenderer ENGLISH = SentenceRenderer.of("cache", Locale.ENGLISH);

  private final Engine engine = Engines.named("cache");

  /// Runs `action` on each read.
  private record OnRead(BiConsumer<Consumer<AsideRow>, AsideNode> action) implements CacheAside {

    @Override
    public void read(String key, Consumer<AsideRow> reply, AsideNode node) {
      action.accept(reply, node);
    }

    @Override
    public void write(AsideWrite write, Consumer<Boolean> reply, AsideNode node) {}
  }

  @Test
  void everyPresetPassesTerminatesAndRenders() {
    for (Preset preset : engine.presets("aside")) {
      RunResult run = run(preset.name(), PlainAside::new);

      assertThat(run.outcome()).isInstanceOf(RunOutcome.Passed.class);
      assertThat(run.events()).isLessThan(100);
      assertThat(messages(run))
          .noneMatch(message -> message.contains("event.") || message.contains("(id="));
    }
  }

  @Test
  void fillDelayedPastDeletesIsRefused() {
    RunResult run = run("aside-calm", PlainAside::new, "15 hold.14", "36 deliver.14");

    assertThat(messages(run))
        .containsSubsequence("the database commits x=20 v2", "cache → app1: REFUSED");
  }

  @Test
  void onlyLogDeleteIsRetried() {
    RunResult run = run("aside-calm", PlainAside::new, "32 drop.29", "33 drop.32");

    assertThat(messages(run))
        .containsOnlyOnce("app2 → cache: delete x")
        .containsSubsequence(
            "app2 → cache: delete x (log)",
            "a cache call from app2 times out",
            "app2 → cache: delete x (log)");
    assertThat(view(run).cells()).extracting(View.Cell::value).endsWith("x=∅");
  }

  @Test
  void duplicateCallExecutesOnce() {
    RunResult run = run("aside-calm", () -> TextbookCacheStrategy.DELETE_AFTER, "15 duplicate.14");

    assertThat(messages(run)).containsOnlyOnce("the cache stores x=10 v1");
  }

  @Test
  void writeThatIsSentAgainIsCommittedOnce() {
    RunResult run = run("aside-calm", PlainAside::new, "27 drop.25");

    assertThat(messages(run)).filteredOn("app2 → db: write x=20"::equals).hasSize(2);
    assertThat(messages(run)).filteredOn(message -> message.contains("commits")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "DELETE_FIRST, aside-every-order, true",
    "DELETE_AFTER, aside-every-order, true",
    "DOUBLE_DELETE, aside-every-order, true",
    "UPDATE_CACHE, aside-every-pair, true",
    "LEASE, aside-every-order, false",
    "LEASE, aside-every-pair, false",
    "LEASE, aside-every-timeout, true",
    "LEASE, aside-every-crash, true"
  })
  void modelCheckFindsFlawsOfTextbookStrategies(
      TextbookCacheStrategy strategy, String model, boolean fails) {
    assertThat(modelCheck(model, () -> strategy))
        .isInstanceOf(fails ? ModelCheckResult.Broken.class : ModelCheckResult.Holds.class);
  }

  @Test
  void builtInStrategyPassesEveryModelCheck() {
    assertThat(CacheAsideSearchModel.ALL)
        .hasSize(4)
        .allMatch(
            model -> modelCheck(model.id(), PlainAside::new) instanceof ModelCheckResult.Holds);
  }

  @Test
  @SuppressWarnings("NullAway") // a strategy may pass anything
  void apiMisuseIsRejectedWithMessage() {
    assertThat(stopMessage((reply, _) -> reply.accept(null))).contains("null to reply");
    assertThat(stopMessage((_, node) -> node.cache().delete("x", null))).contains("null to delete");
    assertThat(stopMessage((_, node) -> node.after(-1, () -> {}))).contains("Use 0");
    assertThat(stopMessage((_, node) -> node.database().write(new AsideWrite(1, "x", 21), _ -> {})))
        .contains("Pass the write unchanged");
  }

  @Test
  void endlessCallsAreStopped() {
    assertThat(
            stopMessage((_, node) -> {
              while (true) {
                node.cache().get("x", _ -> {});
              }
            }))
        .contains("messages from one callback");
  }

  @ParameterizedTest
  @CsvSource({
    "0, evict x, does not accept",
    "2, read x, does not accept",
    "0, write x, does not accept",
    "0, read X, is not a key",
    "0, write x -1, is not in",
    "3, stall 1000001, is not in"
  })
  void badOperationIsRefused(int node, String text, String message) {
    assertThatThrownBy(() -> new CacheAsideRequestParser().parse(new Operation(0, node, text)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  private ModelCheckResult modelCheck(String model, Strategy strategy) {
    return new ModelChecker(
            ModelCheckable.world(engine, "aside", model).orElseThrow().of(strategy),
            ModelCheckLimits.SMALL)
        .explore();
  }

  private String stopMessage(BiConsumer<Consumer<AsideRow>, AsideNode> action) {
    return ENGLISH.render(
        ((RunOutcome.Stopped) run("aside-calm", () -> new OnRead(action)).outcome()).says());
  }

  private RunResult run(String name, Strategy strategy, String... actions) {
    Preset preset =
        engine.presets("aside").stream()
            .filter(it -> it.name().equals(name))
            .findAny()
            .orElseThrow();
    return engine.run(
        preset.toRunSpec(Stream.of(actions).map(ManualActionText::read).toList()),
        strategy,
        new RunOptions(1_000_000, true));
  }

  private View view(RunResult run) {
    return engine.view(Objects.requireNonNull(run.trace()));
  }

  private List<String> messages(RunResult run) {
    return view(run).rows().stream().map(row -> ENGLISH.render(row.says())).toList();
  }
}
