package dev.faultline.content.model;

import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.hash.Sha256;
import java.util.List;

/// A strategy that an author wrote as an interactive demo. Like any other it is compiled, verified,
/// metered, and run in a process of its own.
///
/// @param spec without families: what it implements, and how many steps a run may take
public record AuthorDemoStrategy(ExerciseSpec spec, SourceFile source) {

  private static final int FINGERPRINT_BYTES = 4;

  /// The strategy with a version that covers `spec` and `source`.
  public static AuthorDemoStrategy versioned(ExerciseSpec spec, SourceFile source) {
    String fingerprint = new AuthorDemoStrategy(spec, source).fingerprint();
    return new AuthorDemoStrategy(
        ExerciseVersionHash.versioned(spec, spec.engineVersion(), fingerprint), source);
  }

  /// Such as `paxos/short-memory`.
  public String id() {
    return spec.id();
  }

  /// The submission that opens it for interactive runs.
  public Submission submission() {
    return new Submission(spec, List.of(source), Submission.Mode.RUN);
  }

  /// The first 4 bytes of the SHA-256 of its source, in lower-case hexadecimal.
  public String fingerprint() {
    return Sha256.hex(source.text()).substring(0, 2 * FINGERPRINT_BYTES);
  }
}
