package dev.faultline.oauth2.walk;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import dev.faultline.oauth2.Caller;
import dev.faultline.oauth2.Realm;
import dev.faultline.oauth2.SecurityCheck;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Each walk as it is meant, without HTTP between.
class WalkthroughsTest {

  private final Caller caller = new Caller();

  static Stream<Walkthrough> honest() {
    return Walkthroughs.all().stream().filter(walk -> !walk.isAttack());
  }

  static Stream<Walkthrough> attacks() {
    return Walkthroughs.all().stream().filter(Walkthrough::isAttack);
  }

  @ParameterizedTest
  @MethodSource("honest")
  void honestWalkGoesToItsEnd(Walkthrough walk) throws BadRequest {
    WalkthroughSession play = walked(walk, null);

    assertThat(play.standing()).as(told(play)).isEqualTo(WalkthroughSession.Standing.DONE);
    assertThat(play.exchanges()).noneMatch(Exchange::refused);
  }

  @ParameterizedTest
  @MethodSource("attacks")
  void attackFailsWhenEveryCheckHolds(Walkthrough walk) throws BadRequest {
    WalkthroughSession play = walked(walk, null);

    assertThat(play.standing()).as(told(play)).isEqualTo(WalkthroughSession.Standing.HELD);
  }

  @ParameterizedTest
  @MethodSource("attacks")
  void attackSucceedsWithoutItsCheckAndNoOtherIsNeeded(Walkthrough walk) throws BadRequest {
    for (SecurityCheck check : SecurityCheck.values()) {
      WalkthroughSession play = walked(walk, check);

      assertThat(play.standing())
          .as(check + "\n" + told(play))
          .isEqualTo(
              check == walk.check()
                  ? WalkthroughSession.Standing.BROKEN
                  : WalkthroughSession.Standing.HELD);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3, password=, password=x",
    "4, &iss=, &x=",
    "5, code=, code=x",
    "8, client_secret=, client_secret=x"
  })
  void honestWalkWithASlipIsNoAttackThatWasHeld(int step, String right, String wrong)
      throws BadRequest {
    WalkthroughSession play =
        new WalkthroughSession(
            caller.realms().make(new UUID(0, 1)), Walkthroughs.named("code").orElseThrow());

    for (int i = 1; i <= step; i++) {
      String text = play.next().orElseThrow().text();
      play.send(i, i == step ? text.replace(right, wrong) : text, this::send);
    }

    assertThat(play.standing()).as(told(play)).isEqualTo(WalkthroughSession.Standing.STUCK);
  }

  /// RFC 9207, section 2.4: who does not announce that it names itself need not.
  @Test
  void clientTakesAnAnswerWithoutIssFromAServerThatAnnouncesNone() throws BadRequest {
    WalkthroughSession play =
        walked(Walkthroughs.named("code").orElseThrow(), SecurityCheck.ISSUER);

    assertThat(play.exchanges().get(3).sent()).doesNotContain("iss=");
    assertThat(play.standing()).as(told(play)).isEqualTo(WalkthroughSession.Standing.DONE);
  }

  @Test
  void codeThatIsRedeemedAgainByHandIsNoAttackThatWasHeld() throws BadRequest {
    WalkthroughSession play =
        new WalkthroughSession(
            caller.realms().make(new UUID(0, 1)), Walkthroughs.named("code").orElseThrow());
    for (int i = 1; i <= 5; i++) {
      play.send(i, play.next().orElseThrow().text(), this::send);
    }

    play.send(5, play.exchanges().getLast().sent(), this::send);

    assertThat(play.standing()).as(told(play)).isEqualTo(WalkthroughSession.Standing.STUCK);
  }

  @Test
  void photosComeFromTheResourceServer() throws BadRequest {
    WalkthroughSession play = walked(Walkthroughs.named("code").orElseThrow(), null);

    assertThat(play.exchanges())
        .extracting(Exchange::to)
        .containsExactly(
            Party.CLIENT,
            Party.SERVER,
            Party.SERVER,
            Party.CLIENT,
            Party.SERVER,
            Party.RESOURCE,
            Party.BROWSER,
            Party.SERVER);
  }

  /// Else a browser tells another site no more than the origin.
  @Test
  void refererHasTheCodeSinceThePageAskedForThat() throws BadRequest {
    WalkthroughSession play = walked(Walkthroughs.named("borrowed").orElseThrow(), null);

    assertThat(play.exchanges().get(1).answer()).contains("Referrer-Policy: unsafe-url");
    assertThat(play.exchanges().get(2).sent())
        .contains("Referer: https://print.example/done?code=");
  }

  @Test
  void attackersServerSendsTheBrowserToOurs() throws BadRequest {
    WalkthroughSession play = walked(Walkthroughs.named("mix-up").orElseThrow(), null);
    String issuer = play.realm().issuer().toString();

    Exchange asked = play.exchanges().get(2);
    Exchange allowed = play.exchanges().get(3);

    assertThat(asked.answer())
        .startsWith("HTTP/1.1 303\nLocation: " + issuer + "/authorize?")
        .contains("client_id=print");
    assertThat(asked.answer())
        .contains(allowed.sent().lines().findFirst().orElseThrow().replace("POST ", ""));
  }

  private WalkthroughSession walked(Walkthrough walk, @Nullable SecurityCheck leftOut)
      throws BadRequest {
    Realm realm = caller.realms().make(new UUID(0, 1));
    realm.leaveOut(leftOut);
    WalkthroughSession play = new WalkthroughSession(realm, walk);
    for (int i = 0; i < walk.length(); i++) {
      WalkthroughSession.Proposal next = play.next().orElse(null);
      if (next == null) {
        break;
      }
      play.send(next.step(), next.text(), this::send);
    }
    return play;
  }

  private WalkthroughResponse send(WalkthroughRequest request) {
    HTTPResponse answer =
        request.method().equals("POST")
            ? caller.post(request.address().toString(), request.body())
            : caller.get(request.address().toString(), request.header("Authorization"));
    Map<String, String> headers =
        answer.getHeaderMap().entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, it -> String.join(", ", it.getValue())));
    return new WalkthroughResponse(
        answer.getStatusCode(), headers, answer.getBody() == null ? "" : answer.getBody());
  }

  private static String told(WalkthroughSession play) {
    return play.exchanges().stream()
        .map(it -> it.step() + " " + it.from() + " " + it.sent() + "\n-> " + it.answer())
        .collect(Collectors.joining("\n\n"));
  }
}
