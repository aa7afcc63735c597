package dev.faultline.server.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.cluster.NodeOptions;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestChange;
import dev.faultline.server.fixture.TestCluster;
import dev.faultline.server.fixture.TestMarking;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTeams;
import dev.faultline.server.fixture.TestTerm;
import dev.faultline.teaching.course.CourseMemberTable;
import dev.faultline.teaching.course.grade.AssignmentGrade;
import dev.faultline.teaching.course.grade.GradeService;
import dev.faultline.teaching.course.grade.LearnerGrades;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Staff make random changes to a running term. A preview must change nothing, and must list
/// exactly the grades, totals and deadlines that its confirmation then changes.
@Tag("integration")
class ChangePreviewPropertyTest {

  private static final int SEEDS = Boolean.getBoolean("faultline.full") ? 30 : 2;
  private static final int CHANGES = 40;
  private static final int DAY = 24 * 60;
  private static final String COFFEE = "EXERCISE:" + TestTerm.COFFEE;
  private static final List<String> NAMES = List.of("Lea", "Max", "Zoe", "Kim");
  private static final Pattern LINE =
      Pattern.compile(
          "(Total|.* · Grade|.* · Due): (.*) → (.*?) ((?:(?:Lea|Max|Zoe|Kim)(?:, )?)+)");

  @Test
  void holdsOnH2() {
    check(SharedServers.scripted(TestTerm.grader().withoutDelay()), SEEDS);
  }

  @Test
  void holdsOnPostgres(@TempDir Path data) throws IOException {
    try (TestCluster cluster = new TestCluster(data)) {
      check(
          cluster.start(
              NodeOptions.NodeRole.BOTH, Optional.of(TestTerm.grader().withoutDelay()), Map.of()),
          Math.ceilDiv(SEEDS, 3));
    }
  }

  private static void check(TestServer server, int seeds) {
    int previews = 0;
    for (int seed = 0; seed < seeds; seed++) {
      previews += new RandomStaff(TestTerm.create(server), seed).run();
    }
    assertThat(previews).as("previews with a grade or deadline").isGreaterThan(seeds * CHANGES / 4);
  }

  private static final class RandomStaff {
    private final TestTerm term;
    private final SplittableRandom random;
    private final List<TestTerm> learners = new ArrayList<>();
    private final List<String> history = new ArrayList<>();
    private final String opens;
    private final String lab;
    private final TestMarking report;
    private int previews;

    RandomStaff(TestTerm term, int seed) {
      this.term = term;
      this.random = new SplittableRandom(seed);
      this.opens = term.in(-3 * DAY);
      this.lab = term.assign(COFFEE, "opens", opens);
      this.report =
          TestMarking.assign(
              term,
              "WRITTEN",
              "opens",
              opens,
              "assessed",
              "true",
              "teamSize",
              "4",
              "lateDays",
              "3");
      NAMES.forEach(it -> learners.add(learners.isEmpty() ? term : term.withNewLearner(it)));
      history.add("seed " + seed);
    }

    int run() {
      for (TestTerm it : learners) {
        it.moveToSection(pick("A", "B"));
        it.submit(
            it.learner(), TestTerm.COFFEE, pick(TestTerm.RIGHT, TestTerm.RIGHT, TestTerm.WRONG));
        report.answer(it, "Version " + history.size() + it.course().member().name());
        report.mark(it, "adjustment", number(6));
        term.waitMinutes(1);
      }
      for (int i = 0; i < CHANGES; i++) {
        change(learners.get(random.nextInt(learners.size())));
        term.waitMinutes(random.nextInt(30));
      }
      Map<String, String> promised = state();
      report.release();
      promised.replaceAll((_, it) -> it.replace(" (not released)", ""));
      assertThat(state()).as("the held-back marks, once released: %s", history).isEqualTo(promised);
      return previews;
    }

    private void change(TestTerm who) {
      String id = who.course().member().id().toString();
      String member = "/members/" + id;
      String assignment = pick(lab, report.assignment());
      String item = "/items/" + report.item();
      switch (random.nextInt(11)) {
        case 0 -> editLab();
        case 1 ->
            send("/assignments/" + assignment + "/sections", "section", section(who), "due", due());
        case 2 ->
            send(
                "/assignments/" + assignment + "/extensions",
                "member",
                id,
                "due",
                pick("", term.in(2 * DAY)));
        case 3 -> send(member + "/section", "section", pick("A", "B"));
        case 4 -> send(member + "/excusals/" + assignment, "excused", pick("yes", "no", "no"));
        case 5 -> send(member + "/late-days", "extraDays", number(3));
        case 6 ->
            send(
                "/settings", "title", "DS", "timeZone", "Asia/Shanghai", "freeLateDays", number(3));
        case 7 ->
            send(
                "/categories",
                "name1",
                "Labs",
                "weight1",
                "40",
                "drops1",
                number(2),
                "name2",
                "Exams",
                "weight2",
                number(90),
                assignment,
                pick("1", "2"),
                "save",
                "yes");
        case 8 -> send(item + "/release", "action", pick("release", "hold"));
        case 9 ->
            send(
                item + "/rubric",
                "start",
                number(5),
                "outOf",
                "10",
                "revision",
                Html.field(term.teacher().body(report.path() + "/rubric"), "revision"));
        default -> move(who);
      }
    }

    private void editLab() {
      send(
          "/assignments/" + lab,
          "title",
          "Lab 1",
          "opens",
          opens,
          "due",
          due(),
          "item",
          COFFEE,
          "lateDays",
          number(3),
          "latePercent",
          number(50),
          "weight",
          number(4),
          "usesFreeLateDays",
          "on");
    }

    private void move(TestTerm who) {
      TestTeams teams = new TestTeams(term, report.assignment());
      Map<String, String> before = state();
      String preview = teams.previewMove(who, pick("Red", "Blue", ""));
      history.add("move " + who.course().member().name());
      compare(before, TestChange.effectsIn(preview), () -> teams.apply(preview));
    }

    private void send(String path, String... fields) {
      history.add(path + List.of(fields));
      Map<String, String> before = state();
      TestChange change = TestChange.send(term, path, fields);
      assertThat(change.status()).as("%s", history).isIn(200, 303, 400);
      compare(
          before,
          change.effects(),
          () -> {
            if (change.asks()) {
              assertThat(change.confirm().status()).as("%s", history).isEqualTo(303);
            }
          });
    }

    private void compare(Map<String, String> before, List<String> effects, Runnable confirmation) {
      assertThat(state()).as("before any confirmation: %s", history).isEqualTo(before);
      Map<String, String> expected = new TreeMap<>(before);
      for (String line : effects) {
        Matcher parts = LINE.matcher(line.replace(" (already closed)", ""));
        if (parts.matches()) {
          for (String name : parts.group(4).split(", ", -1)) {
            assertThat(expected.put(name + " " + parts.group(1), plain(parts.group(3))))
                .as("%s in %s", line, history)
                .isEqualTo(plain(parts.group(2)));
          }
        }
      }
      confirmation.run();
      assertThat(state()).as("after %s in %s", effects, history).isEqualTo(expected);
      previews += expected.equals(before) ? 0 : 1;
    }

    private static String plain(String fact) {
      return fact.contains("waits for a mark") ? "?" : fact.replace(" so far", "");
    }

    /// The cells of the gradebook, and each deadline, by the learner and the preview's heading.
    private Map<String, String> state() {
      Instant now = term.server().clock().instant();
      Map<String, String> cells = new TreeMap<>();
      GradeService grades = term.server().context().getBean(GradeService.class);
      for (LearnerGrades row : grades.gradebook(term.course().course().id())) {
        LearnerGrades held = grades.outlook(row.member(), now).withUnreleased();
        String name = row.member().name() + " ";
        cells.put(name + "Total", cell(row.totalSummary(now), held.totalSummary(now)));
        for (AssignmentGrade it : row.assignments()) {
          String title = name + it.assignment().title();
          cells.put(
              title + " · Grade",
              cell(it.summary(), held.find(it.assignment().id()).orElseThrow().summary()));
          cells.put(title + " · Due", term.course().course().format(it.dueAt()));
        }
      }
      return cells;
    }

    private static String cell(String shown, String withUnreleased) {
      return switch (shown) {
        case "–" -> "none";
        case "EX" -> "excused";
        case "?" ->
            withUnreleased.equals("?")
                ? "?"
                : cell(withUnreleased, withUnreleased) + " (not released)";
        default -> shown.replaceAll("[*†…]", "") + "%";
      };
    }

    private String section(TestTerm who) {
      return term.server()
          .context()
          .getBean(CourseMemberTable.class)
          .find(term.course().course().id(), who.course().member().id())
          .orElseThrow()
          .section();
    }

    private String due() {
      return term.in(random.nextInt(-2 * DAY, DAY));
    }

    private String number(int bound) {
      return String.valueOf(random.nextInt(bound));
    }

    private String pick(String... choices) {
      return choices[random.nextInt(choices.length)];
    }
  }
}
