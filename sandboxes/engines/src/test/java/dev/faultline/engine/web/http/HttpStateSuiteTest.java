package dev.faultline.engine.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.web.api.HttpRequest;
import dev.faultline.engine.web.api.HttpUrl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Runs the parser cases of the IETF http-state working group, from a checkout of
/// `abarth/http-state` that `-Dhttp-state=FOLDER` names.
@Tag("full")
@EnabledIfSystemProperty(named = "http-state", matches = ".+")
class HttpStateSuiteTest {

  /// 2017-08-09, the date of the suite's last commit. Its expiry dates assume that time.
  private static final long NOW_SECONDS = 1_502_236_800;

  private static final String HOME = "http://home.example.org";

  @Test
  void jarSendsTheExpectedCookies() throws IOException {
    Path folder = Path.of(System.getProperty("http-state"), "tests/data/parser");
    List<String> names;
    try (Stream<Path> files = Files.list(folder)) {
      names =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.endsWith("-test") && !name.startsWith("disabled-"))
              .map(name -> name.replaceFirst("-test$", ""))
              .sorted()
              .toList();
    }
    List<String> differences = new ArrayList<>();
    for (String name : names) {
      String expected = String.join("", values(folder.resolve(name + "-expected"), "Cookie:"));
      String actual = cookieHeader(folder.resolve(name + "-test"));
      if (!actual.equals(expected)) {
        differences.add(name + ": sends '" + actual + "', not '" + expected + "'");
      }
    }

    assertThat(names).hasSize(218);
    // An optional case: the jar lets an empty Domain override an earlier one.
    assertThat(differences).containsExactly("optional-domain0042: sends 'foo=bar', not ''");
  }

  private static String cookieHeader(Path test) throws IOException {
    CookieJar jar = new CookieJar();
    HttpUrl source = HttpRequest.of("GET", HOME + "/cookie-parser").url();
    values(test, "Set-Cookie:").forEach(header -> jar.store(header, source, NOW_SECONDS));
    String target = values(test, "Location:").stream().findFirst().orElse("/cookie-parser-result");
    // Simulated URLs have no port.
    HttpRequest next =
        HttpRequest.of("GET", target.startsWith("/") ? HOME + target : target.replace(":8888", ""));
    return jar.header(next, next.url(), /* isNavigation= */ true, NOW_SECONDS);
  }

  private static List<String> values(Path file, String header) throws IOException {
    return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
        .filter(line -> line.startsWith(header))
        .map(line -> line.substring(header.length()).strip())
        .toList();
  }
}
