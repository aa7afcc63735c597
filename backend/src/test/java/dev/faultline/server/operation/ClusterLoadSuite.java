package dev.faultline.server.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.HttpLearner;
import dev.faultline.server.fixture.ProcessCluster;
import dev.faultline.server.fixture.ServedProcess;
import dev.faultline.tidy.Shipped;
import dev.faultline.tidy.Tree;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// 300 learners read, type and submit for some minutes on loopback. No request may fail. It prints
/// the latency percentiles, and each node's memory every minute.
@Tag("full")
class ClusterLoadSuite {

  private static final int LEARNERS = Integer.getInteger("learners", 300);
  private static final int MINUTES = Integer.getInteger("minutes", 3);

  /// With a single slot, an overdue extended check would occupy a whole worker.
  private static final int SLOTS = 2;

  /// A learner acts every 10 seconds on average. Of 60 actions, 20 read a page, 38 save a draft,
  /// 1.5 are a *Run* and 0.5 a *Submit*.
  private static final int MAX_THINK_MILLIS = 20_000;

  private static final List<String> PAGES =
      List.of(
          "en/",
          "en/lessons/hello-fault",
          "zh/lessons/paxos",
          "en/lessons/mvcc",
          "en/exercises/" + HttpLearner.EXERCISE,
          "api/progress");

  private final CountDownLatch stop = new CountDownLatch(1);
  private final Map<String, Queue<Long>> millis = new ConcurrentSkipListMap<>();
  private final Queue<String> errors = new ConcurrentLinkedQueue<>();
  private final String reference = Shipped.strategy(HttpLearner.EXERCISE, "Reference");

  @Test
  void servesThreeHundredLearnersWithoutErrors(@TempDir Path folder) throws Exception {
    try (ProcessCluster cluster =
            new ProcessCluster(folder, Tree.root(), ServedProcess.MAIN, SLOTS);
        HttpClient client = HttpLearner.client()) {
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        for (int seed = 0; seed < LEARNERS; seed++) {
          SplittableRandom random = new SplittableRandom(seed);
          threads.execute(() -> work(new HttpLearner(client, cluster.address()), random));
        }
        for (int minute = 1; minute <= MINUTES; minute++) {
          var _ = stop.await(1, TimeUnit.MINUTES);
          StringBuilder line = new StringBuilder("minute " + minute + ", resident MiB:");
          cluster
              .nodes()
              .forEach((name, node) ->
                  line.append(" ").append(name).append(" ").append(node.residentMebibytes()));
          System.out.println(
              line
                  + "; errors: "
                  + errors.size()
                  + "; jobs: "
                  + cluster
                      .jdbc()
                      .sql("select kind, count(*) from grading_job group by kind")
                      .query()
                      .listOfRows());
        }
        stop.countDown();
      }
    }

    millis.forEach((name, samples) -> {
      List<Long> sorted = samples.stream().sorted().toList();
      System.out.printf(
          "%s: %d requests, p50 %d, p95 %d, p99 %d, max %d ms%n",
          name,
          sorted.size(),
          sorted.get(sorted.size() / 2),
          sorted.get(sorted.size() * 95 / 100),
          sorted.get(sorted.size() * 99 / 100),
          sorted.getLast());
    });
    assertThat(errors).isEmpty();
    assertThat(millis).containsOnlyKeys("page", "draft", "run", "submit");
  }

  private void work(HttpLearner learner, SplittableRandom random) {
    try {
      while (!stop.await(random.nextInt(MAX_THINK_MILLIS), TimeUnit.MILLISECONDS)) {
        int roll = random.nextInt(120);
        String action = roll < 40 ? "page" : roll < 116 ? "draft" : roll < 119 ? "run" : "submit";
        String source = reference + "// " + random.nextLong();
        long start = System.nanoTime();
        try {
          switch (action) {
            case "page" -> learner.read(PAGES.get(random.nextInt(PAGES.size())));
            case "draft" -> learner.saveDraft(source);
            default ->
                assertThat(learner.outcome(learner.submit(source, action)))
                    .isEqualTo("done passed");
          }
          millis
              .computeIfAbsent(action, _ -> new ConcurrentLinkedQueue<>())
              .add(Duration.ofNanos(System.nanoTime() - start).toMillis());
        } catch (IOException | AssertionError | RuntimeException e) {
          errors.add("%s at %s: %s".formatted(action, Instant.now(), e));
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
