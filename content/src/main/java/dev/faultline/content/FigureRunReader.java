package dev.faultline.content;

import dev.faultline.content.markdown.JavaHighlighter;
import dev.faultline.content.markdown.MarkdownBlock;
import dev.faultline.content.trace.FigureRunChecker;
import dev.faultline.content.trace.FigureRunInputs;
import dev.faultline.content.trace.FigureRunSpec;
import dev.faultline.content.trace.TraceDirectiveParser;
import dev.faultline.content.trace.TraceFigure;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.SourceFile;
import dev.faultline.sim.Engines;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Reads the figures of one lesson that are drawn from runs, and the strategies in its folder
/// `runs`. What runs with the engine's plain strategy is held against its lines here and now; what
/// needs a process of its own, by the gate.
final class FigureRunReader {

  static final String FOLDER = "runs";

  /// What a run may use: more than any that fits a figure.
  private static final long STEP_BUDGET = 200_000;

  private static final String JAVA = ".java";

  private final LinkResolver links;
  private final FileProblemCollector problems;

  /// @param links the surroundings of the lesson's text
  FigureRunReader(LinkResolver links) {
    this.links = links;
    this.problems = links.problems();
  }

  /// The block that `script` says; empty, with problems, where it cannot be read.
  Optional<LessonBlock.Trace> read(MarkdownBlock.Script script) {
    links.findings().budget().addFigure(problems);
    return TraceDirectiveParser.read(script, names(links.lesson(), problems), links)
        .map(figure -> {
          check(figure);
          return new LessonBlock.Trace(figure, strategies(figure));
        });
  }

  /// Names of the strategies that lie beside `lesson`.
  static Set<String> names(LinkTargets.LessonFolder lesson, FileProblemCollector problems) {
    Set<String> names = new TreeSet<>();
    String folder = lesson.path() + "/" + FOLDER;
    for (String name : FolderListing.names(lesson.root(), folder, problems.all())) {
      if (name.matches("[A-Z][A-Za-z0-9]*\\.java")) {
        names.add(name.substring(0, name.length() - JAVA.length()));
      } else {
        problems.in(folder + "/" + name).at(1, "lesson.run.name");
      }
    }
    return names;
  }

  private void check(TraceFigure figure) {
    figure.shots().stream()
        .filter(shot -> shot.making().strategy().isEmpty())
        .flatMap(shot -> FigureRunChecker.of(shot, shot.making().playPlain()).stream())
        .forEach(wrong -> problems.at(wrong.line(), wrong.mistake()));
  }

  private Map<String, AuthorDemoStrategy> strategies(TraceFigure figure) {
    Map<String, AuthorDemoStrategy> strategies = new LinkedHashMap<>();
    for (FigureRunSpec shot : figure.shots()) {
      FigureRunInputs making = shot.making();
      making
          .strategy()
          .flatMap(name -> strategy(name, making))
          .ifPresent(strategy -> strategies.put(strategy.spec().className(), strategy));
    }
    return strategies;
  }

  private Optional<AuthorDemoStrategy> strategy(String name, FigureRunInputs making) {
    FileProblemCollector java =
        problems.in(links.lesson().path() + "/" + FOLDER + "/" + name + JAVA);
    return ContentFileText.read(links.lesson().root().resolve(java.file()), java)
        .map(source -> {
          links.findings().budget().addStrategy(source.text(), problems);
          if (JavaHighlighter.hasPackage(source.text())) {
            java.at(1, "strategy.package");
          }
          if (!JavaHighlighter.declares(source.text(), name)) {
            java.at(1, "strategy.class.run", name);
          }
          return strategy(name, making, source.text());
        });
  }

  private AuthorDemoStrategy strategy(String name, FigureRunInputs making, String source) {
    ExerciseSpec spec =
        new ExerciseSpec(
            links.lesson().id() + "/" + name,
            "",
            making.engine(),
            making.world().role(),
            name,
            List.of(),
            STEP_BUDGET,
            ExerciseSpec.Reveal.TRACE);
    SourceFile file = new SourceFile(name + JAVA, source);
    String print = new AuthorDemoStrategy(spec, file).print();
    int engineVersion = Engines.named(making.engine()).version();
    return new AuthorDemoStrategy(ExerciseVersionHash.versioned(spec, engineVersion, print), file);
  }
}
