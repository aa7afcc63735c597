package dev.faultline.engine.security.server;

import dev.faultline.engine.security.protocol.Bare;
import dev.faultline.engine.security.protocol.Http;
import dev.faultline.engine.security.protocol.OAuthTopology;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceFormatter;
import dev.faultline.sim.TraceValue;
import dev.faultline.sim.Widget;
import dev.faultline.sim.Widget.Item;
import dev.faultline.sim.Widget.Style;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Draws the newest code, PKCE verifier and tokens that the browser, the client and the attacker
/// have each obtained. Those known to be revoked are struck out.
final class OAuthCredentialsWidget {

  private static final List<Integer> PARTIES =
      List.of(OAuthTopology.BROWSER, OAuthTopology.APPLICATION, OAuthTopology.ATTACKER);

  /// By party and credential.
  private final Map<Integer, Map<Credential, String>> held = new TreeMap<>();

  /// The codes and tokens of the revoked grants.
  private final Set<String> revoked = new TreeSet<>();

  private enum Credential {
    CODE,
    VERIFIER,
    ACCESS_TOKEN,
    REFRESH_TOKEN
  }

  void onEvent(TraceEvent event, TraceFormatter.Changes changes) {
    if (event.kind() == TraceEvent.Kind.WRITE) {
      noteRevocations(event, changes);
    } else if (!PARTIES.contains(event.node())) {
      return;
    }
    TraceValue message = event.payload().unwrap(Http.class).unwrap(Bare.class);
    Map<Credential, String> own = of(event.node());
    if (event.kind() == TraceEvent.Kind.DELIVER) {
      receive(message, own);
    } else if (event.kind() == TraceEvent.Kind.SEND && event.node() == OAuthTopology.APPLICATION) {
      // The trace reveals the client's verifier only when the client sends it.
      put(
          own,
          Credential.VERIFIER,
          message.type().equals("Go") ? "@widget.oauth.secret" : message.get("verifier").asText());
    }
    List<Item> header = new ArrayList<>(List.of(Item.NONE));
    PARTIES.forEach(party -> header.add(Item.text(OAuthTopology.name(party))));
    List<List<Item>> rows = Stream.of(Credential.values()).map(this::row).toList();
    changes.widget(Sentence.of("widget.oauth"), new Widget.Table(header, rows));
  }

  /// No message announces a revocation, so it is read from the built-in server's stored grants.
  private void noteRevocations(TraceEvent write, TraceFormatter.Changes changes) {
    for (var grant : write.payload().value().get("values").entries()) {
      String code = grant.getKey().asText();
      String refreshToken = grant.getValue().get("refresh").asText();
      if (grant.getValue().get("isOver").isTrue() && !refreshToken.isEmpty() && revoked.add(code)) {
        held.values().stream()
            .filter(own -> refreshToken.equals(own.get(Credential.REFRESH_TOKEN)))
            .forEach(own -> revoked.add(own.getOrDefault(Credential.ACCESS_TOKEN, "")));
        revoked.add(refreshToken);
        changes.indicator(
            "lamp.revoked",
            Sentence.of("lamp.revoked.says", OAuthTopology.name(write.node()), code));
      }
    }
  }

  private void receive(TraceValue message, Map<Credential, String> own) {
    if (message.type().equals("Spill")) {
      of(OAuthTopology.APPLICATION).entrySet().stream()
          .filter(it -> it.getKey() != Credential.VERIFIER)
          .forEach(it -> own.put(it.getKey(), it.getValue()));
    }
    message.get("parameters").entries().stream()
        .filter(it -> it.getKey().asText().equals("code"))
        .forEach(it -> put(own, Credential.CODE, it.getValue().asText()));
    put(own, Credential.CODE, message.get("code").asText());
    put(own, Credential.VERIFIER, message.get("verifier").asText());
    put(own, Credential.ACCESS_TOKEN, message.get("accessToken").asText());
    put(own, Credential.REFRESH_TOKEN, message.get("refreshToken").asText());
  }

  private List<Item> row(Credential credential) {
    List<Item> row = new ArrayList<>(List.of(Item.text("@widget.oauth." + credential)));
    for (int party : PARTIES) {
      String value = of(party).get(credential);
      Style style = party == OAuthTopology.ATTACKER ? Style.FAILED : Style.HIGHLIGHTED;
      row.add(
          value == null
              ? Item.text("–")
              : Item.of(value, revoked.contains(value) ? Style.INVALID : style));
    }
    return row;
  }

  private Map<Credential, String> of(int party) {
    return held.computeIfAbsent(party, _ -> new EnumMap<>(Credential.class));
  }

  private static void put(Map<Credential, String> own, Credential credential, String value) {
    if (!value.isEmpty()) {
      own.put(credential, value);
    }
  }
}
