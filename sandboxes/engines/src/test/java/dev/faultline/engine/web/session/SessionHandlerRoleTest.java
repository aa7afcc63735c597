package dev.faultline.engine.web.session;

import static dev.faultline.sim.kit.PlanBuilder.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.web.WebRoleRunner;
import dev.faultline.engine.web.api.HttpRequest;
import dev.faultline.engine.web.api.SessionHandler;
import dev.faultline.engine.web.api.WebContext;
import dev.faultline.engine.web.world.HttpTrafficLog;
import dev.faultline.engine.web.world.WebCluster;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Preset;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.kit.PlanBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionHandlerRoleTest {

  /// The reference solution with one flaw.
  private record FlawedHandler(String flaw, SessionHandler correct) implements SessionHandler {

    @Override
    public String login(String user, HttpRequest request, WebContext context) {
      String cookie = correct.login(user, request, context);
      return switch (flaw) {
        case "keeps-id" ->
            request.header("Cookie").map(it -> it + "; Path=/; Secure").orElse(cookie);
        case "counts" -> "sid=" + context.store().keys("").size();
        case "rejected-cookie" -> cookie.replace("; Secure", "");
        case "short-cookie" -> cookie + "; Max-Age=900";
        case "script" -> cookie.replace("; HttpOnly", "");
        case "no-prefix" -> cookie.replace("__Host-", "");
        case "insecure" -> cookie.replace("__Host-", "").replace("; Secure", "");
        case "domain" -> cookie.replace("__Host-", "") + "; Domain=shop.example";
        default -> cookie;
      };
    }

    @Override
    public Optional<String> currentUser(HttpRequest request, WebContext context) {
      String cookie = "__Host-sid=" + request.cookie("sid").orElse("");
      HttpRequest get = HttpRequest.of("GET", ORIGIN);
      return switch (flaw) {
        case "refuses" -> Optional.empty();
        case "trusts" -> request.cookie("__Host-sid");
        case "no-origin" ->
            correct.currentUser(
                get.withHeader("Cookie", request.header("Cookie").orElse("")), context);
        case "no-prefix", "insecure", "domain" ->
            correct.currentUser(get.withHeader("Cookie", cookie), context);
        case "no-timeout" -> correct.currentUser(request, context).or(() -> Optional.of("alice"));
        default -> correct.currentUser(request, context);
      };
    }

    @Override
    public String logout(HttpRequest request, WebContext context) {
      return flaw.equals("no-logout") ? "other=" : correct.logout(request, context);
    }

    @Override
    public void logoutEverywhere(String user, WebContext context) {
      if (!flaw.equals("no-logout")) {
        correct.logoutEverywhere(user, context);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "two-servers, refuses, identity, refused",
    "two-servers, trusts, identity, forged",
    "two-servers, rejected-cookie, identity, unusable",
    "two-servers, short-cookie, identity, unusable",
    "two-servers, counts, fresh-id, predictable",
    "fixation, keeps-id, fresh-id, fixation",
    "sign-out, no-logout, logout, ended",
    "sign-out-everywhere, no-logout, logout, ended",
    "idle, no-timeout, timeout, idle",
    "long, no-timeout, timeout, old",
    "cookie-attacks, insecure, cookie, leak-http",
    "cookie-attacks, script, cookie, leak-script",
    "cookie-attacks, domain, cookie, leak-host",
    "cookie-attacks, no-prefix, cookie, tossed",
    "forged-form, no-origin, csrf, csrf"
  })
  void monitorNamesTheFlaw(String family, String flaw, String property, String message) {
    assertThat(
            new WebRoleRunner("session-handler")
                .run("session-" + family, () -> new FlawedHandler(flaw, new PlainSessionHandler())))
        .isInstanceOfSatisfying(
            RunOutcome.Broken.class,
            violation -> {
              assertThat(violation.property()).isEqualTo("session-" + property);
              assertThat(violation.says().key()).isEqualTo("broken.session." + message);
            });
  }

  @ParameterizedTest
  @CsvSource({"session-sticky, 403", "session-replicated, 200", "session-central, 200"})
  void onlyAStickySessionIsLostInACrash(String name, int status) {
    Engine engine = Engines.named("web");
    Preset preset = engine.preset(name).orElseThrow();
    PlanBuilder plan =
        new PlanBuilder(preset.plan().sizes(), WebCluster.NETWORK).bounds(preset.plan().bounds());
    preset.plan().operations().forEach(plan::request);
    plan.crash(SessionScenarios.SHOPS.getLast(), 20 * SECOND, 10 * SECOND);
    plan.request(21 * SECOND, SessionScenarios.ALICE, "view-account");
    RunSpec spec =
        WebCluster.preset(name, preset.role(), plan, List.of(), true).toRunSpec(List.of());

    RunResult result = engine.run(spec, engine.plain(preset.role()), new RunOptions(1 << 24, true));

    assertThat(new HttpTrafficLog(Objects.requireNonNull(result.trace())).entries())
        .filteredOn(HttpTrafficLog.ExchangeEntry.class::isInstance)
        .map(entry -> ((HttpTrafficLog.ExchangeEntry) entry).response().orElseThrow().status())
        .containsExactly(200, status);
  }
}
