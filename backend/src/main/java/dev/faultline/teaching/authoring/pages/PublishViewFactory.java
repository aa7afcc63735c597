package dev.faultline.teaching.authoring.pages;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.CourseContent;
import dev.faultline.content.model.ContentNamespace;
import dev.faultline.content.model.Language;
import dev.faultline.content.validation.ReferenceDisclosure;
import dev.faultline.teaching.authoring.CourseContentCache;
import dev.faultline.teaching.authoring.check.CheckFinding;
import dev.faultline.teaching.authoring.check.ContentCheck;
import dev.faultline.teaching.authoring.check.PublishService;
import dev.faultline.teaching.authoring.store.ContentTree;
import dev.faultline.teaching.authoring.store.CourseContentStore;
import dev.faultline.teaching.course.Assignment;
import dev.faultline.teaching.course.AssignmentItem;
import dev.faultline.teaching.course.AssignmentTable;
import dev.faultline.teaching.course.Course;
import dev.faultline.teaching.course.ItemCatalogue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Builds the model of the page that checks and publishes a draft.
@Component
final class PublishViewFactory {

  private final CourseContentStore store;
  private final CourseContentCache contents;
  private final PublishService publishing;
  private final PublishEffectsFactory effects;

  private final AssignmentTable assignments;

  PublishViewFactory(
      CourseContentStore store,
      CourseContentCache contents,
      PublishService publishing,
      PublishEffectsFactory effects,
      AssignmentTable assignments) {
    this.store = store;
    this.contents = contents;
    this.publishing = publishing;
    this.effects = effects;

    this.assignments = assignments;
  }

  Map<String, Object> model(Course course, ContentUrls urls) {
    Map<String, Object> model = urls.model(course);
    CourseContent draft = contents.draft(course.id());
    ContentTree published = store.published(course.id());
    model.put("changes", store.draft(course.id()).changesFrom(published).size());
    model.put("hasPublished", store.hasPublished(course.id()));
    model.put(
        "problems",
        Stream.concat(
                ContentProblemView.of(draft, urls).stream(),
                disclosures(course.id(), draft.catalogue(), urls))
            .toList());
    publishing
        .currentCheck(course.id())
        .ifPresent(check -> {
          if (check.predatesUpgrade()) {
            model.put("isUpgraded", true);
            return;
          }
          model.put("check", check);
          if (check.state() == ContentCheck.CheckState.PASSED) {
            model.putAll(effects.model(course.id(), check));
            model.put(
                "added",
                LessonListViewFactory.rows(course, store.draft(course.id()), published, draft, urls)
                    .stream()
                    .filter(it -> it.state().equals("new") && it.previewUrl() != null)
                    .toList());
            model.put("lost", lostTitles(course.id(), draft.catalogue(), urls.language()));
            model.put("undecided", publishing.undecidedItems(course.id(), urls.language()));
            model.put("removed", publishing.missingItems(course.id()));
            model.put(
                "quizChanges",
                QuizKeyChange.between(
                    contents.of(ContentNamespace.published(course.id())).catalogue(),
                    draft.catalogue(),
                    assignments.of(course.id())));
          }
        });
    return model;
  }

  /// The titles of the published lessons that `draft` deletes, or marks as drafts.
  private List<String> lostTitles(UUID course, CourseCatalogue draft, Language language) {
    return contents.of(ContentNamespace.published(course)).catalogue().lessons().stream()
        .filter(it ->
            draft
                .lesson(ContentNamespace.draft(course).qualify(ContentNamespace.local(it.id())))
                .isEmpty())
        .map(it -> it.text(language).title())
        .toList();
  }

  /// Warnings where the draft shows a reference solution that is private or assessed.
  private Stream<ContentProblemView> disclosures(
      UUID course, CourseCatalogue draft, ContentUrls urls) {
    Set<String> assessed =
        assignments.of(course).stream()
            .filter(Assignment::isAssessed)
            .flatMap(it -> it.items().stream())
            .map(AssignmentItem::id)
            .collect(Collectors.toSet());
    return draft.exercises().stream()
        .filter(
            it -> !it.showsReference() || assessed.contains(ItemCatalogue.movedTo(course, it.id())))
        .flatMap(it -> ReferenceDisclosure.warnings(draft, it).stream())
        .map(it -> ContentProblemView.of(CheckFinding.of(it, urls.language()), urls));
  }
}
