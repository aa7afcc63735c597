package dev.faultline.course.assessment;

import dev.faultline.coursework.AssignmentRules;
import dev.faultline.coursework.ItemKey;
import dev.faultline.coursework.ItemKind;
import dev.faultline.coursework.ItemRules;
import dev.faultline.visitor.Requester;
import dev.faultline.web.RequestLanguageResolver;
import dev.faultline.web.UncachedPageResponder;
import java.util.Map;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// The requester's assignments for one item, as a fragment. Cached lessons load it, and it is
/// reloaded after each verdict.
@RestController
final class AssignmentNoticePages {

  private final AssignmentRules rules;
  private final UncachedPageResponder pages;

  AssignmentNoticePages(AssignmentRules rules, UncachedPageResponder pages) {
    this.rules = rules;
    this.pages = pages;
  }

  @GetMapping("/{language:zh|en}/assigned")
  ResponseEntity<byte[]> notices(
      @PathVariable String language,
      @RequestParam ItemKind kind,
      @RequestParam String id,
      Requester requester) {
    ItemRules found =
        requester
            .account()
            .map(it -> rules.of(it.id(), new ItemKey(kind, id)))
            .orElse(ItemRules.NONE);
    return pages.fragment(
        "fragments/assigned",
        "notices",
        RequestLanguageResolver.named(language),
        Map.of("rules", found));
  }
}
