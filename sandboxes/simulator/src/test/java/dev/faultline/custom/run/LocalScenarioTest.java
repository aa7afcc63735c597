package dev.faultline.custom.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import api.FaultLab.Ping;
import api.FaultLab.Pong;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.custom.CustomEngines;
import dev.faultline.custom.api.Call;
import dev.faultline.custom.api.NodeContext;
import dev.faultline.custom.spec.Script;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class LocalScenarioTest {
  private final LocalScenario scenario = create();
  private final NodeId client = scenario.nodes("client").getFirst();
  private final List<NodeId> servers = scenario.nodes("server");

  @Test
  void replyWaitsForThePartitionToHeal() {
    var result = scenario.run(it -> it.partition(1, 300, client).request(5, client, new Ping(1)));

    assertThat(result.replies()).containsExactly(new Pong());
    assertThat(result.events(Pong.class).getFirst().timeMicros()).isGreaterThan(300_000);
    assertThat(result.steps()).contains("Pong").doesNotContain("<--");
  }

  @Test
  void violationFailsWithTheSteps() {
    assertThatThrownBy(() -> scenario.run(this::requestWithoutMajority))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("Ping", "<--");
  }

  @Test
  void safetyOnlyAllowsAMissingReply() {
    assertThat(scenario.safetyOnly().run(this::requestWithoutMajority).replies()).isEmpty();
  }

  @Test
  void faultReachesTheLastEmitter() {
    NodeId last = scenario.lastEmitter("server", Ping.class);

    var result =
        scenario.run(it ->
            it.crash(servers.getFirst(), 1, 100)
                .request(5, client, new Ping(1))
                .failPermanently(last, 200)
                .request(300, client, new Ping(2)));

    assertThat(result.events(Ping.class).stream().map(it -> it.node()))
        .containsExactly(client, servers.get(1), client, servers.get(2));
  }

  @Test
  void mistakesAreExplained() {
    assertThatThrownBy(() -> scenario.nodes("server1"))
        .hasMessageContainingAll("server1", "server, client");
    assertThatThrownBy(() -> scenario.run(it -> it.request(1, servers.getFirst(), new Ping(1))))
        .hasMessageContaining("server1 cannot request Ping");
    assertThatThrownBy(() -> scenario.run(_ -> {})).hasMessageContaining("OwnScenario.create()");
  }

  private void requestWithoutMajority(Script script) {
    servers.subList(0, 3).forEach(it -> script.failPermanently(it, 1));
    script.request(5, client, new Ping(1));
  }

  private static LocalScenario create() {
    SpecEngine engine =
        FaultLabFixture.engine(lab -> {
          lab.servers().emits(Ping.class);
          lab.scenario();
        });
    CustomEngines.register(engine);
    return new LocalScenario(engine.name(), 10_000_000, EmittingServer::new, Locale.ENGLISH);
  }

  private static final class EmittingServer extends FaultLabFixture.QuorumServer {
    EmittingServer() {
      super(3);
    }

    @Override
    public void onRequest(Call call, Payload operation, NodeContext context) {
      context.emit(operation);
      super.onRequest(call, operation, context);
    }
  }
}
