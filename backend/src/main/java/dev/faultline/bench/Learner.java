package dev.faultline.bench;

import java.io.IOException;
import java.net.CookieManager;
import java.net.HttpCookie;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A visitor who does as the editor does.
final class Learner {

  private static final JsonMapper JSON = JsonMapper.shared();
  private static final String EVENT = "data:";

  private final URI site;
  private final CookieManager cookies = new CookieManager();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).cookieHandler(cookies).build();

  Learner(URI site) {
    this.site = site;
  }

  /// Saves `source` as a draft, hands it in, and waits for the verdict.
  void solve(String exercise, String source) throws IOException, InterruptedException {
    open(exercise);
    send("PUT", "drafts/" + exercise, Map.of("source", source));
    handIn(exercise, source, "submit");
  }

  /// Opens the editor, so that the server expects this exercise.
  void open(String exercise) throws IOException, InterruptedException {
    send("GET", "drafts/" + exercise, Map.of());
  }

  /// Hands `source` in, follows the news of it, and returns its verdict.
  ///
  /// @param mode `run` or `submit`
  JsonNode handIn(String exercise, String source, String mode)
      throws IOException, InterruptedException {
    String path = "api/exercises/" + exercise + "/submissions";
    JsonNode posted = JSON.readTree(send("POST", path, Map.of("source", source, "mode", mode)));
    String news =
        send("GET", "api/submissions/" + posted.path("id").stringValue() + "/events", Map.of());
    String last = news.lines().filter(line -> line.startsWith(EVENT)).toList().getLast();
    return JSON.readTree(last.substring(EVENT.length())).path("verdict");
  }

  private String send(String method, String path, Map<String, String> body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(site.resolve(path))
            .header("Content-Type", "application/json")
            .header("X-XSRF-TOKEN", csrf())
            .method(method, HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
            .build();
    HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() >= 300) {
      throw new IllegalStateException(
          method + " " + path + " answers " + answer.statusCode() + ": " + answer.body());
    }
    return answer.body();
  }

  private String csrf() {
    return cookies.getCookieStore().getCookies().stream()
        .filter(cookie -> cookie.getName().equals("XSRF-TOKEN"))
        .map(HttpCookie::getValue)
        .findFirst()
        .orElse("");
  }
}
