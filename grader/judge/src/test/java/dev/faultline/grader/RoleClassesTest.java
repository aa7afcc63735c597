package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.custom.CustomEngine;
import dev.faultline.runner.DebugRequest;
import dev.faultline.runner.SingleRunRequest;
import dev.faultline.runner.debug.RecordedCall;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RecordedRandomDraws;
import dev.faultline.sim.kit.PlanBuilder;
import dev.faultline.sim.replay.ReplayableRun;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A solution with a client class and a server class in one file, in a real runner.
@Tag("slow")
class RoleClassesTest {
  private static final UUID LEARNER = new UUID(2, 64);
  private static final String REFERENCE = CustomCounter.read("../roles/Reference.java");
  private static final CustomSources SOURCES =
      CustomCounter.sources(
          CustomCounter.read("../roles/api/Counter.java"),
          CustomCounter.read("../roles/Spec.java"),
          REFERENCE);

  @AfterAll
  static void stopRunners() {
    SharedJudge.JUDGE.releaseRunners(LEARNER);
  }

  @Test
  void clientMustIgnoreStaleReplies() {
    assertThat(SharedJudge.inWarmRunner(submission(REFERENCE)).score()).isEqualTo(100);
    assertThat(messageAfter(" && reply.number() == number", "")).startsWith("Wrong result");
  }

  @Test
  void factoryRunsOnTheLearnersBudget() {
    assertThat(messageAfter("return new Server();", "while (true) {}"))
        .contains("server", "step")
        .doesNotContain("spec");
  }

  @Test
  void nullRoleIsNamed() {
    assertThat(messageAfter("new Server()", "null")).contains("the kind “server” returned null");
  }

  @Test
  void debuggerShowsTheFieldsOfEachRoleAndPrintedNames() {
    Plan plan =
        new PlanBuilder(List.of(1, 2), NetworkModel.calm(1_000, 1_000))
            .request(1_000, 1, "Add 5")
            .build(2_000, 1_000_000);
    ReplayableRun run =
        new ReplayableRun(CustomEngine.ROLE, "lossy", plan, RecordedRandomDraws.NONE);
    DebugRequest request =
        new DebugRequest(
            Optional.of(SingleRunRequest.of(run)), "lossy", DebugRequest.Anchor.FAILURE, 0);

    DebugResult result = SharedJudge.JUDGE.debug(submission(REFERENCE), request, LEARNER);

    List<RecordedCall> calls = ((DebugResult.Replayed) result).recording().calls();
    assertThat(calls)
        .anyMatch(it -> it.text().equals("server()") && it.changes().containsKey("total"))
        .anyMatch(
            it -> it.text().startsWith("onMessage(client") && it.changes().containsKey("total"))
        .anyMatch(
            it -> it.text().startsWith("onMessage(server") && it.changes().containsKey("number"))
        .extracting(RecordedCall::output)
        .contains("client1 calls [server] for Call[client=client1, number=0]\n");
  }

  private static String messageAfter(String old, String replacement) {
    return CustomCounter.message(
        SharedJudge.inWarmRunner(submission(CustomCounter.replace(REFERENCE, old, replacement))));
  }

  private static Submission submission(String solution) {
    return CustomCounter.submission(
        SOURCES, solution, List.of(new ScenarioFamilySpec("lossy", 2, 10, 100)));
  }
}
