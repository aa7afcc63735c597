package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Media;
import dev.faultline.server.fixture.Sweep;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Browser tests of trace figures.
@Tag("integration")
@ExtendWith(InBrowser.class)
class FigureTest {

  /// The smallest visible font in any diagram, in screen pixels.
  private static final String MIN_FONT_SIZE =
      """
      Math.min(...[...document.querySelectorAll('.drawing text')]
        .filter(text => text.checkVisibility({visibilityProperty: true}))
        .map(text => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a))
      """;

  /// A storyboard's full trace is folded, and has its real size only when it is open.
  private static final String UNFOLD_TRACES =
      "document.querySelectorAll('.shot-words').forEach(fold => fold.open = true)";

  @ParameterizedTest
  @CsvSource({
    "/en/lessons/hello-fault, #figure-twice, Duplicate execution",
    "/zh/lessons/paxos, #figure-broken, 违约|崩溃前|1.1"
  })
  void figureLinkOpensPanelAtLastStep(String path, String id, String message, Visitor visitor) {
    Locator figure = figure(visitor, path, id);
    assertThat(figure.locator(".spacetime .marks.broken:visible, .story-violation")).isVisible();
    assertThat(figure.locator(".transcript")).isHidden();

    figure.locator(".run-panel").click();

    assertThat(visitor.page()).hasURL(Pattern.compile(".*/explore/[\\w-]+\\?at=\\d+$"));
    assertThat(visitor.page().locator(".moment.now.broken")).hasCount(1);
    assertThat(visitor.page().locator(".explore-says")).containsText(Pattern.compile(message));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/en/lessons/oauth2-code",
        "/zh/lessons/two-phase-commit",
        "/en/lessons/eviction",
        "/en/explore/consensus/duel"
      })
  void textIsLegibleOnAPhone(String path, Visitor visitor) {
    Visitor phone = visitor.withPhone(ColorScheme.LIGHT);
    phone.open(path);
    phone.selectTab("diagram");
    phone.page().evaluate(UNFOLD_TRACES);

    Object minSize = phone.page().evaluate(MIN_FONT_SIZE);

    assertThat(((Number) minSize).doubleValue()).isFinite().isGreaterThanOrEqualTo(11);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/en/lessons/hello-fault", "/zh/lessons/paxos"})
  void figuresFitAPhone(String path, Visitor visitor) {
    Visitor phone = visitor.withPhone(ColorScheme.DARK);
    figure(phone, path, ".run-figure");
    phone.page().evaluate(UNFOLD_TRACES);

    Object overflow =
        phone.page().evaluate("document.documentElement.scrollWidth - window.innerWidth");
    Object clipped =
        phone
            .page()
            .evaluate(
                "[...document.querySelectorAll('.shot-picture, .storyboard')]"
                    + ".filter(one => one.scrollWidth > one.clientWidth).length");

    assertThat(((Number) overflow).intValue()).isLessThanOrEqualTo(0);
    assertThat(((Number) clipped).intValue()).isZero();
  }

  @ParameterizedTest
  @MethodSource(Sweep.LANGUAGES)
  void traceExpandsWithoutScriptAndIsNotPrinted(String language, Visitor visitor) {
    Visitor plain = visitor.withoutScript();
    Locator figure = figure(plain, "/" + language + "/lessons/hello-fault", "#figure-once");

    assertThat(figure.locator(".story-steps > li:visible")).hasCount(4);
    assertThat(figure.locator(".story-controls")).isHidden();
    figure.locator(".shot-words > summary").click();
    assertThat(figure.locator(".spacetime:visible")).hasCount(1);
    assertThat(figure.locator(".transcript .moment")).hasCount(7);
    plain.page().emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));

    assertThat(figure.locator(".story-steps > li:visible")).hasCount(4);
    assertThat(figure.locator(".spacetime:visible")).hasCount(0);
    assertThat(figure.locator(".run-panel")).isHidden();
  }

  @Test
  void nextAndBackRevealOneStepAtATimeAndPrintShowsAll(Visitor visitor) {
    Locator figure = figure(visitor, "/en/lessons/hello-fault", "#figure-once");
    Locator shown = figure.locator(".story-steps > li:visible");
    assertThat(shown).hasCount(4);

    figure.locator("[data-story=next]").click();
    visitor.page().keyboard().press("Enter");
    assertThat(shown).hasCount(2);
    assertThat(figure.locator("[role=status]")).containsText("loses the reply");

    figure.locator("[data-story=back]").click();
    assertThat(shown).hasCount(1);
    assertThat(figure.locator("[data-story=back]")).isDisabled();

    visitor.page().emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
    assertThat(shown).hasCount(4);
    visitor.page().emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));

    figure.locator("[data-story=all]").click();
    assertThat(shown).hasCount(4);
  }

  @Test
  void pendingFigureLoadsAutomatically(Visitor visitor) {
    String path = "/en/lessons/hello-fault";
    figure(visitor, path, "#figure-twice");
    visitor
        .page()
        .route(
            "**" + path,
            route -> {
              APIResponse response = route.fetch();
              String pending = response.text().replace("\"shot-story\"", "\"shot-missing\"");
              route.fulfill(new Route.FulfillOptions().setResponse(response).setBody(pending));
            },
            new Page.RouteOptions().setTimes(1));

    assertThat(visitor.page().reload().text()).doesNotContain("\"shot-story\"");

    assertThat(visitor.page().locator("#figure-twice .shot-story")).isVisible();
    assertThat(visitor.page().locator(".shot-missing")).hasCount(0);
  }

  /// Opens the page and waits until the figure is rendered.
  private static Locator figure(Visitor visitor, String path, String id) {
    visitor.open(path);
    Locator figure = visitor.page().locator(id).first();
    assertThat(figure.locator(".shot-story, .shot-picture").first()).isVisible();
    return figure;
  }
}
