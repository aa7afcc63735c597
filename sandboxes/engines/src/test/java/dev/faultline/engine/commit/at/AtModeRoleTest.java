package dev.faultline.engine.commit.at;

import static dev.faultline.engine.commit.shop.ShopTopology.SHOP;
import static dev.faultline.engine.commit.shop.ShopTopology.STOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.engine.commit.api.AtBranch;
import dev.faultline.engine.commit.api.AtContext;
import dev.faultline.engine.commit.api.AtLock;
import dev.faultline.engine.commit.api.AtResource;
import dev.faultline.engine.commit.api.AtUpdate;
import dev.faultline.engine.commit.api.Step;
import dev.faultline.engine.commit.shop.LedgerEntry;
import dev.faultline.engine.commit.shop.ShopConstants;
import dev.faultline.engine.commit.shop.ShopTopology;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.manual.ManualActionText;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class AtModeRoleTest {

  private final Engine engine = Engines.named("commit");

  /// Runs `action` for each branch, and does nothing else.
  private record OnBranch(Consumer<AtContext> action) implements AtResource {

    @Override
    public void onBranch(AtBranch branch, AtContext context) {
      action.accept(context);
    }

    @Override
    public void onLock(int order, AtLock answer, AtContext context) {}

    @Override
    public void onCommit(int order, AtContext context) {}

    @Override
    public void onRollback(int order, AtContext context) {}
  }

  @Test
  void usualOrderHoldsItsGlobalLocksUntilTheDecision() {
    assertThat(ledger("at-shop"))
        .containsExactly(
            "ORDER PAY",
            "GUARD PAY",
            "DO PAY",
            "GUARD SHIP",
            "DO SHIP",
            "GUARD CREDIT",
            "DO CREDIT",
            "FREE PAY",
            "FREE SHIP",
            "FREE CREDIT");
  }

  @Test
  void lostReplyChangesNothingInTheLedger() {
    assertThat(ledger("at-lost-reply")).isEqualTo(ledger("at-shop"));
  }

  @Test
  void earlyRollbackLeavesBalanceUnchanged() {
    assertThat(ledger("at-overtaken")).containsExactly("ORDER PAY", "GUARD PAY", "FREE PAY");
  }

  @Test
  void rollbackWaitsUntilTheWaiterYields() {
    assertThat(labels("at-deadlock"))
        .containsSubsequence("BUSY #2", "waits #1", "FAILED #2", "undo #1", "ROLLED_BACK #1");
  }

  @Test
  void cellsShowBothLocksAndBothImages() {
    assertThat(view("at-sold-out").cells())
        .filteredOn(cell -> cell.lane() == ShopTopology.node(Step.PAY))
        .extracting(cell -> cell.name().substring("cell.at-".length()) + " " + cell.value())
        .endsWith("local #1", "global #1", "row 100→60", "local –", "row 60→100", "global –");
  }

  @Test
  void manualWriteDirtiesBranchAndFailsLaterOrders() {
    View view = view("at-sold-out", "26 ask.0 balance +40", "52 ask.0 #2 20 1");

    assertThat(view.rows())
        .extracting(View.Row::label)
        .containsSubsequence("DIRTY #1", "stuck #1", "rollback #2", "TOO_LATE #2")
        .doesNotContain("undo #1");
    assertThat(view.cells())
        .filteredOn(cell -> cell.name().equals("cell.at-global"))
        .extracting(View.Cell::value)
        .endsWith("#1");
    assertThat(view.indicators()).extracting(View.Lamp::name).containsExactly("lamp.at.stuck");
  }

  @Test
  void orderRollsBackIfStockServiceStaysDown() {
    assertThat(ledger("at-shop", "26 crash.2"))
        .containsExactly("ORDER PAY", "GUARD PAY", "DO PAY", "UNDO PAY", "FREE PAY");
  }

  @Test
  void duplicateOrderIsServedOnce() {
    assertThat(ledger("at-shop", "26 ask.0 #1 30 1")).isEqualTo(ledger("at-shop"));
  }

  @Test
  void everyPresetRendersInBothLanguages() {
    for (Preset preset : engine.presets(AtModeRole.ID)) {
      for (View.Row row : view(preset.name()).rows()) {
        for (Locale locale : List.of(Locale.ENGLISH, Locale.CHINESE)) {
          assertThat(SentenceRenderer.of("commit", locale).render(row.says()))
              .doesNotContain("event.", "order=", "{");
        }
      }
    }
  }

  @Test
  void reportsApiMisuse() {
    assertThat(stopMessage(context -> context.report(nullValue())))
        .contains("passed null to report");
    assertThat(stopMessage(context -> context.db().get(nullValue())))
        .contains("passed null to get");
    assertThat(stopMessage(context -> context.db().delete("balance")))
        .contains("deleted the row balance");
  }

  @Test
  void rejectsMalformedRequests() {
    for (String text :
        List.of(
            "",
            "balance",
            "balance 0",
            "gold +1",
            "balance +99999999999999999999",
            "#1 -30 1",
            "#1 99999999999999999999 1",
            "#1 30 1 basket9")) {
      assertThatThrownBy(() -> new AtModeRequestParser().read(new Operation(0, SHOP, text)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("write");
    }
  }

  @Test
  void optionsComeInEitherOrderAndAPlusSignIsOptional() {
    AtModeRequestParser parser = new AtModeRequestParser();

    assertThat(parser.read(new Operation(0, SHOP, "#1 30 1 cancel basket2")))
        .isEqualTo(parser.read(new Operation(0, SHOP, "#1 30 1 basket2 cancel")))
        .isEqualTo(new Purchase(ShopConstants.DEFAULT_ORDER, 2, true));
    assertThat(parser.read(new Operation(0, SHOP, "stock.points 5")))
        .isEqualTo(parser.read(new Operation(0, STOCK, "stock.points +5")))
        .isEqualTo(new AtModeMessages.Edit(Step.SHIP, new AtUpdate("points", 5)));
    assertThatThrownBy(() -> parser.read(new Operation(0, STOCK, "balance +5")))
        .hasMessageContaining("send it to the shop");
  }

  @Test
  void rejectsDuplicateIdAndTooManyOrders() {
    AtModeRequestParser parser = new AtModeRequestParser();
    parser.read(new Operation(0, SHOP, "#1 30 1"));

    assertThatThrownBy(() -> parser.read(new Operation(0, SHOP, "#1 40 1")))
        .hasMessageContaining("an id of its own");
    assertThatThrownBy(
            () -> {
              for (int id = 2; id <= 1_000_000; id++) {
                parser.read(new Operation(0, SHOP, "#" + id + " 1 1"));
              }
            })
        .hasMessageContaining("one order too many");
  }

  private String stopMessage(Consumer<AtContext> action) {
    RunOutcome outcome = run("at-shop", () -> new OnBranch(action)).outcome();
    return SentenceRenderer.of("commit", Locale.ENGLISH)
        .render(((RunOutcome.Stopped) outcome).says());
  }

  private List<String> ledger(String preset, String... actions) {
    return trace(preset, actions).events().stream()
        .flatMap(event -> LedgerEntry.of(event).stream())
        .map(entry -> entry.kind() + " " + entry.step())
        .toList();
  }

  private List<String> labels(String preset) {
    return view(preset).rows().stream().map(View.Row::label).toList();
  }

  private View view(String preset, String... actions) {
    return engine.view(trace(preset, actions));
  }

  private Trace trace(String preset, String... actions) {
    RunResult result = run(preset, PlainResource::new, actions);
    assertThat(result.outcome()).isInstanceOf(RunOutcome.Passed.class);
    assertThat(result.isTruncated()).isFalse();
    return Objects.requireNonNull(result.trace());
  }

  private RunResult run(String preset, Strategy strategy, String... actions) {
    List<ManualAction> manual = Arrays.stream(actions).map(ManualActionText::read).toList();
    RunSpec spec = engine.preset(preset).orElseThrow().toRunSpec(manual);
    return engine.run(spec, strategy, new RunOptions(1_000_000, true));
  }

  @SuppressWarnings({"NullAway", "TypeParameterUnusedInFormals"}) // a strategy may pass anything
  private static <T> T nullValue() {
    return null;
  }
}
