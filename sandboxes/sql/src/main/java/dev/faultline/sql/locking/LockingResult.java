package dev.faultline.sql.locking;

import dev.faultline.sql.Transcript;
import java.util.List;
import java.util.Optional;

/// The result of a script in the locking engine.
///
/// @param transcript of the steps up to the first that it does not read
/// @param moments one for each step of the transcript
/// @param unread that step; empty when all were read
public record LockingResult(
    Transcript transcript, List<LockSnapshot> moments, Optional<UnsupportedStatement> unread) {

  public LockingResult {
    moments = List.copyOf(moments);
  }
}
