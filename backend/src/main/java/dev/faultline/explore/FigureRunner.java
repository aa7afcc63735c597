package dev.faultline.explore;

import dev.faultline.content.FigureValidator;

/// Where the runs of authors' strategies come from.
public interface FigureRunner extends FigureValidator.Runs {}
