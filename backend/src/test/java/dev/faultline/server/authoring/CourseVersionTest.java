package dev.faultline.server.authoring;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.learning.coursework.ItemKind;
import dev.faultline.learning.exercise.draft.DraftService;
import dev.faultline.learning.progress.LearnerProgress;
import dev.faultline.learning.progress.NextLearningStep;
import dev.faultline.learning.progress.ProgressService;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.WithServer;
import dev.faultline.teaching.course.Assignment;
import dev.faultline.teaching.course.AssignmentItem;
import dev.faultline.teaching.course.AssignmentOptions;
import dev.faultline.teaching.course.AssignmentTable;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.CourseMemberTable;
import dev.faultline.teaching.course.LatePolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A course's copy of a lesson replaces the original for its members, and a course hides and orders
/// lessons.
@Tag("integration")
class CourseVersionTest extends WithServer {

  private static final String ORIGINAL = "href=\"/zh/lessons/hello-fault\"";
  private static final String NOTICES = "/en/assigned?kind=EXERCISE&id=";

  @Test
  void membersAreLedToThePublishedCopy() {
    CopiedLesson copy = CopiedLesson.in(server, "paxos/acceptor");
    copy.author().post("/lessons", "copy", "monolith", "written", "zh");
    assertThat(copy.learner().body("/zh/lessons"))
        .contains(ORIGINAL)
        .doesNotContain("my-hello-fault");

    copy.publish();

    for (Browser member : List.of(copy.learner(), copy.author().browser())) {
      for (String page : List.of("/zh/", "/zh/lessons")) {
        assertThat(member.body(page)).contains("/zh/lessons/" + copy.id()).doesNotContain(ORIGINAL);
        assertThat(member.get(page).getResponseHeaders().getCacheControl()).contains("private");
        assertThat(server.browser().body(page)).contains(ORIGINAL).doesNotContain("my-hello-fault");
      }
    }
    assertThat(copy.learner().body("/en/search?q=coffee"))
        .has(mainText(" · Distributed Systems"))
        .contains("/en/lessons/" + copy.id())
        .doesNotContain("/en/lessons/hello-fault");
    String monolith = "href=\"/zh/lessons/" + copy.qualified("my-monolith") + "\"";
    assertThat(copy.page())
        .contains(monolith + ">单体", "rel=\"next\" " + monolith)
        .doesNotContain("/lessons/monolith");
    assertThat(copy.learner().body("/zh/lessons/microservices"))
        .doesNotContain("/lessons/monolith");
    assertThat(copy.learner().body("/en/mine")).contains("/en/lessons/" + copy.id());
    assertThat(
            copy.author().browser().body("/en/courses/" + copy.author().id() + "/assignments/new"))
        .has(mainText("This course’s version", "Built-in original."));
  }

  @Test
  void originalSaysThatItDoesNotCountAndHandsOverTheCode() {
    CopiedLesson copy = CopiedLesson.in(server, "paxos/acceptor");
    copy.publish();
    DraftService drafts = server.context().getBean(DraftService.class);
    UUID learner = copy.author().course().learner().account().id();
    drafts.overwrite(learner, "hello-fault/coffee", "class MyCall {}");
    String route = "/en/assigned/code?from=hello-fault/coffee&to=" + copy.id() + "/coffee";

    assertThat(copy.learner().body("/en/lessons/hello-fault"))
        .has(mainText("has its own version of this lesson"));
    assertThat(copy.learner().body(NOTICES + "hello-fault/coffee"))
        .has(mainText("does not count for “Distributed Systems”", "Take my code there"));
    assertThat(copy.learner().body(NOTICES + copy.id() + "/coffee"))
        .doesNotContain("does not count");
    assertThat(copy.learner().post(route).getStatus().value()).isEqualTo(303);
    assertThat(drafts.source(learner, copy.id() + "/coffee")).contains("class MyCall {}");
    assertThat(TestCourse.create(server).learner().browser().post(route).getStatus().value())
        .isEqualTo(404);
  }

  @Test
  void originalThatWasAssignedBeforeTheCopyStillCounts() {
    CopiedLesson copy = CopiedLesson.in(server, "hello-fault/coffee");
    copy.publish();

    assertThat(copy.learner().body(NOTICES + "hello-fault/coffee"))
        .has(mainText("Week 1"))
        .doesNotContain("does not count");
    assertThat(copy.learner().body(NOTICES + copy.id() + "/coffee"))
        .has(mainText("does not count for the assignment “Week 1”"))
        .contains("href=\"/en/lessons/hello-fault#exercise-");
    assertThat(copy.page()).has(mainText("作业“Week 1”里有这一课改编前的题"));
  }

  @Test
  void instructorIsToldWhatTheDraftMissesAndHides() {
    CopiedLesson copy = CopiedLesson.in(server, "hello-fault/coffee");
    arrange(copy, "parts", "architecture", "lessons", "rest");
    TestAuthor other = CopiedLesson.in(server, "paxos/acceptor").author();

    for (String page : List.of("", "/publish")) {
      assertThat(copy.author().browser().body(copy.author().base() + page))
          .contains("Week 1</a> · This assignment still uses", "lessons: Architecture · REST<");
      assertThat(other.browser().body(other.base() + page))
          .doesNotContain("still uses", "Hidden chapters");
    }
    assertThat(other.browser().body(other.base()))
        .has(mainText("only the language that you choose"));
  }

  @Test
  void learnerIsSentOnlyWhereWorkCanStillCount() {
    CopiedLesson copy = CopiedLesson.in(server, "hello-fault/coffee");
    copy.publish();
    String original = "hello-fault/coffee";
    String adapted = copy.id() + "/coffee";
    UUID second = UUID.randomUUID();

    assign(copy, copy.author().course().assignment().id(), original, -5);

    assertThat(copy.page()).doesNotContain("改编前的题");
    assertThat(copy.learner().body(NOTICES + adapted)).doesNotContain("Take my code");
    assertThat(copy.learner().body(NOTICES + original)).doesNotContain("Take my code");

    assign(copy, second, adapted, 5);

    assertThat(copy.learner().body(NOTICES + original))
        .has(mainText("Take my code"))
        .contains(adapted);

    assign(copy, second, adapted, -5);
    assign(copy, copy.author().course().assignment().id(), "paxos/acceptor", 5);

    assertThat(copy.learner().body(NOTICES + original)).doesNotContain("Take my code");
  }

  @Test
  void copyKeepsItsPlaceOnTheHomePageAndInMyWork() {
    CopiedLesson copy = CopiedLesson.in(server, "paxos/acceptor");
    arrange(copy, "parts", "architecture");
    copy.publish();
    UUID learner = copy.author().course().learner().account().id();
    server.context().getBean(DraftService.class).overwrite(learner, "hello-fault/coffee", "//");
    LearnerProgress progress = server.context().getBean(ProgressService.class).of(learner);

    assertThat(copy.learner().body("/zh/lessons"))
        .has(elements("a[href='/zh/cases/" + copy.id() + "/charged-twice']:contains(买一本书)"));
    assertThat(copy.learner().body("/zh/mine"))
        .has(mainText("你好，故障 · 改编前的版本", "你好，故障 · Distributed Systems"));
    assertThat(progress.after("hello-fault/coffee"))
        .isNotEqualTo(new NextLearningStep.Lesson(copy.id()));
    assertThat(copy.page()).contains("rel=\"next\" href=\"/zh/lessons/ipc\"");
  }

  @Test
  void glossaryAndApiFollowTheCourseEvenAfterJoiningOneWithoutLessons() {
    CopiedLesson copy = CopiedLesson.in(server, "paxos/acceptor");
    arrange(copy, "parts", "security");
    copy.publish();

    join(copy, TestCourse.create(server, "hello-fault/coffee").course().id());

    for (String page : List.of("/zh/glossary", "/zh/lessons")) {
      assertThat(copy.learner().body(page))
          .contains("/lessons/" + copy.id())
          .doesNotContain("/lessons/hello-fault", "/lessons/jwt");
      assertThat(server.browser().body(page))
          .contains("/lessons/hello-fault", "/lessons/jwt")
          .doesNotContain(copy.id());
    }
    assertThat(copy.learner().body("/api/lessons"))
        .contains(copy.id())
        .doesNotContain("\"hello-fault\"", "\"jwt\"");
    assertThat(copy.learner().get("/api/lessons").getResponseHeaders().getCacheControl())
        .containsAnyOf("private", "no-store");
    assertThat(copy.learner().body(NOTICES + copy.id() + "/coffee"))
        .has(mainText("does not count for the assignment “Week 1”"));
  }

  @Test
  void memberOfTwoCoursesGetsWhatEitherOffers() {
    CopiedLesson copy = CopiedLesson.in(server, "paxos/acceptor");
    arrange(copy, "parts", "security");
    copy.publish();
    TestAuthor other = new TestAuthor(server, TestCourse.create(server));
    other.post("/outline", "parts", "architecture");
    other.publish();

    join(copy, other.id());

    assertThat(copy.learner().body("/zh/lessons")).contains(ORIGINAL, copy.id(), "/lessons/jwt");
    assertThat(copy.page()).doesNotContain("/lessons/jwt");
  }

  @Test
  void onlyTheOutlineSaysWhichLessonReplacesAnother() {
    CopiedLesson copy = CopiedLesson.in(server, "paxos/acceptor");
    copy.forgetOrigin();
    copy.author().post("/lessons", "title", "Paxos");
    copy.publish();

    assertThat(copy.learner().body("/zh/lessons"))
        .contains(copy.id(), "/lessons/paxos\"", "my-paxos")
        .doesNotContain(ORIGINAL);

    for (String mark : List.of("replaces: none,", "")) {
      copy.author().edit("outline.yaml", it -> it.replaceFirst("replaces: [a-z-]+,", mark));
      copy.publish();

      assertThat(copy.learner().body("/zh/lessons")).contains(copy.id(), ORIGINAL);
    }
  }

  @Test
  void hiddenLessonsLeaveTheListsButStillOpenAndCount() {
    CopiedLesson copy = CopiedLesson.in(server, "paxos/acceptor");
    copy.author().edit("outline.yaml", it -> "# Spring term\n" + it);

    arrange(copy, "parts", "consensus", "lessons", "monolith", "up", "microservices");
    copy.publish();

    assertThat(copy.author().text("outline.yaml")).startsWith("# Spring term\n");
    assertThat(copy.learner().body("/en/lessons"))
        .doesNotContain("/lessons/paxos", "/lessons/monolith")
        .containsSubsequence("data-lesson=\"microservices\"", "data-lesson=\"soa\"");
    assertThat(copy.page()).contains("rel=\"next\" href=\"/zh/lessons/microservices\"");
    assertThat(copy.learner().body("/en/search?q=acceptor")).doesNotContain("/lessons/paxos");
    assertThat(copy.learner().get("/en/lessons/paxos").getStatus().value()).isEqualTo(200);
    assertThat(copy.learner().body(NOTICES + "paxos/acceptor")).has(mainText("Week 1"));
    assertThat(
            copy.author()
                .browser()
                .body(
                    "/en/courses/"
                        + copy.author().id()
                        + "/assignments/"
                        + copy.author().course().assignment().id()))
        .containsPattern("value=\"EXERCISE:paxos/acceptor\"[^>]* checked");
    assertThat(copy.author().post("/lessons", "title", "More")).isEqualTo(303);
    assertThat(copy.author().content().problems()).isEmpty();
  }

  @Test
  void courseWithoutLessonsCanHideAndShowAChapter() {
    TestAuthor author = new TestAuthor(server, TestCourse.create(server));
    Browser learner = author.course().learner().browser();

    author.post("/outline", "parts", "security");
    author.publish();

    assertThat(learner.body("/en/lessons")).doesNotContain("/lessons/jwt");
    assertThat(author.post("/outline", "base", "")).isEqualTo(409);

    author.post("/outline", "base", author.draft().hashAt("outline.yaml"));
    author.publish();

    assertThat(learner.body("/en/lessons")).contains("/lessons/jwt");
  }

  private static void join(CopiedLesson copy, UUID course) {
    server
        .context()
        .getBean(CourseMemberTable.class)
        .insert(
            CourseMember.of(
                course,
                copy.author().course().learner().account(),
                CourseMember.CourseRole.LEARNER));
  }

  /// Saves a practice assignment that opened a week ago and accepts no late work.
  private void assign(CopiedLesson copy, UUID id, String exercise, int dueInDays) {
    Instant opens = copy.author().course().assignment().opensAt();
    server
        .context()
        .getBean(AssignmentTable.class)
        .save(
            new Assignment(
                id,
                copy.author().id(),
                "Lab",
                opens,
                opens.plus(Duration.ofDays(7 + dueInDays)),
                new LatePolicy(0, 0, ZoneOffset.UTC),
                AssignmentOptions.of(1, /* withholds= */ false),
                List.of(new AssignmentItem(ItemKind.EXERCISE, exercise, 100)),
                Optional.empty()));
  }

  private static void arrange(CopiedLesson copy, String... fields) {
    Stream<String> base = Stream.of("base", copy.author().draft().hashAt("outline.yaml"));
    assertThat(
            copy.author()
                .post("/outline", Stream.concat(base, Stream.of(fields)).toArray(String[]::new)))
        .isEqualTo(303);
  }
}
