package dev.faultline.engine.fleet.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.fleet.api.GatewayConfig;
import dev.faultline.engine.fleet.api.GatewayDecision;
import dev.faultline.engine.fleet.api.GatewayRequest;
import dev.faultline.engine.fleet.api.GatewayRoute;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Compares the reference with the cases of outside implementations.
class GatewayReferenceTest {

  private static final Pattern RULE =
      Pattern.compile("type: (\\w+)\\s+value: (\\S+?)/?\\s+backendRefs:\\s+- name: \\S+-v(\\d)");
  private static final Pattern CASE =
      Pattern.compile("Path: \"(\\S+)\"},\\s+(?:Backend: .*[Vv](\\d)|Response: .*404)");

  /// [GatewayNginxTest] sends the same paths to nginx.
  @Test
  void referenceGivesTheResultsThatNginxIsComparedWith() throws IOException {
    List<GatewayRoute> routes =
        List.of(
            new GatewayRoute("/books", false, false, "b1"),
            new GatewayRoute("/books/reviews", false, false, "b2"),
            new GatewayRoute("/admin", false, true, "b1"));

    for (List<String> row : pathTable()) {
      GatewayDecision decision = decide(row.getFirst(), routes);
      String result =
          decision.status() == GatewayDecision.FORWARD
              ? decision.backend() + ":" + decision.path()
              : String.valueOf(decision.status());
      assertThat(result).as(row.getFirst()).isEqualTo(row.get(1));
    }
  }

  /// Rows of a path, the reference's result, and nginx's result where it differs.
  static List<List<String>> pathTable() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/gateway/paths.txt")).stream()
        .filter(line -> !line.startsWith("#"))
        .map(line -> List.of(line.split(" +", -1)))
        .toList();
  }

  /// `-Dgatewayapi=CHECKOUT` enables it.
  @Test
  @Tag("full")
  @EnabledIfSystemProperty(named = "gatewayapi", matches = ".+")
  void referenceDiffersFromGatewayApiOnlyInATrailingSlash() throws IOException {
    Path folder = Path.of(System.getProperty("gatewayapi"), "conformance/tests");
    List<String> agreeing = new ArrayList<>();
    List<String> differing = new ArrayList<>();

    for (String name : List.of("httproute-path-match-order", "httproute-exact-path-matching")) {
      List<GatewayRoute> routes =
          RULE.matcher(Files.readString(folder.resolve(name + ".yaml")))
              .results()
              .map(it ->
                  new GatewayRoute(it.group(2), it.group(1).equals("Exact"), false, it.group(3)))
              .toList();
      Matcher cases = CASE.matcher(Files.readString(folder.resolve(name + ".go")));
      while (cases.find()) {
        String backend = Objects.requireNonNullElse(cases.group(2), "");
        boolean agrees = decide(cases.group(1), routes).backend().equals(backend);
        (agrees ? agreeing : differing).add(cases.group(1));
      }
    }

    assertThat(agreeing).hasSize(11);
    assertThat(differing).containsExactly("/two/");
  }

  private static GatewayDecision decide(String path, List<GatewayRoute> routes) {
    return new PlainGateway()
        .handle(new GatewayRequest("c1", path, Map.of()), new GatewayConfig(routes, 1, 1), 0);
  }
}
