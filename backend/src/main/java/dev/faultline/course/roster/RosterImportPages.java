package dev.faultline.course.roster;

import dev.faultline.course.CourseAccess;
import dev.faultline.course.roster.sheet.Worksheet;
import dev.faultline.visitor.Requester;
import dev.faultline.web.Page;
import dev.faultline.web.RequestRefusedException;
import dev.faultline.web.UploadBody;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.springframework.http.HttpStatus;
import org.springframework.http.codec.multipart.Part;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// The upload of a class list, and its preview.
@RestController
final class RosterImportPages {

  private static final String COURSE = "/{language:zh|en}/courses/{course}";
  private static final String PREVIEW = COURSE + "/class-lists/{upload}";
  private static final String TEMPLATE = "course/class-list";
  private static final int SAMPLE_ROWS = 8;

  private final CourseAccess access;
  private final RosterImportService imports;
  private final RosterUploadTable uploads;
  private final MembersViewFactory views;

  RosterImportPages(
      CourseAccess access,
      RosterImportService imports,
      RosterUploadTable uploads,
      MembersViewFactory views) {
    this.access = access;
    this.imports = imports;
    this.uploads = uploads;
    this.views = views;
  }

  /// Imports an unambiguous file immediately, unless the form has the part `preview`.
  @PostMapping(COURSE + "/members")
  Page upload(@PathVariable UUID course, Requester requester, ServerWebExchange exchange) {
    CourseAccess.Membership teacher = access.instructor(course, requester);
    MultiValueMap<String, Part> parts = exchange.getMultipartData().blockOptional().orElseThrow();
    byte[] file = UploadBody.read(parts.getFirst("file"));
    if (parts.containsKey("preview")) {
      return Page.redirect(
          "courses/" + course + "/class-lists/" + uploads.save(teacher.member(), file));
    }
    return orMembersPage(
        teacher,
        () -> {
          RosterImportService.RosterImport result =
              imports.importIf(
                  teacher.member(), file, RosterChoices.NONE, it -> it.questions().isEmpty());
          if (result.isApplied() && result.plan().roster().encoding().isPresent()) {
            // The page links to previews in the other encodings.
            return imported(
                teacher,
                Map.of(
                    "plan",
                    result.plan(),
                    "upload",
                    uploads.save(teacher.member(), file),
                    "isUnchecked",
                    true));
          }
          return result.isApplied()
              ? imported(teacher, Map.of("plan", result.plan()))
              : Page.form(
                      TEMPLATE,
                      model(
                          teacher,
                          uploads.save(teacher.member(), file),
                          result.plan(),
                          RosterChoices.NONE))
                  .refused(RequestRefusedException.field("file", "roster-ambiguous"));
        });
  }

  @GetMapping(PREVIEW)
  Page preview(
      @PathVariable UUID course,
      @PathVariable UUID upload,
      Requester requester,
      ServerWebExchange exchange) {
    CourseAccess.Membership teacher = access.instructor(course, requester);
    RosterChoices choices =
        new RosterChoices(exchange.getRequest().getQueryParams().toSingleValueMap());
    return orMembersPage(
        teacher,
        () -> {
          RosterPlan plan =
              imports.preview(course, uploads.file(teacher.member(), upload), choices);
          return Page.form(TEMPLATE, model(teacher, upload, plan, choices));
        });
  }

  /// Applies the changes whose digest is in `apply`. Without it, only updates the preview.
  @PostMapping(PREVIEW)
  Page submit(
      @PathVariable UUID course,
      @PathVariable UUID upload,
      Requester requester,
      ServerWebExchange exchange) {
    CourseAccess.Membership teacher = access.instructor(course, requester);
    Map<String, String> form =
        exchange.getFormData().blockOptional().orElseThrow().toSingleValueMap();
    RosterChoices choices = new RosterChoices(form);
    if (!form.containsKey("apply")) {
      return Page.redirect(exchange.getRequest().getPath().value() + "?" + choices.query());
    }
    return orMembersPage(
        teacher,
        () -> {
          RosterImportService.RosterImport result =
              imports.importIf(
                  teacher.member(),
                  uploads.file(teacher.member(), upload),
                  choices,
                  it -> choices.isOmitValid() && it.digest().equals(form.get("apply")));
          return result.isApplied()
              ? imported(teacher, Map.of("plan", result.plan(), "upload", upload))
              : Page.form(TEMPLATE, model(teacher, upload, result.plan(), choices))
                  .refused(RequestRefusedException.of(HttpStatus.CONFLICT, "roster-changed"));
        });
  }

  private Page orMembersPage(CourseAccess.Membership teacher, Supplier<Page> page) {
    try {
      return page.get();
    } catch (RequestRefusedException e) {
      return Page.form(MembersViewFactory.TEMPLATE, views.model(teacher)).refused(e);
    }
  }

  private Page imported(CourseAccess.Membership teacher, Map<String, ?> result) {
    Map<String, Object> model = new HashMap<>(views.model(teacher));
    model.putAll(result);
    return Page.form(MembersViewFactory.TEMPLATE, model);
  }

  private static Map<String, Object> model(
      CourseAccess.Membership teacher, UUID upload, RosterPlan plan, RosterChoices choices) {
    RosterLayout layout = plan.roster().layout();
    long heading =
        Math.min(
            layout.sheet().rows().size() - layout.body().size(),
            RosterLayoutDetector.MAX_HEADING_ROWS);
    return teacher.model(
        Map.of(
            "upload", upload,
            "plan", plan,
            "choices", choices,
            "skipReasons",
                RosterChoices.SKIP_REASONS.stream()
                    .filter(it -> choices.accepts(it) || plan.hasNote(it))
                    .toList(),
            "meanings", RosterColumn.values(),
            "letters",
                IntStream.range(0, layout.sheet().width()).mapToObj(Worksheet::letter).toList(),
            "sample", layout.sheet().rows().stream().limit(heading + SAMPLE_ROWS).toList()));
  }
}
