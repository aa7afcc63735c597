package dev.faultline.check.isolation;

import dev.faultline.check.isolation.TransactionHistory.Condition;
import dev.faultline.check.isolation.TransactionHistory.Order;
import dev.faultline.check.isolation.TransactionOperation.Abort;
import dev.faultline.check.isolation.TransactionOperation.Commit;
import dev.faultline.check.isolation.TransactionOperation.Read;
import dev.faultline.check.isolation.TransactionOperation.Search;
import dev.faultline.check.isolation.TransactionOperation.Write;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads histories in the notation of the papers:
///
/// - `w1(x1)`, `r2(x1)`, `c1`, `a2`: T1 writes version 1 of x, T2 reads it, T1 commits, T2 aborts.
///   With a value as the name it is `w1(x=11)`.
/// - `r1(P: x0 y2)`: T1 searches by the condition P and sees these versions.
/// - `[x0 << x2 << x1]`: the version order of x.
/// - `[P: y2 z1]`: these versions match P. Each condition needs such a list, if only an empty one.
///
/// Versions named 0, such as `x0`, were there from the start; `z=unborn` was not there yet.
final class TransactionHistoryParser {

  private static final Pattern PART =
      Pattern.compile(
          "\\s*(?:(?<item>[wr])(?<accessor>\\d+)\\((?<version>[^\\s:()]+)\\)"
              + "|r(?<searcher>\\d+)\\((?<condition>[^:()]+):(?<seen>[^()]*)\\)"
              + "|(?<end>[ca])(?<ender>\\d+)"
              + "|\\[(?<name>[^:\\]]+):(?<matching>[^\\]]*)]"
              + "|\\[(?<order>[^\\s\\]][^\\]]*)])\\s*");
  private static final Pattern VERSION =
      Pattern.compile("([^\\s=]+)=([^\\s=]+)|([^\\s=]*[^\\s=\\d])(\\d+)");
  private static final String INITIAL = "0";

  private final Set<KeyVersion> given = new LinkedHashSet<>();
  private final List<TransactionOperation> statements = new ArrayList<>();
  private final List<Order> orders = new ArrayList<>();
  private final List<Condition> conditions = new ArrayList<>();

  private TransactionHistoryParser() {}

  /// Parses `text`.
  static TransactionHistory read(String text) {
    TransactionHistoryParser parser = new TransactionHistoryParser();
    Matcher parts = PART.matcher(text);
    int at = 0;
    while (at < text.length()) {
      if (!parts.find(at) || parts.start() != at) {
        throw new IllegalArgumentException(
            "'%s' is not a part of a history: write w1(x1), r1(x1), r1(P: x1), c1, a1, [x1 << x2] or [P: x1]"
                .formatted(text.substring(at)));
      }
      parser.parsePart(parts.toMatchResult());
      at = parts.end();
    }
    return new TransactionHistory(
        List.copyOf(parser.given), parser.statements, parser.orders, parser.conditions);
  }

  private void parsePart(MatchResult part) {
    if (part.group("item") != null) {
      int transaction = Integer.parseInt(part.group("accessor"));
      KeyVersion version = version(part.group("version"));
      statements.add(
          part.group("item").equals("w")
              ? new Write(transaction, version)
              : new Read(transaction, version));
    } else if (part.group("condition") != null) {
      int transaction = Integer.parseInt(part.group("searcher"));
      String condition = part.group("condition").strip();
      statements.add(new Search(transaction, condition, versions(part.group("seen"))));
    } else if (part.group("end") != null) {
      int transaction = Integer.parseInt(part.group("ender"));
      statements.add(
          part.group("end").equals("c") ? new Commit(transaction) : new Abort(transaction));
    } else if (part.group("name") != null) {
      conditions.add(new Condition(part.group("name").strip(), versions(part.group("matching"))));
    } else {
      List<KeyVersion> order = versions(part.group("order").replace("<<", " "));
      orders.add(new Order(order.getFirst().key(), order));
    }
  }

  private List<KeyVersion> versions(String text) {
    return Stream.of(text.strip().split("\\s+"))
        .filter(word -> !word.isEmpty())
        .map(this::version)
        .toList();
  }

  private KeyVersion version(String text) {
    Matcher parts = VERSION.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "'%s' is not a version: write its key and its name, as in x1 or x=11".formatted(text));
    }
    KeyVersion version =
        parts.group(1) != null
            ? new KeyVersion(parts.group(1), parts.group(2))
            : new KeyVersion(parts.group(3), parts.group(4));
    if (version.name().equals(INITIAL)) {
      given.add(version);
    }
    return version;
  }
}
