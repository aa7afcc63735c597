package dev.faultline.check.isolation;

import dev.faultline.check.isolation.TransactionHistory.Condition;
import dev.faultline.check.isolation.TransactionHistory.Order;
import dev.faultline.check.isolation.TransactionOperation.Abort;
import dev.faultline.check.isolation.TransactionOperation.Commit;
import dev.faultline.check.isolation.TransactionOperation.Read;
import dev.faultline.check.isolation.TransactionOperation.Search;
import dev.faultline.check.isolation.TransactionOperation.Write;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// Generates small random histories from a seed. In one half, reads mostly see the newest version;
/// in the other, mostly a snapshot taken at the transaction's first statement.
final class RandomHistories {

  private static final String CONDITION = "P";

  private final SplittableRandom random;
  private final Map<String, List<KeyVersion>> versions = new LinkedHashMap<>();
  private final List<TransactionOperation> statements = new ArrayList<>();
  private final List<KeyVersion> given = new ArrayList<>();
  private final Map<String, KeyVersion> committed = new LinkedHashMap<>();
  private final Map<Integer, Map<String, KeyVersion>> snapshots = new LinkedHashMap<>();
  private final boolean readsSnapshots;

  private RandomHistories(long seed) {
    random = new SplittableRandom(seed);
    readsSnapshots = seed % 2 == 0;
  }

  /// A history of at most `transactions` transactions.
  static TransactionHistory of(long seed, int transactions) {
    return new RandomHistories(seed).generate(transactions);
  }

  private TransactionHistory generate(int maxTransactions) {
    for (String key : List.of("x", "y", "z").subList(0, random.nextInt(1, 4))) {
      KeyVersion first = random.nextBoolean() ? new KeyVersion(key, "0") : KeyVersion.unborn(key);
      if (!first.isUnborn()) {
        given.add(first);
      }
      versions.put(key, new ArrayList<>(List.of(first)));
      committed.put(key, first);
    }
    List<Integer> open = new ArrayList<>();
    for (int transaction = 1;
        transaction <= random.nextInt(2, maxTransactions + 1);
        transaction++) {
      open.add(transaction);
    }
    int meanLength = random.nextInt(readsSnapshots ? 5 : 2, 7);
    while (!open.isEmpty()) {
      int transaction = open.get(random.nextInt(open.size()));
      snapshots.computeIfAbsent(transaction, _ -> new LinkedHashMap<>(committed));
      if (random.nextInt(meanLength) == 0) {
        open.removeIf(each -> each == transaction);
        statements.add(end(transaction));
      } else {
        statements.add(statement(transaction));
      }
    }
    List<KeyVersion> all = versions.values().stream().flatMap(List::stream).toList();
    Condition condition =
        new Condition(
            CONDITION,
            all.stream().filter(each -> !each.isUnborn() && random.nextBoolean()).toList());
    return new TransactionHistory(given, statements, orders(), List.of(condition));
  }

  private TransactionOperation end(int transaction) {
    if (random.nextInt(6) == 0) {
      return new Abort(transaction);
    }
    for (TransactionOperation statement : statements) {
      if (statement instanceof Write write && write.transaction() == transaction) {
        committed.put(write.version().key(), write.version());
      }
    }
    return new Commit(transaction);
  }

  private TransactionOperation statement(int transaction) {
    List<String> keys = List.copyOf(versions.keySet());
    String key = keys.get(random.nextInt(keys.size()));
    return switch (random.nextInt(5)) {
      case 0, 1 -> {
        KeyVersion version = new KeyVersion(key, Integer.toString(statements.size() + 1));
        versions.getOrDefault(key, List.of()).add(version);
        snapshots.getOrDefault(transaction, committed).put(key, version);
        yield new Write(transaction, version);
      }
      case 2, 3 -> new Read(transaction, pickVersion(transaction, key));
      default ->
          new Search(
              transaction,
              CONDITION,
              keys.stream()
                  .filter(_ -> random.nextInt(4) > 0)
                  .map(each -> pickVersion(transaction, each))
                  .toList());
    };
  }

  private KeyVersion pickVersion(int transaction, String key) {
    if (readsSnapshots && random.nextInt(12) > 0) {
      return snapshots
          .getOrDefault(transaction, committed)
          .getOrDefault(key, KeyVersion.unborn(key));
    }
    List<KeyVersion> all = versions.getOrDefault(key, List.of());
    int back = random.nextInt(3) > 0 ? 0 : random.nextInt(all.size());
    return all.get(all.size() - 1 - back);
  }

  private List<Order> orders() {
    List<Order> orders = new ArrayList<>();
    versions.forEach((key, all) -> {
      if (!readsSnapshots && random.nextInt(2) == 0) {
        List<KeyVersion> order = new ArrayList<>(all.subList(1, all.size()));
        for (int at = 1; at < order.size(); at++) {
          Collections.swap(order, at, random.nextInt(at + 1));
        }
        orders.add(new Order(key, order));
      }
    });
    return orders;
  }
}
