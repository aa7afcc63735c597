package dev.faultline.browser;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Checks the open page against WCAG 2.2 AA with axe-core.
final class AccessibilityScanner {

  private static final String AXE = axe();

  private static final String ALL_RULES =
      """
      runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
      // Experimental rules are off unless they are named.
      rules: { 'label-content-name-mismatch': { enabled: true } }
      """;

  private static final String COLOR_RULES = "runOnly: ['color-contrast', 'link-in-text-block']";

  private AccessibilityScanner() {}

  /// Returns the violations in the current theme. Each starts with the id of its rule.
  static List<String> violations(Visitor visitor) {
    return scan(visitor.page(), ALL_RULES).toList();
  }

  /// Returns the violations of a page that is open in the light theme, and those in the dark theme.
  /// A theme changes only colors, so only the color rules run twice.
  static List<String> violationsInBothThemes(Visitor visitor) {
    Page page = visitor.page();
    Stream<String> light = scan(page, ALL_RULES);
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
    Stream<String> dark = scan(page, COLOR_RULES).map(violation -> violation + " (dark theme)");
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
    return Stream.concat(light, dark).toList();
  }

  private static Stream<String> scan(Page page, String rules) {
    if (!(boolean) page.evaluate("'axe' in window")) {
      page.evaluate(AXE);
    }
    String script =
        """
        async () => {
          const result = await axe.run(document, { resultTypes: ['violations'], %s });
          return result.violations.flatMap(violation => violation.nodes.map(
              node => `${violation.id}: ${node.target.join(' ')}: ${node.failureSummary}`));
        }
        """
            .formatted(rules);
    return ((List<?>) page.evaluate(script)).stream().map(String::valueOf);
  }

  private static String axe() {
    try (InputStream file = AccessibilityScanner.class.getResourceAsStream("/axe.min.js")) {
      byte[] bytes =
          Objects.requireNonNull(file, "axe.min.js is not on the class path").readAllBytes();
      return new String(bytes, StandardCharsets.UTF_8) + ";undefined";
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
