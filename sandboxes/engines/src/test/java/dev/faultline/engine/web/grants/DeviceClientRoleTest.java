package dev.faultline.engine.web.grants;

import dev.faultline.engine.web.WebRoleRunner;
import dev.faultline.engine.web.api.HttpRequest;
import dev.faultline.engine.web.api.HttpResponse;
import dev.faultline.engine.web.api.HttpUrl;
import dev.faultline.engine.web.api.OAuthClientContext;
import dev.faultline.engine.web.api.OAuthDeviceClient;
import dev.faultline.engine.web.api.OAuthTokenResult;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviceClientRoleTest {

  /// Each case changes one thing between the reference and its context.
  @ParameterizedTest
  @CsvSource({
    "grants-approval, polls-early, grants-polling",
    "grants-approval, polls-late, grants-polling",
    "grants-slow-down, ignores-slow-down, grants-polling",
    "grants-approval, polls-after-success, grants-polling",
    "grants-approval, never-polls, grants-progress",
    "grants-expiry, sends-wrong-refresh-token, grants-progress",
    "grants-approval, copies-to-cdn, grants-audience",
    "grants-expiry, refreshes-twice, grants-refresh-once",
    "grants-broken-api, retries-forever, grants-retry-limit"
  })
  void monitorRejectsAFlawedClient(String family, String flaw, String property) {
    OAuthDeviceClient reference = new PlainDeviceClient();
    OAuthDeviceClient flawed =
        new OAuthDeviceClient() {
          @Override
          public void signIn(String deviceCode, int interval, OAuthClientContext context) {
            reference.signIn(deviceCode, interval, new FlawedClientContext(flaw, context));
          }

          @Override
          public void load(HttpUrl url, OAuthClientContext context) {
            reference.load(url, new FlawedClientContext(flaw, context));
          }
        };

    new WebRoleRunner("device-client").assertViolates(family, property, () -> flawed);
  }

  private record FlawedClientContext(String flaw, OAuthClientContext real)
      implements OAuthClientContext {

    @Override
    public void poll(String deviceCode, Consumer<OAuthTokenResult> then) {
      OAuthTokenResult pending = new OAuthTokenResult("authorization_pending", "", "", 0);
      boolean seesOnlyPending =
          flaw.equals("ignores-slow-down") || flaw.equals("polls-after-success");
      if (!flaw.equals("never-polls")) {
        real.poll(deviceCode, result -> then.accept(seesOnlyPending ? pending : result));
      }
    }

    @Override
    public void refresh(String token, Consumer<OAuthTokenResult> then) {
      real.refresh(flaw.equals("sends-wrong-refresh-token") ? "wrong" : token, then);
      if (flaw.equals("refreshes-twice")) {
        real.refresh(token, then);
      }
    }

    @Override
    public void send(HttpRequest request, Consumer<HttpResponse> then) {
      real.send(request, flaw.equals("retries-forever") ? _ -> send(request, then) : then);
      if (flaw.equals("copies-to-cdn")) {
        HttpUrl cdn = new HttpUrl("https", "cdn.example", "/", "");
        real.send(new HttpRequest("GET", cdn, request.headers(), ""), then);
      }
    }

    @Override
    public void after(int seconds, Runnable action) {
      int extra = flaw.equals("polls-late") ? 31 : 0;
      real.after(flaw.equals("polls-early") ? seconds - 1 : seconds + extra, action);
    }

    @Override
    public long nowSeconds() {
      return real.nowSeconds();
    }
  }
}
