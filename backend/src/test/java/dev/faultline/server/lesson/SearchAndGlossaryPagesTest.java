package dev.faultline.server.lesson;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.TextOrder.inOrder;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.FailingRun;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Search, the glossary, and backlinks from standalone pages.
@Tag("slow")
class SearchAndGlossaryPagesTest {

  private static TestServer server;

  @BeforeAll
  static void start() {
    server = SharedServers.scripted(ScriptedGrader.immediate(FailingRun::verdictOn));
  }

  @ParameterizedTest
  @CsvSource({
    "explore/consensus/calm, paxos#page-panel-consensus-calm",
    "explore/consensus/duel, paxos#figure-preempt",
    "exercises/paxos/acceptor, paxos#exercise-paxos-acceptor",
    "epidemic?news=removal, gossip#page-epidemic-expiry",
    "protocols, at-mode#page-protocols",
    "exhibits/sketch?done=AB, tinylfu#page-sketch-ageing",
    "race?trace=loop, eviction#page-race-web12",
    "oauth2, oauth2-code#page-oauth2",
    "apidocs/commit, two-phase-commit#exercise-two-phase-commit-coordinator"
  })
  @Tag("integration")
  void standalonePageLinksBackToItsLesson(String page, String target) {
    for (String language : new String[] {"zh", "en"}) {
      String home = "/" + language + "/";
      String backlink = ".back > a[href='" + home + "lessons/" + target + "']";

      assertThat(followRedirect(home + page)).has(elements(backlink));
      String id = target.substring(target.indexOf('#') + 1);
      assertThat(get(home + "lessons/" + target.replaceFirst("#.*", "")))
          .has(elements("[id='" + id + "']"));
    }
  }

  @Test
  void publicRunPageLinksBackToItsExercise() {
    Browser learner = server.browser();
    learner.get(
        "/en/submissions/" + learner.submitForId("paxos/acceptor", "class A {}") + "/events");

    assertThat(get("/zh/runs/" + FailingRun.hash()))
        .has(elements("a[href='/zh/lessons/paxos#exercise-paxos-acceptor']:matches(^所属课程：Paxos$)"));
  }

  @Test
  void glossaryLeadsToTheSectionsThatUseATerm() {
    assertThat(get("/en/glossary"))
        .has(
            inOrder("<div id=\"livelock\">", "活锁", "<a href=\"/en/lessons/paxos#duel\">Paxos</a>"));
    assertThat(get("/en/lessons/paxos")).has(elements("a.term[href='/en/glossary#livelock']"));
  }

  @Test
  void glossaryHasAnIndexAndNamesTheExplainingLessonFirst() {
    assertThat(get("/zh/glossary"))
        .has(
            inOrder(
                "href=\"#Letter-N\"", "id=\"Letter-N\"", "id=\"split-brain\"", "id=\"Letter-P\""));
    assertThat(get("/en/glossary"))
        .containsPattern(
            "(?s)id=\"linearizability\".*?In lessons:</span> <a href=\"/en/lessons/cap#");
  }

  @Test
  void searchRendersAsPageAndFragment() {
    assertThat(get("/en/search?q=%3Cb%3Elivelock"))
        .has(elements("[value='<b>livelock']"))
        .has(elementWithText("mark", "livelock"))
        .has(links("/en/lessons/paxos#duel"))
        .has(elements("[href='/zh/search?q=%3Cb%3Elivelock']"))
        .has(noElement("b:contains(livelock)"));
    assertThat(get("/zh/search/found?q=livelock")).has(mainText("活锁")).doesNotContain("<html");
  }

  @Test
  void searchAcceptsAnyInput() {
    for (String typed : new String[] {"", "*", "%22", "%00", "x".repeat(10_000), "%E5"}) {
      assertThat(server.browser().get("/en/search?q=" + typed).getStatus().value()).isEqualTo(200);
    }
  }

  private static String get(String path) {
    return String.valueOf(server.browser().get(path).getResponseBody());
  }

  /// The page that `path` redirects to, or itself.
  private static String followRedirect(String path) {
    var response = server.browser().get(path);
    var location = response.getResponseHeaders().getLocation();
    return location == null ? String.valueOf(response.getResponseBody()) : get(location.toString());
  }
}
