package dev.faultline.coursework;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/// Work that a course may have to record.
///
/// @param score from 0 to 100; a submission has that of its verdict instead
/// @param answer to a quiz; otherwise empty
public record NewAttempt(
    ItemKey item, Instant receivedAt, Optional<UUID> submission, int score, String answer) {}
