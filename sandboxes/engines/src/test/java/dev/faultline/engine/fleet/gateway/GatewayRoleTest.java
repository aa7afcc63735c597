package dev.faultline.engine.fleet.gateway;

import static dev.faultline.engine.fleet.FleetRuns.cells;
import static dev.faultline.engine.fleet.FleetRuns.view;
import static dev.faultline.engine.fleet.FleetRuns.violations;
import static dev.faultline.engine.fleet.FleetRuns.with;
import static dev.faultline.sim.kit.PlanBuilder.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.fleet.api.ApiGateway;
import dev.faultline.engine.fleet.api.GatewayConfig;
import dev.faultline.engine.fleet.api.GatewayDecision;
import dev.faultline.engine.fleet.api.GatewayRoute;
import dev.faultline.sim.Operation;
import dev.faultline.sim.View;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayRoleTest {

  /// The reference, with one flaw in its input or its result.
  private static ApiGateway flawed(String flaw) {
    ApiGateway plain = new PlainGateway();
    return (request, config, nowMicros) -> {
      List<GatewayRoute> routes =
          config.routes().stream()
              .filter(it -> !(flaw.equals("no-exact") && it.isExact()))
              .toList();
      int burst = config.burst() + (flaw.equals("larger") ? 1 : flaw.equals("smaller") ? -1 : 0);
      GatewayDecision decision =
          plain.handle(
              request,
              new GatewayConfig(routes, burst, config.refillMicros()),
              flaw.equals("seconds") ? nowMicros / SECOND * SECOND : nowMicros);
      Map<String, String> headers = new TreeMap<>(decision.headers());
      if (flaw.equals("trusts")) {
        headers.putAll(request.headers());
      } else if (flaw.equals("strips")) {
        headers.remove("X-Author");
      } else if (flaw.equals("lowers")) {
        headers.replaceAll((_, value) -> value.toLowerCase(Locale.ROOT));
      }
      String path = flaw.equals("raw") ? request.path() : decision.path();
      return new GatewayDecision(decision.status(), decision.backend(), path, headers);
    };
  }

  @ParameterizedTest
  @CsvSource({
    "gateway-routes, no-exact, gateway-route",
    "gateway-paths, raw, gateway-path",
    "gateway-headers, trusts, gateway-identity",
    "gateway-headers, strips, gateway-identity",
    "gateway-headers, lowers, gateway-identity",
    "gateway-bursts, larger, gateway-limit",
    "gateway-bursts, smaller, gateway-admits",
    "gateway-bursts, seconds, gateway-admits"
  })
  void monitorRejectsAFlaw(String family, String flaw, String property) {
    assertThat(violations("gateway", family, () -> flawed(flaw))).contains(property);
  }

  @Test
  void partOfATokenMayButNeedNotBeUsed() {
    TenantAllowance allowance = new TenantAllowance(1, SECOND);
    assertThat(allowance.take("c1")).isEmpty();

    allowance.advanceTo(SECOND / 2);

    assertThat(allowance.mustForward()).isFalse();
    assertThat(allowance.take("c1")).isEmpty();
    assertThat(allowance.take("c1")).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "get /bookshelf, /bookshelf – 0 404",
    "get /books//reviews, /books/reviews /books/reviews 0 b2",
    "get /books/%2e%2e/admin, /admin /admin 0 403",
    "get /books/..;/admin, – – 0 400",
    "get /books/..%3b/admin, – – 0 400",
    "get /books/7 x-auth-tenant=c9, /books/7 /books 1 b1"
  })
  void panelDecidesAsTheLessonSays(String request, String box) {
    View view = view("gateway-shop", plan -> with(plan, new Operation(4 * SECOND, 0, request)));

    assertThat(
            Stream.of("path", "route", "forged", "decision")
                .map(it -> cells(view, "p1", it).getLast()))
        .containsExactly(box.split(" ", -1));
    assertThat(cells(view, "b1", "identity")).containsOnly("c1");
  }

  @Test
  void removedRouteMatchesNoRequestOfAnyTenant() {
    Operation removal = new Operation(4 * SECOND, 1, "remove-route /books");
    Operation request = new Operation(5 * SECOND, 0, "as t1 get /books/7");

    View view = view("gateway-shop", plan -> with(plan, removal, request));

    assertThat(cells(view, "p1", "path")).endsWith("/books/7");
    assertThat(cells(view, "p1", "route")).endsWith("–");
    assertThat(cells(view, "p1", "decision")).endsWith("404");
  }

  @Test
  void busyTenantDoesNotAffectTheOther() {
    View view = view("gateway-tenants", plan -> plan);

    assertThat(cells(view, "c1", "succeeded")).contains("3/4", "4/5").endsWith("4/8");
    assertThat(cells(view, "c1", "tokens")).startsWith("2.0", "1.2", "0.5", "0.7", "0.0");
    assertThat(cells(view, "c2", "succeeded")).endsWith("2/2");
  }
}
