package dev.faultline.engine.security;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.engine.security.api.Access;
import dev.faultline.engine.security.api.AuthorizationServer;
import dev.faultline.engine.security.api.AuthorizeRequest;
import dev.faultline.engine.security.api.CodeRequest;
import dev.faultline.engine.security.api.RefreshRequest;
import dev.faultline.sim.Misuse;
import dev.faultline.sim.Values;
import dev.faultline.sim.cast.Host;
import java.util.Optional;

/// Puts a learner's policy on an authorization server: brings it the requests, and sends what it
/// answers.
final class ServerNode extends Host {

  private final AuthorizationServer strategy;
  private final ServerScene scene;

  ServerNode(AuthorizationServer strategy, ServerScene scene) {
    this.strategy = strategy;
    this.scene = scene;
  }

  @Override
  public void start(Context context) {
    scene.store().recover(context, scene.nowMicros());
  }

  @Override
  public void onMessage(NodeId from, Payload message, Context context) {
    if (message instanceof Bare(int exchange, Payload request)) {
      answer(from, exchange, request, "", context);
    } else if (message instanceof Http(int exchange, Payload request)) {
      answer(from, exchange, request, Roster.keyOf(from.index()), context);
    }
  }

  private void answer(NodeId from, int exchange, Payload request, String key, Context context) {
    AtServer door = new AtServer(context, scene, key);
    scene.monitor().begins(new Asked(request, key, door.nowSeconds(), scene.nowMicros()));
    Payload answer = Values.copy(answer(Values.copy(request), door));
    scene.monitor().commits(door.commits());
    context.send(from, new Http(exchange, answer));
  }

  private Payload answer(Payload request, AtServer door) {
    return switch (request) {
      case AuthorizeRequest asked -> {
        calls("authorize");
        yield some(strategy.authorize(asked, door));
      }
      case CodeRequest asked -> {
        calls("redeem");
        yield some(strategy.redeem(asked, door));
      }
      case RefreshRequest asked -> {
        calls("refresh");
        yield some(strategy.refresh(asked, door));
      }
      case Introspect(String accessToken) -> {
        calls("introspect");
        Optional<Access> access = strategy.introspect(accessToken, door);
        yield new Introspection(some(access));
      }
      default -> throw new IllegalStateException("no request: " + request);
    };
  }

  @SuppressWarnings("ConstantValue") // a strategy may answer anything
  private <T> T some(T answer) {
    if (answer == null) {
      throw new Misuse(
          "null-answer", handler() + " returned null; return a Refusal to say no", handler());
    }
    return answer;
  }
}
