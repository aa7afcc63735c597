package dev.faultline.grader;

import dev.faultline.grader.compile.CompileReply;
import dev.faultline.grader.compile.CompileRequest;
import dev.faultline.grader.compile.Remark;
import dev.faultline.grader.compile.Source;
import dev.faultline.grader.process.ChildFailure;
import dev.faultline.grader.process.Compilers;
import dev.faultline.sim.Role;
import dev.faultline.sim.Sentence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Has submissions compiled, and says whose fault it is when a compiler fails.
final class Compiling {

  private static final System.Logger LOG = System.getLogger(Judge.class.getName());
  private static final int ATTEMPTS = 2;

  /// Room for some hundred submissions.
  private static final long KEPT_BYTES = 8L << 20;

  private final LastCompiled last = new LastCompiled(KEPT_BYTES);
  private final Compilers compilers;
  private final Duration limit;

  /// @param limit that `compilers` have for one submission
  Compiling(Compilers compilers, Duration limit) {
    this.compilers = compilers;
    this.limit = limit;
  }

  /// Compiles; a process that dies or gets no processor is our fault and tried again, one that uses
  /// up its time is the source's.
  CompileReply compile(Submission submission, Role role) throws InterruptedException {
    CompileRequest request = request(submission, role);
    for (int attempt = 1; ; attempt++) {
      try {
        CompileReply reply = compilers.compile(request);
        if (!(reply instanceof CompileReply.Broken(String what))) {
          return reply;
        }
        LOG.log(System.Logger.Level.ERROR, "a compiler broke: {0}", what);
      } catch (ChildFailure e) {
        if (e.kind() == ChildFailure.Kind.TOO_SLOW) {
          return new CompileReply.Faulty(List.of(tooSlow(request)));
        }
        if (!compilers.isClosed()) {
          LOG.log(System.Logger.Level.ERROR, "a compiler failed", e);
        }
      }
      if (attempt == ATTEMPTS || compilers.isClosed()) {
        return new CompileReply.Broken("twice");
      }
    }
  }

  /// The same, unless that very text has compiled a short while ago.
  CompileReply compileOnce(Submission submission, Role role) throws InterruptedException {
    CompileRequest request = request(submission, role);
    Optional<CompileReply.Compiled> known = last.of(request);
    CompileReply reply = known.isPresent() ? known.get() : compile(submission, role);
    if (reply instanceof CompileReply.Compiled compiled) {
      last.keep(request, compiled);
    }
    return reply;
  }

  private Remark tooSlow(CompileRequest request) {
    Sentence says = Sentence.of("grader.source.too-slow", limit.toMillis() / 1000.0);
    return Remark.error(request.sources().getFirst().name(), 0, says);
  }

  private static CompileRequest request(Submission submission, Role role) {
    List<Source> sources =
        submission.files().stream().map(file -> new Source(file.name(), file.text())).toList();
    return new CompileRequest(
        submission.exercise().className(), role.strategyType().getName(), sources);
  }
}
