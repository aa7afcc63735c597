package dev.faultline.sim.search.checker;

import dev.faultline.api.NodeProgram;
import dev.faultline.sim.Broken;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.search.GlobalState;
import dev.faultline.sim.search.ModelCheckInvariant;
import dev.faultline.sim.search.ModelCheckLimits;
import dev.faultline.sim.search.ModelCheckResult;
import dev.faultline.sim.search.ModelCheckSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The model checker's breadth-first search for a state that violates a property. A global state is
/// a row of integers: each node's state, the network, the monitor's state, and the remaining
/// crashes. All but the last are ids from intern tables.
///
/// [VisitedStateTable] numbers the states in the order of their discovery, so it is also the queue.
/// The clock and random numbers are *unmodelled*: the search explores only one value of each, and
/// so cannot confirm a program that uses them.
final class BreadthFirstStateSearch implements GlobalState {

  private static final int NO_STATE = -1;
  private static final int NO_EFFECT = -1;

  private final ModelCheckSpec model;
  private final ModelCheckLimits limits;
  private final SharedModelCheckContext shared;
  private final NetworkStateInternTable networks;
  private final MonitorStateInternTable monitors;
  private final NodeStateInternTable nodes;
  private final VisitedStateTable states;
  private final List<ModelCheckInvariant> invariants;
  private final List<NodeTransitionEffect> starts = new ArrayList<>();
  private final int nodeCount;
  private final int networkSlot;
  private final int monitorSlot;
  private final int crashSlot;

  /// The state that is being expanded, whose number is `expanding`.
  private final int[] row;

  /// The state after the current transition. Invariants read it through [GlobalState].
  private final int[] successor;

  private int depth;
  private int expanding = NO_STATE;
  private @Nullable ModelCheckViolation violation;

  BreadthFirstStateSearch(ModelCheckSpec model, ModelCheckLimits limits) {
    this.model = model;
    this.limits = limits;
    shared = new SharedModelCheckContext(model, limits);
    networks = new NetworkStateInternTable(shared);
    monitors = new MonitorStateInternTable(model, shared);
    nodes = new NodeStateInternTable(shared, networks, monitors, limits);
    invariants = List.copyOf(model.invariants());
    nodeCount = shared.nodeCount();
    networkSlot = nodeCount;
    monitorSlot = nodeCount + 1;
    crashSlot = nodeCount + 2;
    row = new int[nodeCount + 3];
    successor = new int[row.length];
    states = new VisitedStateTable(row.length);
  }

  ModelCheckResult search() {
    try {
      begin();
      while (violation == null && expanding + 1 < states.size()) {
        expandLevel(states.size());
      }
    } catch (SearchLimitException exhausted) {
      // Random draws create endless states, so report them as the cause: the learner can fix that.
      ModelCheckResult.Bound unmodelled = shared.unmodelled();
      return undecided(unmodelled == null ? exhausted.bound() : unmodelled);
    } catch (OutOfMemoryError _) {
      return undecided(ModelCheckResult.Bound.MEMORY);
    } catch (UnsearchableProgramException unsearchable) {
      Sentence message = unsearchable.message(states.size());
      return new ModelCheckResult.Undecided(
          states.size(), depth, ModelCheckResult.Bound.PROGRAM, message);
    }
    ModelCheckResult.Bound unmodelled = shared.unmodelled();
    if (violation != null) {
      List<NodeTransitionEffect> path = path(violation);
      // The violation might not occur with a running clock or other random numbers.
      return unmodelled != null && (usesUnmodelled(starts) || usesUnmodelled(path))
          ? undecided(unmodelled)
          : new CounterexampleBuilder(shared, monitors, starts).of(violation, path, states.size());
    }
    return unmodelled == null
        ? new ModelCheckResult.Holds(states.size(), depth)
        : undecided(unmodelled, ModelCheckResult.FINISHED_KEY_PREFIX);
  }

  private ModelCheckResult.Undecided undecided(ModelCheckResult.Bound bound) {
    return undecided(bound, "search.");
  }

  private ModelCheckResult.Undecided undecided(ModelCheckResult.Bound bound, String keyPrefix) {
    String key = keyPrefix + bound.name().toLowerCase(Locale.ROOT);
    int explored = Math.min(states.size(), limits.states());
    Sentence message = Sentence.of(key, ModelCheckResult.text(explored), shared.unmodelledBy());
    return new ModelCheckResult.Undecided(explored, depth, bound, message);
  }

  private static boolean usesUnmodelled(List<NodeTransitionEffect> effects) {
    return effects.stream().anyMatch(NodeTransitionEffect::usesUnmodelled);
  }

  /// The transitions that lead to the violation, in order.
  private List<NodeTransitionEffect> path(ModelCheckViolation found) {
    List<NodeTransitionEffect> path = new ArrayList<>();
    NodeTransitionEffect last = found.last();
    if (last != null && found.state() >= 0) {
      path.add(last);
    }
    for (int at = found.state(); at > 0; at = states.parent(at)) {
      path.add(nodes.effect(states.transition(at)));
    }
    return path.reversed();
  }

  @Override
  public @Nullable NodeProgram program(int node) {
    return nodes.local(successor[node]).context().program();
  }

  @Override
  public int incarnation(int node) {
    return nodes.local(successor[node]).context().incarnation();
  }

  private void begin() {
    List<Integer> messages = new ArrayList<>();
    for (int node = 0; node < nodeCount; node++) {
      NodeTransitionEffect start = nodes.first(node);
      starts.add(start);
      successor[node] = start.next().id();
      messages.addAll(start.sends());
      successor[monitorSlot] = monitors.after(successor[monitorSlot], start.observation());
      if (start.thrown() != null) {
        violation = ModelCheckViolation.thrown(NO_STATE, start);
        return;
      }
    }
    int[] inFlight = messages.stream().mapToInt(Integer::intValue).toArray();
    successor[networkSlot] = networks.intern(inFlight);
    successor[crashSlot] = shared.faultModel().crashes();
    states.add(successor, NO_STATE, NO_EFFECT);
    check(0);
  }

  /// Expands the current breadth-first level, which ends before state `end`.
  private void expandLevel(int end) {
    while (violation == null && expanding + 1 < end) {
      expanding++;
      states.read(expanding, row);
      for (int node = 0; node < nodeCount; node++) {
        expand(node);
      }
    }
    if (states.size() > end) {
      depth++;
    }
  }

  private void expand(int node) {
    LocalNodeState local = nodes.local(row[node]);
    boolean mayCrash = row[crashSlot] > 0 && model.mayCrash(node);
    if (local.context().program() != null) {
      for (MessageInternTable.Message message : networks.to(row[networkSlot], node)) {
        apply(node, nodes.delivery(local, message), /* crashesUsed= */ 0);
        if (mayCrash) {
          apply(node, nodes.crashedDelivery(local, message));
        }
      }
    }
    for (NodeTransitionEffect effect : nodes.localEffects(local)) {
      apply(node, effect, /* crashesUsed= */ 0);
    }
    if (mayCrash) {
      apply(node, nodes.crashes(local));
    }
  }

  private void apply(int node, NodeTransitionEffect[] crashing) {
    for (NodeTransitionEffect effect : crashing) {
      apply(node, effect, /* crashesUsed= */ 1);
    }
  }

  private void apply(int node, NodeTransitionEffect effect, int crashesUsed) {
    shared.stepBudget().spend(1);
    if (violation != null || effect.isNoOp(row[node])) {
      return;
    }
    if (effect.thrown() != null) {
      violation = ModelCheckViolation.thrown(expanding, effect);
      return;
    }
    System.arraycopy(row, 0, successor, 0, row.length);
    successor[node] = effect.next().id();
    successor[networkSlot] = networks.after(row[networkSlot], effect.delta());
    successor[monitorSlot] = monitors.after(row[monitorSlot], effect.observation());
    successor[crashSlot] -= crashesUsed;
    int added = states.add(successor, expanding, effect.id());
    if (added != VisitedStateTable.KNOWN) {
      check(added);
    }
  }

  private void check(int number) {
    Broken observed = monitors.violation(successor[monitorSlot]);
    if (observed != null) {
      violation = ModelCheckViolation.violated(number, observed.property(), observed.says());
      return;
    }
    for (ModelCheckInvariant invariant : invariants) {
      Optional<Sentence> message = invariant.violation(this);
      if (message.isPresent()) {
        violation = ModelCheckViolation.violated(number, invariant.property(), message.get());
        return;
      }
    }
    if (depth == limits.depth() && number > 0) {
      throw new SearchLimitException(ModelCheckResult.Bound.DEPTH);
    }
    if (number >= limits.states()) {
      throw new SearchLimitException(ModelCheckResult.Bound.STATES);
    }
  }
}
