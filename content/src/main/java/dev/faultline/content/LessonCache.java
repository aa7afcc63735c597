package dev.faultline.content;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Caches valid lessons, so that an edit causes only one lesson to be read again. A lesson follows
/// from its own files, the files that it shares with other lessons, the glossary, and the folders
/// that it links to; it is read again when one of these is another. Safe to be called from any
/// thread.
final class LessonCache {

  private static final int AT_MOST = 5_000;

  private final Cache<LinkTargets.LessonFolder, Kept> kept =
      Caffeine.newBuilder().maximumSize(AT_MOST).softValues().executor(Runnable::run).build();

  private record Kept(
      FolderFingerprint files,
      List<Path> sharedFiles,
      FolderFingerprint shared,
      Glossary glossary,
      Set<LinkTargets.LessonFolder> linked,
      ParsedLesson lesson,
      List<LessonAnchorLink> anchors,
      List<ContentProblem> warnings,
      ContentReadBudget used) {

    boolean holdsFor(LinkTargets site, FolderFingerprint now) {
      return files.equals(now)
          && shared.equals(FolderFingerprint.ofAll(sharedFiles, shared))
          && glossary.equals(site.glossary())
          && linked.stream()
              .allMatch(
                  other -> other.equals(site.lessons().get(ContentNamespace.local(other.id()))));
    }

    /// The lesson, of which what is found out later is told to `findings`.
    ParsedLesson tellingTo(ContentProblemCollector findings) {
      anchors.forEach(anchor -> findings.anchors().add(anchor.reportingTo(findings)));
      findings.problems().addAll(warnings);
      FileProblemCollector problems =
          new FileProblemCollector(lesson.problems().file(), findings.problems());
      findings.budget().addAll(used, problems);
      return new ParsedLesson(lesson.lesson(), problems, lesson.after());
    }
  }

  /// What {@link LessonReader#read} gives.
  ///
  /// @param findings of this lesson alone
  Optional<ParsedLesson> read(
      LinkTargets site, LinkTargets.LessonFolder folder, ContentProblemCollector findings) {
    Path place = folder.root().resolve(folder.path());
    FolderFingerprint files = FolderFingerprint.ofFolder(place, FolderFingerprint.empty());
    Optional<Kept> known =
        Optional.ofNullable(kept.getIfPresent(folder)).filter(it -> it.holdsFor(site, files));
    if (known.isPresent()) {
      return Optional.of(known.get().tellingTo(findings));
    }
    Set<LinkTargets.LessonFolder> linked = new HashSet<>();
    Optional<ParsedLesson> read =
        new LessonReader(site.noting(linked::add), folder, findings).read();
    boolean wasAtRest = files.equals(FolderFingerprint.ofFolder(place, files));
    List<ContentProblem> problems = List.copyOf(findings.problems());
    if (read.isPresent() && problems.stream().allMatch(ContentProblem::isWarning) && wasAtRest) {
      List<LessonAnchorLink> anchors = List.copyOf(findings.anchors());
      List<Path> sharedFiles = List.copyOf(findings.sharedFiles());
      FolderFingerprint shared = FolderFingerprint.ofAll(sharedFiles, FolderFingerprint.empty());
      kept.put(
          folder,
          new Kept(
              files,
              sharedFiles,
              shared,
              site.glossary(),
              linked,
              read.get(),
              anchors,
              problems,
              findings.budget()));
    }
    return read;
  }
}
