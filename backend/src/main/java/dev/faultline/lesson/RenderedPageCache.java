package dev.faultline.lesson;

import dev.faultline.web.CachedResponseBody;
import dev.faultline.web.PlatformThreads;
import dev.faultline.web.content.ContentSnapshot;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/// Caches the pages shared by all visitors. Each is rendered on its first request, and only those
/// of the newest content snapshot are retained.
@Component
public final class RenderedPageCache {

  private static final Executor RENDERERS =
      Executors.newFixedThreadPool(
          Runtime.getRuntime().availableProcessors(), PlatformThreads.named("page-renderer"));

  private volatile SnapshotPages newest = new SnapshotPages(0);

  private record SnapshotPages(long number, Map<String, CompletableFuture<Rendered>> pages) {
    SnapshotPages(long number) {
      this(number, new ConcurrentHashMap<>());
    }
  }

  /// A rendered page.
  ///
  /// @param isComplete false if parts are temporarily missing; then the page is not cached
  record Rendered(CachedResponseBody bytes, boolean isComplete) {}

  /// Returns the page at `path` for `snapshot`, calling `render` on a miss.
  public CachedResponseBody get(ContentSnapshot snapshot, String path, Supplier<byte[]> render) {
    return getCachingIfComplete(
        snapshot, path, () -> new Rendered(new CachedResponseBody(render.get()), true));
  }

  /// Like `get`, for a page that may be incomplete for now. Concurrent requests share one
  /// rendering, since a whole class opens the same lesson at once.
  CachedResponseBody getCachingIfComplete(
      ContentSnapshot snapshot, String path, Supplier<Rendered> render) {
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

  /// Pages of an older snapshot are rendered but not cached.
  private Map<String, CompletableFuture<Rendered>> pagesOf(long number) {
    SnapshotPages current = newest;
    if (current.number() < number) {
      synchronized (this) {
        if (newest.number() < number) {
          newest = new SnapshotPages(number);
        }
        current = newest;
      }
    }
    return current.number() == number ? current.pages() : new ConcurrentHashMap<>();
  }
}
