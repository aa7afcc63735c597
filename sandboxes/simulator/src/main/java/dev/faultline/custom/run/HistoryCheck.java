package dev.faultline.custom.run;

/// A safety check that may leave work for the end of the run.
interface HistoryCheck {
  void onEvent(HistoryEvent<?> event, RunHistory history);

  /// Called after the last event, also of a truncated run.
  void onEnd(RunHistory history);
}
