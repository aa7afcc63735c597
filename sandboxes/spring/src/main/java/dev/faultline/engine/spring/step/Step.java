package dev.faultline.engine.spring.step;

import dev.faultline.sim.Sentence;
import java.util.List;

/// One row in the table of a run. Its column is the node of its trace event.
///
/// @param instance where it happens, from 1; 0 if at no instance
/// @param file the learner's source file that made the call; empty if Spring or the client did
/// @param line in `file`
/// @param parts what happened, in the order in which it is read
public record Step(int instance, String file, int line, List<Part> parts) {

  public Step {
    parts = List.copyOf(parts);
  }

  /// Whether it has not happened yet, and waits for a reader's move.
  public boolean isOffer() {
    return parts.stream().anyMatch(it -> it.kind() == Kind.CHOICE);
  }

  /// One sentence of a step.
  public record Part(Kind kind, Sentence text) {}

  /// What a sentence tells.
  public enum Kind {
    /// A statement or a command, to be shown as code.
    CODE,
    /// Any other action, such as a request that arrives.
    ACTION,
    /// What the caller got back.
    RESULT,
    /// A delay or a fault.
    FAULT,
    /// What Spring or a store did without being asked.
    NOTE,
    /// A row or a key that the step changed.
    CHANGE,
    /// What a reader can do with a call that is waiting. Its argument is the text of the move.
    CHOICE
  }
}
