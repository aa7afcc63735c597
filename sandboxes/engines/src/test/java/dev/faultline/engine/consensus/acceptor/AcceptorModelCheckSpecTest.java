package dev.faultline.engine.consensus.acceptor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.engine.consensus.api.Accept;
import dev.faultline.engine.consensus.api.Accepted;
import dev.faultline.engine.consensus.api.Acceptor;
import dev.faultline.engine.consensus.api.Ballot;
import dev.faultline.engine.consensus.api.Prepare;
import dev.faultline.engine.consensus.api.Promise;
import dev.faultline.engine.consensus.api.Proposal;
import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Role;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.search.ModelCheckFaultModel;
import dev.faultline.sim.search.ModelCheckLimits;
import dev.faultline.sim.search.ModelCheckResult;
import dev.faultline.sim.search.ModelCheckable;
import dev.faultline.sim.search.NamedModelCheckSpec;
import dev.faultline.sim.search.SearchTransition;
import dev.faultline.sim.search.checker.ModelChecker;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Model-checks acceptors in all interleavings of a small configuration.
class AcceptorModelCheckSpecTest {

  private static final ModelCheckFaultModel ONCE =
      ModelCheckFaultModel.plain().with(ModelCheckFaultModel.Delivery.ONCE);
  private static final ModelCheckFaultModel ONE_CRASH =
      ONCE.withCrashes(1, ModelCheckFaultModel.Survival.ANY);

  /// Promises every ballot.
  private static final class AlwaysPromises implements Acceptor {

    private Optional<Proposal> accepted = Optional.empty();

    @Override
    public void start(Context context) {
      // No durable state.
    }

    @Override
    public void onPrepare(NodeId proposer, Prepare prepare, Context context) {
      context.send(proposer, new Promise(prepare.ballot(), accepted));
    }

    @Override
    public void onAccept(NodeId proposer, Accept accept, Context context) {
      accepted = Optional.of(accept.proposal());
      context.send(proposer, new Accepted(accept.proposal()));
    }
  }

  /// Keeps its promises only until it crashes.
  private static final class NeverPersists implements Acceptor {

    private Ballot promised = new Ballot(0, 0);
    private Optional<Proposal> accepted = Optional.empty();

    @Override
    public void start(Context context) {
      // No durable state.
    }

    @Override
    public void onPrepare(NodeId proposer, Prepare prepare, Context context) {
      if (!prepare.ballot().isBelow(promised)) {
        promised = prepare.ballot();
        context.send(proposer, new Promise(promised, accepted));
      }
    }

    @Override
    public void onAccept(NodeId proposer, Accept accept, Context context) {
      if (!accept.proposal().ballot().isBelow(promised)) {
        promised = accept.proposal().ballot();
        accepted = Optional.of(accept.proposal());
        context.send(proposer, new Accepted(accept.proposal()));
      }
    }
  }

  /// Sends its promise before it has synced.
  private static final class RepliesBeforeSync implements Acceptor {

    private Ballot promised = new Ballot(0, 0);

    @Override
    public void start(Context context) {
      if (context.disk().get("promised").orElse(null) instanceof Ballot saved) {
        promised = saved;
      }
    }

    @Override
    public void onPrepare(NodeId proposer, Prepare prepare, Context context) {
      if (!prepare.ballot().isBelow(promised)) {
        promised = prepare.ballot();
        context.send(proposer, new Promise(promised, Optional.empty()));
        context.disk().put("promised", promised);
        context.disk().sync();
      }
    }

    @Override
    public void onAccept(NodeId proposer, Accept accept, Context context) {
      // It accepts nothing.
    }
  }

  @Test
  void builtInAcceptorPassesModelCheck() {
    assertThat(explore(2, ONCE, PlainAcceptor::new)).isEqualTo(new ModelCheckResult.Holds(973, 18));
    assertThat(explore(2, ONE_CRASH, PlainAcceptor::new))
        .isInstanceOf(ModelCheckResult.Holds.class);
    assertThat(explore(2, ModelCheckFaultModel.plain(), PlainAcceptor::new))
        .isEqualTo(new ModelCheckResult.Holds(10_989, 24));
  }

  @Test
  void promiseBelowAnEarlierOneIsFoundInFourSteps() {
    ModelCheckResult.Broken violation =
        (ModelCheckResult.Broken) explore(3, ONCE, AlwaysPromises::new);

    assertThat(violation.outcome())
        .isInstanceOfSatisfying(
            RunOutcome.Broken.class, it -> assertThat(it.property()).isEqualTo("promise-kept"));
    assertThat(violation.choices())
        .extracting(SearchTransition::kind)
        .containsExactly(
            SearchTransition.Kind.ASK,
            SearchTransition.Kind.ASK,
            SearchTransition.Kind.DELIVER,
            SearchTransition.Kind.DELIVER);
  }

  @Test
  void lostPromiseIsFoundOnlyWithACrash() {
    assertThat(explore(2, ONCE, NeverPersists::new)).isInstanceOf(ModelCheckResult.Holds.class);

    ModelCheckResult.Broken violation =
        (ModelCheckResult.Broken) explore(3, ONE_CRASH, NeverPersists::new);

    assertThat(violation.outcome())
        .isInstanceOfSatisfying(
            RunOutcome.Broken.class,
            it -> assertThat(it.property()).isEqualTo("promise-survives-crash"));
    assertThat(violation.choices())
        .extracting(SearchTransition::kind)
        .contains(SearchTransition.Kind.CRASH, SearchTransition.Kind.RESTART)
        .hasSize(6);
  }

  @Test
  void modelChecksPassAndAreNotFamilies() {
    Engine engine = Engines.named("consensus");
    Role role = engine.roles().getFirst();

    assertThat(ModelCheckable.worlds(engine, "acceptor"))
        .extracting(NamedModelCheckSpec::id)
        .containsExactly("every-order", "every-crash")
        .doesNotContainAnyElementsOf(role.families());
    assertThat(ModelCheckable.worlds(engine, "node")).isEmpty();
    assertThat(
            ModelCheckable.world(engine, "acceptor", "every-order")
                .map(AcceptorModelCheckSpecTest::check))
        .contains(new ModelCheckResult.Holds(10_989, 24));
    assertThat(
            ModelCheckable.world(engine, "acceptor", "every-crash")
                .map(AcceptorModelCheckSpecTest::check))
        .contains(new ModelCheckResult.Holds(17_514, 20));
  }

  @Test
  void violationPointsAtOffendingMessage() {
    ModelCheckResult.Broken violation =
        (ModelCheckResult.Broken) explore(2, ONE_CRASH, RepliesBeforeSync::new);

    RunOutcome.Broken outcome = (RunOutcome.Broken) violation.outcome();
    List<TraceEvent> events = violation.trace().events();
    assertThat(outcome.brokenAt()).isLessThan(events.size() - 1);
    assertThat(events.get(outcome.brokenAt()))
        .returns(TraceEvent.Kind.SEND, TraceEvent::kind)
        .returns("Promise", TraceEvent::type);
  }

  private static ModelCheckResult check(NamedModelCheckSpec model) {
    return new ModelChecker(model.of(PlainAcceptor::new), ModelCheckLimits.SMALL).explore();
  }

  private static ModelCheckResult explore(
      int acceptors, ModelCheckFaultModel rules, Strategy strategy) {
    AcceptorModelCheckSpec model = new AcceptorModelCheckSpec(2, acceptors, rules, strategy);
    return new ModelChecker(model, ModelCheckLimits.SMALL).explore();
  }
}
