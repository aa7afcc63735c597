package dev.faultline.content;

import dev.faultline.content.cache.DiskCache;
import dev.faultline.content.custom.SpecDescriber;
import dev.faultline.content.model.BilingualText;
import dev.faultline.content.model.ContentNamespace;
import dev.faultline.content.model.ContentProblem;
import dev.faultline.content.model.CourseOutlineEntry;
import dev.faultline.content.model.CourseOutlinePart;
import dev.faultline.content.model.Glossary;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.Lesson;
import dev.faultline.content.model.LessonSelection;
import dev.faultline.content.parsing.ContentReadBudget;
import dev.faultline.content.parsing.CourseOutline;
import dev.faultline.content.parsing.GlossaryReader;
import dev.faultline.content.parsing.LinkTargets;
import dev.faultline.content.parsing.LinkTargetsReader;
import dev.faultline.content.parsing.ParsedLesson;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads a course's folder into its [ContentNamespace], without reading the site's lessons again.
/// An error removes only the lesson that contains it.
final class CourseContentReader {

  /// With its namespace, an id must fit into a panel's link.
  private static final int MAX_ID_CHARACTERS = 64;

  private final Path root;
  private final CourseCatalogue site;
  private final ContentNamespace namespace;
  private final CourseCatalogueReader reader;
  private final List<ContentProblem> problems;

  CourseContentReader(
      Path root, CourseCatalogue site, ContentNamespace namespace, SpecDescriber describer) {
    this.root = root;
    this.site = site;
    this.namespace = namespace;
    this.reader = new CourseCatalogueReader(List.of(root), new ContentReadBudget(null), describer);
    this.problems = reader.findingsIn(root).problems();
  }

  CourseContent read() {
    CourseOutline before = siteOutline();
    Optional<CourseOutline> read = CourseOutline.read(root, before, problems);
    if (read.isEmpty()) {
      return CourseContent.empty(reader.problems());
    }
    CourseOutline outline = read.get();
    List<LinkTargets.LessonFolder> folders = siteFolders();
    new LinkTargetsReader(root, problems)
        .read(outline)
        .values()
        .forEach(it -> folders.add(qualified(it)));
    Glossary glossary =
        site.glossary()
            .with(GlossaryReader.read(root, before.with(outline), false, DiskCache.NONE, problems));
    LinkTargets targets = LinkTargets.of(folders, glossary);

    List<ParsedLesson> parsed = reader.lessons(outline, targets);
    List<Lesson> lessons = parsed.stream().map(ParsedLesson::lesson).toList();
    reader.checkAnchors(Stream.concat(site.lessons().stream(), lessons.stream()).toList(), targets);
    PrerequisiteValidator.check(parsed, targets);
    parsed.forEach(CourseContentReader::checkIdLengths);

    List<ContentProblem> all = reader.problems();
    Map<String, Lesson> valid = new LinkedHashMap<>();
    Map<String, Path> paths = new HashMap<>();
    for (Lesson lesson : lessons) {
      String id = ContentNamespace.local(lesson.id());
      String path = targets.lesson(id).orElseThrow().path();
      boolean hasError =
          all.stream().anyMatch(it -> !it.isWarning() && it.file().startsWith(path + "/"));
      if (!hasError) {
        valid.put(id, lesson);
        paths.put(lesson.id(), root.resolve(path));
      }
    }
    Predicate<String> isOwn =
        id -> targets.lesson(id).filter(it -> it.root().equals(root)).isPresent();
    List<CourseOutlinePart> parts =
        outline.parts().stream()
            .map(it -> part(it, valid, isOwn))
            .filter(it -> !it.entries().isEmpty())
            .toList();
    LessonSelection selection =
        new CourseSelectionBuilder(site, namespace, valid.keySet()).build(before, outline, parts);
    return new CourseContent(
        new CourseCatalogue(parts, List.copyOf(valid.values()), paths, glossary, List.of())
            .withSelection(selection),
        all);
  }

  /// The site's catalogue as an outline, on which the course's outline builds.
  private CourseOutline siteOutline() {
    List<CourseOutline.PartOutline> parts = new ArrayList<>();
    for (CourseOutlinePart part : site.parts()) {
      List<CourseOutline.LessonOutline> lessons =
          part.entries().stream()
              .map(it ->
                  new CourseOutline.LessonOutline(
                      it.id(), it.title(), "Faultline", false, Optional.empty()))
              .toList();
      parts.add(new CourseOutline.PartOutline(part.id(), part.title(), lessons, false));
    }
    return new CourseOutline(parts, false, true);
  }

  /// The site's lessons as link targets. They have no path, so only links by id reach them.
  private List<LinkTargets.LessonFolder> siteFolders() {
    List<LinkTargets.LessonFolder> folders = new ArrayList<>();
    for (CourseOutlinePart part : site.parts()) {
      for (CourseOutlineEntry entry : part.entries()) {
        Set<String> exercises =
            site.lesson(entry.id()).stream()
                .flatMap(lesson -> lesson.steps().stream())
                .map(step -> step.substring(step.indexOf('/') + 1))
                .collect(Collectors.toSet());
        folders.add(
            new LinkTargets.LessonFolder(
                entry.id(),
                part.id(),
                Path.of(""),
                "",
                !entry.planned(),
                exercises,
                entry.title(),
                true));
      }
    }
    return folders;
  }

  /// The course's lesson `it`, with the course's namespace added to its id.
  private LinkTargets.LessonFolder qualified(LinkTargets.LessonFolder it) {
    return new LinkTargets.LessonFolder(
        namespace.qualify(it.id()),
        it.partId(),
        root,
        it.path(),
        it.written(),
        it.exercises(),
        it.title(),
        false);
  }

  private static void checkIdLengths(ParsedLesson parsed) {
    Lesson lesson = parsed.lesson();
    List<String> ids = new ArrayList<>(lesson.steps());
    ids.addAll(lesson.quizIds());
    ids.addAll(lesson.reviewQuestionIds());
    ids.addAll(lesson.experimentIds());
    lesson.text(Language.ZH).explainQuestions().forEach(it -> ids.add(it.id()));
    lesson
        .traces(Language.ZH)
        .forEach(it -> it.strategies().values().forEach(run -> ids.add(run.id())));
    ids.stream()
        .map(ContentNamespace::local)
        .filter(id -> id.length() > MAX_ID_CHARACTERS)
        .forEach(id -> parsed.problems().at(1, "id.long", id, MAX_ID_CHARACTERS));
  }

  /// `part` with only the course's own lessons. One that is not `valid` is listed as planned. A
  /// valid one is listed under its own title, so that an author changes the title in one place.
  private CourseOutlinePart part(
      CourseOutline.PartOutline part, Map<String, Lesson> valid, Predicate<String> isOwn) {
    List<CourseOutlineEntry> entries = new ArrayList<>();
    for (CourseOutline.LessonOutline listed : part.lessons()) {
      if (!isOwn.test(listed.id())) {
        continue;
      }
      Lesson lesson = valid.get(listed.id());
      BilingualText title =
          lesson == null
              ? listed.title()
              : new BilingualText(
                  lesson.text(Language.ZH).title(), lesson.text(Language.EN).title());
      entries.add(new CourseOutlineEntry(namespace.qualify(listed.id()), title, lesson == null));
    }
    return new CourseOutlinePart(part.id(), part.title(), entries);
  }
}
