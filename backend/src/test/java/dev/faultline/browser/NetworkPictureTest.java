package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The picture above the network tab of the web lessons.
@Tag("integration")
@ExtendWith(InBrowser.class)
class NetworkPictureTest {

  @Test
  void pictureFollowsTheEditedTokenAndTheOpenedRequest(Visitor visitor) {
    visitor.open("/en/lessons/jwt");
    Page page = visitor.page();
    Locator messages = page.locator(".network-picture .state-text");
    assertThat(messages).hasText(new String[] {"GET /account sub=mallory", "200 OK"});
    assertThat(page.locator(".network-picture .state-stage")).hasAttribute("inert", "");

    page.getByLabel("Payload (JSON)").fill("{\"sub\":\"alice\"}");
    page.locator(".request-editor:has(.request-token) > button").click();
    assertThat(messages).hasText(new String[] {"GET /account sub=alice", "401 Unauthorized"});
    assertThat(page.locator(".network .try-task.current")).isVisible();

    page.locator(".network-exchange > summary").first().click();
    assertThat(messages).hasText(new String[] {"POST /token", "200 OK"});
  }
}
