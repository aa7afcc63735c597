package dev.faultline.oauth2.walk;

import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import dev.faultline.oauth2.OAuthRealm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;

/// A walkthrough in progress, with everything that has been sent so far.
public final class WalkthroughSession {

  /// The most that is kept of one walk; then it has to begin anew.
  static final int MAX_EXCHANGES = 40;

  static final int MAX_CHARACTERS = 64 * 1024;

  private final OAuthRealm realm;
  private final OAuthWalkthrough walk;
  private final DemoOAuthClient shop;
  private final WalkthroughVariables values = new WalkthroughVariables();
  private final List<WalkthroughHttpExchange> exchanges = new ArrayList<>();
  private int done;

  /// How a walk stands.
  public enum Standing {
    /// There is something to do.
    ON_ITS_WAY,
    /// Nobody attacked, and all was done.
    DONE,
    /// Nobody attacked, and yet it does not go on: what was sent was not what the walk needs.
    STUCK,
    /// The attacker has seen the user's photo.
    BROKEN,
    /// Somebody refused, and the attack cannot go on; or it went to its end for nothing.
    HELD
  }

  /// What is to be sent next.
  ///
  /// @param step from 1
  /// @param says key of the sentence that tells what happens
  public record Proposal(int step, OAuthParty from, String says, String text) {}

  public WalkthroughSession(OAuthRealm realm, OAuthWalkthrough walk) {
    this.realm = realm;
    this.walk = walk;
    this.shop = new DemoOAuthClient(realm);
    CodeVerifier own = new CodeVerifier();
    values.put("issuer", realm.issuer().toString());
    values.put("password", realm.password());
    values.put("print.secret", realm.honest().secret().getValue());
    values.put("games.secret", realm.attackers().secret().getValue());
    values.put("own.verifier", own.getValue());
    values.put("own.challenge", CodeChallenge.compute(CodeChallengeMethod.S256, own).getValue());
  }

  public OAuthRealm realm() {
    return realm;
  }

  public OAuthWalkthrough walk() {
    return walk;
  }

  public synchronized List<WalkthroughHttpExchange> exchanges() {
    return List.copyOf(exchanges);
  }

  /// The next step, unless it needs something that was refused.
  public synchronized Optional<Proposal> next() {
    return done < walk.length() ? proposal(done + 1) : Optional.empty();
  }

  public synchronized Standing standing() {
    if (walk.isAttack()
        && exchanges.stream().anyMatch(it -> it.tells(OAuthParty.ATTACKER, realm.photo()))) {
      return Standing.BROKEN;
    }
    if (next().isPresent()) {
      return Standing.ON_ITS_WAY;
    }
    if (walk.isAttack()) {
      return Standing.HELD;
    }
    return done < walk.length() || exchanges.getLast().refused() ? Standing.STUCK : Standing.DONE;
  }

  /// Sends `text` as step `number`, which is the next one, or one that was done before.
  ///
  /// @throws BadWalkthroughRequestException when it cannot be read, or goes where nothing is sent
  public synchronized void send(int number, String text, OAuthTransport wire)
      throws BadWalkthroughRequestException {
    if (number < 1 || number > done + 1 || number > walk.length()) {
      throw new BadWalkthroughRequestException("step");
    }
    int characters = exchanges.stream().mapToInt(WalkthroughHttpExchange::characters).sum();
    if (exchanges.size() >= MAX_EXCHANGES || characters > MAX_CHARACTERS) {
      throw new BadWalkthroughRequestException("full");
    }
    WalkthroughStep step = walk.steps().get(number - 1);
    exchanges.add(
        step.reader() == null
            ? sent(number, step.from(), text, wire)
            : new WalkthroughHttpExchange(
                number, step.from(), step.reader(), cut(text), "", false));
    done = Math.max(done, number);
  }

  private WalkthroughHttpExchange sent(
      int number, OAuthParty from, String text, OAuthTransport wire)
      throws BadWalkthroughRequestException {
    WalkthroughRequest request = WalkthroughRequest.parse(text);
    OAuthParty to = at(request);
    realm.awaitSigningKey();
    DemoOAuthClient.Reply reply =
        switch (to) {
          case SERVER, RESOURCE -> new DemoOAuthClient.Reply(wire.send(request), Map.of());
          case CLIENT -> shop.answer(request);
          case ATTACKER, BROWSER -> new DemoOAuthClient.Reply(attacker(request), Map.of());
        };
    values.keep(number, request, reply.answer(), reply.remembered());
    return new WalkthroughHttpExchange(
        number, from, to, text.strip(), cut(reply.answer().text()), reply.answer().isRefusal());
  }

  /// The attacker keeps what comes. What asks for permission there is sent on to our server, with
  /// the challenge of the sign-in that the attacker has begun in step 1.
  private WalkthroughResponse attacker(WalkthroughRequest request) {
    String query = request.address().getRawQuery();
    String challenge = values.fill("{1.code_challenge}").orElse("");
    if (!request.address().getPath().equals("/authorize") || query == null || challenge.isEmpty()) {
      return WalkthroughResponse.of(200, "(the attacker keeps what came)");
    }
    String asked =
        query.replaceFirst("(?<=code_challenge=)[^&]*", Matcher.quoteReplacement(challenge));
    return new WalkthroughResponse(
        303, Map.of("Location", realm.issuer() + "/authorize?" + asked), "");
  }

  /// Whose address it is. The realm's are the only ones that anything is sent to.
  private OAuthParty at(WalkthroughRequest request) throws BadWalkthroughRequestException {
    String host = request.address().getHost();
    String server = realm.issuer().getScheme() + "://" + realm.issuer().getAuthority() + "/";
    if (request.address().toString().startsWith(server)) {
      return realm.isPhotos(request.address()) ? OAuthParty.RESOURCE : OAuthParty.SERVER;
    }
    if (host.equals("print.example")) {
      return OAuthParty.CLIENT;
    }
    if (host.endsWith(".example")) {
      return OAuthParty.ATTACKER;
    }
    throw new BadWalkthroughRequestException("host");
  }

  private Optional<Proposal> proposal(int number) {
    WalkthroughStep step = walk.steps().get(number - 1);
    return values
        .fill(step.template())
        .map(text -> new Proposal(number, step.from(), step.says(), text.strip()));
  }

  private static String cut(String text) {
    return text.length() <= WalkthroughRequest.MAX_CHARACTERS
        ? text
        : text.substring(0, WalkthroughRequest.MAX_CHARACTERS);
  }
}
