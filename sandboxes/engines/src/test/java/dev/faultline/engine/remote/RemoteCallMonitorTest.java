package dev.faultline.engine.remote;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Payload;
import dev.faultline.engine.remote.api.Reply;
import dev.faultline.engine.remote.api.Request;
import dev.faultline.engine.remote.roster.ClientServerTopology;
import dev.faultline.sim.Broken;
import dev.faultline.sim.FaultPlan;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Valid histories, and histories that violate each property. The server is n0; clients are n1 and
/// n2, each with a request 1.
class RemoteCallMonitorTest {

  private static final int SERVER = 0;
  private static final int ANN = 1;
  private static final int BOB = 2;
  private static final Request LATTE = new Request(1, "latte");
  private static final Request MOCHA = new Request(1, "mocha");
  private static final Reply FIRST = new Reply(1, "latte #1");
  private static final Reply SECOND = new Reply(1, "mocha #2");

  private final RemoteCallMonitor monitor =
      new RemoteCallMonitor(new ClientServerTopology(2), FaultPlan.NEVER, FaultPlan.NEVER + 1);
  private int event;

  RemoteCallMonitorTest() {
    monitor.onCall(ANN, LATTE, true);
    monitor.onCall(BOB, MOCHA, true);
  }

  @Test
  void validHistoryPasses() {
    request(ANN, LATTE);
    request(ANN, LATTE);
    execute(ANN, LATTE, FIRST);
    reply(ANN, FIRST);
    reply(ANN, FIRST);
    complete(ANN, FIRST);
    request(BOB, MOCHA);
    execute(BOB, MOCHA, SECOND);
    reply(BOB, SECOND);
    complete(BOB, SECOND);

    assertThat(monitor.broken()).isNull();
    assertThat(monitor.atEnd()).isNull();
  }

  @Test
  void requestWithUnknownId() {
    request(ANN, new Request(2, "latte"));

    assertViolation(RemoteCallProperty.VALIDITY, "broken.requested-unasked");
  }

  @Test
  void requestWithChangedOrder() {
    request(ANN, MOCHA);

    assertViolation(RemoteCallProperty.VALIDITY, "broken.requested-unasked");
  }

  @Test
  void requestOfAnotherClient() {
    request(BOB, LATTE);

    assertViolation(RemoteCallProperty.VALIDITY, "broken.requested-unasked");
  }

  @Test
  void replyToUnknownCall() {
    reply(ANN, new Reply(7, "latte #1"));

    assertViolation(RemoteCallProperty.VALIDITY, "broken.replied-unasked");
  }

  @Test
  void misaddressedMessages() {
    assertSendRejected(ANN, BOB, LATTE, "broken.no-such-message");
    assertSendRejected(ANN, ANN, FIRST, "broken.no-such-message");
    assertSendRejected(ANN, SERVER, FIRST, "broken.no-such-message");
    assertSendRejected(SERVER, ANN, LATTE, "broken.no-such-message");
    assertSendRejected(SERVER, SERVER, FIRST, "broken.no-such-message");
  }

  @Test
  void executionOfUnknownCall() {
    execute(ANN, new Request(2, "latte"), FIRST);

    assertViolation(RemoteCallProperty.VALIDITY, "broken.executed-unasked");
  }

  @Test
  void executionOfChangedOrder() {
    execute(ANN, MOCHA, SECOND);

    assertViolation(RemoteCallProperty.VALIDITY, "broken.executed-unasked");
  }

  @Test
  void secondExecution() {
    execute(ANN, LATTE, FIRST);
    execute(BOB, MOCHA, SECOND);
    execute(ANN, LATTE, new Reply(1, "latte #3"));

    assertViolation(RemoteCallProperty.EXECUTED_ONCE, "broken.executed-twice");
    assertThat(violation().says().arguments())
        .containsExactly("s0", "c1", "1", "latte #1", "latte #3");
  }

  @Test
  void completionOfUnknownCall() {
    complete(ANN, new Reply(2, "latte #1"));

    assertViolation(RemoteCallProperty.VALIDITY, "broken.completed-unasked");
  }

  @Test
  void completionBeforeExecution() {
    complete(ANN, FIRST);

    assertViolation(RemoteCallProperty.RIGHT_REPLY, "broken.completed-unexecuted");
  }

  @Test
  void completionWithTheReplyOfAnotherClient() {
    execute(ANN, LATTE, FIRST);
    execute(BOB, MOCHA, SECOND);
    complete(BOB, FIRST);

    assertViolation(RemoteCallProperty.RIGHT_REPLY, "broken.completed-others");
  }

  @Test
  void resultOfAnotherCallIsNotReportedAsInvented() {
    Request second = new Request(2, "mocha");
    monitor.onCall(ANN, second, true);
    execute(ANN, second, new Reply(2, "mocha #1"));
    complete(ANN, new Reply(1, "mocha #1"));

    Sentence message = Objects.requireNonNull(monitor.broken()).says();
    assertThat(SentenceRenderer.of("remote", Locale.ENGLISH).render(message))
        .startsWith("Wrong reply: c1 completed request 1 with “mocha #1”")
        .endsWith("which was made for its request 2.");
  }

  @Test
  void resultOfAnotherClientIsRecognisedUnderADifferentId() {
    monitor.onCall(BOB, new Request(2, "latte"), true);
    execute(ANN, LATTE, FIRST);
    complete(BOB, new Reply(2, FIRST.result()));

    assertViolation(RemoteCallProperty.RIGHT_REPLY, "broken.completed-others");
  }

  @Test
  void completionWithAnInventedReply() {
    execute(ANN, LATTE, FIRST);
    complete(ANN, new Reply(1, "latte #9"));

    assertViolation(RemoteCallProperty.RIGHT_REPLY, "broken.completed-wrong");
  }

  @Test
  void completionWithoutAResult() {
    execute(ANN, LATTE, FIRST);
    complete(ANN, new Reply(1, nullString()));

    assertViolation(RemoteCallProperty.RIGHT_REPLY, "broken.completed-wrong");
  }

  @Test
  void secondCompletion() {
    execute(ANN, LATTE, FIRST);
    complete(ANN, FIRST);
    complete(ANN, FIRST);

    assertViolation(RemoteCallProperty.COMPLETED_ONCE, "broken.completed-twice");
  }

  @Test
  void oneMessageTooMany() {
    for (int i = 0; i < RemoteCallMonitor.MAX_MESSAGES / 2; i++) {
      request(ANN, LATTE);
      reply(ANN, FIRST);
    }
    request(BOB, MOCHA);
    assertThat(monitor.broken()).isNull();
    reply(ANN, FIRST);

    assertViolation(RemoteCallProperty.FEW_MESSAGES, "broken.messages");
  }

  @Test
  void longerFaultsAllowMoreMessages() {
    RemoteCallMonitor lenient =
        new RemoteCallMonitor(new ClientServerTopology(2), 3_000_000, FaultPlan.NEVER + 1);
    lenient.onCall(ANN, LATTE, true);
    for (int i = 0; i < 10 * RemoteCallMonitor.MAX_MESSAGES; i++) {
      lenient.sent(i, ANN, 0, SERVER, LATTE);
    }
    assertThat(lenient.broken()).isNull();
    lenient.sent(0, ANN, 0, SERVER, LATTE);

    assertThat(Objects.requireNonNull(lenient.broken()).says().key()).isEqualTo("broken.messages");
  }

  @Test
  void retriesOfCompletedCallAreLimited() {
    execute(ANN, LATTE, FIRST);
    complete(ANN, FIRST);
    for (int i = 0; i < RemoteCallMonitor.MAX_LATE_RETRIES; i++) {
      request(ANN, LATTE);
      reply(ANN, FIRST);
    }
    assertThat(monitor.broken()).isNull();
    request(ANN, LATTE);

    assertViolation(RemoteCallProperty.FEW_MESSAGES, "broken.messages.vain");
  }

  @Test
  void unansweredCallReportsItsProgress() {
    assertThat(finalVerdict()).isEqualTo("broken.answered.unsent [c1, 1, s0, 0, 0]");
    request(ANN, LATTE);
    request(ANN, LATTE);
    assertThat(finalVerdict()).isEqualTo("broken.answered.unexecuted [c1, 1, s0, 2, 0]");
    execute(ANN, LATTE, FIRST);
    assertThat(finalVerdict()).isEqualTo("broken.answered.unreplied [c1, 1, s0, 2, 0]");
    reply(ANN, FIRST);
    assertThat(finalVerdict()).isEqualTo("broken.answered.incomplete [c1, 1, s0, 2, 1]");
    complete(ANN, FIRST);
    assertThat(finalVerdict()).isEqualTo("broken.answered.unsent [c2, 1, s0, 0, 0]");
  }

  @Test
  void lateCallNeedNotComplete() {
    RemoteCallMonitor busy =
        new RemoteCallMonitor(new ClientServerTopology(2), 300_000, FaultPlan.NEVER + 1);
    busy.onCall(ANN, LATTE, false);

    assertThat(busy.atEnd()).isNull();
  }

  private String finalVerdict() {
    Broken violation = Objects.requireNonNull(monitor.atEnd());
    assertThat(violation.property()).isEqualTo(RemoteCallProperty.ANSWERED.property());
    assertThat(violation.event()).isEqualTo(Broken.NOW);
    return violation.says().key() + " " + violation.says().arguments();
  }

  private void request(int client, Request request) {
    monitor.sent(event++, client, 0, SERVER, request);
  }

  private void reply(int client, Reply reply) {
    monitor.sent(event++, SERVER, 0, client, reply);
  }

  private void execute(int client, Request request, Reply reply) {
    monitor.executed(event++, client, request, reply);
  }

  private void complete(int client, Reply reply) {
    monitor.completed(event++, client, reply);
  }

  private static void assertSendRejected(int from, int to, Payload message, String key) {
    RemoteCallMonitor fresh =
        new RemoteCallMonitor(new ClientServerTopology(2), FaultPlan.NEVER, FaultPlan.NEVER + 1);
    fresh.onCall(ANN, LATTE, true);
    fresh.onCall(BOB, MOCHA, true);
    fresh.sent(4, from, 0, to, message);
    Broken violation = Objects.requireNonNull(fresh.broken());
    assertThat(violation.says().key()).isEqualTo(key);
    assertThat(violation.property()).isEqualTo(RemoteCallProperty.VALIDITY.property());
    assertThat(violation.event()).isEqualTo(4);
  }

  private void assertViolation(RemoteCallProperty property, String key) {
    assertThat(violation().property()).isEqualTo(property.property());
    assertThat(violation().says().key()).isEqualTo(key);
    assertThat(violation().event()).isEqualTo(event - 1);
  }

  private Broken violation() {
    return Objects.requireNonNull(monitor.broken());
  }

  /// Learner code is not null-checked.
  @SuppressWarnings("NullAway")
  private static String nullString() {
    @Nullable String none = null;
    return none;
  }
}
