package dev.faultline.server.exercise;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestServer;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Tests how a node allocates its grading slots and handles repeatedly failing jobs.
@Tag("integration")
class GradingSchedulingTest {

  private static final String EXERCISE = "paxos/acceptor";

  @TempDir private Path data;

  @Test
  @Timeout(120)
  void overdueExtendedCheckRunsAlthoughLearnersWait() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.blocking();
    try (TestServer server =
        TestServer.configured(
            data,
            grader,
            Map.of("FAULTLINE_GRADING_SLOTS", 1, "FAULTLINE_EXTENDED_WAIT_SECONDS", 1))) {
      server.browser().submitForId(EXERCISE, "class First {}");
      server.browser().submitForId(EXERCISE, "class Second {}");
      Browser last = server.browser();
      UUID waiting = last.submitForId(EXERCISE, "class Third {}");

      grader.release(1);

      assertThat(grader.awaitExtendedCheck().files().getFirst().text()).isEqualTo("class First {}");
      assertThat(last.body("/api/submissions/" + waiting)).contains("\"state\":\"queued\"");
      grader.release(9);
    }
  }

  @Test
  @Timeout(120)
  void suspectJobRunsAloneAndPoisonJobCanBeRetried() throws InterruptedException {
    ScriptedGrader grader = ScriptedGrader.blocking();
    TestServer server = SharedServers.scripted(grader);
    JdbcClient jdbc = server.context().getBean(JdbcClient.class);
    Browser learner = server.browser();
    learner.submitForId(EXERCISE, "class Innocent {}");
    grader.awaitStarted();
    UUID poison = lostJob(jdbc, 5);
    UUID suspect = lostJob(jdbc, 2);
    TestServer.await(() ->
        jdbc.sql("select attempts from grading_job where submission = ?")
                .param(suspect)
                .query(Integer.class)
                .single()
            == 3);
    assertThat(learner.body("/api/submissions/" + suspect)).contains("\"state\":\"compiling\"");
    assertThat(grader.startedCount()).as("it waits for the other job to end").isZero();

    grader.release(9);

    assertThat(learner.body("/en/submissions/" + suspect + "/events"))
        .has(elements("[data-kind=passed]"));
    assertThat(learner.body("/en/submissions/" + poison + "/events"))
        .has(mainText("event:done", "does not count against you"));
    Browser administrator =
        TestAccounts.signedIn(server, "Root", AccountRole.ADMINISTRATOR).browser();
    assertThat(administrator.body("/en/admin/queue"))
        .has(mainText(poison.toString(), EXERCISE))
        .has(noText("??"));
    administrator.post("/en/admin/queue/" + poison + "/retry");
    assertThat(learner.body("/en/submissions/" + poison + "/events"))
        .has(elements("[data-kind=passed]"));
  }

  /// Copies the first submission, as a job whose workers have vanished `attempts` times.
  private static UUID lostJob(JdbcClient jdbc, int attempts) {
    UUID id = UUID.randomUUID();
    jdbc.sql(
            "insert into submission (id, visitor, exercise, mode, packed, created_at) select cast(? as uuid), visitor, exercise, mode, packed, current_timestamp from submission limit 1")
        .param(id)
        .update();
    jdbc.sql(
            "insert into grading_job (submission, kind, priority, turn, created_at, is_replaceable, available_at, lease, attempts) values (?, 'VERDICT', 1, 0, current_timestamp, false, current_timestamp, ?, ?)")
        .params(id, UUID.randomUUID(), attempts)
        .update();
    return id;
  }
}
