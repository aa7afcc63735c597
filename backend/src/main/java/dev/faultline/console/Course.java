package dev.faultline.console;

import dev.faultline.sql.Outcome;
import dev.faultline.sql.Transcript;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// What became of one statement.
///
/// @param first at its own step
/// @param until the index of the step at which it went on, if it had to wait and did; -1 otherwise
/// @param last what then came of it
record Course(Outcome first, int until, @Nullable Outcome last) {

  /// Of all statements that were begun, by the index of their step.
  static Map<Integer, Course> of(Transcript transcript) {
    Map<Integer, Course> courses = new HashMap<>();
    for (int step = 0; step < transcript.steps().size(); step++) {
      Transcript.Entry entry = transcript.steps().get(step);
      courses.put(step, new Course(entry.outcome(), -1, null));
      for (Transcript.Released released : entry.released()) {
        int until = step;
        courses.computeIfPresent(
            released.step(), (_, course) -> new Course(course.first, until, released.outcome()));
      }
    }
    return courses;
  }

  /// Whether two databases did the same. Each has its own words for errors, and its own order of
  /// rows.
  boolean isLike(Course other) {
    return until == other.until
        && comparable(first).equals(comparable(other.first))
        && (last == null
            ? other.last == null
            : other.last != null && comparable(last).equals(comparable(other.last)));
  }

  private static Object comparable(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Table(List<String> _, List<List<String>> rows, boolean _) ->
          rows.stream().map(row -> String.join("\n", row)).sorted().toList();
      case Outcome.Failed(int code, String _, int circle) -> List.of(code, circle > 0);
      case Outcome.Blocked(List<String> by) -> new TreeSet<>(by);
      case Outcome.Done _, Outcome.Closed _, Outcome.Busy _, Outcome.Refused _, Outcome.Stopped _ ->
          outcome;
    };
  }
}
