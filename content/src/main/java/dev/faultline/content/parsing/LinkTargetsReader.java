package dev.faultline.content.parsing;

import dev.faultline.content.model.ContentFileNames;
import dev.faultline.content.model.ContentProblem;
import dev.faultline.content.model.Language;
import dev.faultline.content.parsing.CourseOutline.LessonOutline;
import dev.faultline.content.parsing.CourseOutline.PartOutline;
import dev.faultline.content.parsing.source.ContentFileText;
import dev.faultline.content.parsing.source.FileProblemCollector;
import dev.faultline.content.parsing.source.FolderListing;
import dev.faultline.content.wording.AuthoringError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the folders of the lessons in an outline, by their names without the number prefix.
public final class LinkTargetsReader {

  static final String LESSONS = "lessons";

  private static final int MARKDOWN_SEARCH_DEPTH = 3;

  private static final Pattern LIKE_LESSON_FILE = Pattern.compile("(?i)lesson\\b.*\\.md(\\.txt)?");

  private final Path root;
  private final List<ContentProblem> problems;
  private final Map<String, LinkTargets.LessonFolder> lessons = new HashMap<>();

  /// @param root the content folder
  public LinkTargetsReader(Path root, List<ContentProblem> problems) {
    this.root = root;
    this.problems = problems;
  }

  /// The lessons of this folder's `outline`, by id.
  public Map<String, LinkTargets.LessonFolder> read(CourseOutline outline) {
    Map<String, String> partFolders = byId(LESSONS, "part");
    for (PartOutline part : outline.parts()) {
      String folder = partFolders.remove(part.id());
      addPart(outline, part, Optional.ofNullable(folder));
    }
    for (String folder : partFolders.values()) {
      if (Files.isDirectory(root.resolve(folder)) && !isForSharedFiles(outline, folder)) {
        problem(folder, "folder.part", NumberedFolderName.idOf(nameOf(folder)), CourseOutline.FILE);
      }
    }
    return lessons;
  }

  private void addPart(CourseOutline outline, PartOutline part, Optional<String> partFolder) {
    Map<String, String> found = partFolder.map(f -> byId(f, "lesson")).orElseGet(Map::of);
    for (LessonOutline lesson : part.lessons()) {
      String planned = LESSONS + "/" + part.id() + "/" + lesson.id();
      String existing = found.get(lesson.id());
      // A draft counts as a planned lesson, so none of its files is read or served.
      boolean isPresent = existing != null && (outline.strict() || !isDraft(existing));
      String folder = isPresent ? found.getOrDefault(lesson.id(), planned) : planned;
      boolean written = isPresent && Files.isDirectory(root.resolve(folder));
      Set<String> exercises = written ? exercises(folder, outline.strict()) : Set.of();
      lessons.put(
          lesson.id(),
          new LinkTargets.LessonFolder(
              lesson.id(),
              part.id(),
              root,
              folder,
              written,
              exercises,
              lesson.title(),
              outline.strict()));
    }
    Set<String> listed = part.lessons().stream().map(LessonOutline::id).collect(Collectors.toSet());
    found.forEach((id, folder) -> {
      if (!listed.contains(id) && !isForSharedFiles(outline, folder)) {
        problems.add(new ContentProblem(folder, 1, unlisted(outline, part, id)));
      }
    });
  }

  /// Whether one of the texts in the lesson's `folder` is marked as a draft.
  private boolean isDraft(String folder) {
    for (Language language : Language.values()) {
      String path = folder + "/" + LessonReader.fileName(language);
      // A missing or unreadable text is reported when the lesson is read.
      if (ContentFileText.read(
              root.resolve(path), new FileProblemCollector(path, new ArrayList<>()))
          .map(it -> new ContentFileText(it.text(), new FileProblemCollector(path, problems)))
          .filter(LenientFrontMatter::reportsDraft)
          .isPresent()) {
        return true;
      }
    }
    return false;
  }

  /// An instructor may keep images beside parts and lessons; only Markdown marks an unlisted
  /// lesson.
  private boolean isForSharedFiles(CourseOutline outline, String path) {
    return !outline.strict() && !holdsMarkdown(path, MARKDOWN_SEARCH_DEPTH);
  }

  private boolean holdsMarkdown(String path, int depth) {
    return path.endsWith(".md")
        || (depth > 0
            && FolderListing.names(root, path, problems).stream()
                .anyMatch(name -> holdsMarkdown(path + "/" + name, depth - 1)));
  }

  private static AuthoringError unlisted(CourseOutline outline, PartOutline part, String id) {
    return outline.parts().stream()
        .filter(other -> other.lessons().stream().anyMatch(lesson -> lesson.id().equals(id)))
        .findFirst()
        .map(other -> AuthoringError.of("folder.lesson.elsewhere", id, part.id(), other.id()))
        .orElse(AuthoringError.of("folder.lesson", id, part.id(), CourseOutline.FILE));
  }

  /// The paths in `folder` by id, in listing order.
  ///
  /// @param kind `part` or `lesson`
  private Map<String, String> byId(String folder, String kind) {
    Map<String, String> found = new LinkedHashMap<>();
    for (String name : FolderListing.names(root, folder, problems)) {
      String path = folder + "/" + name;
      String first = found.putIfAbsent(NumberedFolderName.idOf(name), path);
      if (first != null) {
        problem(path, "folder." + kind + ".twice", NumberedFolderName.idOf(name), first);
      }
    }
    return found;
  }

  /// Names of the exercises' folders in a lesson's folder; in the built-in folder, anything else
  /// there is a problem.
  private Set<String> exercises(String folder, boolean strict) {
    Set<String> exercises = new TreeSet<>();
    for (String name : FolderListing.names(root, folder, problems)) {
      String path = folder + "/" + name;
      if (name.equals(FigureReader.FOLDER)
          || name.equals(FigureRunReader.FOLDER)
          || isLessonFile(name)) {
        continue;
      }
      if (!strict && !ExerciseFolder.looksLikeExercise(root.resolve(path))) {
        if (LIKE_LESSON_FILE.matcher(name).matches()) {
          new FileProblemCollector(path, problems).warn(1, "folder.file.lesson", name);
        }
      } else if (!Files.isDirectory(root.resolve(path))) {
        problem(path, "folder.file");
      } else if (!name.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*")) {
        problem(path, "folder.exercise.name", name);
      } else if (!Files.isRegularFile(root.resolve(path + "/" + ContentFileNames.EXERCISE))) {
        problem(path, "folder.exercise.empty", ContentFileNames.EXERCISE);
      } else {
        exercises.add(name);
      }
    }
    return exercises;
  }

  private static boolean isLessonFile(String name) {
    return Stream.of(Language.values()).map(LessonReader::fileName).anyMatch(name::equals);
  }

  private static String nameOf(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private void problem(String path, String errorKey, Object... arguments) {
    problems.add(new ContentProblem(path, 1, AuthoringError.of(errorKey, arguments)));
  }
}
