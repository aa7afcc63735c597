package dev.faultline.explore;

import dev.faultline.sim.Action;
import dev.faultline.sim.Remains;
import dev.faultline.web.RequestRefusedException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.MultiValueMap;

/// The action that a panel's form requests: `act` is a verb with the number of a message or node,
/// such as `drop.12`; `group`, `node` and `what` are further arguments. One button can ask for
/// something too: `ask.0 plum`. A power cut names its own event, `power-cut.0 13`, and `remains`
/// says what it leaves.
final class PanelAction {

  private static final Pattern ACT = Pattern.compile("([a-z-]{1,20})(?:\\.(\\d{1,7})(?: (.+))?)?");
  private static final long DELAY_MICROS = 10_000;
  private static final int MAX_SHOWN = 40;

  private PanelAction() {}

  /// The action that is done after event `at`.
  ///
  /// @throws RequestRefusedException when the form says none
  static Action of(MultiValueMap<String, String> form, int at) {
    Matcher act = ACT.matcher(first(form, "act"));
    if (!act.matches()) {
      throw unknown(form);
    }
    int subject = act.group(2) == null ? -1 : Integer.parseInt(act.group(2));
    return switch (act.group(1)) {
      case "drop" -> new Action.Drop(at, subject);
      case "duplicate" -> new Action.Duplicate(at, subject);
      case "hold" -> new Action.Hold(at, subject);
      case "deliver" -> new Action.Deliver(at, subject);
      case "delay" -> new Action.Delay(at, subject, DELAY_MICROS);
      case "crash" -> new Action.Crash(at, subject, Action.Strike.NOW);
      case "crash-before-sync" -> new Action.Crash(at, subject, Action.Strike.BEFORE_SYNC);
      case "crash-after-sync" -> new Action.Crash(at, subject, Action.Strike.AFTER_SYNC);
      case "power-cut" -> powerCut(subject, act.group(3), form);
      case "restart" -> new Action.Restart(at, subject);
      case "cut" -> new Action.Cut(at, group(form));
      case "mend" -> new Action.Mend(at);
      case "ask" ->
          act.group(3) == null
              ? new Action.Ask(at, node(form), checked(first(form, "what"), form))
              : new Action.Ask(at, subject, checked(act.group(3), form));
      default -> throw unknown(form);
    };
  }

  private static Action powerCut(
      int node, @Nullable String event, MultiValueMap<String, String> form) {
    if (event == null || !event.matches("\\d{1,7}")) {
      throw unknown(form);
    }
    Remains remains = Remains.named(first(form, "remains")).orElseThrow(() -> unknown(form));
    return new Action.PowerCut(Integer.parseInt(event), node, remains);
  }

  private static List<Integer> group(MultiValueMap<String, String> form) {
    List<String> nodes = form.getOrDefault("group", List.of());
    if (nodes.stream().anyMatch(node -> !node.matches("\\d{1,2}"))) {
      throw unknown(form);
    }
    return nodes.stream().map(Integer::valueOf).distinct().sorted().toList();
  }

  private static int node(MultiValueMap<String, String> form) {
    String node = first(form, "node");
    if (!node.matches("\\d{1,2}")) {
      throw unknown(form);
    }
    return Integer.parseInt(node);
  }

  /// What a node is asked for, if it fits into a link.
  private static String checked(String what, MultiValueMap<String, String> form) {
    if (what.getBytes(StandardCharsets.UTF_8).length > Action.Ask.MAX_OCTETS) {
      throw unknown(form);
    }
    return what;
  }

  private static RequestRefusedException unknown(MultiValueMap<String, String> form) {
    String act = first(form, "act");
    return RequestRefusedException.field(
        "act", "panel-act", act.substring(0, Math.min(act.length(), MAX_SHOWN)));
  }

  private static String first(MultiValueMap<String, String> form, String name) {
    String value = form.getFirst(name);
    return value == null ? "" : value;
  }
}
