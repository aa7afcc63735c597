package dev.faultline.sim.flow;

import dev.faultline.sim.Named;

/// A temporary fault. It ends by itself, so any one can be left out of a script.
///
/// @param kind id of its [Kind]
/// @param target whom it strikes, from 0; one that is not there is not struck
/// @param amount how hard, as the dial of its kind says
public record FlowFault(String kind, int target, int amount, int fromMillis, int forMillis) {

  /// A kind of trouble. In the engine's bundle `trouble.ROLE.ID` is its name, and
  /// `trouble.ROLE.ID.says` its sentence: `{0}` whom it strikes, `{1}` how hard, `{2}` from which
  /// second, `{3}` until which.
  ///
  /// @param amount from 1 up
  public record Kind(String id, FlowParameter amount) implements Named {

    /// One that is there or not.
    public Kind(String id) {
      this(id, FlowParameter.of(id, 1, 1));
    }

    /// A trouble of this kind.
    public FlowFault strikes(int target, int howHard, int fromMillis, int forMillis) {
      return new FlowFault(id, target, howHard, fromMillis, forMillis);
    }
  }

  /// The same fault at another target and time.
  public FlowFault at(int otherTarget, int otherFromMillis, int otherForMillis) {
    return new FlowFault(kind, otherTarget, amount, otherFromMillis, otherForMillis);
  }

  /// When it begins.
  public long fromMicros() {
    return fromMillis * Flow.MILLI;
  }

  /// The first moment at which it is over.
  public long untilMicros() {
    return fromMicros() + forMillis * Flow.MILLI;
  }

  /// As it stands in a script, such as `slow.2.10.3000.4000`.
  public String word() {
    return kind + "." + target + "." + amount + "." + fromMillis + "." + forMillis;
  }
}
