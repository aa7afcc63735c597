package dev.faultline.server.course;

import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestMarking;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.server.fixture.TestTerm;
import java.util.List;
import java.util.stream.Stream;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// On a server without mail, anyone can sign up with a classmate's address.
@Tag("slow")
class ClaimedAddressTest {

  private static final String PASSWORD = "correct horse battery";

  private final TestServer server = SharedServers.scripted(TestTerm.grader());
  private final TestTerm term = TestTerm.create(server);
  private final Browser teacher = term.teacher();

  @Test
  void listedAddressGetsItsMarksOnlyAfterTheMatch() {
    TestMarking exam = TestMarking.assign(term, "OFFLINE");
    term.upload("/members", "Email,Name\nmira@example.org,Mira Olsen\n");
    term.upload(
        "/items/" + exam.item() + "/import", "Email,Points,Feedback\nmira@example.org,7,Lucid\n");
    exam.release();

    Browser mira = join("mira@example.org", "Mira Olsen");
    mira.post(term.joinLink());

    assertThat(mira.body(exam.path())).doesNotContain("Lucid");
    assertThat(mira.body(term.joinLink())).has(mainText("confirm that mira@example.org is yours"));
    assertThat(confirm(preselected())).isEqualTo(303);
    assertThat(mira.body(exam.path())).has(mainText("Lucid"));
    assertThat(teacher.body(term.page() + "/members"))
        .has(mainText("mira@example.org"))
        .has(noText("Learners to confirm", ".invalid"));
  }

  @Test
  void onlyClaimsWithTheListedNameArePreselected() {
    String longAddress = "n".repeat(60) + "@" + "d".repeat(60) + ".example.org";
    term.upload(
        "/members", "Email,Name\n" + longAddress + ",Nora Berg\nomar@example.org,Omar Said\n");

    join(longAddress, "Nora Berg");
    join("omar@example.org", "Teo Marin");

    assertThat(teacher.body(term.page() + "/members"))
        .has(mainText("Learners to confirm (2)", "Teo Marin", "Gave omar@example.org"));
    assertThat(preselected()).hasSize(1);
  }

  @Test
  void recordOfADeletedAccountIsResumedOnlyAfterTheMatch() {
    TestMarking report = TestMarking.assign(term, "WRITTEN");
    report.answer(term, "My essay");
    term.learner().post("/en/mine/deletion", "sure", "yes");

    Browser returned = join(term.course().member().email(), "Lea");

    assertThat(returned.body(report.path())).doesNotContain("My essay");
    assertThat(preselected()).isEmpty();
    assertThat(confirm(offered())).isEqualTo(303);
    assertThat(returned.body(report.path())).has(mainText("My essay"));
  }

  @Test
  void deletingAnAccountGivesNoSecondTryThatCounts() {
    String exam =
        term.assign("EXERCISE:" + TestTerm.COFFEE, "assessed", "true", "limitMinutes", "10");
    term.start(exam);
    term.learner().post("/en/mine/deletion", "sure", "yes");

    join(term.course().member().email(), "Lea")
        .post(term.page() + "/assignments/" + exam + "/start");

    assertThat(confirm(offered())).isEqualTo(409);
  }

  @Test
  void removedLearnerCannotReturnWithANewAccount() {
    term.saveForLearner("/removal");
    term.learner().post("/en/mine/deletion", "sure", "yes");

    assertThat(join(term.course().member().email(), "Lea").get(term.page()).getStatus().value())
        .isEqualTo(404);
  }

  private Browser join(String email, String name) {
    Browser browser = server.browser();
    browser.post("/en/sign-up", "email", email, "name", name, "password", PASSWORD);
    browser.post("/en/sign-in", "email", email, "password", PASSWORD);
    browser.post(term.joinLink());
    return browser;
  }

  private List<String> offered() {
    return matches().eachAttr("value");
  }

  private List<String> preselected() {
    return matches().select("[checked]").eachAttr("value");
  }

  private Elements matches() {
    return Html.all(teacher.body(term.page() + "/members"), "[name=match]");
  }

  private int confirm(List<String> matches) {
    String[] form = matches.stream().flatMap(it -> Stream.of("match", it)).toArray(String[]::new);
    return teacher.post(term.page() + "/matches", form).getStatus().value();
  }
}
