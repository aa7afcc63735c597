package dev.faultline.engine.consensus.acceptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.View;
import dev.faultline.sim.trace.TraceJson;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ConsensusEngineTest {

  private static final RunOptions UNRECORDED = new RunOptions(1_000_000, false);
  private static final RunOptions RECORDED = new RunOptions(1_000_000, true);

  private final Engine engine = Engines.named("consensus");

  /// All nodes start at the same moment; the trace ends at the first node whose strategy throws.
  @Test
  void runEndsAtTheFirstNodeThatIsStopped() {
    Strategy throwing =
        () -> {
          throw new IllegalStateException("simulated failure");
        };

    RunResult run = run("calm", 1, throwing, RECORDED);

    List<TraceEvent> events = Objects.requireNonNull(run.trace()).events();
    assertThat(run.outcome())
        .isInstanceOfSatisfying(
            RunOutcome.Stopped.class,
            stopped -> assertThat(stopped.brokenAt()).isEqualTo(events.size() - 1));
    assertThat(events).extracting(TraceEvent::node).containsExactly(0, 1, 2);
  }

  /// Killed nodes all restart at the same moment, when the faults stop.
  @Test
  void runEndsAtFirstFailingRestart() {
    long totalRestarts = 0;
    for (int seed = 0; seed < 50; seed++) {
      AtomicInteger created = new AtomicInteger();
      AtomicLong limit = new AtomicLong(Long.MAX_VALUE);
      Strategy limited =
          () -> {
            if (created.getAndIncrement() >= limit.get()) {
              throw new IllegalStateException("creation limit reached");
            }
            return new PlainAcceptor();
          };
      long expectedRestarts = restarts(run("minority", seed, limited, RECORDED));
      limit.set(created.getAndSet(0) - expectedRestarts);

      long restarts = restarts(run("minority", seed, limited, RECORDED));
      assertThat(restarts).isLessThanOrEqualTo(1);
      totalRestarts += restarts;
    }
    assertThat(totalRestarts).isPositive();
  }

  private static long restarts(RunResult run) {
    return Objects.requireNonNull(run.trace()).events().stream()
        .filter(it -> it.kind() == TraceEvent.Kind.RESTART)
        .count();
  }

  @Test
  void viewShowsChosenValueAndAcceptorState() {
    Trace trace = trace("calm", 42);

    View view = engine.view(trace);

    assertThat(view.lanes()).hasSameSizeAs(trace.nodes());
    assertThat(view.indicators()).hasSize(1);
    assertThat(view.indicators().getFirst().says().arguments()).containsExactly("1.0 apple");
    assertThat(view.cells()).extracting(View.Cell::name).contains("cell.promised", "cell.accepted");
    assertThat(view.rows().stream().map(row -> english().render(row.says())))
        .contains("p0 → a3: Prepare 1.0", "a3 → p0: Promise 1.0, none", "p0 decides apple");
  }

  @Test
  void traceIsJsonWithoutTheSeed() {
    String json = TraceJson.write(trace("calm", 123_456_789_012L));

    assertThat(json).startsWith("{\"format\":1,\"engine\":\"consensus\",\"engineVersion\":3,");
    assertThat(json).doesNotContain("123456789012").doesNotContain("seed");
  }

  @Test
  void rejectsUnknownNames() {
    assertThatThrownBy(() -> run("nowhere", 1, PlainAcceptor::new, UNRECORDED))
        .hasMessageStartingWith("engine consensus has no family 'nowhere'; it has: ");
    assertThatThrownBy(
            () -> engine.run(new Scenario("learner", "calm", 1), PlainAcceptor::new, UNRECORDED))
        .hasMessageContaining("has no role 'learner'; it has: acceptor, node");
    assertThatThrownBy(() -> Engines.named("no-such")).hasMessageContaining("[a-z]+");
    assertThatThrownBy(() -> Engines.named("nosuch")).hasMessageContaining("there is no engine");
  }

  private RunResult run(String family, long seed, Strategy strategy, RunOptions options) {
    return engine.run(new Scenario("acceptor", family, seed), strategy, options);
  }

  private Trace trace(String family, long seed) {
    return Objects.requireNonNull(run(family, seed, PlainAcceptor::new, RECORDED).trace());
  }

  private static SentenceRenderer english() {
    return SentenceRenderer.of("consensus", Locale.ENGLISH);
  }
}
