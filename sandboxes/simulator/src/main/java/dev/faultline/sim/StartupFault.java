package dev.faultline.sim;

import java.util.Optional;

/// A fault that decides how a node starts. Engines may switch over the cases of [Fault], so none
/// can be added: a plan stores this as a [Fault.Hold] of a type that no message has.
public sealed interface StartupFault {
  int node();

  /// Its form in a plan.
  Fault encode();

  /// The same fault at another node.
  StartupFault at(int other);

  /// The inverse of [#encode]; empty for any other fault.
  static Optional<StartupFault> of(Fault fault) {
    if (!(fault instanceof Fault.Hold hold)) {
      return Optional.empty();
    }
    return switch (hold.type()) {
      case Byzantine.TYPE -> Optional.of(new Byzantine(hold.from(), hold.nth()));
      case Late.TYPE -> Optional.of(new Late(hold.from(), hold.extraMicros()));
      default -> Optional.empty();
    };
  }

  /// `node` runs the engine's faulty program number `program` for the whole run.
  record Byzantine(int node, int program) implements StartupFault {
    private static final String TYPE = "<byzantine>";

    @Override
    public Fault encode() {
      return new Fault.Hold(TYPE, node, node, program, 1);
    }

    @Override
    public StartupFault at(int other) {
      return new Byzantine(other, program);
    }
  }

  /// `node` first starts at `atMicros`, or when the faults stop if that is earlier.
  record Late(int node, long atMicros) implements StartupFault {
    private static final String TYPE = "<late>";

    @Override
    public Fault encode() {
      return new Fault.Hold(TYPE, node, node, 0, atMicros);
    }

    @Override
    public StartupFault at(int other) {
      return new Late(other, atMicros);
    }
  }
}
