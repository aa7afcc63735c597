package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import dev.faultline.server.fixture.Sweep;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A failing run's diagram: stepping, scrubbing, causes, filters, and without script.
@Tag("integration")
@ExtendWith(InBrowser.class)
class FailingRunTest {

  private static final String HORIZONTAL_OVERFLOW =
      "() => document.documentElement.scrollWidth - document.documentElement.clientWidth";

  /// The public link to the run, by language. Tests only read the run, so they share it.
  private static final Map<String, String> LINKS = new HashMap<>();

  @ParameterizedTest
  @MethodSource(Sweep.LANGUAGES)
  void opensAtTheViolation(String language, Visitor visitor) {
    Page page = open(visitor, language);

    assertThat(page.locator(".moment.now")).hasClass(Pattern.compile("broken"));
    assertThat(page.locator(".moment.now")).hasAttribute("aria-current", "step");
    assertThat(page.locator(".spacetime-area .ring:visible")).hasCount(1);
    assertThat(page.locator(".spacetime-area .row.now.broken:visible")).hasCount(1);
  }

  @Test
  void keysMoveDiagramAndTranscriptTogether(Visitor visitor) {
    Page page = open(visitor, "en");
    page.locator(".transcript").focus();

    page.keyboard().press("Home");
    assertThat(page.locator(".moment.now")).hasAttribute("data-moment", "0");
    page.keyboard().press("End");
    int last = currentStep(page);
    page.keyboard().press("ArrowLeft");
    assertThat(page.locator(".moment.now")).hasAttribute("data-moment", String.valueOf(last - 1));
    assertThat(page.locator(".spacetime-area .row.now:visible"))
        .hasAttribute("data-moment", String.valueOf(last - 1));
    page.keyboard().press("Shift+ArrowLeft");

    assertThat(currentStep(page)).isLessThan(last - 1);
    assertThat(page.locator(".spacetime-area .marks.after")).not().hasCount(0);
    assertThat(page).hasURL(Pattern.compile("\\?at=\\d+$"));
  }

  @Test
  void stepUrlCanBeShared(Visitor visitor) {
    Page page = open(visitor, "en");
    page.locator(".step-back").click();
    page.locator(".step-back").click();
    int step = currentStep(page);

    Visitor other = visitor.newVisitor();
    other.open(page.url());

    assertThat(other.page().locator(".moment.now"))
        .hasAttribute("data-moment", String.valueOf(step));
  }

  @Test
  void scrubbingUpdatesCursorAndHeaders(Visitor visitor) {
    Page page = open(visitor, "en");
    Locator states = page.locator(".heads .state");
    assertThat(String.join("", states.allTextContents())).isNotBlank();

    page.locator(".scrub").fill("0");

    assertThat(page.locator(".moment.now")).hasAttribute("data-moment", "0");
    assertThat(String.join("", states.allTextContents())).isBlank();
  }

  @Test
  void messageShowsItsCausesAndEffects(Visitor visitor) {
    Page page = open(visitor, "en");
    Locator message = page.locator(".spacetime-area .msg.delivered").first();
    String arrival = message.getAttribute("data-to");

    message.dispatchEvent("click");

    assertThat(page.locator(".moment.now")).hasAttribute("data-moment", arrival);
    assertThat(page.locator(".causes")).hasAttribute("aria-pressed", "true");
    assertThat(page.locator(".moment.aside")).not().hasCount(0);
    assertThat(message).not().hasClass(Pattern.compile("aside"));
    page.locator(".transcript").focus();
    page.keyboard().press("Escape");
    assertThat(page.locator(".aside")).hasCount(0);
  }

  @Test
  void filtersLeaveOneNode(Visitor visitor) {
    Page page = open(visitor, "en");
    int all = page.locator(".moment:visible").count();

    page.locator(".filters > summary").click();
    page.locator(".of-node").selectOption("0");

    assertThat(page.locator(".moment:visible").count()).isBetween(1, all - 1);
    page.locator(".filters [value=timers]").uncheck();
    assertThat(page.locator(".spacetime-area .wait:visible")).hasCount(0);
  }

  @Test
  void playAdvancesAutomatically(Visitor visitor) {
    Page page = open(visitor, "en");
    page.locator(".transcript").focus();
    page.keyboard().press("Home");
    visitor.pauseClock();

    page.keyboard().press("Space");
    // The first step comes after 200 ms, and each later one after 700 ms.
    page.clock().runFor(1_000);
    assertThat(page.locator(".moment.now")).hasAttribute("data-moment", "2");
    page.keyboard().press("Space");

    assertThat(page.locator(".play")).hasAttribute("aria-pressed", "false");
  }

  @ParameterizedTest
  @MethodSource(Sweep.LANGUAGES)
  void linksStepWithoutScript(String language, Visitor visitor) {
    String address = link(visitor, language);
    Visitor plain = visitor.withoutScript();
    plain.open(address);
    int step = currentStep(plain.page());

    plain.page().locator(".step-back").click();

    assertThat(plain.page().locator(".moment.now"))
        .hasAttribute("data-moment", String.valueOf(step - 1));
    assertThat(plain.page().locator(".spacetime-area .row.now:visible")).isVisible();
    assertThat(plain.page().locator(".play")).isHidden();
  }

  @Test
  void fitsPhoneWidth(Visitor visitor) {
    String address = link(visitor, "zh");
    Visitor phone = visitor.withPhone(ColorScheme.DARK);

    phone.open(address);

    assertThat(phone.page().locator(".spacetime-area .spacetime:visible")).isVisible();
    assertThat((int) phone.page().evaluate(HORIZONTAL_OVERFLOW)).isLessThanOrEqualTo(0);
  }

  private static Page open(Visitor visitor, String language) {
    visitor.open(link(visitor, language));
    visitor.page().locator(".spacetime-run.scripted").waitFor();
    return visitor.page();
  }

  private static String link(Visitor visitor, String language) {
    return LINKS.computeIfAbsent(
        language,
        _ -> {
          AcceptorPanel panel = AcceptorPanel.open(visitor.newVisitor(), language);
          panel.write(AcceptorPanel.source("ForgetsItsPromise"));
          panel.submit();
          panel.verdict();
          return panel.find(".run-link").getAttribute("href");
        });
  }

  private static int currentStep(Page page) {
    return Integer.parseInt(page.locator(".moment.now").getAttribute("data-moment"));
  }
}
