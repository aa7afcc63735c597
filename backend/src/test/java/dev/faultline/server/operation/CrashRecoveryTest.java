package dev.faultline.server.operation;

import static dev.faultline.server.fixture.Html.elements;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.storage.EmbeddedDatabase;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.TestServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.h2.jdbc.JdbcConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.simple.JdbcClient;

@Tag("integration")
@Tag("every-slice")
class CrashRecoveryTest {

  private static final String EXERCISE = "paxos/acceptor";

  @TempDir private Path data;

  @Test
  void acknowledgedSubmissionsAreGradedAfterACrash() throws InterruptedException {
    List<UUID> ids = new ArrayList<>();
    int count = Runtime.getRuntime().availableProcessors() + 3;
    try (TestServer server = TestServer.start(data, ScriptedGrader.blocking())) {
      for (int visitor = 0; visitor < count; visitor++) {
        ids.add(server.browser().submitForId(EXERCISE, "class A" + visitor + " {}"));
      }
      crash(server);
    }

    ScriptedGrader grader = ScriptedGrader.immediate();
    try (TestServer server = TestServer.start(data, grader)) {
      List<String> sources = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        sources.add(grader.awaitStarted().files().getFirst().text());
      }

      assertThat(sources)
          .as("graded by %s", server.address())
          .containsExactlyInAnyOrderElementsOf(sourcesOf(count));
      JdbcClient jdbc = server.context().getBean(JdbcClient.class);
      TestServer.await(() -> jdbc.sql("select * from grading_job").query().listOfRows().isEmpty());
    }
    assertThat(verdictsAfterClosing(ids)).allMatch(verdicts -> verdicts == 1);
  }

  @Test
  void restartResumesInterruptedGradingAndRegradesNothingElse() throws InterruptedException {
    ScriptedGrader blocking = ScriptedGrader.blocking();
    Browser browser;
    UUID graded;
    UUID interrupted;
    try (TestServer server = TestServer.start(data, blocking)) {
      browser = server.browser();
      blocking.release(1);
      graded = browser.submitForId(EXERCISE, "class Graded {}");
      browser.get("/en/submissions/" + graded + "/events");
      blocking.awaitStarted();
      interrupted = browser.submitForId(EXERCISE, "class Interrupted {}");
      blocking.awaitStarted();
    }

    ScriptedGrader grader = ScriptedGrader.immediate();
    try (TestServer server = TestServer.start(data, grader)) {
      Browser returning = server.browser().with("visitor", browser.cookie("visitor"));

      assertThat(returning.body("/en/submissions/" + interrupted + "/events"))
          .contains("event:done")
          .has(elements("[data-kind=passed]"));
      assertThat(grader.awaitStarted().files().getFirst().text()).isEqualTo("class Interrupted {}");
      assertThat(grader.startedCount()).isZero();
    }
    assertThat(verdictsAfterClosing(List.of(graded, interrupted))).containsExactly(1, 1);
  }

  /// Stops the database without flushing. It uses H2's own connection, since ours would sync.
  private static void crash(TestServer server) {
    server
        .context()
        .getBean(JdbcOperations.class)
        .execute((Connection connection) -> {
          try (Statement statement = connection.unwrap(JdbcConnection.class).createStatement()) {
            return statement.execute("shutdown immediately");
          }
        });
  }

  private List<Integer> verdictsAfterClosing(List<UUID> ids) {
    try (EmbeddedDatabase database = EmbeddedDatabase.openAsync(data).join()) {
      JdbcClient jdbc = JdbcClient.create(database);
      return ids.stream()
          .map(id ->
              jdbc.sql("select count(*) from verdict where submission = :id")
                  .param("id", id)
                  .query(Integer.class)
                  .single())
          .toList();
    }
  }

  private static List<String> sourcesOf(int count) {
    List<String> sources = new ArrayList<>();
    for (int visitor = 0; visitor < count; visitor++) {
      sources.add("class A" + visitor + " {}");
    }
    return sources;
  }
}
