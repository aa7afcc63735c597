package dev.faultline.sim;

/// Labels the events of one trace for lesson figures, in the words and values of the domain.
///
/// It receives the events in order, so it can keep state. An event that it does not label is shown
/// with its [View.Row#label].
@FunctionalInterface
public interface FigureLabeler {

  /// Reports the label of `event`, and the state that it changes.
  void label(TraceEvent event, FigureLabels.Builder figure);
}
