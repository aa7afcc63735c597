package dev.faultline.check.isolation;

import dev.faultline.check.isolation.TransactionOperation.Abort;
import dev.faultline.check.isolation.TransactionOperation.Commit;
import dev.faultline.check.isolation.TransactionOperation.Read;
import dev.faultline.check.isolation.TransactionOperation.Search;
import dev.faultline.check.isolation.TransactionOperation.Write;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/// Infers which non-matching version a predicate read saw of each row that it did not return.
/// Adjacent non-matching versions are equivalent, so the last is used; if a matching version
/// separates them, none is inferred. Uncommitted versions are considered only if nothing else
/// explains the result.
final class PredicateReadVersionResolver {

  private final BiPredicate<String, KeyVersion> matches;
  private final Map<String, List<Row>> rows = new LinkedHashMap<>();
  private final Set<Integer> committed = new LinkedHashSet<>();

  private PredicateReadVersionResolver(BiPredicate<String, KeyVersion> matches) {
    this.matches = matches;
  }

  /// Returns `statements` with the inferred versions added to each search.
  ///
  /// @param versions every version in the history
  /// @param matches whether a version satisfies a condition
  static List<TransactionOperation> resolve(
      List<KeyVersion> given,
      List<TransactionOperation> statements,
      Collection<KeyVersion> versions,
      BiPredicate<String, KeyVersion> matches) {
    PredicateReadVersionResolver resolver = new PredicateReadVersionResolver(matches);
    given.forEach(version -> resolver.start(version.key(), version));
    versions.forEach(version -> resolver.start(version.key(), KeyVersion.unborn(version.key())));
    return statements.stream().map(resolver::visit).toList();
  }

  private void start(String key, KeyVersion version) {
    rows.computeIfAbsent(key, _ -> new ArrayList<>(List.of(new Row(version, 0, true))));
  }

  private TransactionOperation visit(TransactionOperation statement) {
    int transaction = statement.transaction();
    switch (statement) {
      case Write write -> {
        List<Row> all = rows.getOrDefault(write.version().key(), new ArrayList<>());
        all.removeIf(row -> row.isBy(transaction));
        all.add(new Row(write.version(), transaction, false));
      }
      case Search search -> {
        return new Search(transaction, search.condition(), seen(search));
      }
      case Commit _ -> committed.add(transaction);
      case Abort _ -> rows.values().forEach(all -> all.removeIf(row -> row.isBy(transaction)));
      case Read _ -> {}
    }
    return statement;
  }

  private List<KeyVersion> seen(Search search) {
    List<KeyVersion> seen = new ArrayList<>(search.seen());
    List<String> found = seen.stream().map(KeyVersion::key).toList();
    rows.forEach((key, all) -> {
      if (!found.contains(key)) {
        seen.addAll(inferVersion(search, all));
      }
    });
    return seen;
  }

  private List<KeyVersion> inferVersion(Search search, List<Row> all) {
    List<Row> own = all.stream().filter(row -> row.isBy(search.transaction())).toList();
    List<Row> committedRows =
        all.stream().filter(row -> row.given() || committed.contains(row.transaction())).toList();
    for (List<Row> choice : List.of(own, committedRows, all)) {
      List<KeyVersion> last = new ArrayList<>();
      boolean adjacent = false;
      for (Row row : choice) {
        boolean missing = !matches.test(search.condition(), row.version());
        if (missing && adjacent) {
          last.removeLast();
        }
        if (missing) {
          last.add(row.version());
        }
        adjacent = missing;
      }
      if (!last.isEmpty()) {
        return last.size() == 1 ? last : List.of();
      }
    }
    throw new IllegalArgumentException(
        "%s and did not find %s, though it matched all along: check what was recorded"
            .formatted(search.describe(), all.getFirst().version().key()));
  }

  /// A version and its writer.
  private record Row(KeyVersion version, int transaction, boolean given) {

    boolean isBy(int other) {
      return !given && transaction == other;
    }
  }
}
