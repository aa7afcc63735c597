package dev.faultline.content;

import java.util.List;
import java.util.Optional;

/// Loads and reloads content: it holds the last valid state of the folders and the problems of
/// their current state. Used by one thread.
///
/// It looks at the folders again and again, rather than asking the system for news
/// (`java.nio.file.WatchService`). On macOS the JDK does nothing else, with ten seconds between
/// looks; on network folders and on folders mounted into a container no news comes of what others
/// write; every folder has to be registered, also new ones before anything is put into them; and
/// when too much happens the news is lost. A look at some hundred files takes a few milliseconds,
/// is the same everywhere, and does not care whether an editor writes in place or renames.
public final class ContentLoader {

  /// Looks that may find things in motion before it reads all the same: whoever edits next to an
  /// author that saves with every key is not to wait for ever.
  private static final int RESTLESS_AT_MOST = 4;

  private final ContentFolders folders;
  private FolderFingerprint read;
  private FolderFingerprint seen;
  private int restless;
  private CourseCatalogue catalogue;
  private List<ContentProblem> problems;

  private ContentLoader(
      ContentFolders folders,
      FolderFingerprint print,
      CourseCatalogue catalogue,
      List<ContentProblem> problems) {
    this.folders = folders;
    this.read = print;
    this.seen = print;
    this.catalogue = catalogue;
    this.problems = problems;
  }

  /// Reads `folders`. If the instructor's folder has errors, the lessons that contain them are left
  /// out, or the whole folder if that is not enough.
  ///
  /// @throws ContentException when the built-in lessons are not sound
  public static ContentLoader open(ContentFolders folders) throws ContentException {
    FolderFingerprint print = FolderFingerprint.of(folders.all(), FolderFingerprint.empty());
    try {
      return new ContentLoader(folders, print, CourseCatalogue.load(folders), List.of());
    } catch (ContentException e) {
      if (folders.own().isEmpty()) {
        throw e;
      }
      CourseCatalogue builtIn = CourseCatalogue.load(folders.builtIn());
      return new ContentLoader(
          folders, print, validLessons(folders, e.problems()).orElse(builtIn), e.problems());
    }
  }

  private static Optional<CourseCatalogue> validLessons(
      ContentFolders folders, List<ContentProblem> errors) {
    try {
      return Optional.of(new CourseCatalogueReader(folders.all()).readWithout(errors));
    } catch (ContentException _) {
      return Optional.empty();
    }
  }

  /// The last good state.
  public CourseCatalogue catalogue() {
    return catalogue;
  }

  /// What is wrong with the present state; empty when it is the good one.
  public List<ContentProblem> problems() {
    return problems;
  }

  /// Where it reads.
  public ContentFolders folders() {
    return folders;
  }

  /// Looks at the folders once. What has changed since they were read last, and has come to rest
  /// since the last look, is read: a file is seldom whole at the moment it appears.
  ///
  /// @return whether they were read
  public boolean look() {
    FolderFingerprint now = FolderFingerprint.of(folders.all(), seen);
    if (now.equals(read)) {
      seen = now;
      restless = 0;
      return false;
    }
    boolean atRest = now.equals(seen);
    seen = now;
    if (!atRest && restless < RESTLESS_AT_MOST) {
      restless++;
      return false;
    }
    restless = 0;
    read = now;
    try {
      catalogue = CourseCatalogue.load(folders);
      problems = List.of();
    } catch (ContentException e) {
      problems = e.problems();
    }
    return true;
  }
}
