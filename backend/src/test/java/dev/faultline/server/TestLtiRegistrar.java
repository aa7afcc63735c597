package dev.faultline.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.faultline.server.TestLtiPlatform.PlatformResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.JsonNode;

/// [TestLtiPlatform]'s dynamic registration, which requires what Moodle or Canvas does.
final class TestLtiRegistrar {
  private static final String TOOL = "https://purl.imsglobal.org/spec/lti-tool-configuration";

  /// Replace entries of the OpenID configuration.
  final Map<String, String> changes = new ConcurrentHashMap<>();

  static String initiation(String issuer, String url) {
    return url + "&registration_token=secret&openid_configuration=" + issuer + "/configuration";
  }

  /// Frames the registration, and shows the message that ends it.
  static PlatformResponse page(String issuer, String url) {
    return PlatformResponse.html(
        "<script>onmessage = e => document.body.textContent = e.data.subject</script>"
            + "<iframe width=700 height=500 src='"
            + HtmlUtils.htmlEscape(initiation(issuer, url))
            + "'></iframe>");
  }

  PlatformResponse configuration(String issuer, HttpExchange exchange) {
    assertThat(exchange.getRequestHeaders().getFirst("Authorization")).isEqualTo("Bearer secret");
    Map<String, String> configuration = new HashMap<>();
    configuration.put("issuer", issuer);
    configuration.put("authorization_endpoint", issuer + "/auth");
    configuration.put("token_endpoint", issuer + "/token");
    configuration.put("jwks_uri", issuer + "/keys");
    configuration.put("registration_endpoint", issuer + "/registrations");
    configuration.putAll(changes);
    return PlatformResponse.json(configuration);
  }

  PlatformResponse register(String tool, HttpExchange exchange, JsonNode client) {
    assertThat(exchange.getRequestHeaders().getFirst("Authorization")).isEqualTo("Bearer secret");
    assertThat(exchange.getRequestHeaders().getFirst("Content-Type")).isEqualTo("application/json");
    Map.of(
            "/application_type",
            "web",
            "/client_name",
            "Faultline",
            "/response_types/0",
            "id_token",
            "/token_endpoint_auth_method",
            "private_key_jwt",
            "/initiate_login_uri",
            tool + "/lti/login",
            "/redirect_uris/0",
            tool + "/lti/launch",
            "/jwks_uri",
            tool + "/lti/jwks")
        .forEach((path, value) -> assertThat(client.at(path).asString()).isEqualTo(value));
    assertThat(client.path("grant_types").toString()).contains("implicit", "client_credentials");
    assertThat(client.path("scope").asString()).contains("scope/score", "contextmembership");
    JsonNode settings = client.path(TOOL);
    assertThat(tool).endsWith("//" + settings.path("domain").asString());
    assertThat(settings.path("target_link_uri").asString()).isEqualTo(tool + "/lti/launch");
    assertThat(settings.path("claims").valueStream().map(JsonNode::asString))
        .contains("name", "email");
    assertThat(settings.at("/messages/0/type").asString()).isEqualTo("LtiDeepLinkingRequest");
    return PlatformResponse.json(
        Map.of("client_id", TestLtiPlatform.CLIENT, TOOL, Map.of("deployment_id", "7")));
  }
}
