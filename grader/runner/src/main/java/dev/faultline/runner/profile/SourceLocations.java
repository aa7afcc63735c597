package dev.faultline.runner.profile;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Maps line probes and stack frames to locations in the strategy's source, such as `Raft.java:12`.
public final class SourceLocations {

  private final Map<Integer, Line> byProbe = new HashMap<>();
  private final Set<String> classNames = new HashSet<>();

  record Line(String file, long number) {

    static final Comparator<Line> ORDER =
        Comparator.comparing(Line::file).thenComparingLong(Line::number);

    @Override
    public String toString() {
      return file + ":" + number;
    }
  }

  /// Adds a class of `file`, whose `lines` have consecutive probes.
  public void add(String className, String file, int firstProbe, List<Long> lines) {
    classNames.add(className);
    for (int i = 0; i < lines.size(); i++) {
      byProbe.put(firstProbe + i, new Line(file, lines.get(i)));
    }
  }

  Map<Integer, Line> byProbe() {
    return byProbe;
  }

  /// The strategy's frames on the current stack, innermost first.
  List<Line> stack() {
    return Stream.of(new Throwable().getStackTrace())
        .filter(it -> it.getLineNumber() > 0 && classNames.contains(it.getClassName()))
        .map(it -> new Line(String.valueOf(it.getFileName()), it.getLineNumber()))
        .toList();
  }
}
