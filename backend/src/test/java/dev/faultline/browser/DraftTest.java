package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// What a learner has written is there again, whatever happened to the browser.
@Tag("integration")
@ExtendWith(InBrowser.class)
class DraftTest {

  private static final String MINE = "// my own thought";

  @Test
  void draftSurvivesAReload(Visitor visitor) {
    AcceptorPanel panel = AcceptorPanel.open(visitor, "en");
    panel.type("\n" + MINE);
    assertThat(panel.find(".draft-state")).hasText("Saved");

    visitor.page().reload();

    assertThat(panel.editor()).containsText(MINE);
  }

  @Test
  void draftSurvivesACrashBeforeItWasSent(Visitor visitor) {
    AcceptorPanel panel = AcceptorPanel.open(visitor, "en");
    visitor.page().route("**/drafts/**", route -> {});
    panel.type("\n" + MINE);
    assertThat(panel.editor()).containsText(MINE);

    visitor.crashAndOpen("/en/" + AcceptorPanel.ALONE);

    assertThat(panel.editor()).containsText(MINE);
  }

  @Test
  void draftSurvivesTheLossOfWhatTheBrowserKept(Visitor visitor) {
    AcceptorPanel panel = AcceptorPanel.open(visitor, "en");
    panel.type("\n" + MINE);
    assertThat(panel.find(".draft-state")).hasText("Saved");

    visitor.page().evaluate("localStorage.clear()");
    visitor.page().reload();

    assertThat(panel.editor()).containsText(MINE);
  }

  @Test
  void draftIsTheSameInBothLanguagesAndInTheLesson(Visitor visitor) {
    AcceptorPanel panel = AcceptorPanel.open(visitor, "en");
    panel.type("\n" + MINE);
    assertThat(panel.find(".draft-state")).hasText("Saved");

    visitor.open("/zh/lessons/paxos");

    // The editor draws only the lines that can be seen.
    assertThat(panel.find("textarea.source")).hasValue(Pattern.compile(MINE));
  }

  @Test
  void draftIsNobodyElses(Visitor visitor) {
    AcceptorPanel panel = AcceptorPanel.open(visitor, "en");
    panel.type("\n" + MINE);
    assertThat(panel.find(".draft-state")).hasText("Saved");

    AcceptorPanel strangers = AcceptorPanel.open(visitor.stranger(), "en");

    assertThat(strangers.editor()).containsText("class MyAcceptor");
    assertThat(strangers.editor()).not().containsText(MINE);
  }

  @Test
  void starterComesBackWhenAskedFor(Visitor visitor) {
    AcceptorPanel panel = AcceptorPanel.open(visitor, "en");
    panel.type("\n" + MINE);

    panel.find(".restore").click();

    assertThat(panel.editor()).not().containsText(MINE);
  }

  @Test
  void tabsOfOneBrowserWriteOneText(Visitor visitor) {
    AcceptorPanel first = AcceptorPanel.open(visitor, "en");
    AcceptorPanel second = AcceptorPanel.open(visitor.inAnotherTab(), "en");

    first.type("\n" + MINE);
    assertThat(second.editor()).containsText(MINE);
    second.type("\n// and another");

    assertThat(first.editor()).containsText("// and another");
    Assertions.assertThat(first.source()).isEqualTo(second.source()).contains(MINE);
  }

  /// One comment in a tab of yesterday used to replace a whole solution, and nothing brought it
  /// back.
  @Test
  void commentInATabThatIsBehindReplacesNoSolution(Visitor visitor) {
    AcceptorPanel laptop = AcceptorPanel.open(visitor, "en");
    laptop.type("\n// begun");
    assertThat(laptop.find(".draft-state")).hasText("Saved");
    AcceptorPanel phone = AcceptorPanel.open(visitor.onAnotherDevice(), "en");
    assertThat(phone.editor()).containsText("// begun");
    laptop.write(AcceptorPanel.source("Reference"));
    assertThat(laptop.find(".draft-state")).hasText("Saved");

    phone.type("\n// one comment");

    assertThat(phone.find(".differ")).containsText("The version that you do not choose stays");
    phone.find(".take-theirs").click();
    Assertions.assertThat(phone.source()).isEqualTo(laptop.source());
    phone.find(".earlier-open").click();
    phone.find(".earlier-list button").first().click();
    assertThat(phone.find(".earlier .then .different").last()).containsText("// one comment");
    phone.find(".earlier-put").click();
    Assertions.assertThat(phone.source()).endsWith("// one comment");
  }
}
