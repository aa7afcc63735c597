package dev.faultline.server.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.ServedProcess;
import dev.faultline.server.fixture.Sweep;
import dev.faultline.server.fixture.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A whole server process, killed in the middle of its work.
@Tag("integration")
class KillTest {

  private static final int SUBMISSIONS = 8;
  private static final int KILLS_PER_START = 10;
  private static final int KILLS =
      Integer.getInteger("kills", Sweep.IS_FULL ? 30 : KILLS_PER_START);

  /// This many polls take about as long as grading.
  private static final int MAX_POLLS = 40;

  @TempDir private Path folder;

  /// The visitor cookie of each acknowledged submission.
  private final Map<UUID, String> acknowledged = new LinkedHashMap<>();

  /// One learner keeps submitting, so runners are reused. Each round kills a child process, and the
  /// last kills the server. `-Dkills=100` takes a few minutes.
  @Test
  void killsAtRandomMomentsLoseNothing() throws IOException, InterruptedException {
    Random random = new Random(1);
    for (int kills = 0; kills < KILLS; kills += KILLS_PER_START) {
      try (ServedProcess server =
          ServedProcess.withAcceptorOnly(folder.resolve("data"), /* warmsUp= */ Sweep.IS_FULL)) {
        acknowledged.forEach(
            (id, visitor) -> assertPasses(server.browser().with("visitor", visitor), id));
        Browser browser = server.browser();
        for (int kill = 1; kill < KILLS_PER_START; kill++) {
          UUID id = submit(browser);
          poll(browser, id, random);
          List<ProcessHandle> children =
              Awaitility.await()
                  .pollDelay(Duration.ZERO)
                  .atMost(TestServer.TIMEOUT)
                  .dontCatchUncaughtExceptions()
                  .until(server::children, it -> !it.isEmpty());
          children.get(random.nextInt(children.size())).destroyForcibly();
          assertPasses(browser, id);
        }
        poll(browser, submit(browser), random);
        // At the first kill of the server, other learners' submissions are waiting.
        for (int i = 0; kills == 0 && i < SUBMISSIONS; i++) {
          submit(server.browser());
        }
      }
    }

    assertOneVerdictEach();
  }

  private UUID submit(Browser browser) throws IOException {
    Path reference =
        TestServer.CONTENT.resolve("lessons/6-consensus/01-paxos/acceptor/Reference.java");
    // A unique source forces a compilation.
    String source = Files.readString(reference) + "// " + acknowledged.size();
    UUID id = browser.submitForId("paxos/acceptor", source);
    acknowledged.put(id, browser.cookie("visitor"));
    return id;
  }

  /// Polls the status a random number of times.
  private static void poll(Browser browser, UUID id, Random random) {
    for (int left = random.nextInt(MAX_POLLS); left > 0; left--) {
      assertThat(browser.get("/api/submissions/" + id).getResponseBody()).contains(id.toString());
    }
  }

  private static void assertPasses(Browser browser, UUID id) {
    assertThat(browser.get("/en/submissions/" + id + "/events").getResponseBody())
        .contains("event:done", "data-kind=\"passed\"");
  }

  private void assertOneVerdictEach() throws IOException, InterruptedException {
    try (TestServer restarted =
        TestServer.start(folder.resolve("data"), ScriptedGrader.immediate())) {
      acknowledged.forEach(
          (id, visitor) -> assertPasses(restarted.browser().with("visitor", visitor), id));
      JdbcClient database = restarted.context().getBean(JdbcClient.class);
      assertThat(database.sql("select count(*) from verdict").query(Integer.class).single())
          .isEqualTo(acknowledged.size());
    }
  }
}
