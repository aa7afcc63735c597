package dev.faultline.panel.simulation;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.model.AuthorDemoStrategy;
import dev.faultline.content.model.LessonBlock;
import dev.faultline.content.model.LessonText;
import dev.faultline.content.trace.FigureRunInputs;
import dev.faultline.content.trace.FigureRunSpec;
import dev.faultline.sim.Engines;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A run that needs a runner process. It holds the strategy's whole source, since a course's author
/// could make a short hash collide.
public record FigureRunRequest(AuthorDemoStrategy strategy, FigureRunInputs inputs) {

  /// The runs of a lesson's custom panels, and then those of its figures, including the figures
  /// that quizzes reveal.
  public static List<FigureRunRequest> allOf(LessonText text, CourseCatalogue catalogue) {
    List<FigureRunRequest> all = new ArrayList<>();
    for (int i = 0; i < text.blocks().size(); i++) {
      if (text.blocks().get(i) instanceof LessonBlock.SandboxPlaceholder panel
          && Engines.isCustom(panel.engine())) {
        FigureRunInputs inputs =
            panelInputs(
                panel.engine(), panel.preset(), SimulationExperiment.after(text.blocks(), i));
        catalogue
            .customExercise(panel.engine())
            .ifPresent(it -> all.add(new FigureRunRequest(it.referenceStrategy(), inputs)));
      }
    }
    for (LessonBlock.Trace trace : text.blocksOf(LessonBlock.Trace.class)) {
      for (FigureRunSpec run : trace.figure().runs()) {
        trace
            .strategyOf(run.inputs())
            .filter(_ -> !run.isExperiment())
            .ifPresent(it -> all.add(new FigureRunRequest(it, run.inputs())));
      }
    }
    return all;
  }

  static FigureRunInputs panelInputs(
      String engine, String preset, Optional<SimulationExperiment> experiment) {
    return experiment
        .map(SimulationExperiment::start)
        .orElse(new FigureRunInputs(engine, preset, Optional.empty(), List.of()));
  }
}
