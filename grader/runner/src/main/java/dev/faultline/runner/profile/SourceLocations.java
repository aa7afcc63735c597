package dev.faultline.runner.profile;

import dev.faultline.runner.ClassProbes;
import dev.faultline.runner.CompiledClassFile;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Maps line probes and stack frames to locations in the strategy's source, such as `Raft.java:12`.
final class SourceLocations {

  private final Map<Integer, Line> byProbe = new HashMap<>();
  private final Set<String> classNames;

  record Line(String file, long number) {

    static final Comparator<Line> ORDER =
        Comparator.comparing(Line::file).thenComparingLong(Line::number);

    @Override
    public String toString() {
      return file + ":" + number;
    }
  }

  SourceLocations(List<CompiledClassFile> classes) {
    classNames = classes.stream().map(CompiledClassFile::name).collect(Collectors.toSet());
    for (CompiledClassFile file : classes) {
      ClassProbes probes = file.probes();
      for (int i = 0; i < probes.lines().size(); i++) {
        byProbe.put(probes.firstProbe() + i, new Line(probes.source(), probes.lines().get(i)));
      }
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
