package dev.faultline.learning.lesson;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.faultline.content.LessonListing;
import dev.faultline.infrastructure.web.CachedResponseBody;
import dev.faultline.infrastructure.web.Page;
import dev.faultline.infrastructure.web.PlatformThreads;
import dev.faultline.infrastructure.web.content.ContentSnapshot;
import java.time.Duration;
import java.util.List;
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

  private static final int MAX_COURSE_PAGES = 50;

  private static final Executor RENDERERS =
      Executors.newFixedThreadPool(
          Runtime.getRuntime().availableProcessors(), PlatformThreads.named("page-renderer"));

  private volatile SnapshotPages newest = new SnapshotPages(0);

  /// The pages of courses that change the list of lessons. They expire, because an edit that leaves
  /// the list as it is can still change a lesson's reading time.
  private final Cache<CoursePage, Map<String, CompletableFuture<Rendered>>> coursePages =
      Caffeine.newBuilder()
          .maximumSize(MAX_COURSE_PAGES)
          .expireAfterWrite(Duration.ofMinutes(10))
          .executor(Runnable::run)
          .build();

  private record CoursePage(long snapshot, String path, List<LessonListing.Source> sources) {}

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
        snapshot,
        path,
        () -> new Rendered(new CachedResponseBody(render.get()), /* isComplete= */ true));
  }

  /// Like `get`, for a page that may be incomplete for now.
  CachedResponseBody getCachingIfComplete(
      ContentSnapshot snapshot, String path, Supplier<Rendered> render) {
    return shared(pagesOf(snapshot.number()), path, render);
  }

  /// Like `page`, for a page that is always complete.
  public Page completePage(
      ContentSnapshot snapshot, LessonListing listing, String path, Supplier<byte[]> render) {
    return page(
        snapshot,
        listing,
        path,
        () -> new Rendered(new CachedResponseBody(render.get()), /* isComplete= */ true));
  }

  /// Returns the page at `path` for a reader with this `listing`. It is cached for everybody if the
  /// listing is the public one, and otherwise for the readers of the same courses.
  Page page(
      ContentSnapshot snapshot, LessonListing listing, String path, Supplier<Rendered> render) {
    if (listing.isPublic()) {
      return Page.rendered(getCachingIfComplete(snapshot, path, render));
    }
    CoursePage key = new CoursePage(snapshot.number(), path, listing.sources());
    return Page.rendered(shared(coursePages.get(key, _ -> new ConcurrentHashMap<>()), path, render))
        .cached(Page.PRIVATE);
  }

  /// Returns the page from `pages`, and renders it on a miss. Concurrent requests share one
  /// rendering, since a whole class opens a lesson together. A failed or incomplete page is removed
  /// again.
  private static CachedResponseBody shared(
      Map<String, CompletableFuture<Rendered>> pages, String path, Supplier<Rendered> render) {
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

  /// The cached pages of snapshot `number`. A newer snapshot replaces the cache. An older one gets
  /// a throwaway map, so that its pages are rendered but not cached.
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
