package dev.faultline.debugger.observation;

import java.util.List;

/// A fact about a failing run, and the steps that show it, in the reader's language.
public record Observation(String title, Text text, List<Citation> steps) {
  private static final int MAX_BRIEF_CHARACTERS = 900;

  /// Whether its steps are short enough to be shown without a click.
  public boolean isBrief() {
    return steps.stream().mapToInt(it -> it.text().toString().length()).sum()
        <= MAX_BRIEF_CHARACTERS;
  }

  /// Text whose parts are alternately prose and code.
  public record Text(List<String> parts) {
    @Override
    public String toString() {
      return String.join("`", parts);
    }
  }

  /// One step of the run.
  ///
  /// @param call its index among the run's calls; -1 for an event without a call
  /// @param location its main line, as the debugger numbers lines; 0 if there is none
  /// @param place that line for readers, such as `Raft.java:12`
  public record Citation(int event, int call, String time, int location, String place, Text text) {}
}
