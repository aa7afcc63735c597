package dev.faultline.submission.pages;

import dev.faultline.access.ContentAccess;
import dev.faultline.access.ContentAction;
import dev.faultline.content.model.Language;
import dev.faultline.coursework.ItemKey;
import dev.faultline.submission.StoredSubmission;
import dev.faultline.submission.SubmissionTables;
import dev.faultline.submission.VerdictShareTable;
import dev.faultline.submission.queue.SubmissionStatusService;
import dev.faultline.visitor.Requester;
import dev.faultline.web.Page;
import dev.faultline.web.RequestRefusedException;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// The controller for shared verdicts, whose owner creates a public URL and can revoke it. The page
/// shows the outcome, the stages and the failing run, but never the source.
@RestController
final class SharedVerdictPages {

  private static final String SHARE_PATH = "/{language:zh|en}/submissions/{id}/shared";

  private final VerdictShareTable shares;
  private final SubmissionTables tables;
  private final SubmissionStatusService statusService;
  private final SubmissionHtmlRenderer renderer;
  private final ContentAccess access;

  SharedVerdictPages(
      VerdictShareTable shares,
      SubmissionTables tables,
      SubmissionStatusService statusService,
      SubmissionHtmlRenderer renderer,
      ContentAccess access) {
    this.shares = shares;
    this.tables = tables;
    this.statusService = statusService;
    this.renderer = renderer;
    this.access = access;
  }

  @GetMapping("/{language:zh|en}/shared/{token}")
  Page page(Language language, @PathVariable String token, Requester requester) {
    StoredSubmission submission =
        shares
            .submission(token)
            .flatMap(tables.submissions()::find)
            .orElseThrow(RequestRefusedException::notFound);
    access.require(requester, ItemKey.exercise(submission.exercise()), ContentAction.VIEW);
    return renderer
        .sharedPage(submission, statusService.current(submission), token, language)
        .header("X-Robots-Tag", "noindex");
  }

  @PostMapping(SHARE_PATH)
  Page share(
      Language language, @PathVariable String id, Requester requester, ServerWebExchange exchange) {
    StoredSubmission submission = owned(id, requester);
    if (statusService.current(submission).verdict() == null) {
      throw RequestRefusedException.of(HttpStatus.CONFLICT, "not-judged");
    }
    shares.share(submission);
    return respond(submission, language, exchange);
  }

  @PostMapping(SHARE_PATH + "/back")
  Page revoke(
      Language language, @PathVariable String id, Requester requester, ServerWebExchange exchange) {
    StoredSubmission submission = owned(id, requester);
    shares.revoke(submission.id());
    return respond(submission, language, exchange);
  }

  private Page respond(StoredSubmission submission, Language language, ServerWebExchange exchange) {
    return Page.isForHtmx(exchange)
        ? renderer.sharing(submission, language)
        : Page.redirect("submissions/" + submission.id() + "#shared-" + submission.id());
  }

  private StoredSubmission owned(String id, Requester requester) {
    return statusService.owned(SubmissionApi.id(id), requester.id());
  }
}
