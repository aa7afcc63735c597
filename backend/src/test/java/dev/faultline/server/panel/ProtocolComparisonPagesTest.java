package dev.faultline.server.panel;

import static dev.faultline.server.fixture.Html.mainText;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.commit.compare.ShopProtocol;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.WithServer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class ProtocolComparisonPagesTest extends WithServer {

  @ParameterizedTest
  @CsvSource({"en, aborted order 1", "zh, 中止了订单 1"})
  void partitionCausesOneExplainedViolation(String language, String message) {
    String page = server.browser().body("/" + language + "/protocols?with=partition");

    assertThat(page)
        .containsOnlyOnce("ending-broken")
        .has(mainText(message))
        .contains("value=\"partition\" checked", "protocols.css")
        .doesNotContain("value=\"reply-lost\" checked", "style=", "??");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "?with=sold-out&with=desk-down&with=mended"})
  void everyRowReplaysFullyInAPanel(String query) {
    String page = server.browser().body("/en/protocols" + query);

    List<String> runs = Html.all(page, "a[href^=/en/explore/]").eachAttr("href");

    assertThat(runs).hasSize(ShopProtocol.values().length).doesNotHaveDuplicates();
    for (String run : runs) {
      assertThat(server.browser().body(run))
          .has(mainText("merchant"))
          .doesNotContain("could not be applied");
    }
  }

  @Test
  void rowNamesTheSelectedFaultThatDidNotOccur() {
    String page = server.browser().body("/en/protocols?with=reply-lost&with=desk-down");

    String twoPhase = page.split("data-protocol=", -1)[1];
    assertThat(twoPhase).contains("ending-blocked", "Did not occur in this run: A reply is lost");
  }

  @Test
  void emptySelectionOverridesTheDefaultFault() {
    assertThat(server.browser().body("/en/protocols")).containsOnlyOnce(" checked=");
    assertThat(server.browser().body("/en/protocols?chosen=")).doesNotContain(" checked=");
  }

  @Test
  void errorNamesFieldValueAndFix() {
    var response = server.browser().get("/en/protocols?with=%3Cflood%3E");

    assertThat(response.getStatus().value()).isEqualTo(400);
    assertThat(response.getResponseBody())
        .has(mainText("reply-lost, repeated, sold-out"))
        .contains("“with” cannot be “&lt;flood&gt;”");
  }
}
