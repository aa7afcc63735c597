package dev.faultline.server.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.linear.RegisterAccess;
import dev.faultline.check.linear.TimedHistoryOperation;
import dev.faultline.custom.run.RecordedHistoryCheck;
import dev.faultline.custom.run.RecordedHistoryCheck.Result;
import dev.faultline.grader.SourceBundle;
import dev.faultline.grader.SourceFile;
import dev.faultline.server.fixture.DownloadedProject;
import dev.faultline.server.fixture.RunningCluster;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.tidy.Shipped;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.api.sync.RedisCommands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A Redis client works on a downloaded project's three servers while their processes are killed.
@Tag("integration")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RealClusterTest {
  private static final String EXERCISE = "snapshots/database";
  private static final int CLIENTS = 4;
  private static final int REPLIES_BETWEEN_FAULTS = 100;
  private static final int OPERATIONS_PER_KEY = 60;

  @TempDir private Path folder;
  private final List<TimedHistoryOperation> history =
      Collections.synchronizedList(new ArrayList<>());
  private final Map<String, String> finalValues = new HashMap<>();
  private final AtomicLong clock = new AtomicLong();
  private final AtomicLong operations = new AtomicLong();
  private final Semaphore replies = new Semaphore(0);
  private volatile boolean isOver;

  @Test
  void referenceIsLinearizableAndLosesNoWrite() throws Exception {
    run(source -> source, "kill leader", "restart", "partition leader", "heal", "restart all");

    assertThat(RecordedHistoryCheck.of(history)).isEqualTo(Result.LINEARIZABLE);
    assertThat(lostWrites()).isEmpty();
  }

  /// Unsynced writes never leave a process, so this does not depend on timing.
  @Test
  void solutionThatNeverSyncsFailsBothChecks() throws Exception {
    run(source -> source.replace("context.disk().sync();", ""), "restart all");

    assertThat(RecordedHistoryCheck.of(history)).isEqualTo(Result.NOT_LINEARIZABLE);
    assertThat(lostWrites()).isNotEmpty();
  }

  /// Returns the project of `exercise` with its edited reference solution.
  static Path downloadReference(String exercise, Path folder, UnaryOperator<String> edit)
      throws Exception {
    DownloadedProject.ofExercise(SharedServers.scripted().browser(), exercise).unpackInto(folder);
    Path project = folder.resolve(exercise.replace('/', '-'));
    for (SourceFile file :
        SourceBundle.split(Shipped.catalogue().exercise(exercise).orElseThrow().reference())) {
      Files.writeString(project.resolve("src/main/java/" + file.name()), edit.apply(file.text()));
    }
    return project;
  }

  private void run(UnaryOperator<String> edit, String... faults) throws Exception {
    Path project = downloadReference(EXERCISE, folder, edit);
    try (RunningCluster cluster = new RunningCluster(project);
        RedisClient redis = RedisClient.create("redis://127.0.0.1:" + cluster.port)) {
      List<CompletableFuture<Void>> clients =
          Stream.generate(() -> redis.connect().sync())
              .limit(CLIENTS)
              .map(it -> CompletableFuture.runAsync(() -> work(it), Thread::startVirtualThread))
              .toList();
      try {
        for (String fault : faults) {
          awaitReplies();
          assertThat(cluster.type(fault)).matches("(Killed|Restarted|Separated|Healed) .*\n");
        }
        awaitReplies();
      } finally {
        isOver = true;
      }
      clients.forEach(CompletableFuture::join);
      RedisCommands<String, String> reader = redis.connect().sync();
      history.stream()
          .map(TimedHistoryOperation::key)
          .distinct()
          .toList()
          .forEach(key -> finalValues.put(key, read(reader, key)));
      assertThat(cluster.type("status").lines())
          .hasSize(3)
          .allMatch(it -> it.matches("server\\d  up .*role=.*"));
    }
  }

  private void awaitReplies() throws InterruptedException {
    replies.drainPermits();
    replies.acquire(REPLIES_BETWEEN_FAULTS);
  }

  /// All clients use the same key, and move on together so that values stay short.
  private void work(RedisCommands<String, String> redis) {
    while (!isOver) {
      long number = operations.incrementAndGet();
      String key = "key" + number / OPERATIONS_PER_KEY;
      try {
        if (number % 2 == 0) {
          read(redis, key);
        } else {
          append(redis, key, "<" + number + ">");
        }
        replies.release();
      } catch (RedisCommandExecutionException e) {
        assertThat(e).hasMessageStartingWith("TIMEOUT");
      }
    }
  }

  private String read(RedisCommands<String, String> redis, String key) {
    long from = clock.incrementAndGet();
    String value = Objects.toString(redis.get(key), "");
    history.add(
        new TimedHistoryOperation(
            key, new RegisterAccess.Read(value), from, clock.incrementAndGet()));
    return value;
  }

  private void append(RedisCommands<String, String> redis, String key, String text) {
    long from = clock.incrementAndGet();
    long to = TimedHistoryOperation.UNANSWERED;
    try {
      redis.append(key, text);
      to = clock.incrementAndGet();
    } finally {
      history.add(new TimedHistoryOperation(key, new RegisterAccess.Append(text), from, to));
    }
  }

  private List<TimedHistoryOperation> lostWrites() {
    return history.stream()
        .filter(it ->
            it.isAnswered()
                && it.access() instanceof RegisterAccess.Append(String text)
                && !finalValues.getOrDefault(it.key(), "").contains(text))
        .toList();
  }
}
