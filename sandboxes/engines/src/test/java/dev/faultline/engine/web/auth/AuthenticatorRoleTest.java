package dev.faultline.engine.web.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.web.WebRoleRunner;
import dev.faultline.engine.web.api.Authenticator;
import dev.faultline.engine.web.api.DigestCredentials;
import dev.faultline.engine.web.api.HttpRequest;
import dev.faultline.engine.web.api.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthenticatorRoleTest {

  /// The SHA-256 example of RFC 7616, section 3.9.1.
  @Test
  void digestMatchesTheRfc() {
    DigestCredentials sent =
        new DigestCredentials(
            "Mufasa",
            "7ypf/xlj9XXwfDPEoM4URrv/xwf94BcCAzFZH4GiTo0v",
            "/dir/index.html",
            "00000001",
            "f2/wE4q74E6zIJEtWaHKaf5wv/H5QzzpXusqGemxURZJ",
            "");
    HttpRequest request = HttpRequest.of("GET", "http://www.example.org/dir/index.html");

    assertThat(AuthSchemes.digest(sent, "http-auth@example.org", "Circle of Life", request))
        .isEqualTo("753927fa0e85d155564e2e272a28d1802ca10daf4496794697cf8db5856cb6c1");
  }

  /// Each case makes the reference return `status` where its check `check` decided otherwise.
  @ParameterizedTest
  @CsvSource({
    "auth-basic, wrong-password, 200, auth-credentials",
    "auth-basic, allowed, 401, auth-status",
    "auth-basic, no-basic, 401, auth-challenge",
    "auth-tampering, wrong-digest, 200, auth-credentials",
    "auth-old-nonce, unknown-nonce, 200, auth-fresh-nonce",
    "auth-replay, replayed, 200, auth-no-replay"
  })
  void monitorRejectsAWrongResponse(String family, String check, int status, String property) {
    Authenticator reference = new PlainAuthenticator();
    Authenticator flawed =
        (request, users, context) -> {
          HttpResponse response = reference.authenticate(request, users, context);
          return response.explanation().equals(check) ? HttpResponse.of(status) : response;
        };

    new WebRoleRunner("authenticator").assertViolates(family, property, () -> flawed);
  }
}
