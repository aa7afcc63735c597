package dev.faultline.lesson;

import dev.faultline.content.Language;
import dev.faultline.panel.demo.LostReplyDemo;
import dev.faultline.web.CachedResponseBody;
import dev.faultline.web.HtmlTemplateRenderer;
import dev.faultline.web.PlatformThreads;
import dev.faultline.web.content.ContentSnapshot;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/// Pages that are the same for everybody, rendered when first asked for: as many as there are
/// addresses, of the newest edition that was asked for.
public final class RenderedPageCache {

  private static final Executor RENDERERS =
      Executors.newFixedThreadPool(
          Runtime.getRuntime().availableProcessors(), PlatformThreads.named("page-renderer"));

  private volatile OfEdition newest = new OfEdition(0);

  RenderedPageCache() {}

  private record OfEdition(long number, Map<String, CompletableFuture<Rendered>> pages) {
    OfEdition(long number) {
      this(number, new ConcurrentHashMap<>());
    }
  }

  /// With the front pages in it, which are asked for first.
  public static RenderedPageCache withFrontPages(
      ContentSnapshot snapshot, HtmlTemplateRenderer renderer) {
    RenderedPageCache pages = new RenderedPageCache();
    FrontPage front = new FrontPage(renderer);
    for (Language language : Language.values()) {
      pages.at(
          snapshot,
          FrontPage.path(language, LostReplyDemo.NORMAL),
          () -> front.render(snapshot, language, LostReplyDemo.NORMAL));
    }
    return pages;
  }

  /// A page as it was rendered.
  ///
  /// @param isComplete whether nothing is missing that may come yet; only then it is kept
  record Rendered(CachedResponseBody bytes, boolean isComplete) {}

  /// The page at `path` of `snapshot`, which `render` makes.
  public CachedResponseBody at(ContentSnapshot snapshot, String path, Supplier<byte[]> render) {
    return completeAt(
        snapshot, path, () -> new Rendered(new CachedResponseBody(render.get()), true));
  }

  /// The same for a page that may be incomplete for now. Concurrent requests share one rendering,
  /// since a whole class opens the same lesson at once.
  CachedResponseBody completeAt(ContentSnapshot snapshot, String path, Supplier<Rendered> render) {
    Map<String, CompletableFuture<Rendered>> pages = pagesOf(snapshot.number());
    CompletableFuture<Rendered> page =
        pages.computeIfAbsent(path, _ -> CompletableFuture.supplyAsync(render, RENDERERS));
    try {
      return PlatformThreads.await(page).bytes();
    } finally {
      if (page.isCompletedExceptionally() || !page.resultNow().isComplete()) {
        pages.remove(path, page);
      }
    }
  }

  /// A request that began with an older edition is answered from it, and leaves nothing behind.
  private Map<String, CompletableFuture<Rendered>> pagesOf(long number) {
    OfEdition held = newest;
    if (held.number() < number) {
      synchronized (this) {
        if (newest.number() < number) {
          newest = new OfEdition(number);
        }
        held = newest;
      }
    }
    return held.number() == number ? held.pages() : new ConcurrentHashMap<>();
  }
}
