package dev.faultline.lesson;

import dev.faultline.explore.FigureRenderer;
import dev.faultline.flow.FlowViews;
import dev.faultline.race.RaceResultCache;
import org.springframework.stereotype.Component;

/// The sources of a lesson's figures that are drawn from runs.
@Component
record LessonFigureSources(FigureRenderer figures, RaceResultCache races, FlowViews flows) {}
