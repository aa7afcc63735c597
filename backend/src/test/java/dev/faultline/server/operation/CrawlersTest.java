package dev.faultline.server.operation;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.noElement;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.infrastructure.web.content.ContentSnapshotHolder;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.WithServer;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.NodeList;

/// What search engines and link previews see.
@Tag("integration")
class CrawlersTest extends WithServer {

  private static final String NO_INDEX = "meta[name=robots][content='noindex, nofollow']";

  @Test
  void crawlersMayReadTheSitemapsPagesAndNoStepsOrDownloads() throws Exception {
    String robots = server.browser().body("/robots.txt");

    assertThat(sitemapPaths())
        .contains(
            "/en/",
            "/en/lessons",
            "/zh/lessons/paxos",
            "/en/exercises/paxos/acceptor",
            "/zh/glossary")
        .allMatch(path -> allows(robots, path));
    assertThat(robots).contains("Sitemap: " + server.address().resolve("/sitemap.xml"));
    assertThat(robots).contains("\n\nUser-agent: LinkedInBot\nUser-agent: Twitterbot\nAllow: /\n");
    assertThat(allows(robots, "/assets/site.css?v=1")).isTrue();
    assertThat(
            List.of(
                "/en/explore/abc?at=3",
                "/en/flow?preset=a",
                "/en/sign-in?next=/en/lessons/paxos",
                "/en/?demo=lost",
                "/api/exercises/paxos/acceptor/project.zip"))
        .noneMatch(path -> allows(robots, path));
  }

  @Test
  void sitemapListsEveryLessonAndExerciseInBothLanguages() throws Exception {
    CourseCatalogue catalogue =
        server.context().getBean(ContentSnapshotHolder.class).current().catalogue();
    List<String> paths = sitemapPaths();

    for (String root : List.of("/en/", "/zh/")) {
      assertThat(catalogue.lessons()).map(it -> root + "lessons/" + it.id()).isSubsetOf(paths);
      assertThat(catalogue.exercises()).map(it -> root + "exercises/" + it.id()).isSubsetOf(paths);
    }
  }

  @Test
  void firstPageOfEachKindInTheSitemapIsCanonical() throws Exception {
    List<String> paths = sitemapPaths();

    for (String kind : List.of("", "glossary", "lessons/", "exercises/", "cases/", "help/")) {
      String path = paths.stream().filter(it -> it.startsWith("/zh/" + kind)).findFirst().get();
      assertThat(server.browser().body(path))
          .has(elements("link[rel=canonical][href='" + path + "']"))
          .has(noElement(NO_INDEX));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/zh/, 在浏览器里用 Spring",
    "/en/lessons/paxos, Paxos lets several nodes agree",
    "/en/exercises/paxos/acceptor, a Java exercise",
    "/en/glossary, The terms",
    "/en/protocols, An interactive simulation"
  })
  void previewDescribesThePage(String path, String description) {
    String page = server.browser().body(path);

    assertThat(property(page, "og:description")).contains(description);
    assertThat(page)
        .has(elements("[name=description][content^='" + property(page, "og:description") + "']"));
    assertThat(property(page, "og:title")).isNotBlank();
    assertThat(server.browser().get(property(page, "og:image")).getStatus().value()).isEqualTo(200);
  }

  @Test
  void simulationHasAPreviewButIsNotIndexed() {
    Browser browser = server.browser();
    URI run = browser.get("/en/explore/consensus/duel").getResponseHeaders().getLocation();

    String page = browser.body(String.valueOf(run));

    assertThat(page).has(elements(NO_INDEX)).has(noElement("[rel=canonical]"));
    assertThat(property(page, "og:description")).contains("simulation");
    assertThat(page)
        .has(elements("title:containsWholeOwnText(" + property(page, "og:title") + " · )"));
  }

  @Test
  void courseContentIsInNoListAndNoPreview() {
    TestAuthor author = TestAuthor.withLesson(server);
    author.publish();
    Browser member = author.course().learner().browser();
    String lesson = author.published();

    assertThat(member.body("/sitemap.xml") + member.body("/robots.txt")).doesNotContain(lesson);
    for (String path : List.of("/en/lessons/" + lesson, "/en/exercises/" + lesson + "/call")) {
      String page = member.body(path);
      assertThat(page).has(elements(NO_INDEX)).has(noElement("[property='og:url']"));
      assertThat(property(page, "og:title")).isEqualTo("Faultline");
      assertThat(property(page, "og:description")).startsWith("Write ordinary Java");
    }
  }

  @Test
  void privateSiteTurnsCrawlersAwayAndKeepsAbsolutePreviews(@TempDir Path data) {
    String site = "https://faultline.example.edu";
    Map<String, Object> settings =
        Map.of("faultline.crawlers", "false", "faultline.public.url", site);
    try (TestServer hidden = TestServer.configured(data, settings)) {
      Browser browser = hidden.browser();

      String page = browser.body("/zh/lessons/paxos");

      assertThat(browser.body("/robots.txt")).isEqualTo("User-agent: *\nDisallow: /\n");
      assertThat(browser.get("/sitemap.xml").getStatus().value()).isEqualTo(404);
      assertThat(property(page, "og:image")).startsWith(site + "/assets/preview.png");
      assertThat(page)
          .has(elements(NO_INDEX))
          .has(elements("[rel=canonical][href='" + site + "/zh/lessons/paxos']"))
          .has(elements("[hreflang=zh-Hans][href='" + site + "/zh/lessons/paxos']"))
          .has(elements("[hreflang=en][href='" + site + "/en/lessons/paxos']"))
          .has(elements("[hreflang=x-default][href='" + site + "/en/lessons/paxos']"));
    }
  }

  private static List<String> sitemapPaths() throws Exception {
    byte[] xml = server.browser().body("/sitemap.xml").getBytes(StandardCharsets.UTF_8);
    NodeList urls =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(xml))
            .getElementsByTagName("loc");
    return IntStream.range(0, urls.getLength())
        .mapToObj(i -> urls.item(i).getTextContent().replaceFirst("^http://[^/]+", ""))
        .toList();
  }

  /// Applies rules that end with `Disallow: /`: a path is allowed if an `Allow` rule matches it.
  private static boolean allows(String robots, String path) {
    assertThat(robots).contains("\nDisallow: /\n");
    return robots
        .lines()
        // The first group is the one for all crawlers.
        .takeWhile(line -> !line.isEmpty())
        .filter(line -> line.startsWith("Allow: "))
        .map(line -> line.substring("Allow: ".length()))
        .anyMatch((path + "$")::startsWith);
  }

  private static String property(String page, String name) {
    return Html.first(page, "meta[property='" + name + "']").attr("content");
  }
}
