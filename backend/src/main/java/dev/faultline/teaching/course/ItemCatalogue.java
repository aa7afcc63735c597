package dev.faultline.teaching.course;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.LessonBacklinks;
import dev.faultline.content.LessonListing;
import dev.faultline.content.model.CaseStudy;
import dev.faultline.content.model.ContentNamespace;
import dev.faultline.content.model.CourseOutlinePart;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.Lesson;
import dev.faultline.content.model.Puzzle;
import dev.faultline.content.model.Quiz;
import dev.faultline.content.validation.ReferenceDisclosure;
import dev.faultline.infrastructure.web.content.ContentSnapshotHolder;
import dev.faultline.learning.access.MilestoneChain;
import dev.faultline.learning.coursework.ItemKey;
import dev.faultline.learning.coursework.ItemKind;
import dev.faultline.learning.progress.NextStepView;
import dev.faultline.learning.progress.ProgressViewFactory;
import dev.faultline.learning.quiz.AssessedQuiz;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import org.springframework.web.util.HtmlUtils;

/// The exercises, puzzles, cases and quizzes that can be assigned, with their titles and addresses.
/// An item's id has the form `LESSON/NAME`. A course's *own* lessons have a [ContentNamespace] in
/// their ids, and the site's public lessons have none.
@Component
public final class ItemCatalogue {

  private static final int MAX_QUESTION = 70;

  private final ContentSnapshotHolder content;
  private final CourseItemTable own;
  private final MessageSource messages;

  /// An item as people see it.
  ///
  /// @param title for a quiz, the start of its question, and its name if another quiz of the lesson
  ///   starts alike
  /// @param url empty if the item is no longer on the site
  public record ItemLabel(ItemKind kind, String id, String lessonTitle, String title, String url) {
    public ItemKey key() {
      return new ItemKey(kind, id);
    }
  }

  /// The items of some lessons.
  ///
  /// @param title empty for the course's own lessons
  public record Chapter(String title, List<ChapterLesson> lessons) {}

  /// The items of one lesson.
  ///
  /// @param note `version` for the course's version of a lesson, `replaced` for its original,
  ///   `hidden`, or empty
  public record ChapterLesson(List<ItemLabel> items, String note) {}

  ItemCatalogue(ContentSnapshotHolder content, CourseItemTable own, MessageSource messages) {
    this.own = own;
    this.content = content;
    this.messages = messages;
  }

  /// The lessons that `course` has published, in the order of its outline.
  public List<Lesson> ownLessons(UUID course) {
    return content
        .current()
        .catalogue()
        .course(ContentNamespace.published(course))
        .map(CourseCatalogue::lessons)
        .orElse(List.of());
  }

  /// The links to those of the [#ownLessons] that the course does not hide.
  public List<LessonBacklinks.Backlink> ownLessonLinks(UUID course, Language language) {
    return listing(course).lessons().stream()
        .filter(it -> ContentNamespace.of(it.id()).isPresent())
        .map(it ->
            new LessonBacklinks.Backlink(
                "/" + language.code() + "/lessons/" + it.id(), it.text(language).title()))
        .toList();
  }

  /// Whether `item` exists, and is public or belongs to `course`.
  public boolean isAssignable(AssignmentItem item, UUID course) {
    boolean isOfAnotherCourse =
        ContentNamespace.of(item.id())
            .filter(it -> !it.equals(ContentNamespace.published(course)))
            .isPresent();
    if (isOfAnotherCourse) {
      return false;
    }
    boolean isPublished = !label(item, Language.EN).url().isEmpty();
    return isPublished
        || unpublished(course, Language.EN).stream().anyMatch(it -> it.key().equals(item.key()));
  }

  /// Whether `assignment` has an item that learners see only through an assignment.
  public boolean hasPrivate(Assignment assignment) {
    return own.privateItems(assignment.course()).stream().anyMatch(assignment::has);
  }

  /// The lessons as `course` has published them.
  public LessonListing listing(UUID course) {
    return LessonListing.ofCourse(
        content.current().catalogue(), ContentNamespace.published(course));
  }

  /// First the course's own lessons, then each part of the site's outline, in the course's order.
  public List<Chapter> byChapter(UUID course, Language language) {
    LessonListing listing = listing(course);
    Function<Lesson, ChapterLesson> items =
        it -> new ChapterLesson(labels(it, language), note(it.id(), listing));
    List<Chapter> chapters = new ArrayList<>();
    chapters.add(new Chapter("", ownLessons(course).stream().map(items).toList()));
    for (CourseOutlinePart part : listing.parts(id -> ContentNamespace.of(id).isEmpty())) {
      chapters.add(
          new Chapter(
              part.title().in(language),
              part.entries().stream()
                  .flatMap(it -> listing.lesson(it.id()).stream())
                  .map(items)
                  .toList()));
    }
    return chapters;
  }

  /// The same item in the course's adapted version of its lesson, if that version has kept it.
  public Optional<ItemKey> inVersion(ItemKey item, LessonListing listing) {
    String lesson = lessonOf(item.id());
    return inLesson(item, listing.lesson(listing.targetOf(lesson)));
  }

  /// The same item in the lesson that its own lesson replaces.
  public Optional<ItemKey> inOriginal(ItemKey item, LessonListing listing) {
    String lesson = lessonOf(item.id());
    return inLesson(item, listing.lesson(listing.originalOf(lesson)));
  }

  /// The item of the same kind and name in `other`; empty if that is the item's own lesson.
  private static Optional<ItemKey> inLesson(ItemKey item, Optional<Lesson> other) {
    String name = item.id().substring(item.id().indexOf('/') + 1);
    return other
        .filter(it -> !item.id().startsWith(it.id() + "/"))
        .flatMap(lesson ->
            labels(lesson, Language.EN).stream()
                .map(ItemLabel::key)
                .filter(new ItemKey(item.kind(), lesson.id() + "/" + name)::equals)
                .findFirst());
  }

  private static String note(String lesson, LessonListing listing) {
    if (!listing.targetOf(lesson).equals(lesson)) {
      return "replaced";
    }
    if (!listing.lists(lesson)) {
      return "hidden";
    }
    return listing.originalOf(lesson).equals(lesson) ? "" : "version";
  }

  /// The items that only the draft has, under the ids that publishing will give them.
  public List<ItemLabel> unpublished(UUID course, Language language) {
    ContentNamespace draft = ContentNamespace.draft(course);
    Set<ItemKey> published =
        ownLessons(course).stream()
            .flatMap(it -> labels(it, language).stream())
            .map(ItemLabel::key)
            .collect(Collectors.toSet());
    return content.current().catalogue().course(draft).stream()
        .flatMap(it -> it.lessons().stream())
        .flatMap(it -> labels(it, language).stream())
        .map(it ->
            new ItemLabel(
                it.kind(), movedTo(course, it.id()), it.lessonTitle(), it.title(), it.url()))
        .filter(it -> !published.contains(it.key()))
        .toList();
  }

  /// For each of the course's own exercises, messages that say where its lessons, published or
  /// draft, reveal the reference solution.
  public Map<ItemKey, List<String>> disclosures(UUID course, Language language) {
    Map<ItemKey, List<String>> found = new HashMap<>();
    List<Lesson> lessons = new ArrayList<>(ownLessons(course));
    content
        .current()
        .catalogue()
        .course(ContentNamespace.draft(course))
        .ifPresent(it -> lessons.addAll(it.lessons()));
    for (Lesson lesson : lessons) {
      for (Exercise exercise : lesson.exercises()) {
        found.merge(
            new ItemKey(ItemKind.EXERCISE, movedTo(course, exercise.id())),
            Stream.concat(
                    ReferenceDisclosure.find(lesson, exercise).stream(),
                    ReferenceDisclosure.bySuccessors(lessons, exercise).stream())
                .map(it -> it.message(language.locale()))
                .toList(),
            (published, draft) ->
                Stream.concat(published.stream(), draft.stream()).distinct().toList());
      }
    }
    return found;
  }

  /// Whether `assignment` holds back starting code: a later milestone of the same project starts
  /// from one of its reference solutions, which stay closed until the assessment has ended.
  public boolean holdsStartingCode(Assignment assignment) {
    MilestoneChain chain = new MilestoneChain(content.current().catalogue());
    return assignment.isAssessed()
        && assignment.items().stream()
            .filter(it -> it.kind() == ItemKind.EXERCISE && !assignment.keepsClosed(it.key()))
            .flatMap(it -> chain.catalogue().exercise(it.id()).stream())
            .anyMatch(it -> chain.next(it).isPresent() && chain.offersReference(it, _ -> false));
  }

  /// The id that a course's own item has when `course` publishes it. A public id stays as it is.
  public static String movedTo(UUID course, String id) {
    return ContentNamespace.of(id)
        .map(it -> id.replace(it.qualify(""), ContentNamespace.published(course).qualify("")))
        .orElse(id);
  }

  /// The quiz `id` with its present key.
  public Optional<AssessedQuiz> quiz(String id, Language language) {
    return content
        .current()
        .catalogue()
        .lesson(lessonOf(id))
        .flatMap(it -> AssessedQuiz.in(it, id, language));
  }

  /// The options of a recorded answer as text; empty if the quiz has been removed.
  public String answerText(AssignmentItem item, String recorded, Language language) {
    if (item.kind() == ItemKind.CHECK || item.kind() == ItemKind.CASE) {
      return recorded;
    }
    return quiz(item.id(), language)
        .map(it -> {
          Stream<String> changed =
              Stream.of(messages.getMessage("quiz.option.changed", null, language.locale()))
                  .filter(_ -> it.hasChangedOption(recorded));
          return Stream.concat(it.chosenHtml(recorded).stream().map(ItemCatalogue::plain), changed)
              .collect(Collectors.joining(" | "));
        })
        .orElse("");
  }

  /// The label of `item`. One that has been removed from the site is named by its id.
  public ItemLabel label(AssignmentItem item, Language language) {
    if (item.manual().isPresent()) {
      ManualItem manual = item.manual().get();
      return new ItemLabel(
          item.kind(), item.id(), "", manual.title(), "/" + language.code() + "/" + manual.path());
    }
    return content.current().catalogue().lesson(lessonOf(item.id())).stream()
        .flatMap(lesson -> labels(lesson, language).stream())
        .filter(it -> it.kind() == item.kind() && it.id().equals(item.id()))
        .findFirst()
        .orElse(new ItemLabel(item.kind(), item.id(), "", item.id(), ""));
  }

  /// The items of `lesson`.
  public static List<ItemLabel> labels(Lesson lesson, Language language) {
    String title = lesson.text(language).title();
    List<ItemLabel> labels = new ArrayList<>();
    for (Exercise it : lesson.exercises()) {
      String name = it.title().in(language);
      String url = ProgressViewFactory.urlOf(it.id(), language);
      labels.add(new ItemLabel(ItemKind.EXERCISE, it.id(), title, name, url));
      if (it.spec().supportsQuestions()) {
        labels.add(new ItemLabel(ItemKind.CHECK, it.id(), title, name, url));
      }
    }
    for (Puzzle it : lesson.puzzles()) {
      String url = ProgressViewFactory.urlOf(it.id(), language);
      labels.add(new ItemLabel(ItemKind.PUZZLE, it.id(), title, it.title().in(language), url));
    }
    for (CaseStudy it : lesson.cases()) {
      String url = NextStepView.caseUrl(it.id(), language);
      labels.add(new ItemLabel(ItemKind.CASE, it.id(), title, it.title().in(language), url));
    }
    List<Quiz> quizzes = lesson.text(language).quizzes();
    Map<String, Long> uses =
        quizzes.stream()
            .collect(Collectors.groupingBy(ItemCatalogue::question, Collectors.counting()));
    for (Quiz it : quizzes) {
      boolean isShared = uses.getOrDefault(question(it), 0L) > 1;
      String name = question(it) + (isShared ? " (" + it.name() + ")" : "");
      String url = "/" + language.code() + "/lessons/" + lesson.id() + "#" + it.anchor();
      labels.add(new ItemLabel(ItemKind.QUIZ, it.id(), title, name, url));
    }
    return labels;
  }

  private static String lessonOf(String item) {
    return item.split("/", 2)[0];
  }

  private static String plain(String html) {
    return HtmlUtils.htmlUnescape(html.replaceAll("<[^>]*>", "")).strip();
  }

  private static String question(Quiz quiz) {
    String text = plain(quiz.questionHtml());
    return text.length() <= MAX_QUESTION ? text : text.substring(0, MAX_QUESTION) + "…";
  }
}
