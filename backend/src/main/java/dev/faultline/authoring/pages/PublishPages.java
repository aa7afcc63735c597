package dev.faultline.authoring.pages;

import dev.faultline.authoring.check.ContentCheckService;
import dev.faultline.authoring.check.PublishService;
import dev.faultline.course.Course;
import dev.faultline.course.CourseAccess;
import dev.faultline.visitor.Requester;
import dev.faultline.web.FormPageResponder;
import dev.faultline.web.RequestRefusedException;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// Checks a course's draft, and publishes it.
@RestController
final class PublishPages {

  private static final String TEMPLATE = "authoring/publish";

  private final CourseAccess access;
  private final ContentCheckService checks;
  private final PublishService publishing;
  private final PublishViewFactory views;
  private final FormPageResponder pages;

  record PublishForm(@Nullable String check, @Nullable String late) {}

  PublishPages(
      CourseAccess access,
      ContentCheckService checks,
      PublishService publishing,
      PublishViewFactory views,
      FormPageResponder pages) {
    this.access = access;
    this.checks = checks;
    this.publishing = publishing;
    this.views = views;
    this.pages = pages;
  }

  @GetMapping(ContentUrls.ROUTE + "/publish")
  ResponseEntity<byte[]> show(
      @PathVariable UUID course, Requester requester, ServerWebExchange exchange) {
    Course found = access.instructor(course, requester).course();
    return pages.show(TEMPLATE, views.model(found, ContentUrls.of(course, exchange)), exchange);
  }

  @PostMapping(ContentUrls.ROUTE + "/check")
  ResponseEntity<byte[]> check(
      @PathVariable UUID course, Requester requester, ServerWebExchange exchange) {
    access.instructor(course, requester);
    ContentUrls urls = ContentUrls.of(course, exchange);
    checks.start(course, urls.language());
    return FormPageResponder.redirect(urls.base() + "/publish");
  }

  @PostMapping(ContentUrls.ROUTE + "/publish")
  ResponseEntity<byte[]> publish(
      @PathVariable UUID course,
      @ModelAttribute PublishForm form,
      Requester requester,
      ServerWebExchange exchange) {
    CourseAccess.Membership teacher = access.instructor(course, requester);
    ContentUrls urls = ContentUrls.of(course, exchange);
    try {
      publishing.publish(
          teacher.member(), Objects.requireNonNullElse(form.check(), ""), form.late() != null);
      return FormPageResponder.redirect(urls.base() + "/publish");
    } catch (RequestRefusedException e) {
      return pages.refuse(TEMPLATE, views.model(teacher.course(), urls), e, exchange);
    }
  }
}
