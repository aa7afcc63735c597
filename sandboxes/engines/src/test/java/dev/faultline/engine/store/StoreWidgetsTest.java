package dev.faultline.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.PresetWidgets;
import org.junit.jupiter.api.Test;

/// The state that the panels of the database roles draw.
class StoreWidgetsTest {

  @Test
  void commitSyncsTheLogButNoPage() {
    PresetWidgets run = PresetWidgets.of("store", "transfer");

    assertThat(run.versions("Log buffer")).contains("T1 p0 -30 (LSN 1) TENTATIVE").endsWith("");
    assertThat(run.last("Write-ahead log")).endsWith("T1 ended (LSN 3)");
    assertThat(run.last("Buffer pool")).contains("p1 = 30 (page LSN 2)");
    assertThat(run.last("Data pages")).isEqualTo("p0 = 0 (page LSN 0); p1 = 0 (page LSN 0)");
  }

  @Test
  void crashLosesMemoryAndAnUnsyncedPage() {
    PresetWidgets run = PresetWidgets.of("store", "stolen", "16 crash.0");

    assertThat(run.versions("Data pages")).anyMatch(it -> it.contains("p0 = 30 (page LSN 3, not"));
    assertThat(run.last("Data pages")).startsWith("p0 = 0 ");
    assertThat(run.last("Buffer pool")).isEqualTo("power is off FAILED");
  }

  @Test
  void recoveryUndoesTheUncommittedChanges() {
    PresetWidgets run = PresetWidgets.continued("store", "stolen", "crash.0", "restart.0");

    assertThat(run.last("Clients read")).isEqualTo("p0 = 50; p1 = 0");
  }

  @Test
  void laterCommitsReuseFreeBlocksAndAlternateRoots() {
    PresetWidgets run = PresetWidgets.continued("store", "two-roots", "ask.0 p0=8", "ask.0 p1=9");

    assertThat(run.last("Roots")).startsWith("b0; root 4 (newest)").contains("b1; root 3 (older)");
    assertThat(run.last("Data blocks")).startsWith("b2 = 8 (page p0); b3 = 9 (page p1)");
  }

  @Test
  void newestRootPointsToTheCopies() {
    PresetWidgets run = PresetWidgets.of("store", "two-roots");

    assertThat(run.last("Roots")).startsWith("b0; root 2 (newest) HIGHLIGHTED; p0 → b4; p1 → b5");
    assertThat(run.last("Data blocks"))
        .isEqualTo("b2 = 5 (old p0); b3 = 5 (old p1); b4 = 6 (page p0); b5 = 6 (page p1)");
  }

  @Test
  void deadlockStaysInTheWaitForGraph() {
    PresetWidgets run = PresetWidgets.of("store", "deadlock");

    assertThat(run.versions("Lock table"))
        .anyMatch(it -> it.contains("1; T2 (exclusive) HIGHLIGHTED; T1 (exclusive) TENTATIVE"));
    assertThat(run.versions("Wait-for graph"))
        .endsWith(
            "T1; T2 INVALID; waits for key 0 FAILED; waits for key 1 FAILED",
            "T1; T2 INVALID; waited for key 0 INVALID; waited for key 1 INVALID");
  }

  @Test
  void oldVersionIsVisibleToItsSnapshotUntilItIsPurged() {
    PresetWidgets run = PresetWidgets.of("store", "long-reader");

    assertThat(run.versions("Row 0"))
        .contains(
            "T3’s version (committed); T2’s version (committed); T0’s version (committed, visible to T1)")
        .endsWith(
            "T3’s version (committed); T2’s version (committed); T0’s version (committed)",
            "T3’s version (committed)");
  }
}
