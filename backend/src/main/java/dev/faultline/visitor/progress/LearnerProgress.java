package dev.faultline.visitor.progress;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.Lesson;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// One learner's progress through all steps of the course, where a step is an exercise or a puzzle.
/// What comes next is said here alone, so that a verdict, the front page and a lesson say the same.
public final class LearnerProgress {

  private final CourseCatalogue catalogue;
  private final Map<String, Touch> touched;

  /// @param touched by the ids of steps, also of some that are gone
  LearnerProgress(CourseCatalogue catalogue, Map<String, Touch> touched) {
    this.catalogue = catalogue;
    this.touched = Map.copyOf(touched);
  }

  /// That something was done about a step.
  ///
  /// @param at when that was last
  record Touch(boolean done, Instant at) {}

  Set<String> touchedSteps() {
    return touched.keySet();
  }

  boolean isDone(String step) {
    Touch touch = touched.get(step);
    return touch != null && touch.done();
  }

  boolean isBegun(String step) {
    return touched.containsKey(step) && !isDone(step);
  }

  /// The step that was worked on last, of those that still exist.
  private Optional<String> latest() {
    return touched.entrySet().stream()
        .filter(touch -> exists(touch.getKey()))
        .max(
            Comparator.comparing((Map.Entry<String, Touch> touch) -> touch.getValue().at())
                .thenComparing(Map.Entry::getKey))
        .map(Map.Entry::getKey);
  }

  private boolean exists(String step) {
    return catalogue.exercise(step).isPresent() || catalogue.puzzle(step).isPresent();
  }

  /// Where to go on: to what was worked on last, or behind it when that is done. Empty before the
  /// first step.
  Optional<NextLearningStep> next() {
    return latest().map(step -> isDone(step) ? after(step) : new NextLearningStep.Step(step));
  }

  /// What comes after `step`: the first one behind it in its lesson that is not done, or else the
  /// first lesson from there on of which something is to be done.
  public NextLearningStep after(String step) {
    String lesson = step.substring(0, step.indexOf('/'));
    return stepsOf(lesson).stream()
        .dropWhile(other -> !other.equals(step))
        .skip(1)
        .filter(other -> !isDone(other))
        .findFirst()
        .<NextLearningStep>map(NextLearningStep.Step::new)
        .orElseGet(() -> lessonAfter(lesson));
  }

  /// Lessons may lead on in a circle.
  private NextLearningStep lessonAfter(String lesson) {
    Set<String> passed = new HashSet<>(Set.of(lesson));
    Optional<Lesson> next = catalogue.after(lesson);
    while (next.isPresent() && passed.add(next.get().id())) {
      List<String> steps = next.get().steps();
      if (steps.isEmpty() || !steps.stream().allMatch(this::isDone)) {
        return new NextLearningStep.Lesson(next.get().id());
      }
      next = catalogue.after(next.get().id());
    }
    return new NextLearningStep.AllLessons();
  }

  private List<String> stepsOf(String lesson) {
    return catalogue.lesson(lesson).map(Lesson::steps).orElse(List.of());
  }
}
