package dev.faultline.progress;

import dev.faultline.content.Catalogue;
import dev.faultline.content.Language;
import dev.faultline.content.Lesson;
import dev.faultline.shelf.ContentHolder;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/// Says how far a visitor has come.
@Component
public final class ProgressViews {

  private final ContentHolder contentHolder;
  private final ProgressTable progress;
  private final ProgressService standings;
  private final MessageSource messages;

  ProgressViews(
      ContentHolder contentHolder,
      ProgressTable progress,
      ProgressService standings,
      MessageSource messages) {
    this.contentHolder = contentHolder;
    this.progress = progress;
    this.standings = standings;
    this.messages = messages;
  }

  /// How far `visitor` has come.
  public ProgressView of(UUID visitor, Language language) {
    Catalogue catalogue = contentHolder.current().catalogue();
    List<ExerciseProgress> reached = progress.of(visitor);
    LearnerProgress standing = standings.of(visitor, reached);
    Map<String, ExerciseProgress> byExercise =
        reached.stream().collect(Collectors.toMap(ExerciseProgress::exercise, Function.identity()));
    return new ProgressView(
        language.code(),
        standing.next().map(next -> goOn(next, standing, catalogue, language)).orElse(null),
        catalogue.lessons().stream()
            .filter(lesson -> isTouched(lesson, standing))
            .map(lesson -> lesson(lesson, standing, language))
            .toList(),
        catalogue.lessons().stream()
            .flatMap(lesson -> lesson.steps().stream())
            .filter(step -> standing.isDone(step) || standing.isBegun(step))
            .map(step -> step(step, standing.isDone(step), byExercise.get(step), language))
            .toList());
  }

  private ProgressView.GoOn goOn(
      NextStep next, LearnerProgress standing, Catalogue catalogue, Language language) {
    NextStepView view = NextStepView.of(next, catalogue, language);
    String mark = say("progress.mark", language);
    return switch (next) {
      case NextStep.Step(String id) -> {
        String key = standing.isBegun(id) ? "progress.back" : "progress.next";
        String says = say(key, language, view.title());
        yield new ProgressView.GoOn(view.kind(), id, placeOf(id, language), says, mark);
      }
      case NextStep.Lesson(String id) -> {
        String says = say("progress.next", language, view.title());
        yield new ProgressView.GoOn(view.kind(), id, view.url(), says, mark);
      }
      case NextStep.AllLessons() ->
          new ProgressView.GoOn(view.kind(), "", view.url(), say("progress.all", language), mark);
    };
  }

  /// Where a step stands in its lesson.
  public static String placeOf(String step, Language language) {
    String lesson = step.substring(0, step.indexOf('/'));
    return "/" + language.code() + "/lessons/" + lesson + "#exercise-" + step.replace('/', '-');
  }

  private static boolean isTouched(Lesson lesson, LearnerProgress standing) {
    return lesson.steps().stream()
        .anyMatch(step -> standing.isDone(step) || standing.isBegun(step));
  }

  private ProgressView.LessonView lesson(
      Lesson lesson, LearnerProgress standing, Language language) {
    int of = lesson.steps().size();
    int done = (int) lesson.steps().stream().filter(standing::isDone).count();
    String key = done == of ? "progress.lesson.done" : "progress.lesson";
    return new ProgressView.LessonView(lesson.id(), done, of, say(key, language, done, of));
  }

  private ProgressView.StepView step(
      String id, boolean done, @Nullable ExerciseProgress reached, Language language) {
    if (reached == null) {
      String key = done ? "progress.solved" : "progress.begun";
      return new ProgressView.StepView(
          id, done ? "done" : "begun", null, List.of(), say(key, language));
    }
    String key = done ? "progress.passed" : "progress.score";
    return new ProgressView.StepView(
        id,
        done ? "done" : "begun",
        reached.score(),
        reached.families(),
        say(reached.score() == 0 && !done ? "progress.begun" : key, language, reached.score()));
  }

  private String say(String key, Language language, Object... arguments) {
    return messages.getMessage(key, arguments, language.locale());
  }
}
