package dev.faultline.engine.memory;

import dev.faultline.sim.Meter;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Signal;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.search.Answer;
import dev.faultline.sim.search.Likeness;
import dev.faultline.sim.search.Limits;
import dev.faultline.sim.search.Survey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Searches a {@link RingWorld} breadth first: every interleaving, every store that a load may see,
/// every kill. It is used once.
///
/// States are written out and compared in full. Objects that rest with equal fields are one, so a
/// call that finds nothing leads back to where it began, and the search ends.
final class RingSearch implements Survey {

  /// What a state, and a point of a process, take beside what is written out, in words.
  private static final int WORDS_OF_A_STATE = 16;

  private static final int WORDS_OF_A_POINT = 32;

  private final RingWorld world;
  private final List<Likeness<Point>> likenesses = List.of(new Likeness<>(), new Likeness<>());
  private final List<Behaviour> behaviours;
  private final Rows met = new Rows();
  private final Deque<State> open = new ArrayDeque<>();
  private final Row row = new Row();
  private long steps;
  private long words;

  /// The last of the moves that lead somewhere.
  private record Way(@Nullable Way before, Move move) {}

  private record State(Pair pair, int killed, int depth, @Nullable Way way) {}

  RingSearch(RingWorld world, Strategy strategy) {
    this.world = world;
    behaviours =
        Sides.BOTH.stream()
            .map(side -> new Behaviour(strategy, side, world.extent(), likenesses.get(side)))
            .toList();
  }

  @Override
  public Answer answer(Limits limits) {
    meet(new State(new Pair(world.extent(), behaviours), 0, 0, null));
    int depth = 0;
    while (!open.isEmpty()) {
      State state = open.removeFirst();
      depth = state.depth();
      for (Move move : world.moves(state.pair(), state.killed())) {
        Answer.Bound bound = reached(limits, depth);
        if (bound != null) {
          return undecided(depth, bound);
        }
        for (State next : metered(state, move, limits)) {
          Answer answer = ending(next, limits);
          if (answer != null) {
            return answer;
          }
          meet(next);
        }
      }
    }
    return new Answer.Holds(met.size(), depth, false);
  }

  private Answer.@Nullable Bound reached(Limits limits, int depth) {
    long written = likenesses.get(0).words() + likenesses.get(1).words();
    long points = (long) behaviours.get(0).points() + behaviours.get(1).points();
    if (met.size() >= limits.states()) {
      return Answer.Bound.STATES;
    }
    if (steps + written > limits.steps()) {
      return Answer.Bound.STEPS;
    }
    if (words + written + WORDS_OF_A_POINT * points > limits.words()) {
      return Answer.Bound.MEMORY;
    }
    return depth >= limits.depth() ? Answer.Bound.DEPTH : null;
  }

  private List<State> metered(State state, Move move, Limits limits) {
    Meter.begin(limits.stepsPerCall());
    try {
      return after(state, move);
    } finally {
      Meter.pause();
      steps += Meter.used();
    }
  }

  /// What comes of `move`; where it stores, also with each late load that sees that.
  private List<State> after(State state, Move move) {
    Pair pair = new Pair(state.pair());
    Act act = pair.machine().at(move.side()).act();
    int loaded = world.make(pair, move);
    int killed = state.killed() + (move.kind() == Move.Kind.KILL ? 1 : 0);
    List<State> all = new ArrayList<>(1);
    all.add(new State(pair, killed, state.depth() + 1, new Way(state.way(), move)));
    if (move.kind() == Move.Kind.STEP
        && act instanceof Act.Access access
        && access.stores(loaded)) {
      for (LateLoads.Late late : pair.overtakenBy(move.side(), access.word())) {
        Pair seen = new Pair(pair);
        seen.see(Sides.other(move.side()), late);
        Move with = new Move(move.kind(), move.side(), move.index(), all.size() - 1);
        all.add(new State(seen, killed, state.depth() + 1, new Way(state.way(), with)));
      }
    }
    return all;
  }

  /// The answer, where the search ends at `state`; else null.
  private @Nullable Answer ending(State state, Limits limits) {
    boolean fails = state.pair().judge().breach() != null;
    for (int side : Sides.BOTH) {
      if (state.pair().machine().at(side).act() instanceof Act.Throw failure) {
        // Lives are lived again here, which takes what no run would. Runs find what never ends.
        if (failure.thrown() instanceof Signal || failure.thrown() instanceof VirtualMachineError) {
          return undecided(state.depth() - 1, Answer.Bound.STEPS);
        }
        fails = true;
      }
    }
    if (!fails) {
      return null;
    }
    List<Move> moves = new ArrayList<>();
    for (Way way = state.way(); way != null; way = way.before()) {
      moves.add(way.move());
    }
    Meter.begin(limits.stepsPerCall());
    try {
      return new RingStory(world, behaviours, moves.reversed()).answer(met.size());
    } finally {
      Meter.pause();
    }
  }

  private void meet(State state) {
    state.pair().write(row.clear().add(state.killed()));
    steps += row.size();
    if (met.add(row)) {
      words += WORDS_OF_A_STATE + row.size() / Long.BYTES;
      open.add(state);
    }
  }

  private Answer undecided(int depth, Answer.Bound bound) {
    String key = "search." + bound.name().toLowerCase(Locale.ROOT);
    return new Answer.Undecided(
        met.size(), depth, bound, Sentence.of(key, Answer.text(met.size())));
  }
}
