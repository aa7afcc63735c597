package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.LessonBlock;
import dev.faultline.server.fixture.Sweep;
import dev.faultline.sim.Engines;
import dev.faultline.tidy.Shipped;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The shared layout of panels, on a small laptop and on a phone.
@Tag("integration")
@ExtendWith(InBrowser.class)
class PanelLayoutTest {

  /// A window of 768 px, less the bar at the top of a lesson.
  private static final int LAPTOP_HEIGHT = 768 - 50;

  /// Lists what is wrong with the picture at the last step. Takes the height that it may use.
  private static final String PROBLEMS =
      """
      async height => {
        const frame = () => new Promise(requestAnimationFrame);
        const scrub = document.querySelector('.scrub');
        if (scrub) {
          scrub.value = scrub.max;
          scrub.dispatchEvent(new Event('input', {bubbles: true}));
        }
        for (let i = 0; i < 3; i++) await frame();
        const all = selector => [...document.querySelectorAll(selector)];
        const box = element => element.getBoundingClientRect();
        const overlap = (a, b) =>
            a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
        const nodes = all('.state-node');
        const used = box(all('.state-picture')[0]).bottom - box(all('.explore')[0]).top;
        return [
          ...nodes.filter(a => nodes.some(b => a !== b && overlap(box(a), box(b))))
              .map(it => `overlaps: ${it.textContent}`),
          ...all('.state-node, .state-actor, .state-section')
              .filter(it => it.scrollWidth > it.clientWidth + 1)
              .map(it => `overflows: ${it.textContent}`),
          ...document.documentElement.scrollWidth > innerWidth ? ['scrolls sideways'] : [],
          ...used > height ? [`is ${used} px high`] : [],
        ];
      }
      """;

  @Test
  void picturesOfLessonsFitALaptopAndAPhone(Visitor visitor) {
    Page page = visitor.page();
    SoftAssertions softly = new SoftAssertions();
    int pictures = 0;
    for (String path : lessonPanels()) {
      page.setViewportSize(1366, 768);
      visitor.open(path);
      if (page.locator(".state-picture").count() > 0) {
        pictures++;
        softly.assertThat(page.evaluate(PROBLEMS, LAPTOP_HEIGHT)).as(path).isEqualTo(List.of());
        page.setViewportSize(390, 844);
        softly
            .assertThat(page.evaluate(PROBLEMS, Integer.MAX_VALUE))
            .as("%s on a phone", path)
            .isEqualTo(List.of());
      }
    }

    softly.assertThat(pictures).isGreaterThan(Sweep.IS_FULL ? 30 : 5);
    softly.assertAll();
  }

  @Test
  void oneTaskIsShownAtATimeAndStaysSelectedInAnotherScenario(Visitor visitor) {
    for (String lesson : List.of("hello-fault", "monolith")) {
      visitor.open("/en/lessons/" + lesson);
      Page page = visitor.page();
      Locator shown = page.locator(".panel-tasks .try-task:visible");
      assertThat(shown).hasCount(1);

      page.getByLabel("Task 3").click();
      Locator other = page.locator(".preset:not([aria-current])").first();
      String scenario = other.textContent();
      other.click();

      assertThat(page.locator(".preset[aria-current]")).hasText(scenario);
      assertThat(shown.locator("ol")).hasAttribute("start", "3");
    }
  }

  /// The pages of the presets that lessons open, except those of custom exercises.
  private static List<String> lessonPanels() {
    List<LessonBlock.SandboxPlaceholder> panels =
        Shipped.catalogue().lessons().stream()
            .flatMap(lesson -> lesson.text(Language.EN).blocks().stream())
            .filter(LessonBlock.SandboxPlaceholder.class::isInstance)
            .map(LessonBlock.SandboxPlaceholder.class::cast)
            .filter(it -> !Engines.isCustom(it.engine()))
            .toList();
    return Sweep.ofEachKind(panels, it -> List.of(it.engine())).stream()
        .map(it -> "/en/explore/" + it.engine() + "/" + it.preset())
        .toList();
  }
}
