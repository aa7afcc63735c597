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
import java.util.TreeMap;
import java.util.stream.Stream;

/// Draws the newest code, PKCE verifier and tokens that the browser, the client and the attacker
/// have each obtained. They may since have been used or revoked.
final class OAuthCredentialsWidget {

  private static final List<Integer> PARTIES =
      List.of(OAuthTopology.BROWSER, OAuthTopology.APPLICATION, OAuthTopology.ATTACKER);

  /// By party and credential.
  private final Map<Integer, Map<Credential, String>> held = new TreeMap<>();

  private enum Credential {
    CODE,
    VERIFIER,
    ACCESS_TOKEN,
    REFRESH_TOKEN
  }

  void onEvent(TraceEvent event, TraceFormatter.Changes changes) {
    if (!PARTIES.contains(event.node())) {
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
      row.add(value == null ? Item.text("–") : Item.of(value, style));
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
