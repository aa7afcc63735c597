package dev.faultline.lti;

import dev.faultline.web.FormPageResponder;
import dev.faultline.web.RequestRefusedException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;

/// The administrator's list of platforms, with the URLs to enter there.
@RestController
final class LtiAdminPages {
  private static final String PLATFORMS = "/{language:zh|en}/admin/lti";
  private static final String TEMPLATE = "lti/admin";

  private final LtiPlatformTable platforms;
  private final LtiToolUrls urls;
  private final LtiInvitations invitations;
  private final FormPageResponder pages;

  LtiAdminPages(
      LtiPlatformTable platforms,
      LtiToolUrls urls,
      LtiInvitations invitations,
      FormPageResponder pages) {
    this.platforms = platforms;
    this.urls = urls;
    this.invitations = invitations;
    this.pages = pages;
  }

  @GetMapping(PLATFORMS)
  ResponseEntity<byte[]> list(@RequestParam Optional<UUID> edit, ServerWebExchange exchange) {
    LtiPlatformForm form =
        edit.flatMap(platforms::find).map(LtiPlatformForm::of).orElse(LtiPlatformForm.EMPTY);
    return pages.show(TEMPLATE, model(form), exchange);
  }

  @PostMapping(PLATFORMS)
  ResponseEntity<byte[]> save(
      @PathVariable String language,
      @ModelAttribute LtiPlatformForm form,
      ServerWebExchange exchange) {
    try {
      platforms.save(form.parse());
      return FormPageResponder.redirect("/" + language + "/admin/lti");
    } catch (RequestRefusedException e) {
      return pages.refuse(TEMPLATE, model(form), e, exchange);
    }
  }

  @PostMapping(PLATFORMS + "/invitations")
  ResponseEntity<byte[]> invite(ServerWebExchange exchange) {
    String origins = LtiRequests.parameters(exchange).getOrDefault("origins", "");
    Map<String, Object> model = new HashMap<>(model(LtiPlatformForm.EMPTY));
    model.put("origins", origins);
    try {
      model.put("invitation", invitations.create(LtiPlatformForm.origins("origins", origins)));
      return pages.show(TEMPLATE, model, exchange);
    } catch (RequestRefusedException e) {
      return pages.refuse(TEMPLATE, model, e, exchange);
    }
  }

  @PostMapping(PLATFORMS + "/{platform}/deletion")
  ResponseEntity<byte[]> delete(@PathVariable String language, @PathVariable UUID platform) {
    platforms.delete(platform);
    return FormPageResponder.redirect("/" + language + "/admin/lti");
  }

  private Map<String, Object> model(LtiPlatformForm form) {
    Map<String, String> tool = new LinkedHashMap<>();
    if (urls.isConfigured()) {
      tool.put("launch", urls.of(LtiToolUrls.LAUNCH));
      tool.put("login", urls.of(LtiToolUrls.LOGIN));
      tool.put("keys", urls.of(LtiToolUrls.KEYS));
      tool.put("deepLink", urls.of(LtiToolUrls.DEEP_LINK));
    }
    return Map.of("tool", tool, "platforms", platforms.all(), "form", form);
  }
}
