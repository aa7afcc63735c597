package dev.faultline.server.operation;

import static dev.faultline.server.fixture.Html.elementWithText;
import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.links;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noLink;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.web.ProductVersion;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.Html;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The operator's name, contact, privacy notice and ICP number on the pages.
@Tag("slow")
class SiteIdentityTest {

  private static final String NAME = "<b>Ada's ${lab} {0}";

  @Test
  void pagesShowTheOperatorsTextAsText(@TempDir Path data) throws IOException {
    Path notice =
        Files.writeString(data.resolve("notice.md"), "We keep **your code**. <script>x</script>");
    Map<String, Object> settings =
        Map.of(
            "faultline.site.name", NAME,
            "faultline.site.name.zh", "系统实验室",
            "faultline.contact", "lab@example.edu",
            "faultline.privacy.notice", notice.toString(),
            "faultline.privacy.notice.zh", "https://example.edu/yinsi",
            "faultline.icp.number", "京ICP备12345678号-1");

    try (TestServer server = TestServer.configured(data, settings)) {
      Browser browser = server.browser();

      for (String page : List.of("", "lessons/hello-fault", "offline", "sign-up")) {
        assertThat(footer(browser.body("/en/" + page)))
            .has(mainText(NAME))
            .has(elements("[href='mailto:lab@example.edu']", "[href='/en/privacy']"))
            .has(elements("a[href='https://beian.miit.gov.cn/']:matches(^京ICP备12345678号-1$)"));
        assertThat(footer(browser.body("/zh/" + page)))
            .has(mainText("系统实验室", "lab@example.edu", "京ICP备12345678号-1"))
            .has(links("https://example.edu/yinsi"));
      }
      assertThat(browser.body("/en/sign-up"))
          .matches(it -> Html.parse(it).title().endsWith(NAME))
          .has(elements("main a[href='/en/privacy']"));
      assertThat(browser.body("/en/privacy"))
          .has(elementWithText("strong", "your code"))
          .has(mainText("<script>x"));
    }
  }

  @Test
  void siteWithoutSettingsLinksToNoNotice() {
    assertThat(SharedServers.scripted().browser().body("/en/sign-up"))
        .has(elements("title:matches(Faultline$)"))
        .has(noLink("/privacy", "mailto:", "beian"));
  }

  @Test
  void footerNamesTheVersion() {
    assertThat(footer(SharedServers.scripted().browser().body("/zh/")))
        .has(mainText("Faultline " + ProductVersion.number()));
  }

  private static String footer(String page) {
    return Html.all(page, "footer").getLast().outerHtml();
  }
}
