package dev.faultline.engine.security.server;

import dev.faultline.engine.security.protocol.Bare;
import dev.faultline.engine.security.protocol.Http;
import dev.faultline.engine.security.protocol.OAuthTopology;
import dev.faultline.sim.FigureLabeler;
import dev.faultline.sim.FigureLabels;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceValue;

/// Labels OAuth2 messages with the credentials that they carry: `code + verifier`, `access token`.
final class OAuthFigureLabeler implements FigureLabeler {

  @Override
  public void label(TraceEvent event, FigureLabels.Builder figure) {
    if (event.peer() < 0) {
      return;
    }
    TraceValue message = event.payload().unwrap(Http.class).unwrap(Bare.class);
    String key = "figure.oauth." + message.type();
    int sender = event.kind() == TraceEvent.Kind.SEND ? event.node() : event.peer();
    switch (message.type()) {
      case "Visit", "AuthorizeRequest", "Tokens", "Photos", "Introspect" -> figure.label(key);
      case "Introspection" ->
          figure.label(
              message.get("access").isNone() ? "figure.oauth.invalid" : "figure.oauth.valid");
      case "Go" -> figure.label(sender == OAuthTopology.ATTACKER ? "figure.oauth.link" : key);
      case "Redirect", "Callback" ->
          message.get("parameters").entries().stream()
              .filter(parameter -> parameter.getKey().asText().equals("code"))
              .forEach(code -> figure.label("figure.oauth.code", code.getValue().asText()));
      case "CodeRequest" ->
          figure.label(
              message.get("verifier").asText().isEmpty() ? "figure.oauth.no-verifier" : key,
              message.get("code").asText());
      case "Seen" -> figure.label(key, message.get("code").asText());
      case "RefreshRequest", "Leak" -> figure.label(key, message.get("refreshToken").asText());
      case "Refusal" -> figure.label(key, message.get("error").asText());
      default -> {
        if (message.get("shows").asText().endsWith(" photos")) {
          figure.label("figure.oauth.photos");
        }
      }
    }
  }
}
