package dev.faultline.server.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.FaultyLink;
import dev.faultline.server.fixture.HttpLearner;
import dev.faultline.server.fixture.ProcessCluster;
import dev.faultline.server.fixture.ScriptedNodeMain;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.testing.Shard;
import dev.faultline.tidy.Shipped;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/// Kills random members of a cluster under load, and slows and cuts their connections. No
/// acknowledged submission or draft may be lost, no submission may get two verdicts, and every
/// pending result must have a job that completes. The grader is scripted; `KillTest` kills the real
/// one's processes.
@Tag("full")
class ClusterChaosSuite {

  private static final int LEARNERS = 6;

  /// Shards divide the kills, and each has its own seed.
  private static final int KILLS =
      Math.ceilDiv(Integer.getInteger("kills", 30), Shard.CURRENT.count());

  private static final long SEED = Long.getLong("seed", 1) + Shard.CURRENT.index();

  /// A trigger sees a second verdict even though the table's key would drop it silently.
  private static final String AUDIT =
      """
      create table verdict_audit (submission uuid);
      create function audit() returns trigger language plpgsql as
        'begin insert into verdict_audit values (new.submission); return new; end';
      create trigger audit before insert on verdict for each row execute function audit()
      """;

  private static final String PENDING =
      """
      select s.id from submission s left join verdict v on v.submission = s.id
      where s.mode = 'submit' and s.superseded_by is null and coalesce(v.second_look, '') <> 'held'
      """;

  private static final String PENDING_WITHOUT_JOB =
      PENDING + "and s.id not in (select submission from grading_job where not is_set_aside)";

  private final String reference = Shipped.strategy(HttpLearner.EXERCISE, "Reference");
  private final CountDownLatch stop = new CountDownLatch(1);
  private final Set<UUID> acknowledged = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();
  private final Random random = new Random(SEED);

  private interface LearnerRequest<T> {
    T send() throws IOException, InterruptedException;
  }

  @Test
  void nothingAcknowledgedIsLostAndNothingIsGradedTwice(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    System.out.println("seed " + SEED);
    try (ProcessCluster cluster =
            new ProcessCluster(
                folder, homeWithOneLesson(folder), ScriptedNodeMain.class.getName(), 1);
        HttpClient client = HttpLearner.client();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      cluster.jdbc().sql(AUDIT).update();
      List<Future<Integer>> learners =
          Stream.generate(
                  () -> threads.submit(() -> work(new HttpLearner(client, cluster.address()))))
              .limit(LEARNERS)
              .toList();
      try {
        for (int kill = 0; kill < KILLS; kill++) {
          injectFaults(cluster);
          assertThat(cluster.jdbc().sql(PENDING_WITHOUT_JOB).query(UUID.class).list()).isEmpty();
        }
        stop.countDown();
        for (Future<Integer> learner : learners) {
          counts.merge("acknowledged drafts", learner.get(5, TimeUnit.MINUTES), Integer::sum);
        }
      } finally {
        threads.shutdownNow();
      }

      TestServer.await(() -> cluster.jdbc().sql(PENDING).query(UUID.class).list().isEmpty());
      List<UUID> stored =
          cluster.jdbc().sql("select submission from verdict_audit").query(UUID.class).list();
      System.out.println(
          acknowledged.size()
              + " acknowledged submissions, "
              + stored.size()
              + " verdicts, "
              + counts);
      assertThat(stored).doesNotHaveDuplicates().containsAll(acknowledged);
      assertThat(acknowledged).hasSizeGreaterThan(KILLS);
      assertThat(counts.keySet())
          .as("a node reports an outage as 503")
          .noneMatch(it -> it.matches(".* node (?!503).*"));
    }
  }

  /// Nodes restart much faster with one lesson to load.
  private static Path homeWithOneLesson(Path folder) throws IOException {
    Path content = Files.createDirectories(folder.resolve("home/content"));
    Files.copy(TestServer.CONTENT.resolve("outline.yaml"), content.resolve("outline.yaml"));
    FileSystemUtils.copyRecursively(
        TestServer.CONTENT.resolve("lessons/0-start"), content.resolve("lessons/0-start"));
    return folder.resolve("home");
  }

  private void injectFaults(ProcessCluster cluster) throws IOException, InterruptedException {
    int before = acknowledged.size();
    Awaitility.await().atMost(Duration.ofMinutes(3)).until(() -> acknowledged.size() > before + 1);
    if (random.nextBoolean()) {
      FaultyLink link = cluster.links().get(random.nextInt(2));
      link.delay(Duration.ofMillis(random.nextInt(20, 400)));
      pause(random.nextInt(1_500));
      link.cut();
      link.delay(Duration.ZERO);
      counts.merge("slow and cut links", 1, Integer::sum);
    }
    pause(random.nextInt(300));
    List<ProcessCluster.Member> members = List.of(ProcessCluster.Member.values());
    ProcessCluster.Member victim = members.get(random.nextInt(members.size()));
    cluster.kill(victim);
    counts.merge("kills of " + victim, 1, Integer::sum);
    pause(random.nextInt(1_000));
    cluster.start(victim);
  }

  /// Saves, submits and checks until the test ends. Returns the number of acknowledged drafts.
  private int work(HttpLearner learner) throws InterruptedException {

    int edit = 0;
    while (!stop.await(1, TimeUnit.SECONDS)) {
      String source = reference + "// " + UUID.randomUUID() + " edit " + ++edit;
      retry(() -> {
        learner.saveDraft(source);
        return source;
      });
      String mode = edit % 3 == 0 ? "submit" : "run";
      UUID id = retry(() -> learner.submit(source, mode));
      acknowledged.add(id);
      assertThat(retry(() -> learner.outcome(id))).as("submission " + id).isEqualTo("done passed");
      assertThat(retry(learner::draft)).isEqualTo(source);
    }
    return edit;
  }

  private <T> T retry(LearnerRequest<T> request) throws InterruptedException {
    while (true) {
      try {
        return request.send();
      } catch (IOException e) {
        String cause = String.valueOf(e.getMessage());
        counts.merge(
            "retries after " + (cause.matches("\\w+ \\d{3}") ? cause : "a broken connection"),
            1,
            Integer::sum);
        pause(300);
      }
    }
  }

  private void pause(int millis) throws InterruptedException {
    var _ = stop.await(millis, TimeUnit.MILLISECONDS);
  }
}
