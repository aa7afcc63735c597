package dev.faultline.server.exercise;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.web.reactive.result.method.RequestMappingInfo;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class OpenApiSpecControllerTest {

  @Test
  void specListsExactlyTheApiRoutes() {
    TestServer server = SharedServers.scripted();
    JsonNode spec =
        JsonMapper.shared().readTree(server.browser().get("/api/openapi.json").getResponseBody());

    assertThat(spec.path("openapi").asString()).startsWith("3.1");
    assertThat(documentedRoutes(spec)).isEqualTo(mappedRoutes(server));
  }

  private static Set<String> documentedRoutes(JsonNode spec) {
    Set<String> routes = new TreeSet<>();
    spec.path("paths")
        .propertyStream()
        .forEach(path ->
            path.getValue()
                .propertyNames()
                .forEach(method -> routes.add(method + " " + path.getKey())));
    return routes;
  }

  private static Set<String> mappedRoutes(TestServer server) {
    Set<String> routes = new TreeSet<>();
    for (RequestMappingInfo route :
        server
            .context()
            .getBean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class)
            .getHandlerMethods()
            .keySet()) {
      route.getPatternsCondition().getPatterns().stream()
          .map(Object::toString)
          .filter(pattern -> pattern.startsWith("/api/"))
          .forEach(pattern ->
              route
                  .getMethodsCondition()
                  .getMethods()
                  .forEach(method ->
                      routes.add(method.name().toLowerCase(Locale.ROOT) + " " + pattern)));
    }
    return routes;
  }
}
