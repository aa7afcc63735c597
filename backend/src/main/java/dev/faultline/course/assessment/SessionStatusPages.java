package dev.faultline.course.assessment;

import dev.faultline.visitor.Account;
import dev.faultline.visitor.Requester;
import dev.faultline.web.Page;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// What an open page must know about its session: whether it has ended, and which timers run. The
/// page's script polls this fragment.
@RestController
final class SessionStatusPages {

  private final AssignmentTimerService timers;
  private final Clock clock;

  SessionStatusPages(AssignmentTimerService timers, Clock clock) {
    this.timers = timers;
    this.clock = clock;
  }

  /// @param account the id of the account that the page shows
  @GetMapping("/{language:zh|en}/session")
  Page status(
      @RequestParam(defaultValue = Requester.ANONYMOUS) String account, Requester requester) {
    Optional<Account> current = requester.account();
    boolean isLost =
        !account.equals(Requester.ANONYMOUS)
            && current.filter(it -> it.id().toString().equals(account)).isEmpty();
    Map<String, Object> model = new HashMap<>();
    current.ifPresent(it -> model.put("signedIn", it));
    model.put("isLost", isLost);
    AssignmentTimerService.Status status =
        current
            .filter(_ -> !isLost)
            .map(it -> timers.status(it.id()))
            .orElse(AssignmentTimerService.Status.NONE);
    model.put("timers", status.timers());
    model.put("version", status.version());
    model.put("now", clock.instant());
    return Page.fragment("fragments/session", "session", model);
  }
}
