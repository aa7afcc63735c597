package dev.faultline.lesson;

import dev.faultline.content.ContentNamespace;
import dev.faultline.content.Exercise;
import dev.faultline.content.Language;
import dev.faultline.content.Lesson;
import dev.faultline.content.LessonBacklinks;
import dev.faultline.content.Puzzle;
import dev.faultline.panel.demo.LostReplyDemo;
import dev.faultline.panel.simulation.SimulationPanelService;
import dev.faultline.web.CachedResponseBody;
import dev.faultline.web.CsrfTokens;
import dev.faultline.web.HtmlTemplateRenderer;
import dev.faultline.web.RequestLanguageResolver;
import dev.faultline.web.RequestRefusedException;
import dev.faultline.web.content.ContentSnapshot;
import dev.faultline.web.content.ContentSnapshotHolder;
import dev.faultline.web.content.CourseOfRequest;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// The front page, lessons, and exercises on pages of their own.
@RestController
final class LessonPages {

  private static final MediaType PAGE = new MediaType(MediaType.TEXT_HTML, StandardCharsets.UTF_8);
  private static final CacheControl REVALIDATED = CacheControl.noCache().cachePublic();

  private final ContentSnapshotHolder contentHolder;
  private final HtmlTemplateRenderer renderer;
  private final RenderedPageCache pages;
  private final FrontPage front;
  private final LessonFigureSources pictures;

  LessonPages(
      ContentSnapshotHolder contentHolder,
      HtmlTemplateRenderer renderer,
      RenderedPageCache pages,
      FrontPage front,
      LessonFigureSources pictures) {
    this.contentHolder = contentHolder;
    this.pictures = pictures;
    this.front = front;
    this.renderer = renderer;
    this.pages = pages;
  }

  @GetMapping("/")
  ResponseEntity<Void> root(ServerWebExchange exchange) {
    Language language = RequestLanguageResolver.preferred(exchange.getRequest());
    return ResponseEntity.status(HttpStatus.FOUND)
        .location(URI.create("/" + language.code() + "/"))
        .varyBy(HttpHeaders.ACCEPT_LANGUAGE)
        .build();
  }

  @GetMapping("/{language:zh|en}/")
  ResponseEntity<byte[]> home(
      @PathVariable String language,
      @RequestParam(defaultValue = "normal") String demo,
      ServerWebExchange exchange) {
    LostReplyDemo scenario = LostReplyDemo.named(demo);
    Language chosen = RequestLanguageResolver.named(language);
    ContentSnapshot snapshot = contentHolder.current();
    return pages
        .at(
            snapshot,
            FrontPage.path(chosen, scenario),
            () -> front.render(snapshot, chosen, scenario))
        .answer(exchange.getRequest(), PAGE, REVALIDATED);
  }

  @GetMapping("/{language:zh|en}/lessons/{lesson}")
  ResponseEntity<byte[]> lesson(
      @PathVariable String language, @PathVariable String lesson, ServerWebExchange exchange) {
    Language chosen = RequestLanguageResolver.named(language);
    ContentSnapshot snapshot = contentHolder.current().holding(lesson);
    Lesson found =
        snapshot.catalogue().lesson(lesson).orElseThrow(RequestRefusedException::notFound);
    String path = "/" + chosen.code() + "/lessons/" + found.id();
    if (ContentNamespace.of(lesson).isPresent()) {
      // A course's lesson changes independently of the snapshot, so its page is not cached.
      byte[] page = lessonPage(snapshot, found, chosen, exchange).page();
      return CachedResponseBody.fleeting(page)
          .answer(exchange.getRequest(), PAGE, CacheControl.noCache().cachePrivate());
    }
    return pages
        .completeAt(snapshot, path, () -> lessonPage(snapshot, found, chosen, exchange).cached())
        .answer(exchange.getRequest(), PAGE, REVALIDATED);
  }

  @GetMapping("/{language:zh|en}/exercises/{lesson}/{exercise}")
  ResponseEntity<byte[]> exercise(
      @PathVariable String language,
      @PathVariable String lesson,
      @PathVariable String exercise,
      ServerWebExchange exchange) {
    Language chosen = RequestLanguageResolver.named(language);
    ContentSnapshot snapshot = contentHolder.current().holding(lesson);
    String id = lesson + "/" + exercise;
    Optional<Puzzle> puzzle = snapshot.catalogue().puzzle(id);
    if (puzzle.isPresent()) {
      return ResponseEntity.status(HttpStatus.FOUND)
          .location(URI.create(SimulationPanelService.address(puzzle.get(), chosen)))
          .build();
    }
    Exercise found =
        snapshot.catalogue().exercise(id).orElseThrow(RequestRefusedException::notFound);
    byte[] page =
        renderer.page(
            "exercise",
            chosen,
            "/" + chosen.code() + "/exercises/" + found.id(),
            found.title().in(chosen),
            Map.of(
                "edition",
                snapshot.number(),
                "exercise",
                new LessonViewFactory(snapshot).exercise(found, chosen),
                "ways",
                new LessonBacklinks(snapshot.catalogue(), chosen).fromExercise(found.id()),
                "_csrf",
                CsrfTokens.token(exchange)));
    return ResponseEntity.ok().contentType(PAGE).body(page);
  }

  @SuppressWarnings("ArrayRecordComponent") // It is never changed or compared.
  private record RenderedLesson(byte[] page, boolean isComplete) {

    RenderedPageCache.Rendered cached() {
      return new RenderedPageCache.Rendered(new CachedResponseBody(page), isComplete);
    }
  }

  private RenderedLesson lessonPage(
      ContentSnapshot snapshot, Lesson lesson, Language language, ServerWebExchange exchange) {
    LessonViewFactory views = new LessonViewFactory(snapshot);
    LessonView view = views.lesson(lesson, language, pictures);
    Map<String, Object> model =
        new HashMap<>(
            Map.of("edition", snapshot.number(), "lesson", view, "parts", views.parts(language)));
    CourseOfRequest.of(exchange).ifPresent(course -> model.put("ownCourse", course));
    String path = "/" + language.code() + "/lessons/" + lesson.id();
    byte[] page = renderer.page("lesson", language, path, lesson.text(language).title(), model);
    return new RenderedLesson(page, view.isComplete());
  }
}
