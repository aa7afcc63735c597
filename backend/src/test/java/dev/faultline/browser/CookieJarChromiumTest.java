package dev.faultline.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.faultline.engine.web.api.HttpRequest;
import dev.faultline.engine.web.api.HttpUrl;
import dev.faultline.engine.web.http.CookieJar;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Compares the simulated browser's cookie jar with Chromium. All host names resolve to two servers
/// that the test starts on the loopback interface.
@Tag("full")
@EnabledIfSystemProperty(named = "compare-cookies", matches = "true")
class CookieJarChromiumTest {

  private static final String SHOP = "https://shop.example";
  private static final String BLOG = "https://blog.shop.example";
  private static final String EVIL = "https://evil.example";
  private static final String PLAIN_SHOP = "http://shop.example";
  private static final String KEY_PASSWORD = "password";
  private static final List<CookieProbe> PROBES =
      List.of(
          new CookieProbe(SHOP, "GET", SHOP + "/account"),
          new CookieProbe(SHOP, "POST", SHOP + "/orders"),
          new CookieProbe(BLOG, "GET", BLOG + "/account"),
          new CookieProbe(BLOG, "POST", SHOP + "/account"),
          new CookieProbe("https://shop.example.blog.shop.example", "POST", SHOP + "/account"),
          new CookieProbe(PLAIN_SHOP, "GET", PLAIN_SHOP + "/account"),
          new CookieProbe(PLAIN_SHOP, "POST", SHOP + "/account"),
          new CookieProbe(EVIL, "GET", SHOP + "/account"),
          new CookieProbe(EVIL, "POST", SHOP + "/account"));

  /// The `Cookie` header of the last request for each path.
  private final Map<String, String> received = new ConcurrentHashMap<>();

  private final Map<String, Integer> differences = new TreeMap<>();
  private volatile List<String> cookies = List.of();
  private int comparisons;

  /// A form on a page of `origin`.
  private record CookieProbe(String origin, String method, String target) {}

  @Test
  void jarSendsTheCookiesThatChromiumSends(@TempDir Path folder) throws Exception {
    var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    HttpsServer https = HttpsServer.create(loopback, 0, "/", this::respond);
    https.setHttpsConfigurator(new HttpsConfigurator(selfSigned(folder)));
    HttpServer http = HttpServer.create(loopback, 0, "/", this::respond);
    https.start();
    http.start();
    String hosts =
        "--host-resolver-rules=MAP *:443 127.0.0.1:%d, MAP * 127.0.0.1:%d"
            .formatted(https.getAddress().getPort(), http.getAddress().getPort());

    try (Browser browser = Chromium.launch("--no-proxy-server", hosts)) {
      for (String setter : List.of(SHOP, BLOG, PLAIN_SHOP)) {
        for (String prefix : List.of("", "__Secure-", "__Host-")) {
          compare(browser, setter + "/set", prefix);
        }
      }
    } finally {
      https.stop(0);
      http.stop(0);
    }

    assertThat(comparisons).isEqualTo(5_760);
    // For two minutes, Chromium sends a new cookie without SameSite with a cross-site POST.
    assertThat(differences)
        .containsOnlyKeys(
            "POST from http://shop.example: only Chromium sends a cookie without SameSite",
            "POST from https://evil.example: only Chromium sends a cookie without SameSite");
  }

  private void compare(Browser browser, String setter, String prefix) {
    cookies = allCombinations(prefix);
    try (BrowserContext context =
        browser.newContext(new Browser.NewContextOptions().setIgnoreHTTPSErrors(true))) {
      Page page = context.newPage();
      page.navigate(setter);
      for (CookieProbe probe : PROBES) {
        HttpRequest request = HttpRequest.of(probe.method(), probe.target());
        page.navigate(probe.origin() + "/page");
        page.setContent(
            "<form method=%s action=%s><button>Send</button></form>"
                .formatted(probe.method(), probe.target()));
        received.clear();
        page.click("button");
        page.waitForURL(probe.target() + "*");
        count(
            probe.method() + " from " + probe.origin(),
            setter,
            received.getOrDefault(request.url().path(), ""),
            jar -> jar.header(request, url(probe.origin() + "/"), /* isNavigation= */ true, 0));
      }
      page.navigate(SHOP + "/account");
      String visible = (String) page.evaluate("document.cookie");
      count("script", setter, visible, jar -> jar.visibleToScript(url(SHOP + "/account"), 0));
    }
  }

  private void count(
      String probe, String setter, String chromium, Function<CookieJar, String> simulated) {
    List<String> sent = List.of(chromium.split("; ", -1));
    for (String cookie : cookies) {
      CookieJar jar = new CookieJar();
      var _ = jar.store(cookie, url(setter), 0);
      boolean isSent = sent.contains(cookie.split(";", 2)[0]);
      comparisons++;
      if (isSent == simulated.apply(jar).isEmpty()) {
        String sender = isSent ? "only Chromium sends" : "only the jar sends";
        String kind = cookie.contains("SameSite") ? "with SameSite" : "without SameSite";
        differences.merge(probe + ": " + sender + " a cookie " + kind, 1, Integer::sum);
      }
    }
  }

  /// The 64 combinations of five attributes, each under its own name.
  private static List<String> allCombinations(String prefix) {
    List<String> sameSite = List.of("", "; SameSite=Lax", "; SameSite=Strict", "; SameSite=None");
    return IntStream.range(0, 64)
        .mapToObj(bits ->
            (prefix + "c" + bits + "=1")
                + ((bits & 1) == 0 ? "; Path=/" : "; Path=/account")
                + ((bits & 2) == 0 ? "" : "; Secure")
                + ((bits & 4) == 0 ? "" : "; HttpOnly")
                + ((bits & 8) == 0 ? "" : "; Domain=shop.example")
                + sameSite.get(bits / 16))
        .toList();
  }

  private void respond(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    received.put(
        path, String.join("; ", exchange.getRequestHeaders().getOrDefault("Cookie", List.of())));
    if (path.equals("/set")) {
      exchange.getResponseHeaders().put("Set-Cookie", cookies);
    }
    byte[] body = "<p>Page".getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "text/html");
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private static SSLContext selfSigned(Path folder) throws Exception {
    Path file = folder.resolve("key.p12");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=shop.example"));
    command.addAll(List.of("-keystore", file.toString(), "-storepass", KEY_PASSWORD));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    char[] password = KEY_PASSWORD.toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(KeyStore.getInstance(file.toFile(), password), password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }

  private static HttpUrl url(String text) {
    return HttpUrl.parse(text).orElseThrow();
  }
}
