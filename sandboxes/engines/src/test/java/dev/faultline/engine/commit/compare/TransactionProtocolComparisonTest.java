package dev.faultline.engine.commit.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.commit.shop.ShopConstants;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.ManualAction;
import dev.faultline.sim.ManualActionKind;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class TransactionProtocolComparisonTest {

  private static final Engine ENGINE = Engines.named("commit");
  private static final int EVENTS = 600;
  private static final TransactionProtocolMetrics.While NEVER =
      new TransactionProtocolMetrics.While(0, false);

  /// Three times Prepare, Vote, Commit and Ack; two syncs at each service and one for the decision;
  /// locks from the vote until the decision is back.
  @Test
  void twoPhasesCostWhatOneCountsByHand() {
    assertThat(run(ShopProtocol.TWO_PHASE).heat().figures())
        .isEqualTo(
            new TransactionProtocolMetrics(
                ShopEndState.SOLD,
                1,
                1,
                12,
                7,
                new TransactionProtocolMetrics.While(4_000, false),
                NEVER,
                NEVER,
                List.of("shop", "account", "stock", "merchant")));
  }

  @ParameterizedTest
  @EnumSource
  void sameOrderIsSoldAndComesToRest(ShopProtocol protocol) {
    TransactionProtocolRun heat = run(protocol).heat();

    assertThat(heat.preset().plan().faults().network()).isEqualTo(ShopConstants.NETWORK);
    assertThat(heat.preset().plan().faults().faults()).isEmpty();
    assertThat(heat.figures().ending()).isEqualTo(ShopEndState.SOLD);
    assertThat(heat.isCutShort()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void lostReplyAndRepeatedRequestSellOnce(ShopProtocol protocol) {
    TransactionProtocolComparison.Result result =
        run(protocol, ProtocolComparisonFault.REPLY_LOST, ProtocolComparisonFault.REPEATED);

    assertThat(result.heat().actions()).isNotEmpty();
    assertThat(result.heat().figures().ending()).isEqualTo(ShopEndState.SOLD);
  }

  /// What the last lesson says of the table.
  @ParameterizedTest
  @CsvSource({
    "TWO_PHASE, CALLED_OFF, BLOCKED, BLOCKED",
    "TEXTBOOK_THREE_PHASE, CALLED_OFF, BROKEN, CALLED_OFF",
    "QUORUM_THREE_PHASE, CALLED_OFF, BLOCKED, CALLED_OFF",
    "SHARED, CALLED_OFF, CALLED_OFF, CALLED_OFF",
    "OUTBOX, HALF_DONE, HALF_DONE, SOLD",
    "TCC, CALLED_OFF, BLOCKED, BLOCKED",
    "SAGA, CALLED_OFF, HALF_DONE, HALF_DONE",
    "AT, CALLED_OFF, BLOCKED, HALF_DONE"
  })
  void accidentsEndAsTheLessonSays(
      ShopProtocol protocol, ShopEndState soldOut, ShopEndState split, ShopEndState down) {
    assertThat(ending(protocol, ProtocolComparisonFault.SOLD_OUT)).isEqualTo(soldOut);
    assertThat(ending(protocol, ProtocolComparisonFault.PARTITION)).isEqualTo(split);
    assertThat(ending(protocol, ProtocolComparisonFault.DESK_DOWN)).isEqualTo(down);
  }

  @Test
  void coordinatorCrashBlocksTwoPhaseCommitBeforeAReplyCanBeLost() {
    TransactionProtocolComparison.Result result =
        run(
            ShopProtocol.TWO_PHASE,
            ProtocolComparisonFault.REPLY_LOST,
            ProtocolComparisonFault.DESK_DOWN);

    assertThat(result.heat().figures().ending()).isEqualTo(ShopEndState.BLOCKED);
    assertThat(result.missed()).containsExactly(ProtocolComparisonFault.REPLY_LOST);
  }

  @ParameterizedTest
  @EnumSource
  void lostReplyNeverMakesACrashOrPartitionLookMilder(ShopProtocol protocol) {
    for (ProtocolComparisonFault fault :
        List.of(
            ProtocolComparisonFault.PARTITION,
            ProtocolComparisonFault.DESK_DOWN,
            ProtocolComparisonFault.STOCK_DOWN)) {
      TransactionProtocolComparison.Result both =
          run(protocol, ProtocolComparisonFault.REPLY_LOST, fault);

      assertThat(both.missed()).doesNotContain(fault);
      assertThat(both.heat().figures().ending())
          .as(fault.id())
          .isGreaterThanOrEqualTo(ending(protocol, fault));
    }
  }

  @Test
  void healingWithoutACrashOrPartitionIsReportedAsMissed() {
    assertThat(
            run(
                    ShopProtocol.SAGA,
                    ProtocolComparisonFault.REPLY_LOST,
                    ProtocolComparisonFault.MENDED)
                .missed())
        .containsExactly(ProtocolComparisonFault.MENDED);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "TEXTBOOK_THREE_PHASE")
  void whatIsMendedEndsWell(ShopProtocol protocol) {
    for (ProtocolComparisonFault strike :
        List.of(
            ProtocolComparisonFault.PARTITION,
            ProtocolComparisonFault.DESK_DOWN,
            ProtocolComparisonFault.STOCK_DOWN)) {
      assertThat(ending(protocol, strike, ProtocolComparisonFault.MENDED))
          .as(strike.id())
          .isIn(ShopEndState.SOLD, ShopEndState.CALLED_OFF);
    }
  }

  @ParameterizedTest
  @EnumSource
  void allThatIsDoneAPersonMayDoInItsPanel(ShopProtocol protocol) {
    TransactionProtocolRun heat = run(protocol, ProtocolComparisonFault.values()).heat();

    assertThat(heat.preset().tools())
        .containsAll(heat.actions().stream().map(ManualActionKind::of).toList());
    assertThat(heat.actions())
        .filteredOn(ManualAction.Ask.class::isInstance)
        .singleElement()
        .isInstanceOfSatisfying(
            ManualAction.Ask.class,
            ask -> {
              assertThat(heat.preset().asked()).contains(ask.node());
              assertThat(heat.preset().wishes()).contains(ask.what());
            });
  }

  private static ShopEndState ending(ShopProtocol protocol, ProtocolComparisonFault... accidents) {
    return run(protocol, accidents).heat().figures().ending();
  }

  private static TransactionProtocolComparison.Result run(
      ShopProtocol protocol, ProtocolComparisonFault... accidents) {
    return TransactionProtocolComparison.of(ENGINE, protocol, Set.of(accidents), EVENTS);
  }
}
