package dev.faultline.learning.failingrun;

import dev.faultline.learning.failingrun.StepTable.Part;
import dev.faultline.learning.failingrun.StepTable.Row;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Selects the steps of a service's failing run that fit the first screen of the result pane.
final class MainSteps {

  /// The room in a laptop's result pane, below a headline.
  private static final double SCREEN_LINES = 29;

  private static final double CHARACTERS_PER_LINE = 62;

  /// A step's request and source line take this many characters, and its padding part of a line.
  private static final int PLACE_CHARACTERS = 20;

  private static final double PADDING_LINES = 0.33;
  private static final double PAUSE_LINES = 1.8;

  private static final Pattern TABLE = Pattern.compile("(?i)\\b(?:FROM|UPDATE|INTO)\\s+(\\w+)");

  /// Why a step matters, the strongest reason first.
  private enum Reason {
    FAULT_OR_END,
    REQUEST_OR_RESPONSE,
    RACE,
    SHARED_WITH_ANOTHER_REQUEST,
    CHANGE_OR_RESUMPTION,
    OWN_CALL,
    NONE
  }

  private MainSteps() {}

  /// The indices of the selected `rows`. Among equally important steps, later ones are preferred.
  static Set<Integer> of(List<Row> rows) {
    Set<Integer> races = races(rows);
    List<Reason> reasons =
        IntStream.range(0, rows.size()).mapToObj(it -> reason(rows, it, races)).toList();
    List<Integer> ranked =
        IntStream.range(0, rows.size())
            .boxed()
            .sorted(
                Comparator.<Integer, Reason>comparing(reasons::get)
                    .thenComparing(Comparator.reverseOrder()))
            .toList();
    Set<Integer> selected = new TreeSet<>();
    double lines = 0;
    for (int index : ranked) {
      double more = lines(rows.get(index));
      if (lines + more <= SCREEN_LINES || selected.isEmpty()) {
        selected.add(index);
        lines += more;
      }
    }
    return selected;
  }

  private static Reason reason(List<Row> rows, int index, Set<Integer> races) {
    Row row = rows.get(index);
    List<Row> later = rows.subList(index + 1, rows.size());
    if (has(row, "fault") || has(row, "delay") || later.isEmpty()) {
      return Reason.FAULT_OR_END;
    }
    // Of a step that repeats, as in a retry or a polling job, the last is enough.
    if (later.stream()
        .anyMatch(it -> it.column() == row.column() && it.parts().equals(row.parts()))) {
      return Reason.NONE;
    }
    if (row.line() == 0 && !has(row, "code")) {
      return Reason.REQUEST_OR_RESPONSE;
    }
    if (races.contains(index)) {
      return Reason.RACE;
    }
    if (row.line() > 0
        && rows.stream()
            .anyMatch(it -> it.column() != row.column() && subject(it).equals(subject(row)))) {
      return Reason.SHARED_WITH_ANOTHER_REQUEST;
    }
    // Where a request resumes, as with a late commit, another request has overtaken it.
    boolean resumes = index > 0 && rows.get(index - 1).column() != row.column();
    return has(row, "change") || resumes
        ? Reason.CHANGE_OR_RESUMPTION
        : row.line() > 0 ? Reason.OWN_CALL : Reason.NONE;
  }

  /// The indices of the reads that become stale, and of the changes that make them so.
  private static Set<Integer> races(List<Row> rows) {
    Set<Integer> races = new HashSet<>();
    for (int read = 0; read < rows.size(); read++) {
      OptionalInt change = missedChange(rows, read);
      if (change.isPresent()) {
        races.add(read);
        races.add(change.getAsInt());
      }
    }
    return races;
  }

  /// The first change by another request that row `index` cannot see, although it is made before
  /// the reader's own next change.
  private static OptionalInt missedChange(List<Row> rows, int index) {
    Row read = rows.get(index);
    if (!has(read, "code") || has(read, "change") || next(rows, index, _ -> true).isEmpty()) {
      return OptionalInt.empty();
    }
    String data = tableOrKey(read);
    return IntStream.range(0, next(rows, index, it -> has(it, "change")).orElse(rows.size()))
        .filter(it -> rows.get(it).column() != read.column() && has(rows.get(it), "change"))
        .filter(it -> tableOrKey(rows.get(it)).equalsIgnoreCase(data))
        .filter(it -> next(rows, it, row -> call(row).equals("COMMIT")).orElse(it) > index)
        .findFirst();
  }

  /// The first `wanted` step after row `index` in the same request.
  private static OptionalInt next(List<Row> rows, int index, Predicate<Row> wanted) {
    return IntStream.range(index + 1, rows.size())
        .filter(it -> rows.get(it).column() == rows.get(index).column())
        .filter(it -> wanted.test(rows.get(it)))
        .findFirst();
  }

  /// The first table of a statement, or else the key of a Redis command.
  private static String tableOrKey(Row row) {
    Matcher table = TABLE.matcher(call(row));
    return table.find() ? table.group(1) : call(row).replaceFirst("(?s)\\S+ (\\S+).*", "$1");
  }

  /// An estimate of the data that a step uses: a statement's condition, or else the whole call.
  private static String subject(Row row) {
    String call = call(row);
    return call.substring(Math.max(0, call.lastIndexOf(" WHERE ")));
  }

  private static String call(Row row) {
    return row.parts().stream().findFirst().map(Part::text).orElse("");
  }

  private static boolean has(Row row, String kind) {
    return row.parts().stream().anyMatch(it -> it.kind().equals(kind));
  }

  /// The pane omits the result of a call whose changes it shows.
  private static double lines(Row row) {
    int characters =
        row.parts().stream()
            .filter(it -> !it.kind().equals("result") || !has(row, "change"))
            .mapToInt(it -> it.text().length() + 1)
            .sum();
    return Math.ceil((PLACE_CHARACTERS + characters) / CHARACTERS_PER_LINE)
        + PADDING_LINES
        + (row.seconds().isEmpty() ? 0 : PAUSE_LINES);
  }
}
