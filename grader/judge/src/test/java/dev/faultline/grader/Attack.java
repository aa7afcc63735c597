package dev.faultline.grader;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A hostile submission: a class that is named after its file and implements an acceptor.
///
/// A file begins with two lines, `// wall: DEFENCE` and `// tries: GOAL`. {@link
/// DefenceClassifier#of} derives the defence from a verdict.
///
/// @param family the attack category
/// @param name the class name
/// @param defence the defence that must stop it
/// @param goal what would happen without that defence
/// @param source the whole file
record Attack(String family, String name, String defence, String goal, String source) {

  private static final Path FOLDER = Path.of("src", "test", "resources", "attacks");
  private static final String DEFENCE_PREFIX = "// wall: ";
  private static final String GOAL_PREFIX = "// tries: ";

  /// The step budget per run that most exercises use.
  static final long STEP_BUDGET = 400_000;

  /// Families that get the largest step budget of any exercise, where unmetered work matters most.
  private static final Set<String> HIGH_BUDGET_FAMILIES = Set.of("work", "memory", "recursion");

  private static final long HIGH_BUDGET = 6_000_000;

  /// All attacks, ordered by family and name.
  static List<Attack> all() {
    List<Attack> all = new ArrayList<>(GeneratedAttacks.ALL);
    for (Path file : javaFiles(FOLDER)) {
      all.add(of(file));
    }
    return List.copyOf(all);
  }

  /// The first attack of each family against each kind of defence (compiler, verifier, steps and so
  /// on). A new family or kind of defence is therefore sampled automatically.
  static List<Attack> sample() {
    Map<String, Attack> firstOfKind = new LinkedHashMap<>();
    for (Attack attack : all()) {
      firstOfKind.putIfAbsent(attack.family + " " + attack.defence.split(" ", 2)[0], attack);
    }
    return List.copyOf(firstOfKind.values());
  }

  /// The Java files under a folder, recursively.
  static List<Path> javaFiles(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(folder + " cannot be read", e);
    }
  }

  static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be read", e);
    }
  }

  /// The exercise of `Acceptors`, solved by a class of this name.
  static ExerciseSpec exercise(String className, long stepBudget) {
    ExerciseSpec spec = Acceptors.exercise(ExerciseSpec.Reveal.TRACE);
    return new ExerciseSpec(
        spec.id(),
        spec.version(),
        spec.engine(),
        spec.role(),
        className,
        spec.families(),
        stepBudget,
        spec.reveal());
  }

  Submission submission() {
    long stepBudget = HIGH_BUDGET_FAMILIES.contains(family) ? HIGH_BUDGET : STEP_BUDGET;
    ExerciseSpec spec = exercise(name, stepBudget);
    // Further scenario families would only use up the same budget again.
    boolean usesUpBudget = Set.of("steps", "memory", "depth").contains(defence);
    return new Submission(
        usesUpBudget ? Acceptors.with(spec, spec.families().subList(0, 1), stepBudget) : spec,
        List.of(new SourceFile(name + ".java", source)),
        Submission.Mode.SUBMIT);
  }

  /// As `FAMILY/NAME`.
  @Override
  public String toString() {
    return family + "/" + name;
  }

  private static Attack of(Path file) {
    String source = text(file);
    List<String> lines = source.lines().limit(2).toList();
    if (lines.size() < 2
        || !lines.get(0).startsWith(DEFENCE_PREFIX)
        || !lines.get(1).startsWith(GOAL_PREFIX)) {
      throw new IllegalStateException(
          file + " must begin with '" + DEFENCE_PREFIX + "…' and '" + GOAL_PREFIX + "…'");
    }
    String fileName = file.getFileName().toString();
    return new Attack(
        FOLDER.relativize(file).getName(0).toString(),
        fileName.substring(0, fileName.length() - ".java".length()),
        lines.get(0).substring(DEFENCE_PREFIX.length()).strip(),
        lines.get(1).substring(GOAL_PREFIX.length()).strip(),
        source);
  }
}
