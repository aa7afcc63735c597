package dev.faultline.lesson;

import dev.faultline.panel.flow.TrafficPanelViewFactory;
import dev.faultline.panel.race.PolicyComparisonResultCache;
import dev.faultline.panel.simulation.FigureRenderer;
import dev.faultline.panel.simulation.FigureRunRequest;
import java.util.List;
import org.springframework.stereotype.Component;

/// The sources of a lesson's figures that are drawn from runs.
@Component
record LessonFigureSources(
    FigureRenderer figures,
    PolicyComparisonResultCache comparisons,
    TrafficPanelViewFactory flows) {

  /// See [FigureRenderer#forPage].
  LessonFigureSources forPage(List<FigureRunRequest> runs) {
    return new LessonFigureSources(figures.forPage(runs), comparisons, flows);
  }
}
