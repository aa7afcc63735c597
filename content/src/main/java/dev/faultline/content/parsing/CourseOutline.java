package dev.faultline.content.parsing;

import dev.faultline.content.model.BilingualText;
import dev.faultline.content.model.ContentProblem;
import dev.faultline.content.parsing.source.ContentFileText;
import dev.faultline.content.parsing.source.FileProblemCollector;
import dev.faultline.content.parsing.source.YamlFileReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All lessons in order, written or planned, as `outline.yaml` lists them.
///
/// @param standalone whether its folder replaces the built-in one instead of adding to it
/// @param strict whether it is the built-in folder, where every text must exist in both languages
///   and only known files and keys are allowed
public record CourseOutline(List<PartOutline> parts, boolean standalone, boolean strict) {

  public static final String FILE = "outline.yaml";

  /// The value of `replaces` for a lesson that replaces no other.
  public static final String NO_LESSON = "none";

  public static final CourseOutline EMPTY = new CourseOutline(List.of(), false, true);

  public CourseOutline {
    parts = List.copyOf(parts);
  }

  /// A part with its lessons.
  public record PartOutline(
      String id, BilingualText title, List<LessonOutline> lessons, boolean isHidden) {

    public PartOutline {
      lessons = List.copyOf(lessons);
    }

    List<String> lessonIds() {
      return lessons.stream().map(LessonOutline::id).toList();
    }

    /// Merges the lessons of `more` into this part. Lessons that both list keep their set of
    /// positions, but take the order of `more`. A new lesson goes before the next shared one in
    /// `more`, or else last. For example, `a b c` with `c x a` gives `c b x a`.
    private PartOutline with(PartOutline more) {
      Set<String> known = Set.copyOf(lessonIds());
      Set<String> named = Set.copyOf(more.lessonIds());
      Iterator<LessonOutline> listed = more.lessons().iterator();
      List<LessonOutline> merged = new ArrayList<>();
      for (LessonOutline lesson : lessons) {
        if (named.contains(lesson.id())) {
          do {
            merged.add(listed.next());
          } while (!known.contains(merged.getLast().id()));
        } else {
          merged.add(lesson);
        }
      }
      listed.forEachRemaining(merged::add);
      return new PartOutline(id, title, merged, isHidden || more.isHidden());
    }
  }

  /// A lesson.
  ///
  /// @param location the line that lists it, as `file:line`
  /// @param replaces the earlier lesson whose place it takes, or [#NO_LESSON]
  public record LessonOutline(
      String id,
      BilingualText title,
      String location,
      boolean isHidden,
      Optional<String> replaces) {}

  /// Reads `outline.yaml` below `root`.
  ///
  /// @param before the outline of earlier folders, whose parts and lessons it may name
  public static Optional<CourseOutline> read(
      Path root, CourseOutline before, List<ContentProblem> all) {
    FileProblemCollector problems = new FileProblemCollector(FILE, all);
    return ContentFileText.read(root.resolve(FILE), problems)
        .flatMap(source -> YamlFileReader.read(source.text(), 1, problems))
        .map(file -> new CourseOutlineReader(root, before, problems).outline(file));
  }

  /// All lessons by id.
  public Map<String, LessonOutline> byId() {
    Map<String, LessonOutline> lessons = new HashMap<>();
    parts.forEach(part -> part.lessons().forEach(lesson -> lessons.put(lesson.id(), lesson)));
    return lessons;
  }

  /// The part with this id.
  Optional<PartOutline> part(String id) {
    return parts.stream().filter(part -> part.id().equals(id)).findFirst();
  }

  /// Merges `more` into this outline. Its new parts come last. A lesson that it lists in another
  /// part moves there.
  public CourseOutline with(CourseOutline more) {
    Map<String, PartOutline> all = new LinkedHashMap<>();
    Map<String, LessonOutline> listed = more.byId();
    for (PartOutline part : parts) {
      List<String> staying = more.part(part.id()).map(PartOutline::lessonIds).orElse(List.of());
      List<LessonOutline> lessons =
          part.lessons().stream()
              .filter(it -> staying.contains(it.id()) || !listed.containsKey(it.id()))
              .toList();
      all.put(part.id(), new PartOutline(part.id(), part.title(), lessons, part.isHidden()));
    }
    more.parts().forEach(part -> all.merge(part.id(), part, PartOutline::with));
    return new CourseOutline(List.copyOf(all.values()), standalone, strict);
  }

  /// The ids of the lessons that are hidden, or are in a hidden part.
  public Set<String> hiddenLessons() {
    return parts.stream()
        .flatMap(part -> part.lessons().stream().filter(it -> part.isHidden() || it.isHidden()))
        .map(LessonOutline::id)
        .collect(Collectors.toSet());
  }

  /// Whether its lessons are in another order in `merged`.
  public boolean isReorderedIn(CourseOutline merged) {
    List<String> ids = lessonIds().toList();
    return !merged.lessonIds().filter(Set.copyOf(ids)::contains).toList().equals(ids);
  }

  private Stream<String> lessonIds() {
    return parts.stream().flatMap(part -> part.lessonIds().stream());
  }
}
