package dev.faultline.engine.commit.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.engine.commit.api.CommitRequest;
import dev.faultline.engine.commit.api.Coordinator;
import dev.faultline.engine.commit.api.Decided;
import dev.faultline.engine.commit.api.Decision;
import dev.faultline.engine.commit.api.Inquiry;
import dev.faultline.engine.commit.api.Prepare;
import dev.faultline.engine.commit.api.Vote;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.search.ModelCheckLimits;
import dev.faultline.sim.search.ModelCheckResult;
import dev.faultline.sim.search.ModelCheckable;
import dev.faultline.sim.search.NamedModelCheckSpec;
import dev.faultline.sim.search.checker.ModelChecker;
import java.util.LinkedHashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Model-checks coordinators in all interleavings of one transaction.
class CoordinatorModelCheckSpecTest {

  private static final Engine ENGINE = Engines.named("commit");

  /// Answers inquiries with commit once `quorum` participants have voted yes. It stores nothing.
  private static final class VolatileCoordinator implements Coordinator {

    private final int quorum;
    private final Set<NodeId> yes = new LinkedHashSet<>();

    VolatileCoordinator(int quorum) {
      this.quorum = quorum;
    }

    @Override
    public void onRequest(CommitRequest request, Context context) {
      for (NodeId participant : request.participants()) {
        context.send(participant, new Prepare(request.transaction(), request.participants()));
      }
    }

    @Override
    public void onVote(NodeId participant, Vote vote, Context context) {
      yes.add(participant);
    }

    @Override
    public void onInquiry(NodeId participant, Inquiry inquiry, Context context) {
      if (yes.size() >= quorum) {
        context.send(participant, new Decided(inquiry.transaction(), Decision.COMMIT));
      }
    }

    @Override
    public void onTimer(Payload tag, Context context) {
      // No timers.
    }
  }

  /// Answers early inquiries with abort, but keeps counting votes.
  private static final class EarlyAbortCoordinator implements Coordinator {

    private final VolatileCoordinator delegate = new VolatileCoordinator(2);

    @Override
    public void onRequest(CommitRequest request, Context context) {
      delegate.onRequest(request, context);
    }

    @Override
    public void onVote(NodeId participant, Vote vote, Context context) {
      delegate.onVote(participant, vote, context);
    }

    @Override
    public void onInquiry(NodeId participant, Inquiry inquiry, Context context) {
      Decision decision = delegate.yes.size() == 2 ? Decision.COMMIT : Decision.ABORT;
      context.send(participant, new Decided(inquiry.transaction(), decision));
    }
  }

  @Test
  void builtInCoordinatorPassesBothModelChecks() {
    assertThat(explore("every-order", PlainCoordinator::new))
        .isInstanceOf(ModelCheckResult.Holds.class);
    assertThat(explore("every-crash", PlainCoordinator::new))
        .isInstanceOf(ModelCheckResult.Holds.class);
  }

  @Test
  void commitOnOneVoteOfTwoIsFound() {
    assertViolates(explore("every-order", () -> new VolatileCoordinator(1)), "unanimity");
  }

  @Test
  void abortReplyDuringVotingIsFound() {
    assertViolates(explore("every-order", EarlyAbortCoordinator::new), "agreement");
  }

  @Test
  void volatileDecisionNeedsACrashToFail() {
    assertThat(explore("every-order", () -> new VolatileCoordinator(2)))
        .isInstanceOf(ModelCheckResult.Holds.class);

    assertViolates(explore("every-crash", EarlyAbortCoordinator::new), "agreement");
  }

  private static void assertViolates(ModelCheckResult result, String property) {
    assertThat(result)
        .isInstanceOfSatisfying(
            ModelCheckResult.Broken.class,
            violation ->
                assertThat(violation.outcome())
                    .isInstanceOfSatisfying(
                        RunOutcome.Broken.class,
                        it -> assertThat(it.property()).isEqualTo(property)));
  }

  private static ModelCheckResult explore(String name, Strategy strategy) {
    NamedModelCheckSpec model = ModelCheckable.world(ENGINE, "coordinator", name).orElseThrow();
    return new ModelChecker(model.of(strategy), ModelCheckLimits.SMALL).explore();
  }
}
