package dev.faultline.content;

import dev.faultline.content.cache.DiskCache;
import dev.faultline.content.custom.OnDemandSpecDescriber;
import dev.faultline.content.custom.SpecDescriber;
import dev.faultline.content.model.ContentProblem;
import dev.faultline.content.parsing.FolderFingerprint;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Loads and reloads content: it holds the last valid state of the folders and the problems of
/// their current state. Not thread-safe.
///
/// It polls instead of using `java.nio.file.WatchService`, which on macOS itself polls every ten
/// seconds, misses external writes on network and container mounts, needs every new folder
/// registered before it is written to, and drops events on overflow. Polling a few hundred files
/// takes milliseconds, is portable, and works whether an editor writes in place or renames.
public final class ContentLoader {

  /// After this many consecutive polls with changes it reloads anyway, so that an editor that saves
  /// on every keystroke cannot block other authors' edits forever.
  private static final int MAX_UNSTABLE_POLLS = 4;

  /// The polls between retries after a failure that the files did not cause.
  private static final int RETRY_POLLS = 20;

  private final ContentFolders folders;
  private final DiskCache cache;
  private FolderFingerprint lastLoaded;
  private FolderFingerprint lastPolled;
  private int unstablePolls;
  private int idlePolls;
  private volatile @Nullable SpecDescriber describer;
  private CourseCatalogue catalogue;
  private List<ContentProblem> problems;

  private ContentLoader(
      ContentFolders folders,
      DiskCache cache,
      FolderFingerprint fingerprint,
      CourseCatalogue catalogue,
      List<ContentProblem> problems) {
    this.folders = folders;
    this.cache = cache;
    this.lastLoaded = fingerprint;
    this.lastPolled = fingerprint;
    this.catalogue = catalogue;
    this.problems = problems;
  }

  /// Reads `folders`, with this installation's cache.
  public static ContentLoader open(ContentFolders folders) throws ContentException {
    return open(folders, DiskCache.shared());
  }

  /// Reads `folders`, and parses only the lessons that `cache` lacks. If the instructor's folder
  /// has errors, the lessons that contain them are left out, or the whole folder if that is not
  /// enough.
  ///
  /// @throws ContentException when the built-in lessons are invalid
  public static ContentLoader open(ContentFolders folders, DiskCache cache)
      throws ContentException {
    FolderFingerprint now = FolderFingerprint.of(folders.all(), FolderFingerprint.empty());
    try (OnDemandSpecDescriber describer = new OnDemandSpecDescriber()) {
      Function<List<Path>, CourseCatalogueReader> reader =
          roots -> new CourseCatalogueReader(roots, describer).cachedIn(cache, now);
      try {
        return new ContentLoader(
            folders, cache, now, reader.apply(folders.all()).read(), List.of());
      } catch (ContentException e) {
        if (folders.own().isEmpty()) {
          throw e;
        }
        CourseCatalogue builtIn = reader.apply(List.of(folders.builtIn())).read();
        CourseCatalogue valid =
            validLessons(reader.apply(folders.all()), e.problems()).orElse(builtIn);
        return new ContentLoader(folders, cache, now, valid, e.problems());
      }
    }
  }

  private static Optional<CourseCatalogue> validLessons(
      CourseCatalogueReader reader, List<ContentProblem> errors) {
    try {
      return Optional.of(reader.readWithout(errors));
    } catch (ContentException _) {
      return Optional.empty();
    }
  }

  /// Makes reloads use `describer`, instead of starting a grader of their own.
  public void useDescriber(SpecDescriber describer) {
    this.describer = describer;
  }

  /// The last good state.
  public CourseCatalogue catalogue() {
    return catalogue;
  }

  /// The errors in the current files; empty if they loaded.
  public List<ContentProblem> problems() {
    return problems;
  }

  public ContentFolders folders() {
    return folders;
  }

  /// Polls the folders once, and reloads if they changed since the last load but not since the last
  /// poll. The delay avoids reading partly written files.
  ///
  /// @return whether they were reloaded
  public boolean poll() {
    FolderFingerprint now = FolderFingerprint.of(folders.all(), lastPolled);
    idlePolls = Math.min(idlePolls + 1, RETRY_POLLS);
    boolean isRetryDue =
        idlePolls == RETRY_POLLS && problems.stream().anyMatch(ContentProblem::isTransient);
    if (now.equals(lastLoaded) && !isRetryDue) {
      lastPolled = now;
      unstablePolls = 0;
      return false;
    }
    boolean isStable = now.equals(lastPolled);
    lastPolled = now;
    if (!isStable && unstablePolls < MAX_UNSTABLE_POLLS) {
      unstablePolls++;
      return false;
    }
    unstablePolls = 0;
    idlePolls = 0;
    lastLoaded = now;
    try (OnDemandSpecDescriber fallback = new OnDemandSpecDescriber()) {
      catalogue =
          new CourseCatalogueReader(folders.all(), Objects.requireNonNullElse(describer, fallback))
              .cachedIn(cache, now)
              .read();
      problems = List.of();
    } catch (ContentException e) {
      problems = e.problems();
    }
    return true;
  }
}
