package dev.faultline.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A whole server process, killed in the middle of its work.
@Tag("integration")
class KillTest {

  private static final int SUBMISSIONS = 8;
  private static final int KILLS_IN_A_LIFE = 10;

  /// So many take about as long as a verdict.
  private static final int MAX_GLANCES = 40;

  @TempDir private Path folder;

  /// The submissions that were acknowledged, and whose they are.
  private final Map<UUID, String> acknowledged = new LinkedHashMap<>();

  @Test
  void killedServerLosesNoSubmissionAndDoublesNoVerdict() throws IOException, InterruptedException {
    try (ServedProcess server = ServedProcess.start(folder.resolve("data"))) {
      for (int i = 0; i < SUBMISSIONS; i++) {
        handIn(server.browser());
      }
    }

    eachHasOneVerdict();
  }

  /// One learner goes on handing in, so that runners are kept. Each time one of the server's
  /// processes is killed, and at last the server itself. `-Dkills=100` takes a few minutes.
  @Test
  void killsAtRandomMomentsLoseNothing() throws IOException, InterruptedException {
    Random random = new Random(1);
    for (int kills = 0;
        kills < Integer.getInteger("kills", KILLS_IN_A_LIFE);
        kills += KILLS_IN_A_LIFE) {
      try (ServedProcess server = ServedProcess.start(folder.resolve("data"))) {
        acknowledged.forEach(
            (id, visitor) -> passes(server.browser().with("visitor", visitor), id));
        Browser browser = server.browser();
        for (int kill = 1; kill < KILLS_IN_A_LIFE; kill++) {
          UUID id = handIn(browser);
          glance(browser, id, random);
          List<ProcessHandle> children = server.children();
          children.get(random.nextInt(children.size())).destroyForcibly();
          passes(browser, id);
        }
        glance(browser, handIn(browser), random);
      }
    }

    eachHasOneVerdict();
  }

  private UUID handIn(Browser browser) throws IOException {
    Path reference =
        TestServer.CONTENT.resolve("lessons/6-consensus/01-paxos/acceptor/Reference.java");
    // Another text each time, so that each has to be compiled.
    String source = Files.readString(reference) + "// " + acknowledged.size();
    UUID id = browser.submitted("paxos/acceptor", source);
    acknowledged.put(id, browser.cookie("visitor"));
    return id;
  }

  /// Asks some times how far it has got.
  private static void glance(Browser browser, UUID id, Random random) {
    for (int left = random.nextInt(MAX_GLANCES); left > 0; left--) {
      assertThat(browser.get("/api/submissions/" + id).getResponseBody()).contains(id.toString());
    }
  }

  private static void passes(Browser browser, UUID id) {
    assertThat(browser.get("/en/submissions/" + id + "/events").getResponseBody())
        .contains("event:done", "data-kind=\"passed\"");
  }

  private void eachHasOneVerdict() throws IOException, InterruptedException {
    try (TestServer again = TestServer.start(folder.resolve("data"), ScriptedGrader.willing())) {
      acknowledged.forEach((id, visitor) -> passes(again.browser().with("visitor", visitor), id));
      JdbcClient database = again.context().getBean(JdbcClient.class);
      assertThat(database.sql("select count(*) from verdict").query(Integer.class).single())
          .isEqualTo(acknowledged.size());
    }
  }
}
