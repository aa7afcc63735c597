package dev.faultline.content;

import dev.faultline.content.model.BilingualText;
import dev.faultline.content.model.ContentNamespace;
import dev.faultline.content.model.CourseOutlineEntry;
import dev.faultline.content.model.CourseOutlinePart;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.Lesson;
import dev.faultline.content.model.LessonSelection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The lessons that lists and links show to one reader: the site's selection, or the union of the
/// selections of the reader's courses. It is not access control: a lesson that is not listed may
/// still be opened.
///
/// A *selection* ([LessonSelection]) orders the lessons in parts, and may hide some. A course may
/// replace one of the site's lessons (the *original*) with its own *version*.
///
/// A member of two courses gets every lesson that either of them offers, in the first one's order.
/// A course that has published nothing does not count, so joining it changes no list.
public final class LessonListing {

  /// The start of a link such as `<a href="/en/exercises/rpc/retries`. The groups are the prefix,
  /// the lesson (`rpc`) and the optional step (`/retries`).
  private static final Pattern LINK =
      Pattern.compile(
          "(<a href=\"/(?:zh|en)/(?:lessons|exercises)/)([a-z0-9-]+)(/[a-z0-9-]+)?(?=[\"#])");

  private final CourseCatalogue site;
  private final List<Source> sources;
  private final Map<String, Lesson> courseLessons = new HashMap<>();

  /// The id of each version's original, by the version's id.
  private final Map<String, String> originals = new HashMap<>();

  private final Set<String> listed = new HashSet<>();
  private final List<CourseOutlinePart> parts;

  /// The selection of the site or of one course. Listings with equal sources list the same.
  ///
  /// @param title of the course; empty if there is no need to name it
  public record Source(String title, LessonSelection selection) {}

  /// A course's version of a lesson.
  public record Version(String courseTitle, String id) {}

  /// One of the reader's courses.
  ///
  /// @param content empty if it has published nothing
  public record ReaderCourse(String title, Optional<CourseCatalogue> content) {}

  /// Creates the listing for a reader who is in no course.
  public LessonListing(CourseCatalogue site) {
    this(site, List.of());
  }

  public LessonListing(CourseCatalogue site, List<ReaderCourse> courses) {
    this.site = site;
    Source plain = new Source("", site.selection());
    List<Source> all = new ArrayList<>();
    for (ReaderCourse course : courses) {
      Optional<CourseCatalogue> content =
          course.content().filter(it -> !it.selection().parts().isEmpty());
      content.ifPresent(it -> it.lessons().forEach(one -> courseLessons.put(one.id(), one)));
      content.ifPresent(it -> all.add(new Source(course.title(), it.selection())));
    }
    if (all.isEmpty()) {
      all.add(plain);
    }
    this.sources = List.copyOf(all);
    sources.forEach(it ->
        it.selection()
            .versions()
            .keySet()
            .forEach(id -> originals.put(it.selection().versionOf(id), id)));
    this.parts = merge();
  }

  /// What one course's publication or draft offers. The caller must have checked access to it.
  public static LessonListing ofCourse(CourseCatalogue site, ContentNamespace namespace) {
    return new LessonListing(site, List.of(new ReaderCourse("", site.course(namespace))));
  }

  /// The site's catalogue.
  public CourseCatalogue site() {
    return site;
  }

  public List<Source> sources() {
    return sources;
  }

  /// Whether this is the site's plain listing, which a reader who is in no course gets.
  public boolean isPublic() {
    return sources.equals(List.of(new Source("", site.selection())));
  }

  /// The parts that have a listed lesson.
  public List<CourseOutlinePart> parts() {
    return parts(this::lists);
  }

  /// The parts, reduced to the lessons that `isWanted` accepts. A version comes after its original.
  public List<CourseOutlinePart> parts(Predicate<String> isWanted) {
    return parts.stream()
        .map(part -> part.only(isWanted))
        .filter(part -> !part.entries().isEmpty())
        .toList();
  }

  /// The written lessons that are listed, in order.
  public List<Lesson> lessons() {
    return ids().filter(this::lists).flatMap(id -> lesson(id).stream()).toList();
  }

  /// A lesson of the site or of one of the courses, whether or not it is listed.
  public Optional<Lesson> lesson(String id) {
    return ContentNamespace.of(id).isPresent()
        ? Optional.ofNullable(courseLessons.get(id))
        : site.lesson(id);
  }

  public boolean lists(String id) {
    return listed.contains(id);
  }

  /// The lesson that `id` replaces, or else `id`.
  public String originalOf(String id) {
    return originals.getOrDefault(id, id);
  }

  /// The title of the course that has the lesson `id`; empty for the site's lessons.
  public String courseOf(String id) {
    return sources.stream()
        .filter(_ -> courseLessons.containsKey(id))
        .filter(it -> it.selection().versions().containsValue(id) || has(it.selection(), id))
        .map(Source::title)
        .findFirst()
        .orElse("");
  }

  /// The versions that the courses have of the lesson `id`.
  public List<Version> versionsOf(String id) {
    return sources.stream()
        .map(it -> new Version(it.title(), it.selection().versionOf(id)))
        .filter(it -> !it.id().equals(id) && courseLessons.containsKey(it.id()))
        .toList();
  }

  /// Where a link to the lesson `id` leads. If the courses disagree, it leads to the original,
  /// whose page offers each version.
  public String targetOf(String id) {
    List<String> targets =
        sources.stream().map(it -> it.selection().versionOf(id)).distinct().toList();
    List<String> shown =
        targets.size() == 1 ? targets : targets.stream().filter(this::lists).toList();
    return shown.size() == 1 ? shown.getFirst() : id;
  }

  /// Where a link to `step`, an exercise, puzzle or case such as `rpc/retries`, leads. It is empty
  /// if the target lesson has no such step.
  public Optional<String> stepTargetOf(String step) {
    String[] names = step.split("/", 2);
    return lesson(targetOf(names[0])).stream()
        .flatMap(it -> it.steps().stream().filter((it.id() + "/" + names[1])::equals))
        .findFirst();
  }

  /// Rewrites the links in `html` so that they point to the courses' versions. A link from a
  /// version to its own original is left unchanged.
  ///
  /// @param from the lesson that contains `html`
  public String withLinksToVersions(String html, String from) {
    return originals.isEmpty()
        ? html
        : LINK.matcher(html)
            .replaceAll(link -> {
              String target = targetOf(link.group(2));
              String step = Objects.requireNonNullElse(link.group(3), "");
              boolean exists = step.isEmpty() || stepTargetOf(link.group(2) + step).isPresent();
              boolean stays = !exists || target.equals(from) || link.group(2).equals(from);
              return stays ? "$0" : "$1" + target + step;
            });
  }

  /// The recommended lesson after `id`: the first one that its section `next` links to, or else the
  /// next in the list. The links are ignored if the lessons are reordered, or if the linked lesson
  /// is hidden.
  public Optional<Lesson> nextLesson(String id) {
    boolean isReordered = sources.getFirst().selection().isReordered();
    Stream<String> linked =
        lesson(id).filter(_ -> !isReordered).stream()
            .flatMap(it -> NextLessonLinks.of(it).stream())
            .map(this::targetOf)
            .takeWhile(this::lists);
    return Stream.concat(linked, ids().dropWhile(it -> !it.equals(id)))
        .filter(it -> lists(it) && !originalOf(it).equals(originalOf(id)))
        .flatMap(it -> lesson(it).stream())
        .findFirst();
  }

  private Stream<String> ids() {
    return parts.stream().flatMap(it -> it.entries().stream()).map(CourseOutlineEntry::id);
  }

  private static boolean has(LessonSelection selection, String id) {
    return selection.parts().stream()
        .flatMap(it -> it.entries().stream())
        .anyMatch(it -> it.id().equals(id));
  }

  /// Merges the sources' parts, and notes which lessons are listed.
  private List<CourseOutlinePart> merge() {
    Map<String, CourseOutlinePart> merged = new LinkedHashMap<>();
    // Versions count as placed from the start, so that they are only added after their originals.
    Set<String> placed = new HashSet<>();
    sources.forEach(it -> placed.addAll(it.selection().versions().values()));
    for (Source source : sources) {
      LessonSelection selection = source.selection();
      for (CourseOutlinePart part : selection.parts()) {
        CourseOutlinePart first =
            merged.getOrDefault(
                part.id(), new CourseOutlinePart(part.id(), part.title(), List.of()));
        List<CourseOutlineEntry> entries = new ArrayList<>(first.entries());
        for (CourseOutlineEntry entry : part.entries()) {
          // A version is listed in its original's place, and is hidden with it.
          if (!selection.versions().containsValue(entry.id())
              && !selection.hidden().contains(entry.id())) {
            listed.add(selection.versionOf(entry.id()));
          }
          if (placed.add(entry.id())) {
            entries.add(entry);
            entries.addAll(versionEntries(entry.id()));
          }
        }
        merged.put(part.id(), new CourseOutlinePart(part.id(), first.title(), entries));
      }
    }
    return List.copyOf(merged.values());
  }

  private List<CourseOutlineEntry> versionEntries(String original) {
    return sources.stream()
        .map(it -> it.selection().versionOf(original))
        .filter(it -> !it.equals(original))
        .distinct()
        .flatMap(it -> lesson(it).stream())
        .map(it ->
            new CourseOutlineEntry(
                it.id(),
                new BilingualText(it.text(Language.ZH).title(), it.text(Language.EN).title()),
                /* planned= */ false))
        .toList();
  }
}
