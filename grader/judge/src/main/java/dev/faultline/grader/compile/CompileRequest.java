package dev.faultline.grader.compile;

import dev.faultline.custom.api.Node;
import dev.faultline.engine.spring.SpringSubmission;
import dev.faultline.grader.verify.Dialect;
import dev.faultline.grader.verify.RoleCapabilities;
import dev.faultline.grader.verify.VerifierFinding;
import dev.faultline.runner.CompiledSpec;
import dev.faultline.runner.ipc.FrameFieldReader;
import dev.faultline.runner.ipc.FrameFieldWriter;
import dev.faultline.runner.ipc.IpcFrame;
import dev.faultline.runner.ipc.MalformedFrameException;
import dev.faultline.sim.Sentence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A request to compile a submission.
///
/// @param className the class that must be declared
/// @param strategyType the interface that it must implement
/// @param api the package `api` of a custom exercise; otherwise empty
public record CompileRequest(
    String className,
    String strategyType,
    List<CompilerSource> sources,
    List<CompilerSource> api,
    Unit unit,
    Dialect dialect) {

  /// No more files than this are compiled.
  public static final int MAX_FILES = 50;

  /// The limit for all files of a submission together, in UTF-8.
  public static final int MAX_BYTES = 256 << 10;

  private static final int MAX_NAME_BYTES = 1_000;
  private static final int MAX_TEXT_BYTES = 1 << 20;
  private static final int CHARACTERS_PER_TIME_LIMIT = 16 << 10;
  private static final int MAX_TIME_FACTOR = 4;

  /// Whose code is compiled.
  public enum Unit {
    /// The code under test, which alone gets coverage probes.
    STRATEGY,
    /// The reference solution of a custom exercise.
    REFERENCE,
    /// The spec of a custom exercise, whose result alone includes the classes of `api`.
    SPEC
  }

  public CompileRequest {
    sources = List.copyOf(sources);
    api = List.copyOf(api);
  }

  /// A request in the dialect that `strategyType` implies.
  public CompileRequest(
      String className,
      String strategyType,
      List<CompilerSource> sources,
      List<CompilerSource> api,
      Unit unit) {
    this(className, strategyType, sources, api, unit, Dialect.of(strategyType));
  }

  /// A request for a strategy of a built-in role.
  public CompileRequest(String className, String strategyType, List<CompilerSource> sources) {
    this(className, strategyType, sources, List.of(), Unit.STRATEGY);
  }

  /// The time limit for compiling it: `base` for every 16 KiB of source, up to four times. A
  /// compiler that has not warmed up needs almost all of `base` for 1,000 lines.
  public Duration timeLimit(Duration base) {
    int characters = allSources().stream().mapToInt(it -> it.text().length()).sum();
    // The first Spring service makes a compiler read Spring's jars.
    int least = dialect() == Dialect.SPRING ? MAX_TIME_FACTOR : 1;
    return base.multipliedBy(
        Math.clamp(Math.ceilDiv(characters, CHARACTERS_PER_TIME_LIMIT), least, MAX_TIME_FACTOR));
  }

  /// The text of a Spring service's `schema.sql`; empty if there is none.
  String schema() {
    return sources.stream()
        .filter(this::isSchema)
        .map(CompilerSource::text)
        .collect(Collectors.joining("\n;"));
  }

  /// A copy in which the schema is an empty Java file, so that all files keep their positions.
  CompileRequest withoutSchema() {
    List<CompilerSource> java =
        sources.stream().map(it -> isSchema(it) ? new CompilerSource(it.name(), "") : it).toList();
    return new CompileRequest(className, strategyType, java, api, unit, dialect);
  }

  private boolean isSchema(CompilerSource source) {
    return dialect() == Dialect.SPRING
        && ("/" + source.name()).endsWith("/" + SpringSubmission.SCHEMA_FILE);
  }

  /// The message for a use of something that this code may not use.
  public Sentence explain(VerifierFinding finding) {
    if (unit == Unit.SPEC) {
      return finding.messageForSpec();
    }
    return dialect() == Dialect.SPRING
        ? finding.messageForSpring()
        : finding.message(capabilities());
  }

  /// What the strategy's callbacks are given, for advice on forbidden calls.
  public RoleCapabilities capabilities() {
    return new RoleCapabilities(api.isEmpty() ? strategyType : Node.class.getName());
  }

  /// The unit's own sources, followed by those of the API.
  List<CompilerSource> allSources() {
    return Stream.concat(sources.stream(), api.stream()).toList();
  }

  /// Whether the class with this internal name belongs to a custom exercise's API.
  boolean isApi(String name) {
    return !api.isEmpty()
        && name.startsWith(CompiledSpec.API_PACKAGE + "/")
        && name.indexOf('/') == name.lastIndexOf('/');
  }

  /// Whether the class belongs to a solution, which runs only in nodes.
  boolean isSolution(String name) {
    return unit != Unit.SPEC && !isApi(name);
  }

  public IpcFrame toFrame() {
    FrameFieldWriter out = new FrameFieldWriter().string(className).string(strategyType);
    for (List<CompilerSource> files : List.of(sources, api)) {
      out.integer(files.size());
      files.forEach(source -> out.string(source.name()).string(source.text()));
    }
    return new IpcFrame(IpcFrame.Type.COMPILE, out.constant(unit).constant(dialect).toBytes());
  }

  public static CompileRequest from(IpcFrame frame) throws MalformedFrameException {
    FrameFieldReader in = new FrameFieldReader(frame.payload());
    CompileRequest request =
        new CompileRequest(
            in.string(MAX_NAME_BYTES),
            in.string(MAX_NAME_BYTES),
            readSources(in),
            readSources(in),
            in.constant(Unit.class),
            in.constant(Dialect.class));
    in.end();
    return request;
  }

  private static List<CompilerSource> readSources(FrameFieldReader in)
      throws MalformedFrameException {
    List<CompilerSource> sources = new ArrayList<>();
    for (int left = in.integer(0, MAX_FILES); left > 0; left--) {
      sources.add(new CompilerSource(in.string(MAX_NAME_BYTES), in.string(MAX_TEXT_BYTES)));
    }
    return sources;
  }
}
