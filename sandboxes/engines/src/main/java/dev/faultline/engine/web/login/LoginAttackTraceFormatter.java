package dev.faultline.engine.web.login;

import static dev.faultline.sim.kit.PlanBuilder.SECOND;

import dev.faultline.engine.web.api.HttpResponse;
import dev.faultline.engine.web.api.LoginAttempt;
import dev.faultline.engine.web.world.HttpTrafficLog;
import dev.faultline.engine.web.world.WebCluster;
import dev.faultline.sim.FigureLabeler;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceFormatter;
import dev.faultline.sim.TraceValue;
import dev.faultline.sim.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/// Formats the animated attacks for the state view. Each client counts its results, and two tallies
/// show the names and addresses with the most failures in the last 900 s.
final class LoginAttackTraceFormatter implements TraceFormatter {

  private static final long WINDOW_MICROS = 900 * SECOND;
  private static final List<Integer> STATUSES = List.of(200, 403, 429);
  private static final List<String> CHECKS =
      List.of("correct", "wrong", "account", "address", "device");
  private static final List<String> COMMANDS =
      List.of("enter-password", "brute-force", "spray-password", "stuff-credentials");

  private final TraceFormatter http;
  private final List<String> nodes;

  /// By the index of the event that sends the response.
  private final Map<Integer, Outcome> outcomes = new TreeMap<>();

  private final List<Outcome> failures = new ArrayList<>();
  private final Map<List<Integer>, Integer> countByNodeAndStatus = new LinkedHashMap<>();
  private int eventIndex;

  private record Outcome(long atMicros, int client, LoginAttempt attempt, HttpResponse response) {}

  /// @param http labels the messages
  LoginAttackTraceFormatter(Trace trace, TraceFormatter http) {
    this.http = http;
    nodes = trace.nodes();
    for (HttpTrafficLog.Entry entry : new HttpTrafficLog(trace).entries()) {
      if (entry instanceof HttpTrafficLog.ExchangeEntry it && it.response().isPresent()) {
        long atMicros = trace.events().get(it.event()).timeMicros();
        LoginAttempt attempt = LoginFormHandler.attempt(it.request(), "");
        outcomes.put(it.event(), new Outcome(atMicros, it.client(), attempt, it.response().get()));
      }
    }
  }

  /// One role for all clients puts them in one row, above the shop. [#changes] refines it.
  @Override
  public String role(String node) {
    return node.equals("shop") ? http.role(node) : "role.login-client";
  }

  @Override
  public String brief(TraceEvent event, TraceValue payload) {
    return http.brief(event, payload);
  }

  @Override
  public Sentence says(TraceEvent event, Sentence standard) {
    Outcome outcome = outcomes.get(eventIndex);
    if (isCommand(event)) {
      return Sentence.of("login.starts." + event.content(), nodes.get(event.node()));
    } else if (outcome != null && CHECKS.contains(outcome.response().explanation())) {
      return Sentence.of(
          "login.responds." + outcome.response().explanation(), nodes.get(outcome.client()));
    }
    return standard;
  }

  @Override
  public FigureLabeler figureLabeler(Trace trace) {
    return (event, figure) -> {
      if (isCommand(event)) {
        figure.label("login.command." + event.content());
      }
    };
  }

  @Override
  public void changes(TraceEvent event, String brief, Changes changes) {
    Outcome sent = outcomes.get(eventIndex++);
    Outcome received = outcomes.get(event.cause());
    if (event.kind() == TraceEvent.Kind.START && !nodes.get(event.node()).equals("shop")) {
      changes.role("role.login-" + nodes.get(event.node()));
      STATUSES.forEach(status -> changes.cell("cell.login-" + status, "0"));
    } else if (sent != null) {
      showFailures(sent, changes);
    } else if (received != null && event.kind() == TraceEvent.Kind.DELIVER) {
      showResult(received, changes);
    }
  }

  private void showFailures(Outcome outcome, Changes changes) {
    failures.removeIf(failure -> outcome.atMicros() - failure.atMicros() >= WINDOW_MICROS);
    if (outcome.response().status() == 403) {
      failures.add(outcome);
    }
    changes.cell("cell.login-user", outcome.attempt().user());
    changes.cell("cell.login-address", outcome.attempt().address());
    changes.tally(Sentence.of("strip.login-names"), mostFailures(LoginAttempt::user, 3, 5));
    changes.tally(Sentence.of("strip.login-addresses"), mostFailures(LoginAttempt::address, 2, 10));
  }

  /// Ties go to the latest failure.
  ///
  /// @param shown as many as fit on a phone
  /// @param limit that of [PlainLoginGuard]
  private List<View.Piece> mostFailures(Function<LoginAttempt, String> key, int shown, int limit) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    failures.reversed().forEach(it -> counts.merge(key.apply(it.attempt()), 1, Integer::sum));
    return counts.entrySet().stream()
        .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
        .limit(shown)
        .map(it ->
            new View.Piece(
                it.getKey() + " · " + it.getValue() + "/" + limit,
                it.getValue() < limit ? View.Piece.Look.PLAIN : View.Piece.Look.CHOSEN,
                ""))
        .toList();
  }

  private void showResult(Outcome outcome, Changes changes) {
    int status = outcome.response().status();
    if (STATUSES.contains(status)) {
      int count = countByNodeAndStatus.merge(List.of(outcome.client(), status), 1, Integer::sum);
      changes.cell("cell.login-" + status, Integer.toString(count));
    }
    boolean isAttacker = outcome.client() == WebCluster.VISITOR;
    if (status == (isAttacker ? 200 : 429)) {
      String indicator = isAttacker ? "lamp.login-takeover" : "lamp.login-blocked";
      changes.lamp(indicator, Sentence.of(indicator + ".says", outcome.attempt().user()));
    }
  }

  private static boolean isCommand(TraceEvent event) {
    return event.kind() == TraceEvent.Kind.CLIENT && COMMANDS.contains(event.content());
  }
}
