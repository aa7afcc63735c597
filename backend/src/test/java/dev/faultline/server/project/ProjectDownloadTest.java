package dev.faultline.server.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.grader.GradingSecret;
import dev.faultline.grader.ScenarioFamilySpec;
import dev.faultline.infrastructure.cluster.ServerKeys;
import dev.faultline.learning.access.MilestoneChain;
import dev.faultline.learning.exercise.project.ProjectZip;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.DownloadedProject;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.Sweep;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.tidy.Shipped;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which project the server sends to whom. `ExerciseMavenProjectTest` checks what is in a project.
@Tag("integration")
class ProjectDownloadTest {

  private static TestServer server;
  private static GradingSecret secret;
  private static Exercise exercise;

  @BeforeAll
  static void start() {
    server = SharedServers.scripted();
    secret = server.context().getBean(ServerKeys.class).grading();
    exercise = Shipped.catalogue().exercise("paxos/acceptor").orElseThrow();
  }

  @Test
  void downloadsAreIdenticalAcrossVisitorsAndServers(@TempDir Path otherData) {
    DownloadedProject fromOtherServer;
    try (TestServer other = TestServer.start(otherData, ScriptedGrader.immediate())) {
      fromOtherServer = DownloadedProject.of(other.browser(), "?lang=en");
    }
    DownloadedProject first = download("en");

    assertThat(download("en").zip()).isEqualTo(first.zip());
    assertThat(fromOtherServer.zip()).isEqualTo(first.zip());
    assertThat(fromOtherServer.headers().getETag()).isEqualTo(first.headers().getETag());
  }

  /// One project of each kind: plain, with a spec of its own, for Spring, and with earlier or later
  /// milestones.
  static List<Exercise> exercises() {
    MilestoneChain chain = new MilestoneChain(Shipped.catalogue());
    return Sweep.ofEachKind(
        Shipped.catalogue().exercises().stream().filter(Exercise::isDownloadable).toList(),
        it ->
            List.of(
                List.of(
                    it.custom().isPresent(),
                    it.spec().acceptsSchema(),
                    chain.earlier(it).isEmpty(),
                    chain.next(it).isEmpty())));
  }

  @ParameterizedTest
  @MethodSource("exercises")
  void guestGetsTheStarterProject(Exercise shipped) {
    assertThat(DownloadedProject.ofExercise(server.browser(), shipped.id()).zip())
        .isEqualTo(ProjectZip.starter(shipped.id(), Language.EN).zip());
  }

  @Test
  void matchingEtagGetsNotModified() {
    String tag = String.valueOf(download("zh").headers().getETag());

    assertThat(status("?lang=zh", "If-None-Match", tag)).isEqualTo(304);
    assertThat(status("?lang=en", "If-None-Match", tag)).isEqualTo(200);
    assertThat(download("zh").headers().getCacheControl()).isEqualTo("no-cache, public");
  }

  @ParameterizedTest
  @CsvSource({"?lang=zh, en, zh", "?lang=en, zh, en", "'', zh-CN, zh", "'', 'fr, en;q=0.5', en"})
  void readmeIsInTheRequestedLanguage(String query, String accepted, String language) {
    byte[] zip =
        server
            .browser()
            .to("GET", DownloadedProject.PATH + query)
            .header("Accept-Language", accepted)
            .exchange()
            .expectBody(byte[].class)
            .returnResult()
            .getResponseBody();

    assertThat(zip)
        .isEqualTo(download(language).zip())
        .isEqualTo(
            ProjectZip.starter(
                    "paxos/acceptor", Language.valueOf(language.toUpperCase(Locale.ROOT)))
                .zip());
    assertThat(download("zh").text("README.md")).contains("接受者", "20 个公开场景");
    assertThat(download("en").text("README.md")).contains("The acceptor", "20 visible scenarios");
  }

  @ParameterizedTest
  @ValueSource(strings = {"?lang=fr", "?lang=", "?lang=../zh"})
  void unsupportedLanguageIsRefused(String query) {
    var response = server.browser().get(DownloadedProject.PATH + query);

    assertThat(response.getStatus().value()).isEqualTo(400);
    assertThat(response.getResponseBody()).contains("\"field\":\"lang\"");
  }

  @Test
  void containsOnlyVisibleSeeds() {
    DownloadedProject project = download("en");
    String test = project.text("src/test/java/VisibleScenariosTest.java");
    Set<Long> hidden = new HashSet<>();
    int visible = 0;
    for (ScenarioFamilySpec family : exercise.spec().families()) {
      for (long seed : seeds(GradingSecret.PUBLIC, family, family.visibleRuns())) {
        assertThat(test).contains("\"" + family.id() + "\", 0x%016xL".formatted(seed));
        visible++;
      }
      for (long seed : seeds(secret, family, family.hiddenRuns())) {
        assertThat(test).doesNotContain("%016x".formatted(seed), Long.toString(seed));
        hidden.addAll(List.of(seed, Long.reverseBytes(seed)));
      }
    }
    assertThat(test.split("Arguments\\.of\\(", -1)).hasSize(visible + 1);
    project
        .files()
        .forEach((path, bytes) ->
            assertThat(longsAtEveryOffset(bytes).filter(hidden::contains)).as(path).isEmpty());
  }

  @Test
  void draftReplacesTheStarterOnlyForItsOwner() {
    Browser owner = server.browser();
    owner.get("/api/lessons");
    owner.saveDraft("paxos/acceptor", "class MyAcceptor {\r\n} // 我的");
    Browser other = server.browser();

    DownloadedProject withDraft = DownloadedProject.of(owner, "?lang=en&mine");

    assertThat(withDraft.text("src/main/java/MyAcceptor.java"))
        .isEqualTo("class MyAcceptor {\n} // 我的");
    assertThat(withDraft.headers().getCacheControl()).contains("no-store", "private");
    assertThat(DownloadedProject.of(owner, "?lang=en").zip()).isEqualTo(download("en").zip());
    assertThat(DownloadedProject.of(other, "?lang=en&mine").zip()).isEqualTo(download("en").zip());
  }

  private static DownloadedProject download(String language) {
    return DownloadedProject.of(server.browser(), "?lang=" + language);
  }

  private static int status(String query, String header, String value) {
    return server
        .browser()
        .send(server.browser().to("GET", DownloadedProject.PATH + query).header(header, value))
        .getStatus()
        .value();
  }

  private static List<Long> seeds(GradingSecret from, ScenarioFamilySpec family, int count) {
    return from.seeds(exercise.id(), exercise.spec().version(), family.id(), count);
  }

  private static LongStream longsAtEveryOffset(byte[] bytes) {
    return IntStream.rangeClosed(0, bytes.length - Long.BYTES)
        .mapToLong(ByteBuffer.wrap(bytes)::getLong);
  }
}
