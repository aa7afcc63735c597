package dev.faultline.course;

import java.util.UUID;

/// What a course's pages know about its grade return to a learning platform.
public interface GradeReturnStatus {

  /// Whether the platform's grades may differ from the course's until an instructor decides.
  boolean needsDecision(UUID course);
}
