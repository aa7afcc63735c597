package dev.faultline.engine.remote;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.WidgetHistory;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemoteWidgetsTest {

  @Test
  void retryRestartsTheTimeoutAndIsExecutedOnce() {
    assertThat(history("call", "reply-lost", "", "Timeout for a reply"))
        .containsExactly("", "Phone 1 until 10 ms", "Phone 1 until 20 ms", "");
    assertThat(history("call", "reply-lost", "", "Requests at the coffee machine"))
        .endsWith("Phone 1, request 1|2× HIGHLIGHTED|latte #1");
  }

  @Test
  void crashRollsBackThePaymentTogetherWithItsRecord() {
    String crash = "3 crash-before-sync.0";

    assertThat(history("transfer", "transfer", crash, "Payments"))
        .containsExactly("", "10 to ann TENTATIVE", "");
    assertThat(history("transfer", "transfer", crash, "Deduplication table"))
        .containsExactly("", "Phone 1 (floor 1)|call 1.1 (receipt #1) TENTATIVE", "");
  }

  @Test
  void floorRemovesAResultFromTheDeduplicationTable() {
    assertThat(history("transfer", "straggler", "", "Deduplication table"))
        .endsWith("Phone 1 (floor 2)|call 1.2 (receipt #2)");
  }

  @Test
  void eventWaitsInTheQueueUntilItIsAcknowledged() {
    assertThat(history("read-model", "stock-events", "", "Event queue of the broker"))
        .startsWith(
            "", "#1 dune =10 (awaiting ack) HIGHLIGHTED", "#1 dune =10 (acknowledged) INVALID");
  }

  @Test
  void invocationRestartsTheKeepAlive() {
    assertThat(history("keep-alive", "faas-orders", "", "Time until"))
        .containsSubsequence("reclaim until 62000 ms", "reclaim until 92000 ms");
    assertThat(history("keep-alive", "faas-orders", "", "Invocations"))
        .contains("cold (at 1 s) HIGHLIGHTED|warm (at 31 s)");
  }

  private static List<String> history(String role, String preset, String actions, String title) {
    return new WidgetHistory("remote", role).of(RemoteRuns.view(preset, actions), title);
  }
}
