package dev.faultline.server.course;

import static dev.faultline.server.fixture.TestTerm.COFFEE;
import static dev.faultline.server.fixture.TestTerm.QUIZ;
import static dev.faultline.server.fixture.TestTerm.RIGHT;
import static dev.faultline.server.fixture.TestTerm.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAuthor;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTeams;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.grade.GradeService;
import dev.faultline.teaching.course.grade.ItemGrade;
import dev.faultline.teaching.course.grade.LearnerGrades;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.test.web.reactive.server.EntityExchangeResult;

/// Undoing staff actions, latest first, restores every grade. [ClosedGradesPropertyTest] covers the
/// actions of learners.
@Tag("integration")
class UndoGradesPropertyTest {
  private static final int DAY = 24 * 60;
  private static final int DEPTH = 3;

  private enum StaffAction {
    OVERRIDE,
    ITEM_OVERRIDE,
    TEAM_OVERRIDE,
    EXTENSION,
    MOVE,
    REMOVAL,
    PROMOTION,
    DEADLINE,
    POINTS,
    PENALTY,
    WEIGHT,
    DROPPED_ITEM,
    ROOM_CODE,
    FREE_DAYS,
    ACCEPTED_OPTION
  }

  private final TestServer server = SharedServers.scripted(TestTerm.grader().withoutDelay());
  private final TestAuthor author = TestAuthor.withLesson(server);
  private final TestTerm term = new TestTerm(server, author.course());
  private final List<TestTerm> learners =
      List.of(term, term.withNewLearner("Max"), term.withNewLearner("Zoe"));
  private final String quiz = author.published() + "/first";

  /// The present form of each assignment: one for practice, and one for teams.
  private final Map<String, Map<String, String>> forms = new LinkedHashMap<>();

  private final List<String> history = new ArrayList<>();
  private final Set<StaffAction> effective = new HashSet<>();

  static IntStream seeds() {
    return IntStream.range(0, Boolean.getBoolean("faultline.full") ? 20 : 1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void undoingRestoresEveryGrade(int seed) {
    Random random = new Random(seed);
    author.publish();
    term.setFreeLateDays("1");
    assign(Map.of("item", "QUIZ:" + QUIZ));
    String exam =
        assign(
            Map.of(
                "item", "QUIZ:" + quiz + " CHECK:" + COFFEE, "assessed", "true", "teamSize", "3"));
    learners.subList(0, 2).forEach(it -> it.moveTo(exam, "Red"));

    for (int day = 0; day < 3; day++) {
      learners.forEach(it -> work(it, exam, random));
      term.waitMinutes(DAY);
      List<StaffAction> actions = new ArrayList<>(List.of(StaffAction.values()));
      Collections.shuffle(actions, random);
      for (int i = 0; i < actions.size(); i += DEPTH) {
        doAndUndo(actions.subList(i, Math.min(i + DEPTH, actions.size())), random);
      }
    }

    assertThat(effective)
        .as("the actions that changed a grade")
        .hasSizeGreaterThan(StaffAction.values().length / 2);
  }

  private String assign(Map<String, String> options) {
    Map<String, String> form = new HashMap<>(options);
    form.putAll(
        Map.of(
            "opens",
            term.in(-10),
            "due",
            term.in(60),
            "lateDays",
            "2",
            "latePercent",
            "20",
            "usesFreeLateDays",
            "on"));
    String id = term.assign("EXERCISE:" + COFFEE, fields(form));
    forms.put(id, form);
    return id;
  }

  private void work(TestTerm who, String exam, Random random) {
    who.submit(who.learner(), COFFEE, random.nextInt(3) == 0 ? RIGHT : WRONG);
    Stream.of(QUIZ, quiz)
        .forEach(it ->
            who.learner().post("/en/quizzes/" + it, "answer", random.nextBoolean() ? "1" : "2"));
    who.learner().post(who.checkPage(exam));
    who.learner().post(who.checkPage(exam) + "/answers", who.checkAnswers(exam, random.nextInt(6)));
  }

  private void doAndUndo(List<StaffAction> actions, Random random) {
    if (actions.isEmpty()) {
      return;
    }
    List<String> before = grades();
    StaffAction action = actions.getFirst();
    // Each level has its own learner, so that no action is refused because of an earlier one.
    TestTerm who = learners.get(actions.size() - 1);
    int assignment =
        action == StaffAction.ROOM_CODE || action == StaffAction.MOVE ? 1 : random.nextInt(2);
    history.add(action + " " + who.course().member().name() + " " + assignment);

    Runnable undo = act(action, who, List.copyOf(forms.keySet()).get(assignment), random);
    if (!grades().equals(before)) {
      effective.add(action);
    }
    doAndUndo(actions.subList(1, actions.size()), random);
    history.add("undo " + action);
    undo.run();

    assertThat(grades()).as("%s", history).isEqualTo(before);
  }

  /// Returns what undoes the action.
  private Runnable act(StaffAction action, TestTerm who, String id, Random random) {
    return switch (action) {
      case OVERRIDE ->
          change(
              "11",
              who.record(id).override().map(it -> String.valueOf(it.percent())).orElse(""),
              it -> who.override(id, it));
      case ITEM_OVERRIDE ->
          change("22", "", it -> who.override(id, it, "item", "EXERCISE:" + COFFEE));
      case TEAM_OVERRIDE -> change("33", "", it -> who.override(id, it, "team", "true"));
      case EXTENSION ->
          change(
              term.in(2 * DAY), "", it -> succeeds(who.extend(id, "complete", "yes", "due", it)));
      case MOVE -> move(who, new TestTeams(term, id));
      case REMOVAL ->
          change(
              "/removal",
              "/restoration",
              it -> succeeds(term.teacher().post(who.learnerPage() + it)));
      case PROMOTION ->
          change(
              "ASSISTANT",
              "LEARNER",
              it -> succeeds(term.teacher().post(who.learnerPage() + "/role", "role", it)));
      case DEADLINE -> edit(id, "due", term.in(random.nextInt(-DAY, DAY)));
      case POINTS -> edit(id, "EXERCISE:" + COFFEE, "3");
      case PENALTY -> edit(id, "latePercent", "100");
      case WEIGHT -> edit(id, "weight", "5");
      case DROPPED_ITEM -> edit(id, "item", "");
      case ROOM_CODE -> edit(id, "roomCode", "heron7");
      case FREE_DAYS -> change("0", "1", it -> succeeds(term.setFreeLateDays(it)));
      case ACCEPTED_OPTION -> change("[x]", "[ ]", this::markFirstOption);
    };
  }

  private static <T> Runnable change(T value, T former, Consumer<T> setter) {
    setter.accept(value);
    return () -> setter.accept(former);
  }

  private Runnable move(TestTerm who, TestTeams teams) {
    String preview = teams.previewMove(who, who.equals(learners.getLast()) ? "Red" : "Blue");
    assertThat(teams.apply(preview)).as("%s", history).isEqualTo(303);
    return () -> teams.undo(teams.changes().getFirst());
  }

  private Runnable edit(String id, String field, String value) {
    Map<String, String> former = Objects.requireNonNull(forms.get(id));
    Map<String, String> edited = new HashMap<>(former);
    edited.put(field, value);
    return change(
        edited,
        former,
        form -> {
          forms.put(id, form);
          succeeds(
              term.teacher()
                  .post(
                      term.page() + "/assignments/" + id,
                      fields(
                          form,
                          "title",
                          term.record(id).assignment().title(),
                          "acceptsPublicItems",
                          "on",
                          "item",
                          "EXERCISE:" + COFFEE)));
        });
  }

  private void markFirstOption(String box) {
    author.edit(
        TestAuthor.TEXT,
        text ->
            text.replace("quiz first\n", "quiz first any\n")
                .replaceFirst("\\[.] No\\.", box + " No."));
    author.publish();
    term.applyQuizKeys();
  }

  private static String[] fields(Map<String, String> form, String... more) {
    List<String> fields = new ArrayList<>();
    form.forEach((name, value) ->
        (name.equals("item") ? Stream.of(value.split(" ")) : Stream.of(value))
            .filter(it -> !it.isEmpty())
            .forEach(it -> fields.addAll(List.of(name, it))));
    fields.addAll(List.of(more));
    return fields.toArray(String[]::new);
  }

  private void succeeds(EntityExchangeResult<String> response) {
    assertThat(response.getStatus().value()).as("%s", history).isEqualTo(303);
  }

  private List<String> grades() {
    List<String> cells = new ArrayList<>();
    for (LearnerGrades row : server.context().getBean(GradeService.class).gradebook(author.id())) {
      cells.add(row.member().name() + " " + row.total(server.clock().instant()));
      row.assignments()
          .forEach(it ->
              cells.add(
                  List.of(
                          it.summary(),
                          it.points(),
                          it.freeDays(),
                          it.items().stream().map(ItemGrade::percent).toList())
                      .toString()));
    }
    return cells;
  }
}
