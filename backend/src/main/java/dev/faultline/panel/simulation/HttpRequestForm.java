package dev.faultline.panel.simulation;

import dev.faultline.engine.web.api.HttpRequest;
import dev.faultline.engine.web.http.HttpMessageCodec;
import dev.faultline.engine.web.world.WebCluster;
import dev.faultline.engine.web.world.WebCommand;
import dev.faultline.sim.ManualAction;
import java.util.Objects;
import org.springframework.util.MultiValueMap;

/// The fields of the network panel's request form.
///
/// @param error why the request could not be sent; empty if it has not been submitted
public record HttpRequestForm(
    String method, String url, String headers, String body, String error) {

  /// More than a request may have, so that a visitor can shorten one that was too long.
  private static final int MAX_FIELD_CHARACTERS = 4_000;

  static HttpRequestForm of(HttpRequest request) {
    return new HttpRequestForm(
        request.method(),
        request.url().toString(),
        HttpMessageCodec.format(request.headers()),
        request.body(),
        "");
  }

  static HttpRequestForm of(MultiValueMap<String, String> form, String error) {
    return new HttpRequestForm(
        field(form, "method"),
        field(form, "url"),
        field(form, "headers"),
        field(form, "body"),
        error);
  }

  /// The action that sends this request after event `at`.
  ///
  /// @throws dev.faultline.engine.web.http.HttpSyntaxException when a field is invalid
  ManualAction send(int at) {
    return new ManualAction.Ask(
        at, WebCluster.VISITOR, WebCommand.typed(method, url, headers, body));
  }

  private static String field(MultiValueMap<String, String> form, String name) {
    String value = Objects.requireNonNullElse(form.getFirst(name), "");
    return value.substring(0, Math.min(value.length(), MAX_FIELD_CHARACTERS));
  }
}
