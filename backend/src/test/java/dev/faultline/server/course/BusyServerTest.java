package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.Language;
import dev.faultline.content.model.Puzzle;
import dev.faultline.infrastructure.maintenance.MaintenanceTask;
import dev.faultline.infrastructure.visitor.ComputeLimiter;
import dev.faultline.infrastructure.visitor.ComputeLimiter.Pool;
import dev.faultline.infrastructure.visitor.Party;
import dev.faultline.infrastructure.web.content.ContentSnapshotHolder;
import dev.faultline.learning.casestudy.attempt.UngradedDesignTable;
import dev.faultline.learning.panel.simulation.SimulationPanelService;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestCase;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.sim.replay.ShareLinkToken;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.MediaType;

/// Work that arrives in time counts, however long it waits to be graded.
@Tag("integration")
class BusyServerTest {

  private static final String PUZZLE = "hello-fault/told-twice";

  /// How many of one visitor's uploads and solutions may wait to be read.
  private static final int MAX_ADMITTED = 8;

  private final Semaphore idle = new Semaphore(0);

  /// A new server has no cached results.
  @TempDir private Path data;

  @AfterEach
  void becomeIdle() {
    idle.release(1_000);
  }

  @Test
  void designsThatArriveBeforeTheDeadlineAllCountAndSurviveARestart() throws Exception {
    TestCourse course;
    String exam;
    try (TestServer server = TestServer.start(data, TestTerm.grader());
        ExecutorService browsers = Executors.newVirtualThreadPerTaskExecutor()) {
      TestTerm mira = TestTerm.create(server);
      course = mira.course();
      TestCase study = TestCase.of(server, TestCase.FIRST);
      exam = mira.assign(study.item(), "assessed", "true", "maxAttempts", "1");
      List<Callable<Integer>> clicks = new ArrayList<>();
      for (int i = 0; i < 29; i++) {
        Browser other = mira.withNewLearner("Learner " + i).learner();
        clicks.add(() -> study.post(other, study.wrong()).getStatus().value());
      }
      Callable<Integer> click = () -> study.post(mira.learner(), study.right()).getStatus().value();
      clicks.addAll(List.of(click, click));
      occupy(server, Pool.INTERACTIVE);
      occupy(server, Pool.GRADING);

      for (Future<Integer> status : browsers.invokeAll(clicks)) {
        assertThat(status.get()).isEqualTo(303);
      }
      server.clock().advanceMinutes(120);

      assertThat(mira.teacher().body(mira.page())).has(mainText("30 of 30"));
      assertThat(mira.record(exam).isPending()).isTrue();
      assertThat(mira.record(exam).items().getFirst().assessed()).hasSize(1);
      assertThat(mira.learner().body(mira.page())).has(mainText("It is waiting to be graded"));
      assertThat(mira.learner().body(study.link(study.right())))
          .has(mainText("Your design is submitted"))
          .has(noText("The design passes"));
    }

    try (TestServer server = TestServer.start(data, TestTerm.grader())) {
      TestTerm mira = new TestTerm(server, course);
      server.context().getBean("designGradingService", MaintenanceTask.class).step();

      TestServer.await(() -> server.context().getBean(UngradedDesignTable.class).all().isEmpty());
      assertThat(mira.record(exam).isPending()).isFalse();
      assertThat(mira.record(exam).percent()).isEqualTo(100);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"EXERCISE:" + TestTerm.COFFEE, "PUZZLE:" + PUZZLE})
  void workThatWaitsToBeReadCountsFromItsArrival(String item) throws Exception {
    TestServer server = SharedServers.real();
    TestTerm term = TestTerm.create(server);
    String exam = term.assign(item, "assessed", "true");
    occupy(server, Pool.ADMISSION);
    CompletionService<Integer> clicks = new ExecutorCompletionService<>(Thread::startVirtualThread);
    for (int i = 0; i <= MAX_ADMITTED; i++) {
      var _ = clicks.submit(() -> item.startsWith("PUZZLE") ? solve(term) : upload(term.learner()));
    }
    // One click too many is refused, which shows that the others have arrived.
    assertThat(clicks.take().get()).isEqualTo(429);

    Instant idleFrom = server.clock().instant();
    becomeIdle();

    List<Integer> statuses = new ArrayList<>();
    for (int i = 0; i < MAX_ADMITTED; i++) {
      statuses.add(clicks.take().get());
    }
    assertThat(statuses).containsAnyOf(202, 303);
    assertThat(term.record(exam).items().getFirst().assessed())
        .isNotEmpty()
        .allMatch(it -> it.result().receivedAt().isBefore(idleFrom));
  }

  private static int upload(Browser learner) {
    return learner
        .send(
            learner
                .to("POST", "/api/exercises/" + TestTerm.COFFEE + "/submissions?mode=submit")
                .header("X-XSRF-TOKEN", learner.csrf())
                .contentType(MediaType.APPLICATION_OCTET_STREAM)
                .bodyValue(TestTerm.RIGHT.getBytes(StandardCharsets.UTF_8)))
        .getStatus()
        .value();
  }

  private static int solve(TestTerm term) throws ShareLinkToken.BadLinkException {
    Puzzle puzzle =
        term.server()
            .context()
            .getBean(ContentSnapshotHolder.class)
            .current()
            .catalogue()
            .puzzle(PUZZLE)
            .orElseThrow();
    String start = SimulationPanelService.address(puzzle, Language.EN);
    String token =
        ((ShareLinkToken.Panel) ShareLinkToken.decode(start.substring(start.lastIndexOf('/') + 1)))
            .with(puzzle.shortestSolution())
            .encode();
    return term.learner()
        .post("/en/exercises/" + PUZZLE + "/solutions", "token", token)
        .getStatus()
        .value();
  }

  /// Takes all permits of `pool` until the test becomes idle.
  private void occupy(TestServer server, Pool pool) {
    for (int i = 0; i < Runtime.getRuntime().availableProcessors() + 2; i++) {
      Thread thread = run(server, pool, Party.of(UUID.randomUUID()), idle::acquireUninterruptibly);
      TestServer.await(() -> thread.getState() != Thread.State.RUNNABLE);
    }
  }

  private static Thread run(TestServer server, Pool pool, Party party, Runnable work) {
    ComputeLimiter limiter = server.context().getBean(ComputeLimiter.class);
    return Thread.ofVirtual()
        .start(() ->
            limiter.run(
                pool,
                party,
                () -> {
                  work.run();
                  return true;
                }));
  }
}
