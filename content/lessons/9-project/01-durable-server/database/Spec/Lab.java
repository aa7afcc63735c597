import static java.time.Duration.*;

import api.Database.*;
import api.Replication.*;
import dev.faultline.api.NodeId;
import dev.faultline.custom.spec.*;
import java.util.*;
import java.util.random.RandomGenerator;

/// The servers, the clients and the scenarios that all milestones share.
final class Lab {
  final ExerciseBuilder exercise;
  final Nodes servers;
  final Workload clients;
  final int serverCount;

  /// Scripts and budgets start at this time, in milliseconds, so that a leader can be elected.
  final int start;

  /// The closing audit of each group of servers.
  final List<AuditBuilder> audits = new ArrayList<>();

  private int writes;

  Lab(ExerciseBuilder exercise, int serverCount, int clientCount) {
    this.exercise = exercise;
    this.serverCount = serverCount;
    start = serverCount == 1 ? 1 : 1_500;
    servers =
        exercise.learnerNodes("server", serverCount).emits(Elected.class).emits(Applied.class);
    clients = exercise.clients("client", clientCount, servers);
    // Three in seven operations are reads.
    for (int i = 0; i < 3; i++) {
      clients.send(Get.class, Value.class, random -> new Get(key(random)));
    }
    clients.send(Put.class, Value.class, random -> new Put(key(random), text() + "0"));
    clients.send(Append.class, Value.class, random -> new Append(key(random), text()));
    clients.send(Increment.class, Value.class, random -> new Increment(key(random)));
    clients.send(Delete.class, Value.class, random -> new Delete(key(random)));
    exercise.deadline(ofSeconds(3));
    exercise.completes("available");

    scenario("no-faults").only(Op.class);
    scenario("retries").loss().duplication().delays();
    scenario("crashes").loss().crashes(servers);
    scenario("torn-writes").crashes(servers).tornWrites().script(this::restartTwice);
    scenario("late-copies").script(this::deliverCopiesAfterRestart);
    scripted("power-cut")
        .script((script, random) -> {
          load(script, random, start, 60, 9);
          crashAll(script, start + random.nextInt(20, 70), random);
          readAll(script, start + 200);
          // Clients that still look for the leader would have no acknowledged write to lose.
          load(script, random, start - start / 4, 1, 3);
        });
    for (int group = 0; group < (serverCount == 8 ? 2 : 1); group++) {
      audits.add(audit(group));
    }
  }

  /// In a sharded cluster, the group writes to a shard of its own. The cold keys are in the shards
  /// 0 and 1, which move.
  private AuditBuilder audit(int group) {
    List<NodeId> replicas =
        serverCount == 8 ? servers.all().subList(4 * group, 4 * group + 4) : servers.all();
    AuditBuilder audit =
        exercise.audit(replicas, clients, _ -> new Increment(group == 0 ? "c" : "d"));
    List.of("a", "c", "b", "d").forEach(key -> audit.read(new Get(key)));
    String changed = group == 0 ? "i" : "j";
    // The milestones with spares have few fuzzing sessions.
    int events = serverCount % 4 == 0 ? 60_000 : 30_000;
    return audit
        .coldKey(new Put("e", "old"), new Delete("e"), new Get("e"))
        .coldKey(new Put(changed, "old"), new Put(changed, "new"), new Get(changed))
        .coldKey(new Put("f", "old"), new Delete("f"), new Get("f"))
        .events(serverCount == 1 ? 10_000 : events);
  }

  /// Recovery and elections write to the disk too.
  private void restartTwice(Script script, RandomGenerator random) {
    crashAll(script, start / 2 + 50, random);
    crashAll(script, start + 150, random);
    readAll(script, start + 700);
  }

  private void deliverCopiesAfterRestart(Script script, RandomGenerator random) {
    for (NodeId client : clients.nodes().all()) {
      servers
          .all()
          .forEach(
              server -> script.delay("Request", client, server, random.nextInt(3), start + 700));
    }
    crashAll(script, start + 250, random);
    readAll(script, 2 * start + 1_000);
  }

  void requireLinearizableKeys() {
    exercise.linearizable(
        "linearizable",
        Op.class,
        Op::key,
        Value.absent(),
        (value, op) -> op.applyTo(value),
        (value, _) -> value);
  }

  /// A scenario with random operations, whose faults outlast an election.
  ScenarioBuilder scenario(String id) {
    return exercise.scenario(id).operations(16).duration(ofMillis(start + 100));
  }

  /// A scenario with only the operations of its script.
  ScenarioBuilder scripted(String id) {
    return exercise
        .scenario(id)
        .operations(0)
        .duration(ofMillis(start + 1_000))
        .latency(ofMillis(1), ofMillis(2));
  }

  /// Few keys make operations conflict. A sharded cluster has one in each shard.
  String key(RandomGenerator random) {
    return String.valueOf("abcd".charAt(random.nextInt(serverCount == 8 ? 4 : 2)));
  }

  String text() {
    return String.valueOf(++writes);
  }

  /// Increments of `a` and `c`. Unlike a `Put`, an increment never repairs a replica's wrong value.
  void load(Script script, RandomGenerator random, int from, int millis, int count) {
    for (int i = 0; i < count; i++) {
      Op op = new Increment(random.nextBoolean() ? "a" : "c");
      script.request(from + i * millis / count, clients.get(i % 3), op);
    }
  }

  void readAll(Script script, int at) {
    for (int i = 0; i < 4; i++) {
      script.request(at, clients.get(i % 3), new Get("abcd".substring(i, i + 1)));
    }
  }

  void crashAll(Script script, int at, RandomGenerator random) {
    servers.all().forEach(server -> script.crash(server, at, random.nextInt(5, 100)));
  }
}
