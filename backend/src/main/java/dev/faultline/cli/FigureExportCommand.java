package dev.faultline.cli;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.custom.OnDemandSpecDescriber;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.Lesson;
import dev.faultline.content.model.LessonBlock;
import dev.faultline.content.model.LessonText;
import dev.faultline.content.validation.FigureValidator.NoRunException;
import dev.faultline.grader.Judge;
import dev.faultline.grader.JudgeOptions;
import dev.faultline.panel.cache.DiskCache;
import dev.faultline.panel.race.PolicyComparisonResultCache;
import dev.faultline.panel.simulation.AuthorStrategyRunner;
import dev.faultline.panel.simulation.FigureRunRequest;
import java.nio.file.Path;
import java.util.Optional;

/// `export-figures`: fills the disk cache that this installation ships, with exactly the entries
/// that the built-in lessons need. Only the launcher runs it, in a package that it is building.
final class FigureExportCommand {

  private FigureExportCommand() {}

  static int run(CommandOutput console) throws UsageException {
    Optional<CourseCatalogue> catalogue =
        CommandContentLoader.load(CommandContentLoader.folders(Optional.empty()), console);
    if (catalogue.isEmpty()) {
      return ExitCode.FAILED;
    }
    Path home = InstallationPaths.folder();
    DiskCache cache =
        new DiskCache(Optional.of(home.resolve(DiskCache.FOLDER)), DiskCache.userFolder());
    JudgeOptions options =
        JudgeOptions.oneAtATime().withCompileLimit(OnDemandSpecDescriber.COMPILE_LIMIT);
    try (Judge judge = Judge.start(options)) {
      AuthorStrategyRunner runner = new AuthorStrategyRunner(judge::open, cache);
      for (Lesson lesson : catalogue.get().lessons()) {
        // Both languages show the same runs.
        LessonText text = lesson.text(Language.EN);
        for (FigureRunRequest run : FigureRunRequest.allOf(text, catalogue.get())) {
          if (runner.stored(run.strategy(), run.inputs()).isEmpty()) {
            runner.run(run.strategy(), run.inputs());
          }
        }
        for (var comparison : text.blocksOf(LessonBlock.CacheComparisonPlaceholder.class)) {
          PolicyComparisonResultCache.store(comparison.trace(), home.resolve("traces"), cache);
        }
      }
      return ExitCode.OK;
    } catch (NoRunException e) {
      console.report("a figure's run failed: " + e.getMessage());
      return ExitCode.FAILED;
    }
  }
}
