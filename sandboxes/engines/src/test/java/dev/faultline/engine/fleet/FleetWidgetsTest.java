package dev.faultline.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.WidgetHistory;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class FleetWidgetsTest {

  @Test
  void onlyASidecarIsInThePodOfItsClient() {
    assertThat(groups("mesh-sidecar")).containsExactly("1: c1 p1", "2: c2 p2");
    assertThat(groups("mesh-ambient")).isEmpty();
    assertThat(groups("lb-central")).isEmpty();
  }

  @Test
  void zonesContainTheirNodes() {
    assertThat(groups("registry-zones")).containsExactly("1: r1 b1", "2: r2 b2", "3: r3 b3");
    assertThat(groups("failover-active")).containsExactly("A: s1", "B: s2", "C: w1", ": s w");
  }

  @Test
  void splitFollowsTheConfiguration() {
    assertThat(history("mesh-proxy", "mesh-rollback", "Traffic split at Proxy 1, %"))
        .endsWith("Instance 1 50; Instance 2 50", "Instance 1 100; Instance 2 0");
  }

  @Test
  void leaseOfACrashedInstanceExpires() {
    assertThat(history("registry", "registry-lease", "Leases at Registry 1"))
        .contains("Instance 1 until 61001 ms; Instance 2 INVALID until 32001 ms");
  }

  @Test
  void routingTableHighlightsTheMatch() {
    assertThat(history("gateway", "gateway-shop", "Routing table"))
        .endsWith(
            "/books|prefix|Service 1; /books/reviews|prefix|Service 2; /admin HIGHLIGHTED|prefix|internal: 403");
  }

  @Test
  void bucketStartsFullAndDrains() {
    assertThat(history("gateway", "gateway-tenants", "Token bucket of Tenant 1"))
        .map(it -> it.replace(" HIGHLIGHTED", ""))
        .startsWith("●|●|●", "●|●", "●|0.2 TENTATIVE", "0.5 TENTATIVE");
  }

  @Test
  void leaseLastsFromItsRequest() {
    assertThat(history("failover", "failover-isolated", "The primary’s lease"))
        .startsWith("Site 1 until 15000 ms", "Site 1 until 20000 ms");
  }

  @Test
  void coldStandbyLacksTheOrdersSinceItsLastCopy() {
    assertThat(history("failover", "failover-cold", "Orders stored at each site"))
        .contains("Site 1|1|2|3|4|5|6|7|; Site 2|1|2|3|4||||8");
  }

  @Test
  void quotedHeaderKeepsTheTenantsId() {
    SentenceRenderer messages = SentenceRenderer.of("fleet", Locale.ENGLISH).forRole("gateway");

    assertThat(
            messages.render(Sentence.of("broken.gateway.extra-header", "x-auth-tenant: c9", "c1")))
        .contains("\"x-auth-tenant: c9\" for Tenant 1");
  }

  private static List<String> groups(String preset) {
    return FleetRuns.view(preset, plan -> plan).topology().groups().stream()
        .map(it -> String.join("", it.label().arguments()) + ": " + String.join(" ", it.nodes()))
        .toList();
  }

  private static List<String> history(String role, String preset, String title) {
    return new WidgetHistory("fleet", role).of(FleetRuns.view(preset, plan -> plan), title);
  }
}
