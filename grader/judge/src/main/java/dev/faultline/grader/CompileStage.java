package dev.faultline.grader;

import dev.faultline.grader.compile.CompileReply;
import dev.faultline.grader.compile.CompileRequest;
import dev.faultline.grader.compile.CompilerSource;
import dev.faultline.grader.compile.RequiredSourceFiles;
import dev.faultline.grader.compile.SourceDiagnostic;
import dev.faultline.grader.process.ChildProcessException;
import dev.faultline.grader.process.CompilerPool;
import dev.faultline.grader.verify.Dialect;
import dev.faultline.runner.CompiledClassFile;
import dev.faultline.runner.CompiledSpec;
import dev.faultline.sim.Role;
import dev.faultline.sim.Sentence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Compiles submissions, and decides whether a compiler failure is the learner's fault or ours.
public final class CompileStage {

  private static final System.Logger LOG = System.getLogger(Judge.class.getName());
  private static final int ATTEMPTS = 2;

  /// Room for some hundred submissions.
  private static final long CACHE_BYTES = 8L << 20;

  private final CompilationCache cache;
  private final CompilerPool compilers;
  private final Duration limit;
  private final boolean usesExtraSlot;

  /// @param limit the compile timeout for one submission
  public CompileStage(CompilerPool compilers, Duration limit) {
    this(compilers, limit, new CompilationCache(CACHE_BYTES), /* usesExtraSlot= */ false);
  }

  private CompileStage(
      CompilerPool compilers, Duration limit, CompilationCache cache, boolean usesExtraSlot) {
    this.compilers = compilers;
    this.limit = limit;
    this.cache = cache;
    this.usesExtraSlot = usesExtraSlot;
  }

  /// A copy that shares the cache but compiles in the pool's extra slot, so that it never delays a
  /// verdict.
  CompileStage inExtraSlot() {
    return new CompileStage(compilers, limit, cache, /* usesExtraSlot= */ true);
  }

  /// Compiles the files that the strategy uses, and warns of the others.
  public CompileReply compile(Submission submission, Role role) throws InterruptedException {
    return compileUsed(submission, role, this::compile);
  }

  /// Like `compile`, but reuses a recent result for the same source.
  CompileReply compileCached(Submission submission, Role role) throws InterruptedException {
    return compileUsed(submission, role, this::compileCached);
  }

  /// Compiles the author's spec and reference solution of a custom exercise; empty for a built-in
  /// one. If the submission is the reference itself, the reference is left out: a failure that the
  /// reference shares is excused, so it could never fail.
  ///
  /// @throws ChildProcessException if the compiler failed
  public Optional<CompiledSpec> compileSpec(Submission submission)
      throws InvalidSpecException, ChildProcessException, InterruptedException {
    CustomSources sources = submission.exercise().custom().orElse(null);
    if (sources == null) {
      return Optional.empty();
    }
    boolean isReference =
        submission.files().stream()
            .map(SourceFile::text)
            .toList()
            .equals(
                SourceBundle.split(sources.reference()).stream().map(SourceFile::text).toList());
    return Optional.of(compileSpec(sources, !isReference));
  }

  CompiledSpec compileSpec(CustomSources sources, boolean withReference)
      throws InvalidSpecException, ChildProcessException, InterruptedException {
    return new CompiledSpec(
        sources.engineVersion(),
        compileAuthorFile(
            sources, CompileRequest.Unit.SPEC, CompiledSpec.SPEC_CLASS, sources.spec()),
        sources.referenceClass(),
        withReference
            ? compileAuthorFile(
                sources,
                CompileRequest.Unit.REFERENCE,
                sources.referenceClass(),
                sources.reference())
            : List.of());
  }

  private List<CompiledClassFile> compileAuthorFile(
      CustomSources sources, CompileRequest.Unit unit, String className, SourceFile file)
      throws InvalidSpecException, ChildProcessException, InterruptedException {
    CompileRequest request =
        sources.request(
            unit,
            className,
            SourceBundle.asFolder(file).stream()
                .map(it -> new CompilerSource(it.name(), it.text()))
                .toList());
    Optional<SourceDiagnostic> refused =
        SourceSizeCheck.check(request)
            .or(() ->
                SourceSizeCheck.check(
                    new CompileRequest(sources.interfaceName(), "", request.api())));
    return switch (refused.isPresent()
        ? new CompileReply.Invalid(List.of(refused.get()))
        : compileCached(request)) {
      case CompileReply.Compiled(List<CompiledClassFile> classes, _) -> classes;
      case CompileReply.Invalid(List<SourceDiagnostic> diagnostics) ->
          throw new InvalidSpecException(diagnostics);
      case CompileReply.Forbidden(List<SourceDiagnostic> diagnostics) ->
          throw new InvalidSpecException(diagnostics);
      case CompileReply.InternalFailure _ ->
          throw new ChildProcessException(
              ChildProcessException.Kind.DIED, "the compiler failed on " + file.name());
    };
  }

  private interface Step {
    CompileReply apply(CompileRequest request) throws InterruptedException;
  }

  private static CompileReply compileUsed(Submission submission, Role role, Step step)
      throws InterruptedException {
    String className = submission.exercise().className();
    List<CompilerSource> sources =
        submission.files().stream()
            .map(file -> new CompilerSource(file.name(), file.text()))
            .toList();
    // Spring finds beans that no other file mentions.
    RequiredSourceFiles selection =
        Dialect.ofEngine(submission.exercise().engine()) == Dialect.SPRING
            ? new RequiredSourceFiles(sources, List.of())
            : RequiredSourceFiles.of(className, sources);
    CompileRequest request =
        submission
            .exercise()
            .custom()
            .map(it -> it.request(CompileRequest.Unit.STRATEGY, className, selection.used()))
            .orElseGet(() ->
                new CompileRequest(className, role.strategyType().getName(), selection.used()));
    Optional<SourceDiagnostic> refused = SourceSizeCheck.check(request);
    CompileReply reply =
        refused.isPresent()
            ? new CompileReply.Invalid(List.of(refused.get()))
            : step.apply(request);
    return reply.with(selection.warnings(className));
  }

  /// Retries if the process dies or is starved of CPU. A timeout is attributed to the source.
  private CompileReply compile(CompileRequest request) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        CompileReply reply =
            usesExtraSlot ? compilers.compileInExtraSlot(request) : compilers.compile(request);
        if (!(reply instanceof CompileReply.InternalFailure(String reason))) {
          return reply;
        }
        LOG.log(System.Logger.Level.ERROR, "a compiler had an internal error: {0}", reason);
      } catch (ChildProcessException e) {
        if (e.kind() == ChildProcessException.Kind.TOO_SLOW) {
          return new CompileReply.Invalid(List.of(tooSlow(request)));
        }
        if (!compilers.isClosed()) {
          LOG.log(System.Logger.Level.ERROR, "a compiler failed", e);
        }
      }
      if (attempt == ATTEMPTS || compilers.isClosed()) {
        return new CompileReply.InternalFailure("twice");
      }
    }
  }

  private CompileReply compileCached(CompileRequest request) throws InterruptedException {
    Optional<CompileReply.Compiled> cached = cache.get(request);
    CompileReply reply = cached.isPresent() ? cached.get() : compile(request);
    if (reply instanceof CompileReply.Compiled compiled) {
      cache.put(request, compiled);
    }
    return reply;
  }

  private SourceDiagnostic tooSlow(CompileRequest request) {
    Sentence message =
        Sentence.of("grader.source.too-slow", request.timeLimit(limit).toMillis() / 1000.0);
    return SourceDiagnostic.error(request.sources().getFirst().name(), 0, message);
  }
}
