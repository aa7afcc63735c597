package dev.faultline.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import dev.faultline.tidy.Tree;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The lesson on eviction: a policy written in stages, and the panel of an LRU queue.
@Tag("integration")
@ExtendWith(InBrowser.class)
class EvictionTest {

  private static final String LESSON = "content/lessons/4-traffic/05-eviction/";

  @Test
  void firstStageIsOneLine(Visitor visitor) throws IOException {
    visitor.open("/en/exercises/eviction/lru");
    AcceptorPanel panel = new AcceptorPanel(visitor);
    String starter = Files.readString(Tree.root().resolve(LESSON + "lru/Starter.java"));

    panel.write(starter.replace("return -1;", "return keys.getFirst();"));
    panel.run();

    assertThat(panel.verdict()).hasAttribute("data-kind", "failed");
    assertThat(panel.families().first()).hasAttribute("data-state", "passed");
    assertThat(panel.find(".verdict")).containsText("LRU must evict");
    assertThat(panel.find(".sequel a")).hasCount(1);
    assertThat(panel.find(".sequel a")).hasText("Compare it with other policies");
  }

  @Test
  void requestsUpdateTheQueue(Visitor visitor) {
    Visitor phone = visitor.withPhone(ColorScheme.DARK);
    phone.open("/zh/explore/cache/lru");
    phone.selectTab("diagram");
    Locator evicted = phone.page().locator(".spacetime .place.left:visible");
    assertThat(evicted).hasCount(0);

    phone.page().locator("button[value='ask.0 get 1']").tap();
    assertThat(phone.page().locator(".transcript .moment")).hasCount(5);
    phone.page().locator("button[value='ask.0 get 4']").tap();

    assertThat(evicted).hasCount(1);
    assertThat(phone.page().locator(".transcript .moment").last()).containsText("策略选择淘汰 2");
    phone.selectTab("state");
    assertThat(phone.page().locator(".state-item.item-invalid")).hasText("键 2");
  }
}
