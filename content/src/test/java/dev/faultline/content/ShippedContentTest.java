package dev.faultline.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.trace.FigureRunSpec;
import dev.faultline.sql.H2IsolationLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// The lessons that stand in this repository.
class ShippedContentTest {

  @Test
  void shippedContentIsWithoutAProblem() {
    CourseCatalogue catalogue = ShippedContent.catalogue();

    assertThat(catalogue.lessons()).isNotEmpty();
    assertThat(catalogue.exercise("paxos/acceptor")).isPresent();
  }

  @Test
  void whoFollowsTheWayOnComesThroughEveryLesson() {
    CourseCatalogue catalogue = ShippedContent.catalogue();
    List<String> way = new ArrayList<>();
    Optional<Lesson> at = Optional.of(catalogue.lessons().getFirst());
    while (at.isPresent() && !way.contains(at.get().id())) {
      way.add(at.get().id());
      at = catalogue.after(at.get().id());
    }

    assertThat(way).hasSameSizeAs(catalogue.lessons());
  }

  @Test
  void whatHasAPageOfItsOwnLeadsBackToItsPlace() {
    CourseCatalogue catalogue = ShippedContent.catalogue();
    for (Language language : Language.values()) {
      LessonBacklinks ways = new LessonBacklinks(catalogue, language);
      for (Lesson lesson : catalogue.lessons()) {
        for (LessonBlock block : lesson.text(language).blocks()) {
          String place =
              "/" + language.code() + "/lessons/" + lesson.id() + "#" + LessonBacklinks.idOf(block);
          assertThat(back(ways, block)).allMatch(way -> way.url().equals(place));
        }
      }
    }
  }

  private static List<LessonBacklinks.Way> back(LessonBacklinks ways, LessonBlock block) {
    return switch (block) {
      case LessonBlock.ExercisePlace(String id) -> ways.fromExercise(id);
      case LessonBlock.SandboxPlace(String engine, String preset) -> ways.fromPanel(engine, preset);
      case LessonBlock.RacePlace place -> ways.fromRace(place);
      case LessonBlock.EpidemicPlace place -> ways.fromEpidemic(place.opening().setup());
      case LessonBlock.ProtocolsPlace() -> ways.fromProtocols();
      case LessonBlock.ExhibitPlace place -> ways.fromExhibit(place.exhibit());
      case LessonBlock.LivePlace(String topic) -> ways.fromLive(topic);
      case LessonBlock.SqlPlace(String preset, List<H2IsolationLevel> _) -> ways.fromSql(preset);
      case LessonBlock.Trace _,
          LessonBlock.Still _,
          LessonBlock.Figure _,
          LessonBlock.Prose _,
          LessonBlock.QuizPlace _ ->
          List.of();
    };
  }

  @Test
  void pagesHoldNothingThatRuns() {
    for (Lesson lesson : ShippedContent.catalogue().lessons()) {
      for (Language language : Language.values()) {
        for (LessonBlock block : lesson.text(language).blocks()) {
          assertThat(onThePage(block).toLowerCase(Locale.ROOT))
              .doesNotContain("<script", "style=", "onclick=", "onload=", "javascript:", "**");
        }
      }
    }
  }

  /// What of `block` is shown; sources of strategies are not.
  private static String onThePage(LessonBlock block) {
    if (block instanceof LessonBlock.Trace trace) {
      String labels =
          trace.figure().shots().stream()
              .map(FigureRunSpec::labelHtml)
              .collect(Collectors.joining(" "));
      String sentences =
          trace.figure().shots().stream()
              .flatMap(shot -> shot.storyboard().steps().stream())
              .map(step -> step.sentenceHtml())
              .collect(Collectors.joining(" "));
      return trace.figure().captionHtml() + " " + labels + " " + sentences;
    }
    if (block instanceof LessonBlock.QuizPlace(Quiz quiz)) {
      String run = quiz.run().map(ShippedContentTest::onThePage).orElse("");
      return quiz.questionHtml() + " " + quiz.options() + " " + run;
    }
    return block.toString();
  }
}
