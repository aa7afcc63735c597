package dev.faultline.sim.search;

import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.Sentence;
import java.util.List;
import java.util.Locale;

/// The result of a search.
public sealed interface ModelCheckResult {

  /// Begins the message key of an [Undecided] search that did not give up: it visited every state
  /// without a violation, but with only one value of the clock or of a random number.
  String FINISHED_KEY_PREFIX = "search.finished.";

  /// The number of distinct global states visited.
  int states();

  /// Every invariant holds in every reachable state.
  ///
  /// @param depth the distance to the farthest state
  record Holds(int states, int depth) implements ModelCheckResult {

    /// A user-facing summary of the search.
    public Sentence message() {
      return Sentence.of("search.holds", text(states));
    }
  }

  /// An invariant is violated, or a program fails.
  ///
  /// @param choices a shortest path to the violation
  /// @param outcome the violation, and its event in `trace`
  /// @param trace the events along the path
  record Broken(
      int states, List<SearchTransition> choices, RunOutcome outcome, CounterexampleTrace trace)
      implements ModelCheckResult {

    public Broken {
      choices = List.copyOf(choices);
    }
  }

  /// The search was incomplete: it reached a limit without a violation, or the violation depends on
  /// behaviour that is not modelled.
  ///
  /// @param depth the depth that was fully explored
  /// @param message how much was explored, and why the search stopped
  record Undecided(int states, int depth, Bound bound, Sentence message)
      implements ModelCheckResult {}

  /// Formats a state count for messages.
  static String text(int states) {
    return String.format(Locale.ROOT, "%,d", states);
  }

  /// What ended a search early.
  enum Bound {
    /// The metered steps of all calls.
    STEPS,
    /// The number of states.
    STATES,
    /// The depth.
    DEPTH,
    /// The memory for stored states, or a program ran out of memory.
    MEMORY,
    /// A program under test read the clock, which does not advance in a search.
    CLOCK,
    /// A program under test drew a random number; only one value is explored.
    CHANCE,
    /// A program has unreadable state, or is nondeterministic.
    PROGRAM
  }
}
