package dev.faultline.server.access;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noLink;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.FailingRun;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.tidy.Shipped;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpHeaders;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// The reference solution is shown only after a pass that includes the hidden runs.
@Tag("slow")
class ReferenceSecrecyTest {

  private static final String EXERCISE = "paxos/acceptor";
  private static final String PASSES = "class MyAcceptor { /* passes */ }";
  private static final String FAILS = "class MyAcceptor { /* fails */ }";

  private TestServer server;
  private List<String> referenceLines;

  @BeforeEach
  void resetServer() {
    server = SharedServers.scripted(ScriptedGrader.immediate(ReferenceSecrecyTest::verdictOn));
    referenceLines = distinctiveLines();
  }

  @ParameterizedTest
  @ValueSource(strings = {"zh", "en"})
  void passShowsTheReferenceBesideTheSubmission(String language) {
    Browser browser = server.browser();
    UUID id = grade(browser, PASSES, "submit");

    EntityExchangeResult<String> response =
        browser.get("/" + language + "/submissions/" + id + "/comparison");

    assertThat(response.getStatus().value()).isEqualTo(200);
    assertThat(plain(response)).contains(referenceLines).contains("/* passes */");
  }

  @Test
  void comparisonIsNotCacheable() {
    Browser browser = server.browser();
    UUID id = grade(browser, PASSES, "submit");

    HttpHeaders headers = browser.get(comparison(id)).getResponseHeaders();

    assertThat(headers.getCacheControl()).contains("private").contains("no-store");
    assertThat(headers.getETag()).isNull();
    assertThat(headers.getLastModified()).isEqualTo(-1);
  }

  @Test
  void hiddenAfterPassingOnlyVisibleScenarios() {
    Browser browser = server.browser();
    UUID id = grade(browser, PASSES, "run");

    assertHidden(browser, id);
  }

  @Test
  void hiddenForAFailedSubmission() {
    Browser browser = server.browser();
    UUID id = grade(browser, FAILS, "submit");

    assertHidden(browser, id);
  }

  @Test
  void hiddenForAFailureAfterAPass() {
    Browser browser = server.browser();
    grade(browser, PASSES, "submit");
    UUID failed = grade(browser, FAILS, "submit");

    assertHidden(browser, failed);
  }

  @Test
  void hiddenDuringGrading() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.blocking();
    Browser browser = SharedServers.scripted(grader).browser();
    UUID id = browser.submitForId(EXERCISE, PASSES);
    grader.awaitStarted();

    assertThat(browser.get(comparison(id)).getStatus().value()).isEqualTo(404);
    assertThat(browser.get("/en/submissions/" + id).getResponseBody())
        .has(noElement("[href$=comparison]", "[hx-get$=comparison]", ".comparison"));
    grader.release(1);
  }

  @Test
  void hiddenFromOtherVisitors() {
    Browser owner = server.browser();
    UUID id = grade(owner, PASSES, "submit");
    Browser other = server.browser();
    grade(other, FAILS, "submit");
    String cookie = owner.cookie("visitor");
    char last = cookie.charAt(cookie.length() - 3);
    String forged =
        cookie.substring(0, cookie.length() - 3)
            + (last == 'A' ? 'B' : 'A')
            + cookie.substring(cookie.length() - 2);

    assertHidden(other, id);
    assertHidden(server.browser(), id);
    assertHidden(server.browser().with("visitor", forged), id);
    assertHidden(server.browser().with("visitor", id.toString()), id);
  }

  @Test
  void passDoesNotUnlockOthersSubmissions() {
    Browser owner = server.browser();
    grade(owner, PASSES, "submit");
    Browser other = server.browser();
    UUID othersId = grade(other, PASSES, "submit");

    assertHidden(owner, othersId);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "00000000-0000-7000-8000-000000000000",
        "paxos",
        "..%2f..%2fapi",
        "%00",
        "1",
        "0197C0DE-0000-7000-8000-000000000001"
      })
  void hiddenForAnUnknownId(String id) {
    Browser browser = server.browser();
    grade(browser, PASSES, "submit");

    EntityExchangeResult<String> response = browser.get("/en/submissions/" + id + "/comparison");

    assertThat(response.getStatus().is4xxClientError()).isTrue();
    assertThat(plain(response)).doesNotContain(referenceLines);
  }

  @Test
  void refusalLooksLikeAnUnknownId() {
    Browser browser = server.browser();
    UUID failed = grade(browser, FAILS, "submit");
    UUID missing = new UUID(0x0197c0de00007000L, 0x8000000000000001L);

    assertThat(withoutId(browser.get(comparison(failed)), failed))
        .isEqualTo(withoutId(browser.get(comparison(missing)), missing));
  }

  @ParameterizedTest
  @ValueSource(strings = {PASSES, FAILS})
  void noOtherRouteRevealsTheReference(String source) {
    Browser browser = server.browser();
    UUID id = grade(browser, source, "submit");

    for (String path :
        List.of(
            "/en/submissions/" + id,
            "/en/submissions/" + id + "/events",
            "/api/submissions/" + id,
            "/api/submissions/" + id + "/events",
            "/en/exercises/" + EXERCISE,
            "/en/lessons/paxos",
            "/api/exercises/" + EXERCISE)) {
      assertThat(plain(browser.get(path))).as(path).doesNotContain(referenceLines);
    }
  }

  @Test
  void passLinksToTheComparisonAndTheNextExercise() {
    Browser browser = server.browser();
    UUID passed = grade(browser, PASSES, "submit");
    UUID run = grade(browser, PASSES, "run");

    assertThat(browser.get("/zh/submissions/" + passed).getResponseBody())
        .has(elements("a[href='/zh/submissions/" + passed + "/comparison']"))
        .has(elements("a.next[href='/zh/exercises/paxos/node']"));
    assertThat(browser.get("/zh/submissions/" + run).getResponseBody()).has(noElement(".next"));
  }

  /// Tries each request variant.
  private void assertHidden(Browser browser, UUID id) {
    for (String language : List.of("zh", "en")) {
      String path = "/" + language + "/submissions/" + id + "/comparison";
      for (EntityExchangeResult<String> response :
          List.of(
              browser.get(path),
              browser.get(path + "?id=" + id),
              browser.send(browser.to("HEAD", path)),
              browser.send(browser.to("GET", path).header("HX-Request", "true")),
              browser.send(browser.to("GET", path).header("Accept", "application/json")))) {
        assertThat(response.getStatus().is4xxClientError()).as(path).isTrue();
        assertThat(plain(response)).doesNotContain(referenceLines);
      }
    }
    assertThat(browser.get("/en/submissions/" + id).getResponseBody()).has(noLink("/comparison"));
    assertThat(browser.get("/api/submissions/" + id + "/comparison").getStatus().value())
        .isEqualTo(404);
  }

  private static UUID grade(Browser browser, String source, String mode) {
    URI page =
        Objects.requireNonNull(
            browser.submit(EXERCISE, source, mode).getResponseHeaders().getLocation());
    UUID id = UUID.fromString(page.getPath().replaceAll(".*/", ""));
    // The stream ends with the verdict.
    browser.get("/en/submissions/" + id + "/events");
    return id;
  }

  private static Verdict verdictOn(Submission submission) {
    return submission.files().getFirst().text().equals(FAILS)
        ? FailingRun.verdictOn(submission)
        : ScriptedGrader.passed(submission);
  }

  private static String comparison(UUID id) {
    return "/en/submissions/" + id + "/comparison";
  }

  private static String withoutId(EntityExchangeResult<String> response, UUID id) {
    return response.getStatus() + plain(response).replace(id.toString(), "");
  }

  /// The response body without syntax highlighting.
  private static String plain(EntityExchangeResult<String> response) {
    return String.valueOf(response.getResponseBody())
        .replaceAll("<span class=\"tok-[a-z]+\">|</span>", "")
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&quot;", "\"");
  }

  /// Long lines of the reference that are not in the starter.
  private static List<String> distinctiveLines() {
    var exercise = Shipped.catalogue().exercise(EXERCISE).orElseThrow();
    List<String> lines =
        Stream.of(exercise.reference().text().split("\n", -1))
            .map(String::strip)
            .filter(line -> line.length() > 40 && !line.startsWith("import"))
            .filter(line -> !exercise.starter().contains(line))
            .toList();
    assertThat(lines).hasSizeGreaterThan(5);
    return lines;
  }
}
