package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Cookie;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestMarking;
import dev.faultline.server.fixture.TestTerm;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The parts of marking by hand that run in the browser.
@Tag("integration")
@ExtendWith(InBrowser.class)
class MarkingBrowserTest {

  /// Shows 中文 in a font that it does not embed, and has a script that runs when it is opened.
  private static final String CHINESE_PDF =
      """
      %PDF-1.4
      1 0 obj <</Type/Catalog/Pages 2 0 R/OpenAction<</S/JavaScript/JS(console.error(1))>>>> endobj
      2 0 obj <</Type/Pages/Kids[3 0 R]/Count 1>> endobj
      3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 200 100]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>>> endobj
      4 0 obj <</Length 37>> stream
      BT /F 60 Tf 20 30 Td <4E2D6587> Tj ET
      endstream endobj
      5 0 obj <</Type/Font/Subtype/Type0/BaseFont/STSong-Light/Encoding/UniGB-UCS2-H/DescendantFonts[6 0 R]>> endobj
      6 0 obj <</Type/Font/Subtype/CIDFontType0/BaseFont/STSong-Light/FontDescriptor 7 0 R
        /CIDSystemInfo<</Registry(Adobe)/Ordering(GB1)/Supplement 2>>>> endobj
      7 0 obj <</Type/FontDescriptor/FontName/STSong-Light/Flags 6>> endobj
      trailer <</Root 1 0 R>>\
      """;

  private static final String RECORD_TEXT =
      "CanvasRenderingContext2D.prototype.fillText = (text) => { window.drawn = (window.drawn ?? '') + text; }";

  private final TestTerm lea = TestTerm.create(SharedServers.real());

  @Test
  void chinesePdfIsDrawnBesideTheRubricAndItsPageTakesAComment(Visitor marker) {
    TestMarking report = TestMarking.assign(lea, "PDF");
    report.upload(lea, CHINESE_PDF);
    marker.page().addInitScript(RECORD_TEXT);
    Page page = open(marker, lea.teacher(), report.markPage(lea));

    assertThat(page.locator("#pdf canvas[data-drawn]")).isVisible();
    Assertions.assertThat(page.evaluate("() => window.drawn")).isEqualTo("中文");
    page.getByLabel("Comment on page 1").click();
    page.locator("#pdf textarea").fill("Unclear");
    page.getByText("Save as unfinished").click();

    assertThat(page.locator(".marking-panel")).containsText("Saved as unfinished");
    assertThat(page.locator("#pdf textarea")).hasValue("Unclear");
    Assertions.assertThat(AccessibilityScanner.violations(marker)).isEmpty();
  }

  @Test
  void japaneseFontIsDecodedByItsCollection(Visitor marker) {
    TestMarking report = TestMarking.assign(lea, "PDF");
    report.upload(
        lea,
        CHINESE_PDF
            .replace("UniGB-UCS2-H", "Identity-H")
            .replace("GB1", "Japan1")
            .replace("4E2D6587", "034B034D"));
    marker.page().addInitScript(RECORD_TEXT);
    Page page = open(marker, lea.teacher(), report.markPage(lea));

    assertThat(page.locator("#pdf canvas[data-drawn]")).isVisible();
    Assertions.assertThat(page.evaluate("() => window.drawn")).isEqualTo("あい");
    assertThat(page.locator("#pdf-status")).isHidden();
  }

  @Test
  void textThatCannotBeDecodedIsReported(Visitor marker) {
    TestMarking report = TestMarking.assign(lea, "PDF");
    report.upload(lea, CHINESE_PDF.replace("UniGB-UCS2-H", "90ms-RKSJ-H"));
    Page page = open(marker, lea.teacher(), report.markPage(lea));

    assertThat(page.locator("#pdf-status")).containsText("cannot be shown in full");
    Assertions.assertThat(marker.takeErrors()).anyMatch(it -> it.contains("404"));
  }

  @Test
  void examTextReachesStaffWithoutSubmitAndContinuesAfterAReload(Visitor learner) {
    TestMarking exam =
        TestMarking.assign(
            lea, "WRITTEN", "assessed", "true", "acceptsPublicItems", "on", "limitMinutes", "10");
    lea.start(exam.assignment());
    Page page = open(learner, lea.learner(), exam.path());

    for (String text : List.of("Quorums", "Quorums overlap")) {
      page.reload();
      page.getByLabel("Your answer").fill(text);
      assertThat(page.locator("#autosave")).containsText("Submitted automatically");
    }

    Assertions.assertThat(lea.teacher().body(exam.markPage(lea))).contains("Quorums overlap");
  }

  private Page open(Visitor visitor, Browser account, String path) {
    Cookie session = new Cookie("session", account.cookie("session"));
    visitor.page().context().addCookies(List.of(session.setUrl(visitor.address().toString())));
    visitor.open(path);
    return visitor.page();
  }
}
