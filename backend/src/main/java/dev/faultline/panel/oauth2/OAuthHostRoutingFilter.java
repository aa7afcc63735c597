package dev.faultline.panel.oauth2;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import dev.faultline.oauth2.AuthorizationServer;
import java.nio.charset.StandardCharsets;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/// Hands what asks for the authorization server's host to the authorization server, and nothing
/// else. So no page of the site is ever on that host, and none of its answers on the site's.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE)
final class OAuthHostRoutingFilter implements WebFilter {

  private final OAuthServerHost host;
  private final AuthorizationServer server;
  private final Scheduler threads;
  private final OAuthRealmRouter router;

  /// @param streams threads that may take their time, which signing does
  OAuthHostRoutingFilter(
      OAuthServerHost host,
      AuthorizationServer server,
      Scheduler streams,
      OAuthRealmRouter router) {
    this.router = router;
    this.host = host;
    this.server = server;
    this.threads = streams;
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    boolean isForRealm = host.isAskedBy(exchange.getRequest());
    return router.route(
        exchange, isForRealm, () -> isForRealm ? respond(exchange) : chain.filter(exchange));
  }

  private Mono<Void> respond(ServerWebExchange exchange) {
    ServerHttpRequest request = exchange.getRequest();
    return DataBufferUtils.join(request.getBody(), AuthorizationServer.MAX_BODY)
        .map(OAuthHostRoutingFilter::text)
        .defaultIfEmpty("")
        .publishOn(threads)
        .map(body -> server.answer(translated(request, body)))
        .onErrorResume(DataBufferLimitException.class, _ -> Mono.fromSupplier(server::refuseBody))
        .flatMap(answer -> send(answer, exchange.getResponse()));
  }

  private static HTTPRequest translated(ServerHttpRequest request, String body) {
    HTTPRequest translated = new HTTPRequest(method(request), request.getURI());
    request
        .getHeaders()
        .forEach((name, values) -> translated.setHeader(name, values.toArray(String[]::new)));
    translated.setBody(body);
    return translated;
  }

  /// The library knows few methods. HEAD is GET, of whose answer the transport leaves the body out.
  /// What is left has no meaning here, and is refused as PUT is.
  private static HTTPRequest.Method method(ServerHttpRequest request) {
    return switch (request.getMethod().name()) {
      case "GET", "HEAD" -> HTTPRequest.Method.GET;
      case "POST" -> HTTPRequest.Method.POST;
      default -> HTTPRequest.Method.PUT;
    };
  }

  private static Mono<Void> send(HTTPResponse answer, ServerHttpResponse response) {
    response.setStatusCode(HttpStatusCode.valueOf(answer.getStatusCode()));
    answer.getHeaderMap().forEach((name, values) -> response.getHeaders().addAll(name, values));
    if (answer.getBody() == null) {
      response.getHeaders().setContentLength(0);
      return response.setComplete();
    }
    byte[] body = answer.getBody().getBytes(StandardCharsets.UTF_8);
    response.getHeaders().setContentLength(body.length);
    return response.writeWith(Mono.fromSupplier(() -> response.bufferFactory().wrap(body)));
  }

  private static String text(DataBuffer buffer) {
    String text = buffer.toString(StandardCharsets.UTF_8);
    DataBufferUtils.release(buffer);
    return text;
  }
}
