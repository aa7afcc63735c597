import static java.time.Duration.*;

import api.Cluster;
import api.Cluster.*;
import api.Database.*;
import api.Transaction;
import api.Transaction.Kind;
import api.Transaction.Step;
import dev.faultline.api.*;
import dev.faultline.custom.spec.*;
import java.util.*;
import java.util.random.RandomGenerator;

/// Milestone 8: data that is many times the size of a message. It is in shard 0, of group 0.
record SizeSpec(Lab lab, NodeId leader, Workload operator, ShardSpec shards) {
  private static final int KEYS = 80;
  private static final int BANDWIDTH = 20_000;

  /// By this time the keys are written, and every client has found its server.
  private static final int FILLED = 2_500;

  /// No transaction uses the bulk keys, so each is an object of its own, which is cheaper to check.
  static Object objectOf(Payload request) {
    return request instanceof Op op && op.key().startsWith("key")
        ? op.key()
        : request instanceof Op || request instanceof Transaction;
  }

  void define() {
    bounded("large-batches").script(this::sendLongTransactions);
    ScenarioBuilder uneven =
        lab.scripted("slow-follower").bandwidth(lab.servers.get(2), BANDWIDTH / 2);
    lab.exercise.budget("flow-control", uneven.script(this::outrunFollower)).queuedBytes(3_000);
    // With equal latencies no follower falls behind, so this needs no snapshot in pieces yet.
    bounded("large-move")
        .latency(ofMillis(1), ofMillis(1))
        .duplication()
        .script((script, random) -> move(script, random, false));
    bounded("large-snapshot").script(this::catchUp);
    slow("slow-links").script(this::catchUp);
    slow("slow-move").script((script, random) -> move(script, random, false));

    ScenarioBuilder steady = bounded("large-store").script(this::writeLittle);
    lab.exercise
        .budget("steady-writes", steady)
        .warmUp(ofMillis(FILLED + 1_000))
        .writtenBytesPerCallback(3_000)
        .writtenBytesPerOperation(1_600)
        .sentBytesPerOperation(2_000)
        .syncsPerOperation(16);
    ScenarioBuilder install = bounded("large-install").script(this::catchUp);
    lab.exercise.budget("steady-writes", install).writtenBytesPerCallback(3_000);
    bounded("torn-pieces").crashes(lab.servers).tornWrites().script(this::restartWhileFilling);

    ScenarioBuilder hot =
        lab.scripted("hot-keys").latency(ofMillis(3), ofMillis(5)).script(this::contend);
    lab.exercise.budget("no-starvation", hot).warmUp(ofMillis(FILLED)).worstLatency(ofSeconds(1));
    ScenarioBuilder blocked = lab.scripted("long-wait").script(this::blockTransactions);
    lab.exercise
        .budget("cheap-retries", blocked)
        .warmUp(ofMillis(FILLED))
        .writtenBytesPerOperation(25_000);

    bounded("lossy-pieces").loss().duplication().delays().script(this::catchUp);
    bounded("interrupted-snapshot").bandwidth(BANDWIDTH).script(this::interruptCatchUp);
    bounded("interrupted-large-move")
        .bandwidth(BANDWIDTH)
        .duplication()
        .loss()
        .script((script, random) -> move(script, random, true));
  }

  private ScenarioBuilder bounded(String id) {
    ScenarioBuilder scenario = lab.scripted(id);
    lab.exercise.budget("small-messages", scenario).messageBytes(1_000);
    return scenario;
  }

  private ScenarioBuilder slow(String id) {
    ScenarioBuilder scenario = bounded(id).bandwidth(BANDWIDTH);
    lab.exercise.budget("flow-control", scenario).queuedBytes(3_000);
    return scenario;
  }

  /// The requests are large, while the state stays small. They gather during the operator's call.
  private void sendLongTransactions(Script script, RandomGenerator random) {
    List<Step> steps = new ArrayList<>(Collections.nCopies(21, new Step(Kind.GET, "e", "1")));
    steps.add(new Step(Kind.INCREMENT, "a", "1"));
    for (int i = 0; i < 10; i++) {
      int at = lab.start + 40 * i;
      script.request(at - 1 - i % 2, operator.get(0), new Move(0, 0));
      lab.clients.nodes().all().forEach(it -> script.request(at, it, new Transaction(steps)));
    }
  }

  /// The slow server starts late, so that another one leads. In the end it is needed.
  private void outrunFollower(Script script, RandomGenerator random) {
    script.crash(lab.servers.get(2), 1, lab.start);
    lab.load(script, random, 600, 1, 3);
    lab.load(script, random, FILLED, 1, 150);
    script.failPermanently(lab.servers.get(random.nextInt(2)), FILLED + 700);
    lab.load(script, random, FILLED + 710, 1, 3);
    // A new leader must lose a request too. The partition is too short to cause an election.
    script.partition(FILLED + 2_000, 50, lab.servers.get(2));
    lab.load(script, random, FILLED + 2_010, 1, 3);
  }

  private void move(Script script, RandomGenerator random, boolean restarts) {
    fill(script, random, 600, KEYS / 2);
    script.request(lab.start, operator.get(0), new Move(0, 1));
    // These writes meet a shard that has partly arrived.
    for (int i = 0; i < 8; i++) {
      Op op = new Append(key(random.nextInt(KEYS / 2)), "+");
      script.request(lab.start + 8 + 4 * i, lab.clients.get(i % 4), op);
    }
    if (restarts) {
      int at = lab.start + random.nextInt(100, 600);
      int first = 4 * random.nextInt(2);
      for (int i = 0; i < 4; i++) {
        script.crash(lab.servers.get(first + i), at, random.nextInt(5, 100));
      }
      script.request(4_000, operator.get(0), new Move(0, 0));
    }
    readBack(script, restarts ? 4_100 : FILLED, KEYS / 2);
  }

  private void catchUp(Script script, RandomGenerator random) {
    int lagging = random.nextInt(3);
    script.crash(lab.servers.get(lagging), 1, FILLED);
    fill(script, random, 600, KEYS);
    lab.load(script, random, FILLED, 500, 6);
    promote(script, lagging, FILLED + 600);
  }

  /// The transfer stops midway. When it resumes, all values and often the leader have changed.
  private void interruptCatchUp(Script script, RandomGenerator random) {
    int lagging = random.nextInt(3);
    int stop = FILLED + random.nextInt(120, 300);
    script.crash(lab.servers.get(lagging), 1, FILLED);
    fill(script, random, 600, KEYS);
    script.partition(stop, 2_000, lab.servers.get(lagging));
    fill(script, random, stop, KEYS);
    if (random.nextBoolean()) {
      script.crash(leader, stop + 1_900, 300);
    }
    promote(script, lagging, stop + 3_000);
  }

  /// The lagging server ends up as the only one with the last write, so it must serve the reads.
  private void promote(Script script, int lagging, int at) {
    script.crash(lab.servers.get(3), at, 2_000);
    script.crash(lab.servers.get((lagging + 1) % 3), at, 2_000);
    script.request(at + 10, lab.clients.get(0), new Increment("a"));
    script.failPermanently(lab.servers.get((lagging + 2) % 3), at + 2_000);
    readBack(script, at + 2_010, KEYS);
  }

  private void writeLittle(Script script, RandomGenerator random) {
    fill(script, random, 600, 2 * KEYS, /* length= */ 180);
    lab.load(script, random, FILLED + 1_000, 3_000, 200);
  }

  private void restartWhileFilling(Script script, RandomGenerator random) {
    for (int at = 900; at < 3_000; at += 900) {
      fill(script, random, at, KEYS / 2);
      lab.crashAll(script, at + random.nextInt(20, 100), random);
    }
    readBack(script, 3_500, KEYS / 2);
  }

  /// Three clients keep the keys busy with short transactions, and the fourth needs all keys.
  private void contend(Script script, RandomGenerator random) {
    lab.readAll(script, lab.start);
    for (int i = 0; i < 54; i++) {
      Transaction pair = TransactionSpec.incrementBoth("a", i % 3 == 0 ? "d" : "b");
      script.request(FILLED, lab.clients.get(i % 3), pair);
    }
    for (int i = 0; i < 2; i++) {
      script.request(FILLED + random.nextInt(20, 100), lab.clients.get(3), increments("abcd"));
    }
  }

  private void blockTransactions(Script script, RandomGenerator random) {
    lab.readAll(script, lab.start);
    shards.cutFrom(0, script, FILLED, 4_000);
    shards.cutFrom(1, script, FILLED, 4_000);
    lab.clients.nodes().all().forEach(client -> script.request(FILLED, client, increments("ab")));
  }

  private static Transaction increments(String keys) {
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      steps.add(new Step(Kind.INCREMENT, "" + keys.charAt(i % keys.length()), "1"));
    }
    return new Transaction(steps);
  }

  private void fill(Script script, RandomGenerator random, int at, int count) {
    fill(script, random, at, count, /* length= */ 80);
  }

  /// Gives the first `count` keys new values, out of order.
  private void fill(Script script, RandomGenerator random, int at, int count, int length) {
    int first = random.nextInt(count);
    for (int i = 0; i < count; i++) {
      String text = (lab.text() + "x".repeat(length)).substring(0, length);
      script.request(at, lab.clients.get(i % 4), new Put(key((first + 7 * i) % count), text));
    }
  }

  private void readBack(Script script, int at, int count) {
    for (int i = 0; i < count; i++) {
      script.request(at, lab.clients.get(i % 4), new Get(key(i)));
    }
  }

  /// The last letter puts the key in shard 0.
  private static String key(int number) {
    return "key" + number + (char) ('e' - Cluster.shardOf("key" + number + "a"));
  }
}
