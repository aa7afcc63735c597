package dev.faultline.grader;

import dev.faultline.custom.spec.Specification;
import dev.faultline.engine.spring.spec.ServiceSpecification;
import dev.faultline.grader.compile.CompileRequest;
import dev.faultline.grader.compile.CompilerSource;
import dev.faultline.grader.verify.Dialect;
import dev.faultline.runner.CompiledSpec;
import dev.faultline.sim.Engines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The author's code that a custom exercise's verdicts depend on. Only `api` may be shown to
/// learners.
///
/// @param interfaceName the simple name of the interface in `api` that learners implement
/// @param api the files of the package `api`, named like `api/Counter.java`
/// @param spec like `reference`, a file or a [SourceBundle]
/// @param referenceClass the class that `reference` declares
/// @param dialect of all this code, and of the learner's
public record CustomSources(
    String interfaceName,
    List<SourceFile> api,
    SourceFile spec,
    String referenceClass,
    SourceFile reference,
    Dialect dialect) {
  /// Incremented when `dev.faultline.custom` executes an existing plan differently, which makes
  /// stored runs unavailable to the debugger. Other changes to verdicts raise [Judge#VERSION].
  private static final int RUNTIME_VERSION = 1;

  private static final int VERSION_DIGITS = 7;

  public CustomSources {
    api = api.stream().sorted(Comparator.comparing(SourceFile::name)).toList();
  }

  /// The sources of an exercise with nodes and messages.
  public CustomSources(
      String interfaceName,
      List<SourceFile> api,
      SourceFile spec,
      String referenceClass,
      SourceFile reference) {
    this(interfaceName, api, spec, referenceClass, reference, Dialect.STRATEGY);
  }

  /// Begins the name of the exercise's engine.
  public String enginePrefix() {
    return dialect.customEnginePrefix();
  }

  /// SHA-256 over all parts, in hexadecimal.
  public String hash() {
    List<SourceFile> parts = new ArrayList<>(api);
    parts.addAll(
        List.of(
            spec,
            reference,
            new SourceFile("", RUNTIME_VERSION + " " + interfaceName + " " + referenceClass)));
    Engines.hostOf(enginePrefix())
        .ifPresent(host -> parts.add(new SourceFile(host, host + Engines.named(host).version())));
    return VerdictBuilder.codeHash(parts);
  }

  /// The version of the exercise's engine, from 1. Versions can only be compared for equality.
  public int engineVersion() {
    return 1 + Integer.parseInt(hash().substring(0, VERSION_DIGITS), 16);
  }

  /// The request that compiles `sources` against this API.
  CompileRequest request(CompileRequest.Unit unit, String className, List<CompilerSource> sources) {
    Class<?> specType =
        dialect == Dialect.SPRING ? ServiceSpecification.class : Specification.class;
    String type =
        unit == CompileRequest.Unit.SPEC
            ? specType.getName()
            : CompiledSpec.API_PACKAGE + "." + interfaceName;
    return new CompileRequest(
        className,
        type,
        sources,
        api.stream().map(it -> new CompilerSource(it.name(), it.text())).toList(),
        unit,
        dialect);
  }

  /// Omits the sources, so that they cannot reach a log.
  @Override
  public String toString() {
    return hash();
  }
}
