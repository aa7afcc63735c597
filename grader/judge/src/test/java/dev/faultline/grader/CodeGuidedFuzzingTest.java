package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.SentenceRenderer;
import dev.faultline.sim.adversary.fuzzer.Fuzzer;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The fuzzer reads the limits in a submission's code, and reports the lines that it did not reach.
@Tag("integration")
class CodeGuidedFuzzingTest {
  private static final ExerciseSpec EXERCISE =
      new ExerciseSpec(
          "hello-fault/coffee",
          "1",
          "remote",
          "call",
          "MyCall",
          List.of(ScenarioFamilySpec.fuzzed(4 * Fuzzer.EVENTS, 100)),
          50_000_000,
          ExerciseSpec.Reveal.TRACE);

  /// Correct, until the statement in line 20 makes the server forget replies.
  private static final String SOURCE =
      """
      import dev.faultline.api.*;
      import dev.faultline.engine.remote.api.*;
      import java.util.*;
      public class MyCall implements RemoteCall {
        enum Pause { SHORT; long micros() { return 50_000; } }
        record Key(NodeId client, int id) {}
        private final Set<Integer> waiting = new HashSet<>();
        private final LinkedHashMap<Key, Reply> replies = new LinkedHashMap<>();
        public void onCall(Request request, ClientContext context) {
          waiting.add(request.id());
          onTimer(request, context);
        }
        public void onTimer(Payload tag, ClientContext context) {
          if (tag instanceof Request request && waiting.contains(request.id())) {
            context.send(context.server(), request);
            context.setTimer(Pause.SHORT.micros(), request);
          }
        }
        public void onRequest(NodeId client, Request request, ServerContext context) {
          STATEMENT
          Key key = new Key(client, request.id());
          context.send(client, replies.computeIfAbsent(key, _ -> context.execute(request)));
        }
        public void onReply(Reply reply, ClientContext context) {
          if (waiting.remove(reply.id())) context.complete(reply);
        }
      }
      """;

  @Test
  void firstVerdictExceedsATableSizeAndNamesTheThreshold() {
    Verdict verdict = grade("if (replies.size() > 700) replies.pollFirstEntry();");

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.FAILED);
    assertThat(SentenceRenderer.of("remote", Locale.ENGLISH).render(verdict.says()))
        .matches(
            "Duplicate execution: .* fails from 7\\d\\d requests on, and passes with [67]\\d\\d\\.");
    assertThat(verdict.unexecuted()).isNull();
  }

  @Test
  void sameCodeGetsTheSameVerdictAfterOtherCode() {
    String limited = "if (replies.size() % 512 == 511) replies.clear();";
    Verdict first = SharedJudge.inFreshRunner(submission(limited));

    Verdict _ = grade("if (replies.size() > 400) replies.clear();");

    assertThat(grade(limited).withMillis(first.millis())).isEqualTo(first);
  }

  @Test
  void passListsExactlyTheLinesThatNoRunExecuted() {
    Verdict verdict = grade("if (request.id() < 0)\n replies.clear();");

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.PASSED);
    assertThat(verdict.unexecuted()).containsExactly(new Verdict.SourceLine("MyCall.java", 21));
  }

  @Test
  void emptyRecordIsNoUnexecutedLine() {
    assertThat(
            grade("record Tick() {}\n new Tick();\n record Stop() {} new Stop().toString();")
                .unexecuted())
        .isEmpty();
  }

  @Test
  void exhaustingTheStepBudgetInALargeRunIsNoFailure() {
    Verdict verdict = grade("if (replies.size() > 1000)\n while (true) replies.size();");

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.PASSED);
    assertThat(verdict.unexecuted()).isEmpty();
  }

  private static Verdict grade(String statement) {
    return SharedJudge.inWarmRunner(submission(statement));
  }

  private static Submission submission(String statement) {
    List<SourceFile> files =
        List.of(new SourceFile("MyCall.java", SOURCE.replace("STATEMENT", statement)));
    return new Submission(EXERCISE, files, Submission.Mode.SUBMIT);
  }
}
