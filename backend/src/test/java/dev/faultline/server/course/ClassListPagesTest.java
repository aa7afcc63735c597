package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noElement;
import static dev.faultline.server.fixture.Html.noText;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestCourse;
import dev.faultline.server.fixture.WithServer;
import dev.faultline.teaching.course.AssignmentTable;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.CourseMemberTable;
import dev.faultline.teaching.course.Extension;
import dev.faultline.teaching.course.IndividualRulesTable;
import dev.faultline.teaching.course.MemberAssignment;
import dev.faultline.teaching.course.MemberScope;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.http.client.MultipartBodyBuilder;
import org.springframework.jdbc.core.simple.JdbcClient;

class ClassListPagesTest extends WithServer {

  private static final String REGISTRAR = "学号,姓名\n00123,林小禾\n";
  private static final String AMBIGUOUS = "Name,Email 1,Email 2\n<i>Mira,prof@x.org,mira@x.org\n";

  private TestCourse course;
  private Browser teacher;
  private Browser learner;
  private CourseMemberTable members;
  private String page;
  private String join;

  @BeforeEach
  void createCourse() {
    course = TestCourse.create(server);
    teacher = course.instructor().browser();
    learner = course.learner().browser();
    members = server.context().getBean(CourseMemberTable.class);
    page = "/en/courses/" + course.course().id();
    join = "/en/join/" + course.course().joinCode();
  }

  @Test
  void ambiguousFileIsAppliedOnlyAsPreviewed() {
    String refused = upload(AMBIGUOUS);
    String preview = Html.first(refused, "form[action*=/class-lists/]").attr("action");
    String secondPreview = applySecondAddress(preview, refused);

    assertThat(refused)
        .has(mainText("Nothing was imported", "B (Email 1), C (Email 2)"))
        .has(noElement("i:contains(Mira)"));
    assertThat(secondPreview).has(mainText("were not applied"));
    assertThat(all()).hasSize(2);
    assertThat(applySecondAddress(preview, secondPreview)).has(mainText("1 added"));
    assertThat(all()).map(CourseMember::email).contains("mira@x.org").hasSize(3);
  }

  @Test
  void doubtfulEncodingIsPreviewedWithTheAlternatives() {
    String shown =
        upload("Name,Email\r\nВера Лунина,v.l@example.org\r\n", Charset.forName("windows-1251"));
    String preview = page + find(shown, "(/class-lists/[^\"?]+)");

    assertThat(shown)
        .has(mainText("Nothing was imported", "a guess: Cyrillic"))
        .has(links("?encoding=GB18030"))
        .has(noText("??roster"));
    assertThat(teacher.body(preview + "?encoding=windows-1252"))
        .has(mainText("Encoding: Western"))
        .has(elements("td:contains(Âåðà)", "[value=windows-1252]"));
    assertThat(teacher.get(preview + "?encoding=none").getStatus().value()).isEqualTo(400);
    teacher.post(
        preview, "encoding", "windows-1251", "apply", Html.first(shown, "[name=apply]").val());
    assertThat(all()).map(CourseMember::name).contains("Вера Лунина");
  }

  @Test
  void immediateImportReportsAGuessedEncodingOrAControlCharacter() {
    assertThat(upload(REGISTRAR, Charset.forName("GB18030")))
        .as("a list that is too short to recognise")
        .has(mainText("Nothing was imported"))
        .has(links("?encoding=GB18030"));
    assertThat(upload(REGISTRAR + "00125,张建国\n00126,王小明\n00127,李文华\n", Charset.forName("GB18030")))
        .has(mainText("4 added", "a guess: Simplified Chinese"))
        .containsPattern("class-lists/[\\w-]{36}\\?encoding=");
    assertThat(upload(REGISTRAR)).has(noText("a guess"));
    assertThat(upload(REGISTRAR + "00124,Teo\b\n")).has(mainText("Line 3", "U+0008"));
  }

  @Test
  void uploadBelongsToItsInstructorAndExpires() {
    String preview = find(upload(AMBIGUOUS), "(/class-lists/[^\"]+)");
    TestCourse other = TestCourse.create(server);

    assertThat(teacher.body(page + preview + "?omit")).has(mainText("mira@x.org"));
    assertThat(teacher.get(page + preview + "?sheet=7").getStatus().value()).isEqualTo(400);
    assertThat(
            other
                .instructor()
                .browser()
                .get("/en/courses/" + other.course().id() + preview)
                .getStatus()
                .value())
        .isEqualTo(410);

    jdbc().sql("update roster_upload set expires_at = expires_at - interval '1' hour").update();

    assertThat(teacher.get(page + preview).getStatus().value()).isEqualTo(410);
  }

  @Test
  void previewSurvivesFourLaterUploads() {
    String preview = page + find(upload(AMBIGUOUS), "(/class-lists/[^\"]+)");
    jdbc().sql("update roster_upload set expires_at = expires_at - interval '1' second").update();

    for (int i = 0; i < 4; i++) {
      upload(AMBIGUOUS);
    }
    assertThat(teacher.get(preview).getStatus().value()).isEqualTo(200);

    upload(AMBIGUOUS);
    assertThat(teacher.get(preview).getStatus().value()).isEqualTo(410);
  }

  @Test
  void placeholderAddressIsNeverShownOrExported() {
    upload(REGISTRAR + "00124,李雷\n");

    for (String path :
        List.of(
            "/members",
            "/members/" + rosterEntry().id(),
            "/assignments/" + course.assignment().id(),
            "/gradebook.csv?unfinished=true",
            "/gradebook.csv?unfinished=true&format=canvas")) {
      assertThat(teacher.body(page + path)).as(path).contains("林小禾").doesNotContain(".invalid");
    }
  }

  @Test
  void rosterRecordsTransferOnlyAfterConfirmation() {
    upload(REGISTRAR);
    override(rosterEntry(), "Oral exam");
    Extension extension =
        new Extension(Optional.of(course.assignment().dueAt().plusSeconds(60)), 0, 0);
    AssignmentTable assignments = server.context().getBean(AssignmentTable.class);
    server
        .context()
        .getBean(IndividualRulesTable.class)
        .setExtension(
            new MemberAssignment(rosterEntry().id(), course.assignment().id()), extension);

    learner.post(join, "studentId", " １２３ ");

    assertThat(learner.body(page) + learner.body(join)).doesNotContain("Oral exam", "林小禾");

    teacher.post(
        page + "/matches",
        "match",
        find(teacher.body(page + "/members"), "name=\"match\" value=\"([^\"]+)"));

    assertThat(rosterEntry().id()).isEqualTo(course.member().id());
    assertThat(rosterEntry().email()).isEqualTo(course.member().email());
    assertThat(all()).hasSize(2);
    assertThat(learner.body(page)).has(mainText("Oral exam"));
    assertThat(
            assignments
                .schedule(MemberScope.only(course.member()))
                .extension(course.member(), course.assignment()))
        .isEqualTo(extension);
    assertThat(teacher.body(page + "/audit")).has(mainText("Oral exam", "Matched the learner"));
  }

  @Test
  void contestedEntryGoesToOneLearner() {
    upload(REGISTRAR);
    TestAccounts.TestUser rival = TestAccounts.signedIn(server, "Rob", AccountRole.LEARNER);
    rival.browser().post(join, "studentId", "00123");
    learner.post(join, "studentId", "00123");
    UUID rob = members.withAccount(course.course().id(), rival.account().id()).orElseThrow().id();

    String both =
        teacher
            .post(
                page + "/matches",
                "match",
                rob + ":" + rosterEntry().id(),
                "match",
                course.member().id() + ":" + rosterEntry().id())
            .getResponseBody();

    assertThat(both).has(mainText("Nothing was changed", "claims the same entry"));
    assertThat(rosterEntry().isUnclaimed()).isTrue();

    match();

    assertThat(teacher.body(page + "/members")).has(mainText("This number belongs to"));

    teacher.post(page + "/matches", "reject", rob.toString());

    assertThat(teacher.body(page + "/members")).has(noText("Learners to confirm"));
  }

  @Test
  void matchThatWouldLoseAnOverrideIsRefused() {
    upload(REGISTRAR);
    override(rosterEntry(), "Oral exam");
    override(course.member(), "Was ill");

    assertThat(match()).has(mainText("both have an override"));
    assertThat(teacher.body(page + "/members/" + rosterEntry().id()))
        .has(elements("[name=reason][value='Oral exam']"));
    assertThat(learner.body(page)).has(mainText("Was ill")).doesNotContain("Oral exam");
  }

  @Test
  void matchAddsExtraTimeToRunningTimer() {
    upload(REGISTRAR);
    IndividualRulesTable rules = server.context().getBean(IndividualRulesTable.class);
    UUID exam = course.assignment().id();
    rules.setExtension(
        new MemberAssignment(rosterEntry().id(), exam), new Extension(Optional.empty(), 30, 2));
    rules.start(
        new MemberAssignment(course.member().id(), exam),
        course.assignment().opensAt(),
        /* isAdmitted= */ false);

    match();

    assertThat(rosterEntry().id()).isEqualTo(course.member().id());
    assertThat(
            jdbc()
                .sql(
                    "select extra_minutes from assignment_timer where member = ? and started_at is not null and extra_attempts = 2")
                .param(course.member().id())
                .query(Integer.class)
                .single())
        .isEqualTo(30);
  }

  @Test
  void entryOfAPlatformUserIsNotMatched() {
    upload(REGISTRAR);
    jdbc()
        .sql(
            "insert into lti_member (member, course, subject, has_launched) values (?, ?, 'u7', false)")
        .params(rosterEntry().id(), course.course().id())
        .update();

    assertThat(match()).has(mainText("user of your learning platform"));
    assertThat(rosterEntry().isUnclaimed()).isTrue();
  }

  @Test
  void joinLinkNeverGivesAStaffEntry() {
    TestAccounts.TestUser rob = TestAccounts.signedIn(server, "Rob", AccountRole.LEARNER);
    members.insert(
        CourseMember.unclaimed(
            course.course().id(),
            CourseMember.CourseRole.ASSISTANT,
            rob.account().email(),
            "Tam",
            CourseMember.RosterIds.NONE));

    assertThat(rob.browser().post(join).getStatus().value()).isEqualTo(409);
    assertThat(members.withAccount(course.course().id(), rob.account().id())).isEmpty();
  }

  @Test
  void newAddressKeepsTheMemberAndTheirGrade() {
    upload("Student ID,Email\n00123," + course.member().email());
    override(course.member(), "Was ill");

    assertThat(upload("Student ID,Email\n00123,new@x.org")).has(mainText("0 added"));
    assertThat(teacher.body(page + "/gradebook.csv?unfinished=true"))
        .contains("new@x.org,00123,Lea,70.00");
    assertThat(learner.body(page)).has(mainText("Was ill"));
    assertThat(teacher.body(page + "/audit"))
        .has(mainText("Changed the email"))
        .doesNotContain("new@x.org");
  }

  @Test
  void learnerListedWithoutANameGetsTheirOwnOnJoining() {
    TestAccounts.TestUser ben = TestAccounts.signedIn(server, "Ben Müller", AccountRole.LEARNER);
    TestAccounts.TestUser ada = TestAccounts.signedIn(server, "Nickname", AccountRole.LEARNER);
    upload("Email,Section\n" + ben.account().email() + ",01");
    upload("Name,Email,Section\nAda Quill," + ada.account().email() + ",1");

    ben.browser().post(join);
    ada.browser().post(join);

    assertThat(all())
        .filteredOn(it -> it.section().equals("01"))
        .map(CourseMember::name)
        .containsExactly("Ada Quill", "Ben Müller");
  }

  @Test
  void membersAreInAlphabeticalAndThenPinyinOrder() {
    upload("Student ID,Name\n101,张三\n102,Lin An\n103,陈一\n104,Li Zi\n105,émile\n106,李四");

    assertThat(all())
        .map(CourseMember::name)
        .containsExactly("émile", "Ida", "Lea", "Li Zi", "Lin An", "陈一", "李四", "张三");
  }

  @Test
  void removedMemberStaysRemoved() {
    upload("Student ID,Email\n00123," + course.member().email());
    teacher.post(page + "/members/" + course.member().id() + "/removal");

    assertThat(upload("Student ID,Email\n00123,new@x.org"))
        .has(mainText("0 added", "has left or was removed"));
    assertThat(rosterEntry().status()).isEqualTo(CourseMember.MemberStatus.REMOVED);
  }

  private String upload(String text) {
    return upload(text, UTF_8);
  }

  private String upload(String text, Charset charset) {
    MultipartBodyBuilder form = new MultipartBodyBuilder();
    form.part("_csrf", teacher.csrf());
    form.part("file", text.getBytes(charset)).filename("list.csv");
    return String.valueOf(
        teacher
            .send(teacher.to("POST", page + "/members").bodyValue(form.build()))
            .getResponseBody());
  }

  private String applySecondAddress(String preview, String shown) {
    String digest = Html.first(shown, "[name=apply]").val();
    return String.valueOf(
        teacher
            .post(preview, "titles", "1", "columnsFor", "1", "EMAIL", "2", "apply", digest)
            .getResponseBody());
  }

  private String match() {
    return String.valueOf(
        teacher
            .post(
                page + "/matches",
                "member",
                course.member().id().toString(),
                "entry",
                rosterEntry().id().toString())
            .getResponseBody());
  }

  private void override(CourseMember member, String reason) {
    teacher.post(
        page + "/members/" + member.id() + "/overrides/" + course.assignment().id(),
        "percent",
        "70",
        "reason",
        reason);
  }

  private List<CourseMember> all() {
    return members.of(course.course().id());
  }

  private CourseMember rosterEntry() {
    return all().stream()
        .filter(it -> it.rosterIds().studentId().equals("00123"))
        .findAny()
        .orElseThrow();
  }

  private static JdbcClient jdbc() {
    return server.context().getBean(JdbcClient.class);
  }

  private static String find(String html, String pattern) {
    return Pattern.compile(pattern).matcher(html).results().findFirst().orElseThrow().group(1);
  }
}
