package dev.faultline.course.member;

import dev.faultline.account.AccountFields;
import dev.faultline.visitor.Account;
import dev.faultline.visitor.Requester;
import dev.faultline.web.FormPageResponder;
import dev.faultline.web.RequestRefusedException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// The administrator's page for erasing a person, with the log of erasures.
@RestController
final class ErasurePages {

  private static final String PATH = "/{language:zh|en}/admin/erasure";
  private static final String TEMPLATE = "account/erasure";
  private static final int MAX_REASON = 200;

  private final ErasureService erasures;
  private final ErasureTable table;
  private final TransactionOperations transactions;
  private final FormPageResponder pages;

  ErasurePages(
      ErasureService erasures,
      ErasureTable table,
      TransactionOperations transactions,
      FormPageResponder pages) {
    this.erasures = erasures;
    this.table = table;
    this.transactions = transactions;
    this.pages = pages;
  }

  record ErasureForm(@Nullable UUID person, @Nullable String reason, @Nullable String q) {}

  @GetMapping(PATH)
  ResponseEntity<byte[]> show(
      @RequestParam(defaultValue = "") String q, ServerWebExchange exchange) {
    return pages.show(TEMPLATE, model(q), exchange);
  }

  @PostMapping(PATH)
  ResponseEntity<byte[]> erase(
      @PathVariable String language,
      @ModelAttribute ErasureForm form,
      Requester requester,
      ServerWebExchange exchange) {
    String query = Objects.requireNonNullElse(form.q(), "");
    String reason = AccountFields.oneLine(Objects.requireNonNullElse(form.reason(), ""));
    Account administrator = requester.signedIn();
    try {
      if (reason.isEmpty() || reason.length() > MAX_REASON) {
        throw RequestRefusedException.field(
            "reason", "override-reason", reason.length(), MAX_REASON);
      }
      UUID person =
          Optional.ofNullable(form.person()).orElseThrow(RequestRefusedException::notFound);
      transactions.executeWithoutResult(_ -> {
        erasures.erase(person, administrator);
        table.log(person, administrator, reason);
      });
      return FormPageResponder.redirect(
          "/" + language + "/admin/erasure?q=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
    } catch (RequestRefusedException e) {
      return pages.refuse(TEMPLATE, model(query), e, exchange);
    }
  }

  private Map<String, Object> model(String query) {
    return Map.of(
        "q",
        query,
        "people",
        query.isBlank() ? List.of() : table.search(query),
        "maxShown",
        ErasureTable.MAX_SHOWN,
        "entries",
        table.entries());
  }
}
