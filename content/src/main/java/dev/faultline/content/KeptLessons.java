package dev.faultline.content;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/// Sound lessons as they were read last, so that an edit costs the reading of one lesson and not of
/// all. A lesson follows from its own files, the glossary, and the folders that it links to; it is
/// read again when one of these is another. Safe to be called from any thread.
final class KeptLessons {

  /// Beyond so many, those that were not asked for longest are forgotten.
  private static final int AT_MOST = 500;

  private final SequencedMap<Site.LessonFolder, Kept> kept = new LinkedHashMap<>();

  private record Kept(
      FolderPrint files,
      Glossary glossary,
      Set<Site.LessonFolder> linked,
      ReadLesson lesson,
      List<Anchor> anchors) {

    boolean holdsFor(Site site, FolderPrint now) {
      return files.equals(now)
          && glossary.equals(site.glossary())
          && linked.stream().allMatch(other -> other.equals(site.lessons().get(other.id())));
    }

    /// The lesson, of which what is found out later is told to `findings`.
    ReadLesson tellingTo(Findings findings) {
      for (Anchor anchor : anchors) {
        FileProblems problems = new FileProblems(anchor.problems().file(), findings.problems());
        findings.anchors().add(new Anchor(problems, anchor.line(), anchor.lessonId(), anchor.id()));
      }
      FileProblems problems = new FileProblems(lesson.problems().file(), findings.problems());
      return new ReadLesson(lesson.lesson(), problems, lesson.after());
    }
  }

  /// What {@link LessonReader#read} gives.
  ///
  /// @param findings of this lesson alone
  Optional<ReadLesson> read(Site site, Site.LessonFolder folder, Findings findings) {
    Path place = folder.root().resolve(folder.path());
    FolderPrint files = FolderPrint.ofFolder(place, FolderPrint.empty());
    Optional<Kept> known = find(folder).filter(it -> it.holdsFor(site, files));
    if (known.isPresent()) {
      keep(folder, known.get());
      return Optional.of(known.get().tellingTo(findings));
    }
    Set<Site.LessonFolder> linked = new HashSet<>();
    Optional<ReadLesson> read = new LessonReader(site.noting(linked::add), folder, findings).read();
    boolean wasAtRest = files.equals(FolderPrint.ofFolder(place, files));
    if (read.isPresent() && findings.problems().isEmpty() && wasAtRest) {
      List<Anchor> anchors = List.copyOf(findings.anchors());
      keep(folder, new Kept(files, site.glossary(), linked, read.get(), anchors));
    }
    return read;
  }

  private synchronized Optional<Kept> find(Site.LessonFolder folder) {
    return Optional.ofNullable(kept.get(folder));
  }

  private synchronized void keep(Site.LessonFolder folder, Kept lesson) {
    kept.putLast(folder, lesson);
    if (kept.size() > AT_MOST) {
      kept.pollFirstEntry();
    }
  }
}
