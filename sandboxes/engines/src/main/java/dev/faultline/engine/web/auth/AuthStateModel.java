package dev.faultline.engine.web.auth;

import static dev.faultline.engine.web.world.WebStateModel.excerpt;

import dev.faultline.engine.web.api.DigestCredentials;
import dev.faultline.engine.web.api.HttpRequest;
import dev.faultline.engine.web.world.WebCluster;
import dev.faultline.engine.web.world.WebStateModel;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Topology;
import dev.faultline.sim.Topology.Boundary;
import dev.faultline.sim.Topology.Kind;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceFormatter.Changes;
import dev.faultline.sim.Widget;
import dev.faultline.sim.Widget.Item;
import dev.faultline.sim.Widget.Style;
import java.util.List;
import java.util.Optional;

/// The credentials that each party knows, and the contents of the latest `Authorization` header.
final class AuthStateModel implements WebStateModel {

  private static final int MAX_CHARACTERS = 26;
  private static final int HASH_CHARACTERS = 8;
  private static final Sentence CAPTURED = Sentence.of("widget.auth-captured");

  private final List<String> nodes;

  AuthStateModel(Trace trace) {
    nodes = trace.nodes();
  }

  @Override
  public Topology topology() {
    return Topology.EMPTY
        .tier("alice", "bob", "mallory")
        .tier("router", "proxy", "shop")
        .kind(Kind.CLIENT, "alice", "bob")
        .kind(Kind.ATTACKER, "mallory")
        .kind(Kind.PROXY, "router", "proxy")
        .group(Boundary.ZONE, Sentence.of("group.auth"), "alice", "bob", "mallory");
  }

  @Override
  public void after(TraceEvent event, Changes changes) {
    if (event.kind() == TraceEvent.Kind.START && event.node() == WebCluster.VISITOR) {
      changes.widget(WebCluster.VISITOR, CAPTURED, new Widget.Slots(List.of(), 0));
    }
  }

  @Override
  public void responded(Exchange exchange, Changes changes) {
    HttpRequest request = exchange.request();
    boolean isUser = exchange.client() != WebCluster.VISITOR;
    if (isUser) {
      String password = new ShopUsers().password(nodes.get(exchange.client())).orElse("");
      changes.cell(exchange.client(), "cell.auth-password", password);
    }
    changes.cell(exchange.server(), "cell.auth-stored", ShopUsers.ALICE_PASSWORD);
    AuthSchemes.nonce(exchange.response())
        .ifPresent(
            it -> changes.cell(exchange.server(), "cell.auth-nonce", excerpt(it, HASH_CHARACTERS)));

    String header =
        request
            .header(AuthSchemes.AUTHORIZATION)
            .or(() -> request.header("Proxy-Authorization"))
            .orElse("");
    Optional<Item> credentials = credentials(header);
    changes.widget(
        Sentence.of("widget.auth-header"),
        new Widget.Chain(
            credentials
                .map(it -> List.of(Item.box(excerpt(header, MAX_CHARACTERS / 2)), it))
                .orElse(List.of()),
            Sentence.of(
                AuthSchemes.decodeBasic(header).isPresent() ? "auth.decodes" : "auth.contains")));
    if (isUser && !request.url().isSecure()) {
      credentials.ifPresent(
          it -> changes.widget(WebCluster.VISITOR, CAPTURED, new Widget.Slots(List.of(it), 0)));
    }
  }

  /// What anyone who reads `header` learns: the password for Basic, and only a hash for Digest.
  private static Optional<Item> credentials(String header) {
    return AuthSchemes.decodeBasic(header)
        .map(pair -> Item.of(excerpt(pair, MAX_CHARACTERS), Style.HIGHLIGHTED))
        .or(() ->
            DigestCredentials.parse(header)
                .map(it ->
                    Item.box(Sentence.of("auth.hash", excerpt(it.response(), HASH_CHARACTERS)))
                        .withNotes(excerpt(it.username(), MAX_CHARACTERS) + ", nc=" + it.count())));
  }
}
