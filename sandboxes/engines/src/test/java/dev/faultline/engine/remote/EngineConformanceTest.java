package dev.faultline.engine.remote;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.engine.remote.api.ClientContext;
import dev.faultline.engine.remote.api.RemoteCall;
import dev.faultline.engine.remote.api.Reply;
import dev.faultline.engine.remote.api.Request;
import dev.faultline.engine.remote.api.ServerContext;
import dev.faultline.sim.Cluster;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Fault;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Role;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.trial.EngineConformance;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the reports for an engine that violates the engine contract.
class EngineConformanceTest {

  @Test
  void reportsFailingReference() {
    Engine engine =
        new DelegatingEngine() {
          @Override
          public Strategy plain(String role) {
            return Idle::new;
          }
        };

    assertThat(EngineConformance.ofFamily(engine, "call", "calm", 1))
        .anyMatch(it -> it.startsWith("call/calm, seed 0: the plain strategy Broken"));
    assertThat(EngineConformance.ofFamily(engine, "call", "clients", 1))
        .anyMatch(it -> it.startsWith("call/clients, seed 0, where only "));
  }

  @Test
  void reportsFaultThatNeverFires() {
    Engine engine =
        new DelegatingEngine() {
          @Override
          public Plan plan(String role, String family, long seed) {
            Plan plan = super.plan(role, family, seed);
            FaultPlan faults = plan.faults();
            List<Fault> never = List.of(new Fault.Lose("Nothing", 0, plan.nodeCount() - 1, 0));
            return plan.with(
                new FaultPlan(faults.network(), never, faults.healMicros(), faults.endMicros()));
          }
        };

    assertThat(EngineConformance.ofFamily(engine, "call", "calm", EngineConformance.SEEDS))
        .contains("call/calm: only 0 of 300 faults fired");
  }

  @Test
  void reportsPresetWithoutMessages() {
    Engine engine =
        new DelegatingEngine() {
          @Override
          public List<Preset> presets() {
            Preset first = super.presets().getFirst();
            return List.of(
                new Preset("nameless", "call", first.plan(), first.asked(), first.wishes(), false));
          }
        };

    assertThat(EngineConformance.ofWords(engine, RemoteEngine.class))
        .containsExactly(
            "messages_en.properties has no preset.nameless",
            "messages_en.properties has no preset.nameless.about");
  }

  /// Does nothing.
  private static final class Idle implements RemoteCall {

    @Override
    public void onCall(Request request, ClientContext context) {}

    @Override
    public void onRequest(NodeId client, Request request, ServerContext context) {}

    @Override
    public void onReply(Reply reply, ClientContext context) {}

    @Override
    public void onTimer(Payload tag, ClientContext context) {}
  }

  /// Delegates to the engine `remote`; tests override single methods.
  private static class DelegatingEngine implements Engine {

    private final Engine engine = new RemoteEngine();

    @Override
    public String name() {
      return engine.name();
    }

    @Override
    public int version() {
      return engine.version();
    }

    @Override
    public List<Role> roles() {
      return engine.roles();
    }

    @Override
    public Plan plan(String role, String family, long seed) {
      return engine.plan(role, family, seed);
    }

    @Override
    public Cluster cluster(String role, Plan plan, Strategy strategy) {
      return engine.cluster(role, plan, strategy);
    }

    @Override
    public Strategy plain(String role) {
      return engine.plain(role);
    }

    @Override
    public List<Preset> presets() {
      return engine.presets();
    }

    @Override
    public View view(Trace trace) {
      return engine.view(trace);
    }
  }
}
