package dev.faultline.course.pages;

import dev.faultline.course.CourseAccess;
import dev.faultline.visitor.Requester;
import dev.faultline.web.FormPageResponder;
import dev.faultline.web.RequestLanguageResolver;
import dev.faultline.web.RequestRefusedException;
import java.util.Map;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// The target of the form that copies a course.
@RestController
final class CourseCopyPages {

  private final CourseAccess access;
  private final CourseCopyService copies;
  private final CourseViewFactory views;
  private final FormPageResponder pages;

  CourseCopyPages(
      CourseAccess access,
      CourseCopyService copies,
      CourseViewFactory views,
      FormPageResponder pages) {
    this.access = access;
    this.copies = copies;
    this.views = views;
    this.pages = pages;
  }

  @PostMapping("/{language:zh|en}/courses/{course}/copy")
  ResponseEntity<byte[]> copy(
      @PathVariable String language,
      @PathVariable UUID course,
      @ModelAttribute CourseCopyService.CopyForm form,
      Requester requester,
      ServerWebExchange exchange) {
    CourseAccess.Membership teacher = access.instructor(course, requester);
    try {
      return FormPageResponder.redirect(
          "/" + language + "/courses/" + copies.copy(teacher, requester.signedIn(), form).id());
    } catch (RequestRefusedException e) {
      Map<String, Object> model =
          views.teaching(teacher, RequestLanguageResolver.named(language), exchange);
      model.put("copy", form);
      return pages.refuse("course/teaching", model, e, exchange);
    }
  }
}
