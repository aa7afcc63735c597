package dev.faultline.cli;

import dev.faultline.grader.Verdict;

/// The process exit codes, which other programs rely on.
final class ExitCode {

  static final int OK = 0;
  static final int FAILED = 1;
  static final int REJECTED = 2;
  static final int INCONCLUSIVE = 3;
  static final int USAGE = 64;

  private ExitCode() {}

  static int of(Verdict.Kind verdict) {
    return switch (verdict) {
      case PASSED -> OK;
      case FAILED -> FAILED;
      case REJECTED -> REJECTED;
      case INCONCLUSIVE -> INCONCLUSIVE;
    };
  }
}
