package dev.faultline.operations.retention;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.account.userdata.UserRecordsService;
import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The deletion of inactive guests' work and of finished courses, with periods of 100 days.
@Tag("integration")
class RetentionTest {

  private static final String COFFEE = "EXERCISE:" + TestTerm.COFFEE;
  private static final int DAY_MINUTES = 24 * 60;
  private static final Map<String, Object> PERIODS =
      Map.of("FAULTLINE_KEEP_GUESTS_DAYS", "100", "FAULTLINE_KEEP_COURSES_DAYS", "100");

  private final TestServer server = SharedServers.scripted(TestTerm.grader());

  private RetentionTask task = task(PERIODS);

  @Test
  void onlyTheWorkOfInactiveGuestsIsDeleted() {
    TestTerm term = TestTerm.create(server);
    Browser reader = server.browser();
    Browser drafter = server.browser();
    Browser ide = server.browser();
    UUID ofAbsent = submit(term, server.browser());
    UUID ofReader = submit(term, reader);
    UUID ofIde = submit(term, ide);
    UUID ofAccount = submit(term, term.learner());
    ide.post("/en/mine/tokens", "name", "Laptop");
    drafter.saveDraft("paxos/acceptor", "class Abandoned {}");
    passDays(1);
    passDays(99);
    assertThat(existing("submission", ofAbsent)).hasSize(1);

    reader.body("/en/lessons/hello-fault");
    awaitUse("guest_use where visitor = (select visitor from submission where id = ?)", ofReader);
    passDays(3);

    assertThat(existing("submission", ofAbsent, ofReader, ofIde, ofAccount))
        .containsExactlyInAnyOrder(ofReader, ofIde, ofAccount);
    assertThat(jdbc().sql("select source from draft").query(String.class).list())
        .doesNotContain("class Abandoned {}");
  }

  @Test
  void periodOfWorkFromBeforeTheUpdateStartsWithTheFirstPass() {
    TestTerm term = TestTerm.create(server);
    term.assign(COFFEE);
    UUID old = submit(term, server.browser());

    passDays(1000);

    assertThat(existing("submission", old)).hasSize(1);
    assertThat(existing("course", id(term))).hasSize(1);
  }

  /// Each course starts with an assignment that is due in a week.
  @Test
  void onlyFinishedAndUnusedCoursesAreDeleted() {
    TestTerm finished = TestTerm.create(server);
    UUID submission = submit(finished, finished.learner());
    TestTerm running = TestTerm.create(server);
    running.assign(COFFEE, "due", running.in(30 * DAY_MINUTES));
    TestTerm extended = TestTerm.create(server);
    extended.extend(extended.assign(COFFEE), "due", extended.in(30 * DAY_MINUTES));
    TestTerm lateSection = TestTerm.create(server);
    lateSection.moveToSection("A");
    lateSection.setSectionTimes(
        lateSection.assign(COFFEE), "A", "due", lateSection.in(30 * DAY_MINUTES));
    TestTerm lenient = TestTerm.create(server);
    lenient.assign(COFFEE, "lateDays", "30", "latePercent", "1");
    TestTerm opened = TestTerm.create(server);
    TestTerm lessonsOnly = TestTerm.create(server);
    jdbc().sql("delete from assignment where course = ?").param(id(lessonsOnly)).update();
    List<TestTerm> kept = List.of(running, extended, lateSection, lenient, opened, lessonsOnly);
    jdbc().sql("update course set title = 'Old term' where id = ?").param(id(finished)).update();
    passDays(1);
    passDays(20);

    opened.learner().body(opened.page());
    assertThat(opened.learner().get(finished.page()).getStatus().value()).isEqualTo(404);
    awaitUse("course_use where course = ?", id(opened));
    passDays(70);
    assertThat(administrator().body("/en/admin/retention?days=80")).has(mainText("Old term"));
    assertThat(administrator().body("/en/admin/retention")).has(noText("Old term"));
    passDays(19);

    assertThat(existing("course", id(finished))).isEmpty();
    assertThat(kept).allSatisfy(it -> assertThat(existing("course", id(it))).hasSize(1));
    assertThat(existing("submission", submission)).hasSize(1);
  }

  @Test
  void withoutSettingsThereIsOnlyThePreview() {
    task = task(Map.of());
    TestTerm term = TestTerm.create(server);
    term.assign(COFFEE);
    UUID submission = submit(term, server.browser());
    passDays(2);

    passDays(400);

    assertThat(administrator().body("/en/admin/retention"))
        .has(mainText("Off: guests", "Off: courses", term.course().course().title()))
        .has(elements("main:matches(would delete the work of \\d+ guest)"));
    assertThat(existing("submission", submission)).hasSize(1);
    assertThat(existing("course", id(term))).hasSize(1);
  }

  @Test
  void previewRefusesAPeriodThatCannotBeSet() {
    assertThat(administrator().get("/zh/admin/retention?days=12").getResponseBody())
        .has(mainText("“12”不是有效的保留天数", "30"));
  }

  @Test
  void badPeriodIsRefusedAtStart() {
    for (String days : List.of("0", "12", "-100", "1y", "99999999999")) {
      assertThatThrownBy(() -> task(Map.of("FAULTLINE_KEEP_COURSES_DAYS", days)))
          .hasMessageContainingAll("FAULTLINE_KEEP_COURSES_DAYS is '" + days + "'", "from 30");
    }
  }

  @Test
  void deletedAccountIsNoGuestWhileACourseHoldsItsWork() {
    TestTerm term = TestTerm.create(server);
    term.assign(COFFEE, "due", term.in(300 * DAY_MINUTES));
    UUID recorded = submit(term, term.learner());
    server
        .context()
        .getBean(UserRecordsService.class)
        .delete(term.course().learner().account().id());
    passDays(1);

    passDays(200);

    assertThat(jdbc().sql("select visitor from guest_use").query(UUID.class).list()).isEmpty();
    assertThat(existing("submission", recorded)).hasSize(1);
  }

  @Test
  void accountThatIsInNoCourseKeepsItsWork() {
    UUID submission = submit(TestTerm.create(server), administrator());
    passDays(1);

    passDays(200);

    assertThat(existing("submission", submission)).hasSize(1);
  }

  /// The visit may have been lost, for example while the database was read-only.
  @Test
  void recentWorkKeepsAGuestWithoutARecordedVisit() {
    TestTerm term = TestTerm.create(server);
    UUID ofSubmitter = submit(term, server.browser());
    Browser drafter = server.browser();
    UUID ofDrafter = submit(term, drafter);
    drafter.saveDraft("paxos/acceptor", "class Recent {}");
    passDays(1);
    passDays(50);

    setToNow("submission set created_at = ? where id = ?", ofSubmitter);
    setToNow("draft set updated_at = ? where source = ?", "class Recent {}");
    passDays(60);

    assertThat(existing("submission", ofSubmitter, ofDrafter)).hasSize(2);
  }

  @Test
  void changeAttemptOrFreeLateDaysKeepACourse() {
    TestTerm changed = TestTerm.create(server);
    changed.assign(COFFEE);
    TestTerm attempted = TestTerm.create(server);
    attempted.assign(COFFEE, "assessed", "true");
    submit(attempted, attempted.learner());
    TestTerm lenient = TestTerm.create(server);
    jdbc().sql("update course set free_late_days = 30 where id = ?").param(id(lenient)).update();
    TestTerm finished = TestTerm.create(server);
    passDays(1);
    passDays(50);

    setToNow("course_audit set created_at = ? where course = ?", id(changed));
    setToNow(
        "recorded_attempt set received_at = ? where member in (select id from course_member where course = ?)",
        id(attempted));
    passDays(60);

    assertThat(existing("course", id(changed), id(attempted), id(lenient), id(finished)))
        .containsExactlyInAnyOrder(id(changed), id(attempted), id(lenient));
  }

  @Test
  void nothingIsDeletedInTheFirstHourAfterAStart() {
    TestTerm term = TestTerm.create(server);
    passDays(1);
    server.clock().advanceMinutes(200L * DAY_MINUTES);
    task = task(PERIODS);

    server.clock().advanceMinutes(50);
    TestServer.await(() -> !task.step());
    assertThat(existing("course", id(term))).hasSize(1);

    server.clock().advanceMinutes(11);
    TestServer.await(() -> !task.step());
    assertThat(existing("course", id(term))).isEmpty();
  }

  /// The nodes of a cluster take turns, each with a pass of its own.
  @Test
  void twoNodesShareThePass() {
    RetentionTask otherNode = task(PERIODS);
    TestTerm first = TestTerm.create(server);
    TestTerm second = TestTerm.create(server);
    UUID ofAbsent = submit(first, server.browser());
    passDays(1);
    server.clock().advanceMinutes(200L * DAY_MINUTES);
    TestTerm current = TestTerm.create(server);
    UUID ofNewcomer = submit(current, server.browser());

    TestServer.await(() -> !Boolean.logicalOr(task.step(), otherNode.step()));

    assertThat(existing("course", id(first), id(second), id(current))).containsExactly(id(current));
    assertThat(existing("submission", ofAbsent, ofNewcomer)).containsExactly(ofNewcomer);
  }

  /// Another node can record a visit after the pass has listed what has expired.
  @Test
  void visitJustBeforeTheDeletionPreventsIt() {
    TestTerm term = TestTerm.create(server);
    submit(term, server.browser());
    passDays(1);
    server.clock().advanceMinutes(200L * DAY_MINUTES);
    OffsetDateTime cutoff = new RetentionPeriod(100).cutoff(server.clock());
    GuestUseTable guests = server.context().getBean(GuestUseTable.class);
    CourseUseTable courses = server.context().getBean(CourseUseTable.class);
    UUID guest = guests.expired(cutoff, 1).getFirst();
    UUID course = courses.expired(cutoff).getFirst().id();

    guests.markUsed(guest);
    courses.markUsed(course);

    assertThat(guests.deleteIfExpired(guest, cutoff)).isFalse();
    assertThat(courses.deleteIfUnused(course, cutoff)).isFalse();
  }

  private void setToNow(String update, Object key) {
    assertThat(
            jdbc().sql("update " + update).params(OffsetDateTime.now(server.clock()), key).update())
        .isPositive();
  }

  private UUID submit(TestTerm term, Browser browser) {
    UUID id = browser.submitForId(TestTerm.COFFEE, TestTerm.RIGHT);
    term.finishGrading();
    return id;
  }

  /// Moves the clock, and completes the pass that is then due.
  private void passDays(int days) {
    server.clock().advanceMinutes((long) days * DAY_MINUTES + 1);
    TestServer.await(() -> !task.step());
  }

  /// A use is recorded in the background.
  private void awaitUse(String row, UUID id) {
    TestServer.await(() ->
        jdbc()
            .sql("select count(*) = 1 from " + row + " and used_at > ?")
            .params(id, OffsetDateTime.now(server.clock()).minusHours(1))
            .query(Boolean.class)
            .single());
  }

  private List<UUID> existing(String table, UUID... ids) {
    return jdbc()
        .sql("select id from " + table + " where id in (:ids)")
        .param("ids", List.of(ids))
        .query(UUID.class)
        .list();
  }

  private Browser administrator() {
    return TestAccounts.signedIn(server, "Ada", AccountRole.ADMINISTRATOR).browser();
  }

  private static UUID id(TestTerm term) {
    return term.course().course().id();
  }

  private RetentionTask task(Map<String, Object> variables) {
    StandardEnvironment environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(new SystemEnvironmentPropertySource("test", variables));
    return new RetentionTask(
        new RetentionSettings(environment),
        server.context().getBean(GuestRetention.class),
        server.context().getBean(CourseRetention.class),
        server.clock());
  }

  private JdbcClient jdbc() {
    return server.context().getBean(JdbcClient.class);
  }
}
