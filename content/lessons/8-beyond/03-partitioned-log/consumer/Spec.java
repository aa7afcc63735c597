import api.Pipeline.*;
import dev.faultline.api.*;
import dev.faultline.custom.api.*;
import dev.faultline.custom.spec.*;
import java.util.*;

public class Spec implements Specification {
  private static final long SESSION_MICROS = 120_000;

  private static class Log {
    final List<Entry> entries = new ArrayList<>();
    int applied;
    int committed;
  }

  private final Map<Partition, Log> logs =
      new TreeMap<>(Map.of(Partition.A, new Log(), Partition.B, new Log()));

  @Override
  public void define(ExerciseBuilder exercise) {
    Nodes broker = exercise.nodes("broker", 1, Broker::new);
    Nodes consumers = exercise.learnerNodes("consumer", 2);
    Nodes database = exercise.learnerNodes("database", 1).emits(Applied.class);
    Workload calls = exercise.localCalls(broker).send(Rebalance.class, _ -> new Rebalance());
    for (Partition partition : List.of(Partition.A, Partition.A, Partition.B)) {
      calls.send(Append.class, random -> new Append(partition, 10 * random.nextInt(1, 6)));
    }

    exercise.scenario("no-faults").only(Append.class).operations(5);
    exercise.scenario("rebalances").operations(16).crashes(consumers);
    ScenarioBuilder lossy = exercise.scenario("lossy").loss().duplication();
    // Random loss rarely drops one write and delivers the next. Here the database is unreachable
    // for moments while a consumer works through a backlog.
    lossy
        .operations(4)
        .script((script, random) -> {
          for (int i = 1; i <= 6; i++) {
            script.request(0, broker.get(0), new Append(Partition.A, 10 * i));
          }
          for (int at = 0; at < 150; at += 50) {
            script.partition(at, random.nextInt(7, 12), database.get(0));
          }
        });
    exercise.scenario("zombies").operations(12).delays().partitions().crashes(consumers);
    exercise.preset("one-deposit").request(0, broker.get(0), new Append(Partition.A, 30));
    exercise
        .preset("two-deposits")
        .request(0, broker.get(0), new Append(Partition.A, 30))
        .request(0, broker.get(0), new Append(Partition.A, 20));

    exercise.invariant("applied-once", Applied.class, this::checkOnce);
    exercise.invariant("log-order", Applied.class, this::checkOrder);
    exercise.invariant("safe-commit", Commit.class, this::checkCommit);
    exercise.eventually("no-lag", history -> logs.keySet().forEach(it -> checkLag(it, history)));
  }

  private void checkOnce(Event<Applied> event, History history) {
    Entry entry = event.value().entry();
    if (entry.offset() >= 0 && entry.offset() < logs.get(entry.partition()).applied) {
      Object[] facts = {entry.partition(), entry.offset(), entry.amount()};
      history.fail(
          "Duplicate: partition %s, offset %d was applied again, adding %d twice.".formatted(facts),
          "重复处理：分区 %s 的偏移量 %d 又被应用了一次，%d 元入账了两次。".formatted(facts));
    }
  }

  private void checkOrder(Event<Applied> event, History history) {
    Entry entry = event.value().entry();
    Log log = logs.get(entry.partition());
    if (!log.entries.contains(entry)) {
      history.fail("Unknown entry: the log has no " + entry + ".", "条目不存在：日志里没有 " + entry + "。");
    } else if (entry.offset() > log.applied) {
      Object[] facts = {entry.partition(), entry.offset(), log.applied};
      history.fail(
          "Skipped entry: partition %s, offset %d was applied before offset %d.".formatted(facts),
          "跳过条目：分区 %s 的偏移量 %d 已经应用，但偏移量 %d 还没有。".formatted(facts));
    }
    log.applied++;
  }

  private void checkCommit(Event<Commit> event, History history) {
    Log log = logs.get(event.value().partition());
    if (log.committed > log.applied) {
      Object[] facts = {event.value().partition(), log.committed, log.applied};
      history.fail(
          "Early commit: partition %s would resume at offset %d, but offset %d is not applied yet."
              .formatted(facts),
          "过早提交：分区 %s 将从偏移量 %d 继续消费，但偏移量 %d 还没有应用。".formatted(facts));
    }
  }

  private void checkLag(Partition partition, History history) {
    Log log = logs.get(partition);
    Object[] facts = {partition, log.entries.size(), log.applied, log.committed};
    if (log.applied < log.entries.size()) {
      history.fail(
          "Stalled partition: %s has length %d, but processing stopped at %d.".formatted(facts),
          "消费停滞：分区 %s 有 %d 个条目，但只应用了 %d 个。".formatted(facts));
    } else if (log.committed < log.applied) {
      history.fail(
          "Missing commit: partition %s has length %d, with %d applied, but only %d committed."
              .formatted(facts),
          "缺少提交：分区 %s 有 %d 个条目，已应用 %d 个，但已提交偏移量只有 %d。".formatted(facts));
    }
  }

  /** Stores the log and coordinates the group. It never crashes. */
  private class Broker implements Node {
    private final Map<NodeId, Long> sessions = new TreeMap<>();
    private int generation;

    @Override
    public void start(NodeContext context) {
      context.nodes("consumer").forEach(it -> sessions.put(it, 0L));
    }

    @Override
    public void onRequest(Call call, Payload operation, NodeContext context) {
      if (operation instanceof Append(Partition partition, int amount)) {
        List<Entry> entries = logs.get(partition).entries;
        entries.add(new Entry(partition, entries.size(), amount));
      } else {
        generation++;
      }
    }

    @Override
    public void onMessage(NodeId from, Payload message, NodeContext context) {
      if (message instanceof Heartbeat && context.nodes("consumer").contains(from)) {
        boolean joined = sessions.put(from, context.nowMicros()) == null;
        boolean left = sessions.values().removeIf(it -> it + SESSION_MICROS < context.nowMicros());
        generation += joined || left ? 1 : 0;
        Map<Partition, Integer> offsets = new TreeMap<>();
        logs.forEach((partition, log) -> offsets.put(partition, log.committed));
        offsets.keySet().removeIf(it -> !owns(from, it));
        context.send(from, new Assignment(generation, offsets));
      } else if (message instanceof Fetch(Partition partition, int offset)) {
        List<Entry> entries = logs.get(partition).entries;
        if (owns(from, partition) && offset >= 0 && offset < entries.size()) {
          context.send(from, entries.get(offset));
        }
      } else if (message instanceof Commit(Partition partition, int offset)
          && owns(from, partition)
          && offset > logs.get(partition).committed) {
        logs.get(partition).committed = offset;
        context.emit(message);
      }
    }

    private boolean owns(NodeId consumer, Partition partition) {
      int member = (partition.ordinal() + generation) % sessions.size();
      return List.copyOf(sessions.keySet()).get(member).equals(consumer);
    }
  }
}
