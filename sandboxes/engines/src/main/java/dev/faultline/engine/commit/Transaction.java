package dev.faultline.engine.commit;

import dev.faultline.engine.commit.api.Decision;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What is known of one transaction that a client has asked to be committed.
final class Transaction {

  private final int number;
  private final List<Integer> unable;
  private final long requestedMicros;
  private final Part[] parts;

  /// What the coordinator has told first to somebody to whom it mattered, or null.
  @Nullable Decision told;

  /// In which life of the coordinator, and to which participant.
  int toldLife;

  int toldNode;

  /// When a participant carried out a decision last, or 0.
  long decidedMicros;

  /// @param unable indices of the participants that can not commit
  /// @param lives in which life each node was when the transaction was made
  Transaction(int number, List<Integer> unable, int[] lives, long requestedMicros) {
    this.number = number;
    this.unable = unable;
    this.requestedMicros = requestedMicros;
    parts = new Part[lives.length - Roster.FIRST_PARTICIPANT];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = new Part(lives[i + Roster.FIRST_PARTICIPANT]);
    }
  }

  int number() {
    return number;
  }

  /// When the client asked.
  long requestedMicros() {
    return requestedMicros;
  }

  /// The part of the participant with this index.
  Part part(int node) {
    return parts[node - Roster.FIRST_PARTICIPANT];
  }

  /// Whether `node` could never commit its part.
  boolean isUnable(int node) {
    return unable.contains(node);
  }

  /// Whether all participants can commit.
  boolean canCommit() {
    return unable.isEmpty();
  }

  /// The first participant whose yes has not reached the coordinator, or -1.
  int firstWithoutYes() {
    for (int i = 0; i < parts.length; i++) {
      if (!parts[i].isYesCounted) {
        return i + Roster.FIRST_PARTICIPANT;
      }
    }
    return -1;
  }
}
