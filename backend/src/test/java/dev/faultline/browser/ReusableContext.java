package dev.faultline.browser;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.Request;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A browser context that consecutive tests share, so that they need not start a renderer process
/// and compile the site's scripts again. Each test gets new pages, no cookies and empty storage.
final class ReusableContext {
  private static @Nullable ReusableContext shared;

  private final BrowserContext context;

  /// A page of the site without scripts, which keeps the renderer process alive.
  private final Page anchor;

  /// A request that saves a draft outlives its page, and its response may set a cookie.
  private final Set<Request> pendingSaves = new HashSet<>();

  private boolean isTainted;

  private ReusableContext(BrowserContext context, String site) {
    this.context = context;
    anchor = context.newPage();
    anchor.navigate(site + "assets/site.css");
    anchor.evaluate("void (window.realDate = Date)");
    context.onRequest(request -> {
      // Another site has its own storage.
      isTainted |= !request.url().startsWith(site);
      if (request.method().equals("PUT")) {
        pendingSaves.add(request);
      }
    });
    context.onResponse(response -> pendingSaves.remove(response.request()));
  }

  /// Returns the emptied context of the previous test, or a new one if that cannot be reset.
  static BrowserContext acquire(String site, Supplier<BrowserContext> factory) {
    ReusableContext previous = shared;
    shared = null;
    shared =
        previous != null && previous.resetOrClose()
            ? previous
            : new ReusableContext(factory.get(), site);
    return shared.context;
  }

  /// Closes a test's pages in the shared context, and any other context completely.
  static void release(BrowserContext context) {
    if (shared != null && shared.context.equals(context)) {
      shared.closePages();
    } else {
      context.close();
    }
  }

  private void closePages() {
    context.pages().stream().filter(it -> !it.equals(anchor)).toList().forEach(this::close);
  }

  /// Keeps the page from saving its draft as it closes.
  private void close(Page page) {
    try {
      page.evaluate("void (window.fetch = () => new Promise(() => {}))");
    } catch (PlaywrightException _) {
      // The page was navigating.
      isTainted = true;
    }
    page.close();
  }

  private boolean resetOrClose() {
    // Playwright cannot uninstall its clock.
    if ((boolean) anchor.evaluate("Date !== realDate") || isTainted || !pendingSaves.isEmpty()) {
      context.close();
      return false;
    }
    anchor.evaluate("localStorage.clear()");
    context.clearCookies();
    return true;
  }
}
