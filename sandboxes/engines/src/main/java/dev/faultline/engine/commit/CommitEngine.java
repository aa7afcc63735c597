package dev.faultline.engine.commit;

import dev.faultline.engine.commit.api.Coordinator;
import dev.faultline.engine.commit.api.Participant;
import dev.faultline.engine.commit.at.AtRole;
import dev.faultline.engine.commit.outbox.OutboxRole;
import dev.faultline.engine.commit.phases.PhaseRole;
import dev.faultline.engine.commit.proxy.ProxyRole;
import dev.faultline.engine.commit.saga.SagaRole;
import dev.faultline.engine.commit.shop.ShopRole;
import dev.faultline.engine.commit.tcc.TccRole;
import dev.faultline.sim.Asking;
import dev.faultline.sim.Offer;
import dev.faultline.sim.Plan;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.cast.CastEngine;
import dev.faultline.sim.cast.Casting;
import dev.faultline.sim.cast.Must;
import dev.faultline.sim.cast.PlanFamily;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The engine `commit`: two-phase commit, of which one side is under test and the other one the
/// engine's own; and the protocols that run the shop.
public final class CommitEngine extends CastEngine {

  static final String COORDINATOR = "coordinator";
  static final String PARTICIPANT = "participant";

  private static final int VERSION = 4;

  /// Coordinators never have to ask late: they are the ones who do.
  private static final PlanFamily[] OF_COORDINATORS = {
    Family.CALM,
    Family.REFUSAL,
    Family.CROWD,
    Family.LOST,
    Family.LATE,
    Family.SLOW,
    Family.LOSSY,
    Family.CUT,
    Family.IN_DOUBT,
    Family.UNDECIDED,
    Family.UNSENT,
    Family.CRASH_AT_IO,
    Family.SWARM
  };

  private static final Must[] FOR_COORDINATORS = {
    CommitProperty.AGREEMENT,
    CommitProperty.IRREVOCABLE,
    CommitProperty.UNANIMITY,
    CommitProperty.COMMITS,
    CommitProperty.DECIDES,
    CommitProperty.VALIDITY,
    CommitProperty.TWO_ROUND_TRIPS,
    CommitProperty.FEW_SYNCS
  };

  private static final Must[] FOR_PARTICIPANTS =
      Stream.of(CommitProperty.values())
          .filter(property -> property != CommitProperty.TWO_ROUND_TRIPS)
          .toArray(Must[]::new);

  private static final List<ShopRole> SHOPS =
      List.of(
          new TwoPhaseShop(),
          new PhaseRole(),
          new ProxyRole(),
          new OutboxRole(),
          new TccRole(),
          new SagaRole(),
          new AtRole());

  /// The engine.
  public CommitEngine() {
    super(
        VERSION,
        Stream.concat(twoPhases(), SHOPS.stream().map(ShopRole::casting)).toArray(Casting[]::new));
  }

  private static Stream<Casting> twoPhases() {
    return Stream.of(
        Casting.of(
                COORDINATOR,
                Coordinator.class,
                OF_COORDINATORS,
                FOR_COORDINATORS,
                (plan, strategy) ->
                    new CommitScene(
                        plan, true, () -> (Coordinator) strategy.create(), PlainParticipant::new),
                () -> PlainCoordinator::new)
            .in(random -> new CommitBout(random, CommitBout.FOR_ONE))
            .in(CoordinatorWorld.ALL)
            .validIf(
                PlanChecks.exactClocks(), PlanChecks.noTornWrites(), PlanChecks.maxDelayMillis(2)),
        Casting.of(
                PARTICIPANT,
                Participant.class,
                Family.values(),
                FOR_PARTICIPANTS,
                (plan, strategy) ->
                    new CommitScene(
                        plan, false, PlainCoordinator::new, () -> (Participant) strategy.create()),
                () -> PlainParticipant::new)
            .in(random -> new CommitBout(random, CommitBout.FOR_ALL))
            .validIf(
                PlanChecks.exactClocks(), PlanChecks.noTornWrites(), PlanChecks.maxDelayMillis(2)));
  }

  @Override
  public List<Preset> presets() {
    Stream<Preset> ofShops = SHOPS.stream().flatMap(shop -> shop.presets().stream());
    return Stream.concat(CommitPresets.ALL.stream(), ofShops).toList();
  }

  @Override
  public List<Preset> presets(String role) {
    return shop(role).map(ShopRole::presets).orElse(CommitPresets.ALL);
  }

  @Override
  public Offer offer(String role) {
    return shop(role).map(ShopRole::offer).orElse(Offer.MESSAGES);
  }

  /// A transaction is asked for once, so each of these is a new one.
  @Override
  public Asking asking(String role, Plan plan) {
    return shop(role)
        .map(shop -> shop.asking(plan))
        .orElseGet(() -> new Asking(List.of(Roster.COORDINATOR), Wish.after(plan)));
  }

  @Override
  public View view(Trace trace) {
    return View.of(
        trace,
        shop(trace.role())
            .map(shop -> shop.telling(trace))
            .orElseGet(() -> new CommitTelling(trace)));
  }

  private static Optional<ShopRole> shop(String role) {
    return SHOPS.stream().filter(shop -> shop.id().equals(role)).findFirst();
  }
}
