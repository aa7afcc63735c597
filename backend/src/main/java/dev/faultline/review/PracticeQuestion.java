package dev.faultline.review;

import dev.faultline.content.model.Language;
import dev.faultline.content.model.Lesson;
import dev.faultline.content.model.LessonBlock;
import dev.faultline.content.model.LessonHeading;
import dev.faultline.content.model.LessonText;
import dev.faultline.content.model.Quiz;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.web.util.HtmlUtils;

/// A question that the daily review can ask, in one language. It comes from a lesson's quiz, an
/// experiment's prediction, or the lesson's review questions.
///
/// @param id that of its quiz or experiment
/// @param section the section that teaches the answer; empty before the first heading
record PracticeQuestion(
    String id, Origin origin, Quiz quiz, String lessonTitle, Optional<LessonHeading> section) {

  private static final Pattern TAG = Pattern.compile("<[^>]*>");

  /// Words that point at something else on the lesson's page.
  private static final Pattern PAGE_REFERENCE =
      Pattern.compile(
          "(?i)\\b(the|this) (panel|figure|diagram)\\b|\\bthis table\\b|\\b(as|the \\w+|the \\w+ \\w+) (above|below)\\b(?! (\\S*\\d|(the|an?|its|which)\\b))"
              + "|[上下]图|图中|面板|上表|这张表|上面的");

  enum Origin {
    QUIZ,
    /// The prediction of an experiment, or a quiz that reveals a run.
    PREDICTION,
    /// A transfer question, which applies a lesson's idea to a new situation. Only the review asks
    /// it, without naming its lesson.
    TRANSFER
  }

  /// All questions of `lesson`.
  static List<PracticeQuestion> allOf(Lesson lesson, Language language) {
    LessonText text = lesson.text(language);
    List<PracticeQuestion> all = new ArrayList<>();
    Optional<LessonHeading> section = Optional.empty();
    for (LessonBlock block : text.blocks()) {
      if (block instanceof LessonBlock.Prose(String html)) {
        Optional<LessonHeading> heading = lastHeadingIn(html, text);
        section = heading.isPresent() ? heading : section;
      } else if (block instanceof LessonBlock.QuizPlaceholder(Quiz quiz)) {
        Origin origin = quiz.run().isPresent() ? Origin.PREDICTION : Origin.QUIZ;
        all.add(new PracticeQuestion(quiz.id(), origin, quiz, text.title(), section));
      } else if (block instanceof LessonBlock.Experiments(var experiments)) {
        for (var it : experiments) {
          all.add(
              new PracticeQuestion(
                  it.id(), Origin.PREDICTION, it.question(), text.title(), section));
        }
      }
    }
    for (var it : text.reviewQuestions()) {
      all.add(
          new PracticeQuestion(
              it.quiz().id(), Origin.TRANSFER, it.quiz(), text.title(), Optional.of(it.section())));
    }
    return all;
  }

  String lessonId() {
    return quiz.lessonId();
  }

  boolean isTransfer() {
    return origin == Origin.TRANSFER;
  }

  /// The question without markup.
  String plainText() {
    return HtmlUtils.htmlUnescape(TAG.matcher(quiz.questionHtml()).replaceAll("")).strip();
  }

  /// Whether it mentions a figure, a panel or the text around it. This recognises only the usual
  /// wordings.
  boolean needsItsPage() {
    return !isTransfer() && PAGE_REFERENCE.matcher(plainText()).find();
  }

  private static Optional<LessonHeading> lastHeadingIn(String html, LessonText text) {
    return text.headings().reversed().stream()
        .filter(it -> html.contains("<h" + it.level() + " id=\"" + it.id() + "\""))
        .findFirst();
  }
}
