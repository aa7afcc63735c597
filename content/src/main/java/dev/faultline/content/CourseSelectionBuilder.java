package dev.faultline.content;

import dev.faultline.content.model.ContentNamespace;
import dev.faultline.content.model.CourseOutlineEntry;
import dev.faultline.content.model.CourseOutlinePart;
import dev.faultline.content.model.LessonSelection;
import dev.faultline.content.parsing.CourseOutline;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Builds a course's [LessonSelection]: the order of the lessons, which of them are hidden, and
/// which of the site's lessons the course replaces with its own version.
final class CourseSelectionBuilder {

  private final CourseCatalogue site;
  private final ContentNamespace namespace;
  private final Set<String> valid;

  /// @param valid the ids of the course's lessons without errors, as its files write them
  CourseSelectionBuilder(CourseCatalogue site, ContentNamespace namespace, Set<String> valid) {
    this.site = site;
    this.namespace = namespace;
    this.valid = valid;
  }

  /// Applies the course's `outline` on top of the outline `before`.
  ///
  /// @param own the outline's parts, with only the course's own lessons in them
  LessonSelection build(CourseOutline before, CourseOutline outline, List<CourseOutlinePart> own) {
    Map<String, CourseOutlineEntry> entries = new HashMap<>();
    Stream.concat(site.parts().stream(), own.stream())
        .flatMap(it -> it.entries().stream())
        .forEach(it -> entries.putIfAbsent(ContentNamespace.local(it.id()), it));
    CourseOutline merged = before.with(outline);
    List<CourseOutlinePart> parts =
        merged.parts().stream()
            .map(part ->
                new CourseOutlinePart(
                    part.id(),
                    part.title(),
                    part.lessons().stream().map(it -> entries.get(it.id())).toList()))
            .toList();
    Set<String> hidden = new HashSet<>(site.selection().hidden());
    merged.hiddenLessons().forEach(id -> hidden.add(Objects.requireNonNull(entries.get(id)).id()));
    return new LessonSelection(
        parts,
        hidden,
        versions(outline),
        site.selection().isReordered() || before.isReorderedIn(merged));
  }

  /// Maps the id of each replaced lesson to the id of its replacement. If two lessons claim to
  /// replace the same original, the first one wins.
  private Map<String, String> versions(CourseOutline outline) {
    Map<String, CourseOutline.LessonOutline> listed = outline.byId();
    Map<String, String> versions = new HashMap<>();
    for (String id : valid) {
      // The original is the lesson that `replaces` names, or else the site's lesson with the same
      // id.
      site.lesson(Objects.requireNonNull(listed.get(id)).replaces().orElse(id))
          .ifPresent(it -> versions.putIfAbsent(it.id(), namespace.qualify(id)));
    }
    site.selection().versions().forEach(versions::putIfAbsent);
    return versions;
  }
}
