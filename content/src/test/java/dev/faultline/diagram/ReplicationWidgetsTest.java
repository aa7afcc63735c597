package dev.faultline.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.Widget;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// The widgets of Paxos, Raft, CAP, gossip and the ring buffer. A dashed item ends in `?`, and a
/// tinted one in its tint.
class ReplicationWidgetsTest {

  private static final int BELOW = View.Drawing.WHOLE_SYSTEM;

  @Test
  void unsyncedPromiseIsOnlyInMemoryAndIsLostInACrash() {
    assertThat(history("consensus", "restart-without-sync", 2))
        .startsWith(
            "Memory: promised – accepted –",
            "Disk: promised – accepted –",
            "Memory: promised 1.0? accepted –",
            "Memory: promised – accepted –");
  }

  @Test
  void raftLogsAreAlignedAndTintedByTerm() {
    assertThat(history("consensus", "raft-repair", BELOW))
        .containsSubsequence(
            "Node 0 x=1/1 x=2?/1 | Node 1 x=1?/1 x=3?/2 | Node 2 x=1?/1 x=3?/2",
            "Node 0 x=1/1 x=3/2 x=4/3 | Node 1 x=1/1 x=3/2 x=4/3 | Node 2 x=1/1 x=3/2 x=4/3");
  }

  @Test
  void partitionedReplicasDivergeAndTheMinorityWaits() {
    assertThat(history("consensus", "cap-partition", 1)).endsWith("Stored values: a:x=1/1");
    assertThat(history("consensus", "cap-partition", 2)).endsWith("Stored values: a:x=2/2 s:x=3/3");
    assertThat(history("consensus", "cap-partition", BELOW).getLast())
        .endsWith("Client 4 write s:x = 3 write OK | Client 0 read s:x waiting?");
  }

  @Test
  void gossipNodeShowsEachValueThatReachesIt() {
    assertThat(history("gossip", "overwrite", 2))
        .containsExactly("Data: ", "Data: x=1/1", "Data: x=2/2");
  }

  @Test
  void delayedStoreIsStaleOnlyForTheConsumer() {
    assertThat(history("memory", "late-word", BELOW))
        .contains("Producer sees 1 0 2 11 12 | Consumer sees 1 0 2 11 0?");
  }

  @Test
  void processShowsItsLatestCall() {
    assertThat(history("memory", "one-message", 0)).endsWith("Latest call: tryPut [11, 12]");
  }

  @Test
  void verdictDoesNotRepeatTheWordNode() {
    SentenceRenderer messages = SentenceRenderer.of("consensus", Locale.ENGLISH).forRole("replica");

    assertThat(messages.render(Sentence.of("stopped.steps", "n2")))
        .startsWith("Step limit exceeded: Node 2 used");
  }

  /// The successive contents of the widgets of `node`.
  private static List<String> history(String engineName, String name, int node) {
    Engine engine = Engines.named(engineName);
    Preset preset = engine.preset(name).orElseThrow();
    RunOptions options = new RunOptions(Long.MAX_VALUE, true, 600);
    Trace trace =
        Objects.requireNonNull(
            engine.run(preset.toRunSpec(List.of()), engine.plain(preset.role()), options).trace());
    SentenceRenderer messages = SentenceRenderer.of(trace, Locale.ENGLISH);
    return engine.view(trace).drawings().stream()
        .filter(drawing -> drawing.lane() == node)
        .map(drawing ->
            drawing.widget() instanceof Widget.Slots slots
                ? messages.render(drawing.title()) + ": " + text(slots.items(), messages)
                : ((Widget.Table) drawing.widget())
                    .rows().stream()
                        .map(row -> text(row, messages))
                        .collect(Collectors.joining(" | ")))
        .toList();
  }

  private static String text(List<Widget.Item> row, SentenceRenderer messages) {
    return row.stream()
        .map(item ->
            messages.render(item.text())
                + (item.style() == Widget.Style.TENTATIVE ? "?" : "")
                + (item.tint() > 0 ? "/" + item.tint() : ""))
        .collect(Collectors.joining(" "))
        .strip();
  }
}
