package dev.faultline.sim.flow;

import dev.faultline.sim.Named;

/// A temporary fault. It ends by itself, so any one can be left out of a script.
///
/// @param kind id of its [Kind]
/// @param target the affected index, from 0; ignored if it does not exist
/// @param amount the severity, as its kind defines it
public record FlowFault(String kind, int target, int amount, int fromMillis, int forMillis) {

  /// A kind of fault. In the engine's bundle `trouble.ROLE.ID` is its name, and
  /// `trouble.ROLE.ID.says` its description: `{0}` target, `{1}` amount, `{2}` start and `{3}` end
  /// in seconds.
  ///
  /// @param amount at least 1
  public record Kind(String id, FlowParameter amount) implements Named {

    /// A kind without a severity.
    public Kind(String id) {
      this(id, FlowParameter.of(id, 1, 1));
    }

    /// A fault of this kind.
    public FlowFault strikes(int target, int severity, int fromMillis, int forMillis) {
      return new FlowFault(id, target, severity, fromMillis, forMillis);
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

  /// Its text in a script, such as `slow.2.10.3000.4000`.
  public String word() {
    return kind + "." + target + "." + amount + "." + fromMillis + "." + forMillis;
  }
}
