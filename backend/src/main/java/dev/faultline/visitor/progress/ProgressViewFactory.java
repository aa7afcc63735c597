package dev.faultline.visitor.progress;

import dev.faultline.content.ContentNamespace;
import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.Language;
import dev.faultline.content.Lesson;
import dev.faultline.content.LessonText;
import dev.faultline.quiz.SolvedQuizTable;
import dev.faultline.web.content.ContentSnapshotHolder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/// Says how far a visitor has come.
@Component
public final class ProgressViewFactory {

  private final ContentSnapshotHolder contentHolder;
  private final ProgressTable progress;
  private final ProgressService standings;
  private final SolvedQuizTable quizzes;
  private final MessageSource messages;

  ProgressViewFactory(
      ContentSnapshotHolder contentHolder,
      ProgressTable progress,
      ProgressService standings,
      SolvedQuizTable quizzes,
      MessageSource messages) {
    this.contentHolder = contentHolder;
    this.progress = progress;
    this.standings = standings;
    this.quizzes = quizzes;
    this.messages = messages;
  }

  /// How far `visitor` has come.
  public ProgressView of(UUID visitor, Language language) {
    CourseCatalogue catalogue = contentHolder.current().catalogue();
    List<ExerciseProgress> reached = progress.of(visitor);
    LearnerProgress standing = standings.of(visitor, reached);
    Map<String, ExerciseProgress> byExercise =
        reached.stream().collect(Collectors.toMap(ExerciseProgress::exercise, Function.identity()));
    Set<String> solved = quizzes.of(visitor).keySet();
    List<Lesson> lessons =
        lessonsWith(Stream.concat(standing.touchedSteps().stream(), solved.stream()));
    return new ProgressView(
        language.code(),
        standing.next().map(next -> goOn(next, standing, catalogue, language)).orElse(null),
        lessons.stream()
            .filter(lesson -> isTouched(lesson, standing) || countSolved(lesson, solved) > 0)
            .map(lesson -> lesson(lesson, standing, solved, language))
            .toList(),
        lessons.stream()
            .flatMap(lesson -> lesson.steps().stream())
            .filter(step -> standing.isDone(step) || standing.isBegun(step))
            .map(step -> step(step, standing.isDone(step), byExercise.get(step), language))
            .toList(),
        lessons.stream()
            .flatMap(lesson -> lesson.quizIds().stream())
            .filter(solved::contains)
            .map(id -> new ProgressView.SolvedQuiz(id, say("progress.quiz", language)))
            .toList());
  }

  /// The number of solved quizzes in each lesson that has any, for the page of a visitor's work.
  public List<QuizScore> quizScores(ProgressView progress, Language language) {
    Set<String> solved =
        progress.quizzes().stream().map(ProgressView.SolvedQuiz::id).collect(Collectors.toSet());
    return lessonsWith(solved.stream()).stream()
        .filter(lesson -> countSolved(lesson, solved) > 0)
        .map(lesson -> quizScore(lesson, countSolved(lesson, solved), language))
        .toList();
  }

  /// The site's lessons, and those of each course that one of `ids` belongs to.
  private List<Lesson> lessonsWith(Stream<String> ids) {
    CourseCatalogue site = contentHolder.current().catalogue();
    Stream<CourseCatalogue> courses =
        ids.sorted()
            .flatMap(id -> ContentNamespace.of(id).stream())
            .distinct()
            .flatMap(namespace -> site.course(namespace).stream());
    return Stream.concat(Stream.of(site), courses).flatMap(it -> it.lessons().stream()).toList();
  }

  /// A visitor's result in the quizzes of one lesson.
  ///
  /// @param url of the lesson's first quiz
  public record QuizScore(String title, String url, boolean complete, String says) {}

  private QuizScore quizScore(Lesson lesson, int done, Language language) {
    LessonText text = lesson.text(language);
    int of = text.quizzes().size();
    return new QuizScore(
        say("progress.quizzes", language, text.title()),
        "/"
            + language.code()
            + "/lessons/"
            + lesson.id()
            + "#"
            + text.quizzes().getFirst().anchor(),
        done == of,
        say("progress.lesson", language, done, of));
  }

  private static int countSolved(Lesson lesson, Set<String> solved) {
    return (int) lesson.quizIds().stream().filter(solved::contains).count();
  }

  private ProgressView.GoOn goOn(
      NextLearningStep next,
      LearnerProgress standing,
      CourseCatalogue catalogue,
      Language language) {
    NextStepView view = NextStepView.of(next, catalogue, language);
    String mark = say("progress.mark", language);
    return switch (next) {
      case NextLearningStep.Step(String id) -> {
        String key = standing.isBegun(id) ? "progress.back" : "progress.next";
        String says = say(key, language, view.title());
        yield new ProgressView.GoOn(view.kind(), id, placeOf(id, language), says, mark);
      }
      case NextLearningStep.Lesson(String id) -> {
        String says = say("progress.next", language, view.title());
        yield new ProgressView.GoOn(view.kind(), id, view.url(), says, mark);
      }
      case NextLearningStep.AllLessons() ->
          new ProgressView.GoOn(
              view.kind(),
              "",
              view.url(),
              say(
                  catalogue.lessons().stream()
                          .flatMap(it -> it.steps().stream())
                          .allMatch(standing::isDone)
                      ? "progress.all"
                      : "progress.choose",
                  language),
              mark);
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
      Lesson lesson, LearnerProgress standing, Set<String> solved, Language language) {
    int of = lesson.steps().size() + lesson.quizIds().size();
    int done =
        (int) lesson.steps().stream().filter(standing::isDone).count()
            + countSolved(lesson, solved);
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
