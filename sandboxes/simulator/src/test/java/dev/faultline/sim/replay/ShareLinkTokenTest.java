package dev.faultline.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.sim.ManualAction;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShareLinkTokenTest {

  private static final String STORED = "AQEAESIzRFVmd4iZqrvM3e7_";
  private static final String PANEL =
      "AQMJY29uc2Vuc3VzAQEEZHVlbAAMAQMCAgUEBQYFAwcG6AcGCAUECAMHCQMLCgMMCwQIyAECAAIJrAIKrQIBBHBsdW0";

  @Test
  void storedTraceHasItsGoldenText() throws Exception {
    ShareLinkToken token = new ShareLinkToken.Stored("00112233445566778899aabbccddeeff");

    assertThat(token.encode()).isEqualTo(STORED);
    assertThat(ShareLinkToken.decode(STORED)).isEqualTo(token);
  }

  @Test
  void panelHasItsGoldenText() throws Exception {
    ShareLinkToken token = panel();

    assertThat(token.encode()).isEqualTo(PANEL);
    assertThat(ShareLinkToken.decode(PANEL)).isEqualTo(token);
  }

  @Test
  void everyTruncationIsRefused() {
    for (int length = 0; length < PANEL.length(); length++) {
      String truncated = PANEL.substring(0, length);
      assertThatThrownBy(() -> ShareLinkToken.decode(truncated))
          .isInstanceOf(ShareLinkToken.BadLinkException.class);
    }
  }

  @Test
  void everyFlippedCharacterIsRefusedOrReadAsAnotherToken() {
    for (int i = 0; i < PANEL.length(); i++) {
      for (char c : "AZaz09-_%é".toCharArray()) {
        String forged = PANEL.substring(0, i) + c + PANEL.substring(i + 1);
        try {
          assertThat(ShareLinkToken.decode(forged)).isNotNull();
        } catch (ShareLinkToken.BadLinkException e) {
          assertThat(e).hasMessageContaining("the link");
        }
      }
    }
  }

  @Test
  void laterVersionHasAClearError() {
    assertThatThrownBy(() -> ShareLinkToken.decode("AgEAESIzRFVmd4iZqrvM3e7_"))
        .hasMessage("the link is invalid: its version 2 is not known here");
  }

  @Test
  void trailingBytesAreRefused() {
    assertThatThrownBy(() -> ShareLinkToken.decode(STORED + "AAAA"))
        .hasMessageContaining("something follows its end");
  }

  @Test
  void panelOfARunWithItsStrategyIsReadBack() throws Exception {
    ShareLinkToken token =
        new ShareLinkToken.Panel(
            "remote",
            7,
            new ShareLinkToken.Base.Run("00112233445566778899aabbccddeeff"),
            new ShareLinkToken.StrategyRef.Submission("ffeeddccbbaa99887766554433221100"),
            List.of());

    assertThat(ShareLinkToken.decode(token.encode())).isEqualTo(token);
  }

  @Test
  void panelOfAnAuthorsStrategyIsReadBack() throws Exception {
    ShareLinkToken token =
        new ShareLinkToken.Panel(
            "consensus",
            1,
            new ShareLinkToken.Base.Preset("duel"),
            new ShareLinkToken.StrategyRef.Author("paxos/short-memory", "00ff10af"),
            List.of(new ManualAction.Drop(3, 2)));

    assertThat(ShareLinkToken.decode(token.encode())).isEqualTo(token);
  }

  @Test
  void invalidAuthorStrategyIdIsRefused() {
    for (String id :
        List.of("paxos", "../x/y", "paxos/a/b", "Paxos/a", "paxos/", "/a", "p/" + "a".repeat(80))) {
      assertThatThrownBy(() -> new ShareLinkToken.StrategyRef.Author(id, "00ff10af"))
          .hasMessageContaining("not a name of a lesson's strategy");
    }
    assertThatThrownBy(() -> new ShareLinkToken.StrategyRef.Author("paxos/a", "00FF10AF"))
        .hasMessageContaining("not 8 hexadecimal digits");
  }

  @Test
  void obsoletePanelKindHasAClearError() {
    assertThatThrownBy(
            () -> ShareLinkToken.decode("AQIJY29uc2Vuc3VzAQRkdWVsBAEDAgIFBAMHBugHBAgDiCc"))
        .hasMessage("the link is invalid: its kind is not known here");
  }

  @Test
  void tooManyActionsAreRefused() {
    List<ManualAction> many = Collections.nCopies(201, new ManualAction.Drop(1, 2));

    assertThatThrownBy(() -> panel(many))
        .hasMessage("it has 201 actions; at most 200 are followed");
  }

  @Test
  void actionsThatDoNotFitAreNotEncoded() {
    ShareLinkToken token =
        panel(
            Collections.nCopies(
                200, new ManualAction.Ask(1, 2, "forty letters are forty letters, are they")));

    assertThatThrownBy(token::encode).hasMessageContaining("is longer than 6000");
  }

  @Test
  void delayOfAForgedLinkIsBounded() {
    assertThatThrownBy(() -> new ManualAction.Delay(1, 2, 60_000_001))
        .hasMessageContaining("not in [1, 60000000]");
  }

  private static ShareLinkToken panel() {
    return panel(
        List.of(
            new ManualAction.Drop(3, 2),
            new ManualAction.Duplicate(5, 4),
            new ManualAction.Hold(6, 5),
            new ManualAction.Delay(7, 6, 1_000),
            new ManualAction.Deliver(8, 5),
            new ManualAction.Crash(8, 3, ManualAction.CrashTiming.NOW),
            new ManualAction.Restart(9, 3),
            new ManualAction.Crash(10, 3, ManualAction.CrashTiming.BEFORE_SYNC),
            new ManualAction.Crash(11, 4, ManualAction.CrashTiming.AFTER_SYNC),
            new ManualAction.Cut(200, List.of(0, 2)),
            new ManualAction.Heal(300),
            new ManualAction.Ask(301, 1, "plum")));
  }

  private static ShareLinkToken panel(List<ManualAction> actions) {
    return new ShareLinkToken.Panel(
        "consensus",
        1,
        new ShareLinkToken.Base.Preset("duel"),
        new ShareLinkToken.StrategyRef.Engine(),
        actions);
  }
}
