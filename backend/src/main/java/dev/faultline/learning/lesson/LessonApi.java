package dev.faultline.learning.lesson;

import dev.faultline.content.LessonListing;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.infrastructure.visitor.Requester;
import dev.faultline.infrastructure.web.CsrfTokens;
import dev.faultline.infrastructure.web.content.ContentSnapshotHolder;
import dev.faultline.learning.access.ContentAccess;
import dev.faultline.learning.access.ContentAction;
import dev.faultline.learning.access.LessonListings;
import dev.faultline.learning.coursework.ItemKey;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// The JSON API for lessons and exercises. `Accept-Language` selects the language.
@RestController
final class LessonApi {

  private final ContentSnapshotHolder contentHolder;
  private final ContentAccess access;
  private final LessonListings listings;

  LessonApi(ContentSnapshotHolder contentHolder, ContentAccess access, LessonListings listings) {
    this.contentHolder = contentHolder;
    this.access = access;
    this.listings = listings;
  }

  /// The list of all lessons.
  record LessonList(String lang, List<PartSummary> parts) {}

  record PartSummary(String title, List<LessonSummary> lessons) {}

  /// @param exercises ids; empty while the lesson is planned
  record LessonSummary(String id, String title, boolean planned, List<String> exercises) {}

  /// The data that a client needs to solve an exercise.
  record ExerciseResponse(
      String id,
      String lang,
      String title,
      String taskHtml,
      String className,
      String starter,
      String version,
      List<ExerciseView.StageView> stages,
      List<String> hints) {}

  /// Lists the public lessons, or those that the requester's courses offer. Like [#exercise], it
  /// also sets the CSRF cookie that a client needs before it submits.
  @GetMapping("/api/lessons")
  LessonList lessons(Language language, Requester requester, ServerWebExchange exchange) {
    LessonListing listing = listings.of(requester);
    CsrfTokens.token(exchange);
    return new LessonList(
        language.code(),
        listing.parts().stream()
            .map(part ->
                new PartSummary(
                    part.title().in(language),
                    part.entries().stream()
                        .map(entry ->
                            new LessonSummary(
                                entry.id(),
                                entry.title().in(language),
                                entry.planned(),
                                exercisesOf(listing, entry.id(), requester)))
                        .toList()))
            .toList());
  }

  @GetMapping("/api/exercises/{lesson}/{exercise}")
  ExerciseResponse exercise(
      Language language,
      @PathVariable String lesson,
      @PathVariable String exercise,
      Requester requester,
      ServerWebExchange exchange) {
    Exercise found = access.exercise(requester, lesson + "/" + exercise, ContentAction.VIEW);
    ExerciseView view = new LessonViewFactory(contentHolder.current()).exercise(found, language);
    CsrfTokens.token(exchange);
    return new ExerciseResponse(
        view.id(),
        language.code(),
        view.title(),
        found.fullTaskHtml(language),
        view.starter().className(),
        view.starter().source(),
        found.spec().version(),
        view.task().stages(),
        Stream.concat(
                view.task().stages().stream().flatMap(stage -> stage.hints().stream()),
                view.task().hints().stream())
            .toList());
  }

  /// Like the lesson's page, it leaves out a course's exercises that are locked.
  private List<String> exercisesOf(LessonListing listing, String lesson, Requester requester) {
    return listing.lesson(lesson).stream()
        .flatMap(it -> it.exercises().stream())
        .map(it -> ItemKey.exercise(it.id()))
        .filter(it -> !(it.isOfCourse() && access.rulesOf(requester, it).isLocked()))
        .map(ItemKey::id)
        .toList();
  }
}
