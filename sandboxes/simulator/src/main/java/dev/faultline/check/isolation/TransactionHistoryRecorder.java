package dev.faultline.check.isolation;

import dev.faultline.check.isolation.TransactionHistory.Condition;
import dev.faultline.check.isolation.TransactionOperation.Abort;
import dev.faultline.check.isolation.TransactionOperation.Commit;
import dev.faultline.check.isolation.TransactionOperation.Read;
import dev.faultline.check.isolation.TransactionOperation.Search;
import dev.faultline.check.isolation.TransactionOperation.Write;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/// Builds a history from a database's responses to a script, statement by statement. Each value of
/// a key must be written once, so that a read identifies its writer. Record a blocked statement at
/// the point where it resumed.
public final class TransactionHistoryRecorder {

  private final List<KeyVersion> initialVersions = new ArrayList<>();
  private final List<TransactionOperation> statements = new ArrayList<>();
  private final Set<KeyVersion> deleted = new LinkedHashSet<>();
  private final Map<String, BiPredicate<String, String>> conditions = new LinkedHashMap<>();

  /// A row that was there before the script.
  public TransactionHistoryRecorder addInitial(String key, String value) {
    initialVersions.add(new KeyVersion(key, value));
    return this;
  }

  /// Defines a search predicate.
  ///
  /// @param name such as `value < 10`
  /// @param matches whether a row with this key and value is found
  public TransactionHistoryRecorder condition(String name, BiPredicate<String, String> matches) {
    conditions.put(name, matches);
    return this;
  }

  /// An insert or an update.
  public TransactionHistoryRecorder write(int transaction, String key, String value) {
    return add(new Write(transaction, new KeyVersion(key, value)));
  }

  public TransactionHistoryRecorder delete(int transaction, String key) {
    KeyVersion tombstone = new KeyVersion(key, "deleted" + (deleted.size() + 1));
    deleted.add(tombstone);
    return add(new Write(transaction, tombstone));
  }

  /// A read of a row known to exist. Record the lookup of a possibly absent row as a search.
  public TransactionHistoryRecorder read(int transaction, String key, String value) {
    return add(new Read(transaction, new KeyVersion(key, value)));
  }

  /// A search that fetches the rows that it finds: it makes one statement, and one more for each of
  /// them.
  public TransactionHistoryRecorder search(int transaction, String condition, KeyVersion... found) {
    add(new Search(transaction, condition, List.of(found)));
    for (KeyVersion row : found) {
      add(new Read(transaction, row));
    }
    return this;
  }

  public TransactionHistoryRecorder commit(int transaction) {
    return add(new Commit(transaction));
  }

  public TransactionHistoryRecorder abort(int transaction) {
    return add(new Abort(transaction));
  }

  /// How many statements there are so far: the index of the next one.
  public int size() {
    return statements.size();
  }

  /// The history so far. For rows that a search did not return, the version it saw is inferred if
  /// the result is unambiguous, and omitted otherwise.
  public TransactionHistory history() {
    Set<KeyVersion> versions = new LinkedHashSet<>(initialVersions);
    for (TransactionOperation statement : statements) {
      if (statement instanceof Write write) {
        versions.add(write.version());
      }
    }
    List<Condition> matching = new ArrayList<>();
    conditions.forEach((name, _) ->
        matching.add(
            new Condition(
                name, versions.stream().filter(version -> matches(name, version)).toList())));
    return new TransactionHistory(
        initialVersions,
        PredicateReadVersionResolver.resolve(initialVersions, statements, versions, this::matches),
        List.of(),
        matching);
  }

  private boolean matches(String condition, KeyVersion version) {
    BiPredicate<String, String> matches = conditions.get(condition);
    if (matches == null) {
      throw new IllegalArgumentException(
          "condition '%s' is unknown: say first what it matches".formatted(condition));
    }
    return !version.isUnborn()
        && !deleted.contains(version)
        && matches.test(version.key(), version.name());
  }

  private TransactionHistoryRecorder add(TransactionOperation statement) {
    statements.add(statement);
    return this;
  }
}
