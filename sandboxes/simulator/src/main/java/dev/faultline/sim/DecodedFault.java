package dev.faultline.sim;

import java.util.OptionalInt;

/// What a [Fault] of a plan means. Faultline's own code switches over this type, so that the
/// compiler lists the places that must handle a new kind of fault. It is not part of the engine
/// API, and may gain cases.
///
/// Released engines may switch over the cases of [Fault], so that type cannot gain one. A plan
/// therefore stores each newer kind as a [Fault.Hold] for a message type that does not exist. Only
/// this file knows that encoding: [#of] turns a `Hold` into the kind that it stands for, and
/// returns any other fault unchanged.
public sealed interface DecodedFault
    permits Fault.Crash,
        Fault.CrashAtIo,
        Fault.Kill,
        Fault.FailStop,
        Fault.Pause,
        Fault.Targeted,
        Fault.Lose,
        Fault.Cut,
        Fault.Partition,
        Fault.Gray,
        Fault.Skew,
        Fault.Jump,
        Fault.LoseWrites,
        Fault.TearPut,
        DecodedFault.Delay,
        DecodedFault.Byzantine,
        DecodedFault.LateStart {

  /// Decodes a fault of a plan.
  static DecodedFault of(Fault fault) {
    if (!(fault instanceof Fault.Hold hold)) {
      return (DecodedFault) fault;
    }
    return switch (hold.type()) {
      case Byzantine.TAG -> new Byzantine(hold.from(), hold.nth());
      case LateStart.TAG -> new LateStart(hold.from(), hold.extraMicros());
      default -> new Delay(hold.type(), hold.from(), hold.to(), hold.nth(), hold.extraMicros());
    };
  }

  /// The message index by which plan builders sort `fault`; empty unless it is stored as a loss or
  /// a delay. An encoded fault sorts by the number in its `Hold`, as it does in existing plans.
  static OptionalInt messageIndex(Fault fault) {
    if (fault instanceof Fault.Lose lose) {
      return OptionalInt.of(lose.nth());
    }
    return fault instanceof Fault.Hold hold ? OptionalInt.of(hold.nth()) : OptionalInt.empty();
  }

  /// The `nth` message (from 0) of record class `type` from `from` to `to` takes `extraMicros`
  /// more. This is the plain meaning of a [Fault.Hold].
  record Delay(String type, int from, int to, int nth, long extraMicros) implements DecodedFault {
    private static final String NO_MESSAGE = "none";

    /// Whether this delay matches no message. A stored replay without a network model may have one,
    /// which keeps a monitor from taking its plan for a fault-free one.
    public boolean isPlaceholder() {
      return type.equals(NO_MESSAGE);
    }
  }

  /// `node` runs the engine's faulty program number `program` for the whole run.
  record Byzantine(int node, int program) implements DecodedFault {
    private static final String TAG = "<byzantine>";

    /// The form in which a plan stores this fault.
    public Fault encode() {
      return new Fault.Hold(TAG, node, node, program, 1);
    }
  }

  /// `node` first starts at `atMicros`, or when the faults stop if that is earlier.
  record LateStart(int node, long atMicros) implements DecodedFault {
    private static final String TAG = "<late>";

    /// The form in which a plan stores this fault.
    public Fault encode() {
      return new Fault.Hold(TAG, node, node, 0, atMicros);
    }
  }
}
