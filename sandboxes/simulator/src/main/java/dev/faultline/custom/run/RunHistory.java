package dev.faultline.custom.run;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.custom.api.Call;
import dev.faultline.custom.spec.Event;
import dev.faultline.custom.spec.History;
import dev.faultline.sim.Measurement;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.kit.PlanBuilder;
import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.value.PayloadValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The history that a custom exercise's checks see in one run: the requests, replies and outputs so
/// far, and the calls without a reply. A check also reports its violation here. The first report is
/// kept, with the events cited before it, until [#takeFailure].
final class RunHistory implements History {
  private static final int MAX_MESSAGE_CHARACTERS = 600;

  final List<HistoryEvent<?>> events = new ArrayList<>();
  final Map<Call, HistoryEvent<?>> pendingCalls = new LinkedHashMap<>();
  final CitedEvents cited = new CitedEvents();
  final SentReplies sentReplies = new SentReplies();

  /// Why a check could not decide this run; null if all could.
  @Nullable Sentence undecided;

  /// The time by which liveness properties must hold.
  long deadlineMicros;

  final int[] crashCounts;
  int learnerMessages;
  private final SpecDefinition spec;
  private final Plan plan;
  private @Nullable Sentence failure;

  RunHistory(SpecDefinition spec, Plan plan) {
    this.spec = spec;
    this.plan = plan;
    crashCounts = new int[spec.nodes.size()];
  }

  @Override
  public <T extends Payload> List<Event<T>> events(Class<T> type) {
    Meter.tick(4 * events.size());
    List<Event<T>> found = new ArrayList<>();
    for (HistoryEvent<?> event : events) {
      event.as(type).ifPresent(found::add);
    }
    return PayloadValues.meteredList(found);
  }

  @Override
  public int crashes(NodeId node) {
    return crashCounts[node.index()];
  }

  @Override
  public String name(NodeId node) {
    return spec.name(node.index());
  }

  @Override
  public void cite(Event<?> event) {
    if (failure == null) {
      cited.event(event.index());
    }
  }

  void citeCall(int index, boolean conflicts) {
    if (failure == null) {
      cited.call(index, conflicts);
    }
  }

  @Override
  public void fail(String message) {
    fail(message, message);
  }

  @Override
  public void fail(String english, String chinese) {
    report("violation", english, chinese);
  }

  /// Reports a violation with the message `custom.KEY`.
  void report(String key, Object... arguments) {
    if (failure == null) {
      failure =
          Sentence.of(
              "custom." + key, Stream.of(arguments).map(it -> plainText(it.toString())).toArray());
    }
  }

  /// Keeps the run from passing, with the message `spec.KEY` for the author. Other checks go on.
  void leaveUndecided(String key, Object... arguments) {
    if (undecided == null) {
      undecided =
          Sentence.of(
              "spec." + key, Stream.of(arguments).map(it -> plainText(it.toString())).toArray());
    }
  }

  /// Shortens a text, and keeps it from acting as a message key or driving a terminal.
  private static String plainText(String text) {
    String shortened =
        text.length() <= MAX_MESSAGE_CHARACTERS
            ? text
            : text.substring(0, MAX_MESSAGE_CHARACTERS) + "…";
    return (text.startsWith("@") ? " " : "") + shortened.replaceAll("[\\p{Cc}\\p{Cs}]", " ");
  }

  /// Returns and forgets the reported violation, if any.
  @Nullable Sentence takeFailure() {
    Sentence taken = failure;
    if (taken == null) {
      cited.clear();
    }
    failure = null;
    return taken;
  }

  /// The spec's `message` about a liveness property, followed by the time of the deadline.
  ///
  /// @param heldMicros when the property held before it lapsed; null if it did not
  Sentence withDeadline(Sentence message, @Nullable Long heldMicros) {
    long deadlineMillis = deadlineMicros / PlanBuilder.MILLI;
    return message.withNote(
        heldMicros == null
            ? Sentence.of(
                "custom.deadline", deadlineMillis, spec.deadlineMicros / PlanBuilder.MILLI)
            : Sentence.of("custom.lapsed", heldMicros / PlanBuilder.MILLI, deadlineMillis));
  }

  /// Reports the oldest call that has no reply, if there is one.
  void checkCompletion() {
    pendingCalls.values().stream().limit(1).forEach(this::cite);
    pendingCalls.values().stream()
        .findFirst()
        .ifPresent(it ->
            report(
                "unanswered",
                name(it.node()),
                PayloadValues.describe(it.value()),
                spec.deadlineMicros / PlanBuilder.MILLI));
  }

  /// In a run without faults, records the learner's messages per operation, in hundredths, and
  /// reports a violation if they exceed `perOperation`.
  void checkMessageBudget(String id, int perOperation) {
    int operations = plan.operations().size();
    if (operations > 0 && plan.faults().isFaultFree(Long.MAX_VALUE)) {

      Measurement measured =
          new Measurement(
              id,
              Measurement.Metric.MESSAGES_PER_OPERATION,
              "",
              Math.ceilDiv(100L * learnerMessages, operations),
              100L * perOperation);
      spec.budgets.measurements.add(measured);
      if (measured.exceedsLimit()) {
        report("messages", learnerMessages, operations, perOperation);
      }
    }
  }
}
