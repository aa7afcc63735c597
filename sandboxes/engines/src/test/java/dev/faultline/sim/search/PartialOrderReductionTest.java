package dev.faultline.sim.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.NodeProgram;
import dev.faultline.api.Payload;
import dev.faultline.sim.NodeSpec;
import dev.faultline.sim.Property;
import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.SeedCounts;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Leaving out interleavings changes counts, and no answer.
class PartialOrderReductionTest {

  private static final RandomStreamName WORLDS = RandomStreamName.of("worlds");
  private static final int NODES = 3;
  private static final int STATES = 4;
  private static final int LETTERS = 3;

  private record Letter(int value) implements Payload {}

  /// A small machine of states and letters, all of it by chance.
  private static final class Table {

    private final int[][] next = new int[STATES][LETTERS];
    private final int[][] sends = new int[STATES][LETTERS];
    private final int[][] to = new int[STATES][LETTERS];

    static Table of(SeededRandom random) {
      Table table = new Table();
      for (int state = 0; state < STATES; state++) {
        for (int letter = 0; letter < LETTERS; letter++) {
          table.next[state][letter] = random.index(3) == 0 ? random.index(STATES) : state;
          table.sends[state][letter] = random.index(3) == 0 ? random.index(LETTERS) : -1;
          table.to[state][letter] = random.index(NODES);
        }
      }
      return table;
    }
  }

  private static final class Machine implements NodeProgram {

    private final Table table;
    private int state;
    private boolean wasLast;

    Machine(Table table) {
      this.table = table;
    }

    @Override
    public void start(Context context) {
      NodeId next = new NodeId((context.self().index() + 1) % NODES);
      context.send(next, new Letter(0));
      context.setTimer(1, new Letter(1));
    }

    @Override
    public void onMessage(NodeId from, Payload message, Context context) {
      if (message instanceof Letter(int value)) {
        int sent = table.sends[state][value];
        if (sent >= 0) {
          context.send(new NodeId(table.to[state][value]), new Letter(sent));
        }
        state = table.next[state][value];
        wasLast |= state == STATES - 1;
      }
    }

    @Override
    public void onTimer(Payload tag, Context context) {
      onMessage(context.self(), tag, context);
    }
  }

  /// Breaks once so many nodes have been in their last state.
  private record Random(long seed, int most) implements ModelCheckSpec {

    @Override
    public List<NodeSpec> nodes() {
      SeededRandom random = SeededRandom.stream(seed, WORLDS);
      List<NodeSpec> nodes = new ArrayList<>();
      for (int i = 0; i < NODES; i++) {
        Table table = Table.of(random);
        nodes.add(new NodeSpec("n" + i, false, () -> new Machine(table)));
      }
      return nodes;
    }

    @Override
    public ModelCheckFaultModel rules() {
      return ModelCheckFaultModel.plain();
    }

    @Override
    public List<ModelCheckInvariant> invariants() {
      return List.of(new Few(most));
    }
  }

  private record Few(int most) implements ModelCheckInvariant {

    @Override
    public Property property() {
      return new Property("few", Property.Kind.SAFETY);
    }

    @Override
    public Optional<Sentence> broken(GlobalState state) {
      int last = 0;
      for (int i = 0; i < NODES; i++) {
        last += state.program(i) instanceof Machine machine && machine.wasLast ? 1 : 0;
      }
      return last > most ? Optional.of(Sentence.of("too.many", last)) : Optional.empty();
    }

    @Override
    public boolean isStable() {
      return true;
    }
  }

  @Test
  void answersAreTheSameInManyWorlds() {
    int broken = 0;
    int fewer = 0;
    int seeds = SeedCounts.of(60, 300);
    for (long seed = 0; seed < seeds; seed++) {
      for (int most = 0; most < NODES; most++) {
        ModelChecker explorer =
            new ModelChecker(
                new Random(seed, most), ModelCheckLimits.SMALL, StateRestoreMode.SNAPSHOT);
        ModelCheckResult whole = explorer.explore();
        ModelCheckResult part = explorer.exploreReduced();

        assertThat(part.getClass()).as("seed " + seed).isEqualTo(whole.getClass());
        if (whole instanceof ModelCheckResult.Broken found) {
          broken++;
          assertThat(((ModelCheckResult.Broken) part).choices()).hasSameSizeAs(found.choices());
        } else {
          assertThat(part.states()).isLessThanOrEqualTo(whole.states());
          fewer += part.states() < whole.states() ? 1 : 0;
        }
      }
    }
    assertThat(broken).isGreaterThan(seeds / 3);
    assertThat(fewer).isGreaterThan(seeds / 3);
  }

  @ParameterizedTest
  @EnumSource(TwoPhaseCommitModel.Flaw.class)
  void flawIsFoundAllTheSame(TwoPhaseCommitModel.Flaw flaw) {
    ModelChecker explorer =
        new ModelChecker(
            new TwoPhaseCommitModel(3, flaw, ModelCheckFaultModel.plain()),
            ModelCheckLimits.SMALL,
            StateRestoreMode.REPLAY);

    ModelCheckResult whole = explorer.explore();
    ModelCheckResult part = explorer.exploreReduced();

    assertThat(part.getClass()).isEqualTo(whole.getClass());
    if (whole instanceof ModelCheckResult.Broken found) {
      assertThat(((ModelCheckResult.Broken) part).choices()).isEqualTo(found.choices());
    } else {
      assertThat(part.states()).isLessThan(whole.states());
    }
  }

  @Test
  void nothingIsLeftOutWhereItWouldShow() {
    TwoPhaseCommitModel once =
        new TwoPhaseCommitModel(
            2,
            TwoPhaseCommitModel.Flaw.NONE,
            ModelCheckFaultModel.plain().with(ModelCheckFaultModel.Delivery.ONCE));
    TwoPhaseCommitModel crashing =
        new TwoPhaseCommitModel(
            1,
            TwoPhaseCommitModel.Flaw.NONE,
            ModelCheckFaultModel.plain().withCrashes(1, ModelCheckFaultModel.Survival.OLDEST));

    for (ModelCheckSpec world : List.of(once, crashing)) {
      ModelChecker explorer =
          new ModelChecker(world, ModelCheckLimits.SMALL, StateRestoreMode.REPLAY);

      assertThat(explorer.exploreReduced().states()).isEqualTo(explorer.explore().states());
    }
  }
}
