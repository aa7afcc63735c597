package dev.faultline.lti;

import dev.faultline.course.CourseAccess;
import dev.faultline.visitor.Requester;
import dev.faultline.web.FormPageResponder;
import dev.faultline.web.RequestRefusedException;
import java.util.Map;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// An instructor's page about the platform: grades sent, failures and the roster.
@RestController
final class LtiCoursePages {
  private static final String PAGE = "/{language:zh|en}/courses/{course}/lti";
  private static final String TEMPLATE = "lti/course";

  private final CourseAccess access;
  private final LtiCourseViewFactory views;
  private final LtiRosterService roster;
  private final LtiScoreTable scores;
  private final FormPageResponder pages;

  LtiCoursePages(
      CourseAccess access,
      LtiCourseViewFactory views,
      LtiRosterService roster,
      LtiScoreTable scores,
      FormPageResponder pages) {
    this.access = access;
    this.views = views;
    this.roster = roster;
    this.scores = scores;
    this.pages = pages;
  }

  @GetMapping(PAGE)
  ResponseEntity<byte[]> show(
      @PathVariable UUID course, Requester requester, ServerWebExchange exchange) {
    return pages.show(
        TEMPLATE, views.model(access.instructor(course, requester).course()), exchange);
  }

  @PostMapping(PAGE)
  ResponseEntity<byte[]> importRoster(
      @PathVariable UUID course, Requester requester, ServerWebExchange exchange) {
    CourseAccess.Membership teacher = access.instructor(course, requester);
    try {
      LtiRosterService.LtiRosterImport imported = roster.importFor(teacher.member());
      Map<String, Object> model = views.model(teacher.course());
      model.put("imported", imported);
      return pages.show(TEMPLATE, model, exchange);
    } catch (RequestRefusedException e) {
      return pages.refuse(TEMPLATE, views.model(teacher.course()), e, exchange);
    }
  }

  /// A platform does not report that an activity was deleted.
  @PostMapping(PAGE + "/{lineItem}/removal")
  ResponseEntity<byte[]> unlink(
      @PathVariable String language,
      @PathVariable UUID course,
      @PathVariable UUID lineItem,
      Requester requester) {
    checkAccess(course, lineItem, requester);
    scores.unlink(lineItem);
    return FormPageResponder.redirect("/" + language + "/courses/" + course + "/lti");
  }

  @PostMapping(PAGE + "/{lineItem}/retry")
  ResponseEntity<byte[]> retry(
      @PathVariable String language,
      @PathVariable UUID course,
      @PathVariable UUID lineItem,
      Requester requester) {
    checkAccess(course, lineItem, requester);
    scores.retryLineItem(lineItem);
    return FormPageResponder.redirect("/" + language + "/courses/" + course + "/lti");
  }

  private void checkAccess(UUID course, UUID lineItem, Requester requester) {
    access.instructor(course, requester);
    if (scores.lineItems(course).stream().noneMatch(it -> it.id().equals(lineItem))) {
      throw RequestRefusedException.notFound();
    }
  }
}
