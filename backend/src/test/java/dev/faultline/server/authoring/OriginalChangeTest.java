package dev.faultline.server.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.WithServer;
import dev.faultline.teaching.authoring.edit.LessonOrigin;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A copy follows its original across an upgrade. The upgrade is staged by making the copy older.
@Tag("integration")
class OriginalChangeTest extends WithServer {

  private static final String RIGHT = "重试本身没有错";
  private static final String WRONG = "重试永远是错的";
  private static final String NOTICE = "改编前的版本可能有更正";
  private static final String LIVE = "Learners already get this change";
  private static final String REVIEW = "/original?lesson=my-hello-fault";

  private final CopiedLesson copy = CopiedLesson.in(server, "paxos/acceptor");
  private final TestAuthor author = copy.author();

  @Test
  void editedCopyOfTheCurrentOriginalHasNothingToReview() {
    author.edit(CopiedLesson.TEXT, it -> it.replace("一杯拿铁。页面", "一杯豆浆。页面"));
    copy.publish();

    assertThat(author.browser().body(author.base())).doesNotContain(REVIEW);
    assertThat(copy.page()).doesNotContain(NOTICE);
  }

  @Test
  void correctionReachesLearnersAndIsShownToStaff() {
    copy.copiedWhen(CopiedLesson.TEXT, it -> it.replace(RIGHT, WRONG));
    copy.copiedWhen(
        CopiedLesson.TASK, it -> it.replace("title:\n  zh: 一台咖啡机", "title:\n  zh: 一台咖非机"));
    author.edit(CopiedLesson.TEXT, it -> it.replace("一杯拿铁。页面", "一杯豆浆。页面"));
    copy.publish();

    assertThat(copy.page()).contains(RIGHT, "一杯豆浆").doesNotContain(WRONG, "咖非机", NOTICE);
    assertThat(author.browser().body(author.base())).contains("The original has changed", REVIEW);
    assertThat(review()).contains("<mark>永远是错的</mark>", "<mark>本身没有错</mark>", LIVE);
    assertThat(coursePage()).doesNotContain(REVIEW);

    assertThat(takeOver()).isEqualTo(303);

    assertThat(author.text(CopiedLesson.TEXT)).contains(RIGHT, "一杯豆浆");
    assertThat(author.browser().body(author.base())).doesNotContain(REVIEW);
  }

  @Test
  void changedExerciseWaitsForTheInstructor() {
    copy.copiedWhen(
        CopiedLesson.TASK, it -> it.replace("title:\n  zh: 一台咖啡机", "title:\n  zh: 一台咖非机"));
    author.edit(CopiedLesson.TASK, it -> it.replace("只需在", "回忆第 2 周课上的例子。只需在"));
    copy.publish();
    assertThat(copy.page()).contains("咖非机", NOTICE);
    assertThat(coursePage()).containsSubsequence("Needs attention", REVIEW);

    takeOver();
    copy.publish();

    assertThat(copy.page()).contains("回忆第 2 周").doesNotContain("咖非机", NOTICE);
  }

  @ParameterizedTest
  @CsvSource({"mine, 我们认为", "original, 重试本身没有错"})
  void instructorDecidesAConflict(String choice, String result) {
    copy.copiedWhen(CopiedLesson.TEXT, it -> it.replace(RIGHT, WRONG));
    author.edit(CopiedLesson.TEXT, it -> it.replace(WRONG, "我们认为" + WRONG));
    copy.publish();
    assertThat(copy.page()).contains("我们认为", NOTICE);

    takeOver(found("name=\"(change-[0-9-]+)\""), choice);
    copy.publish();

    assertThat(copy.page()).contains(result).doesNotContain(NOTICE);
  }

  @Test
  void changeThatWouldBreakTheCopyIsNotFollowed() {
    copy.copiedWhen(CopiedLesson.TEXT, it -> it.replace(":::quiz three-failures", ":::quiz old"));
    author.edit(
        CopiedLesson.TEXT,
        it -> it + "\n:::quiz three-failures\n我们的问题？\n\n- [x] 对\n  > 对。\n- [ ] 错\n  > 错。\n:::\n");
    copy.publish();

    assertThat(copy.page()).contains("quiz-old", "我们的问题", NOTICE);
    assertThat(review()).contains("the merged lesson has an error").doesNotContain(LIVE);
  }

  @Test
  void pageFromBeforeAnEditIsRefused() {
    copy.copiedWhen(CopiedLesson.TEXT, it -> it.replace(RIGHT, WRONG));
    String shown = found("name=\"shown\" value=\"(\\w+)\"");
    author.edit(CopiedLesson.TEXT, it -> it.replace(WRONG, "我们认为"));

    assertThat(author.post("/original", "lesson", "my-hello-fault", "shown", shown)).isEqualTo(409);
  }

  @Test
  void copyWithoutARecordChangesOnlyWhenTheInstructorChooses() {
    copy.forgetOrigin();
    author.edit(CopiedLesson.TEXT, it -> it.replace(RIGHT, WRONG));
    copy.publish();
    assertThat(copy.page()).contains(WRONG, NOTICE);

    takeOver("all", "original");
    copy.publish();

    assertThat(copy.page()).contains(RIGHT).doesNotContain(NOTICE);
    assertThat(LessonOrigin.pathIn(CopiedLesson.COPY, author.draft())).isPresent();
  }

  private String coursePage() {
    return author.browser().body("/en/courses/" + author.id());
  }

  private String review() {
    return author.browser().body(author.base() + REVIEW);
  }

  private String found(String pattern) {
    return Pattern.compile(pattern).matcher(review()).results().findFirst().orElseThrow().group(1);
  }

  private int takeOver(String... choices) {
    Stream<String> fields =
        Stream.of("lesson", "my-hello-fault", "shown", found("name=\"shown\" value=\"(\\w+)\""));
    return author.post(
        "/original", Stream.concat(fields, Stream.of(choices)).toArray(String[]::new));
  }
}
