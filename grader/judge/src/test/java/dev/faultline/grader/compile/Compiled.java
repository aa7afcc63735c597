package dev.faultline.grader.compile;

import dev.faultline.grader.meter.BytecodeTooLargeException;
import dev.faultline.grader.meter.MeteringInstrumenter;
import dev.faultline.grader.shadow.MeteredJdkFixture;
import dev.faultline.grader.verify.Dialect;
import dev.faultline.runner.CompiledClassFile;
import dev.faultline.sim.metering.StrategyLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/// Sources compiled in this process. The class to declare is `Sample implements Supplier<String>`
/// unless another is asked for.
public final class Compiled {

  private static final SourceCompiler COMPILER = new SourceCompiler(Dialect.STRATEGY);
  private static final CompilePipeline PIPELINE = new CompilePipeline(MeteredJdkFixture.INDEX);

  private Compiled() {}

  /// The reply of the whole pipeline.
  static CompileReply reply(String className, Class<?> type, String source) {
    return reply(request(className, type, source));
  }

  /// The reply for a `Sample` in several files.
  static CompileReply reply(CompilerSource... sources) {
    return reply(new CompileRequest("Sample", Supplier.class.getName(), List.of(sources)));
  }

  private static CompileReply reply(CompileRequest request) {
    try {
      return PIPELINE.handle(request);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The reply of a compiler with a stack of `bytes` bytes.
  static CompileReply replyInStack(long bytes, String source) {
    CompileRequest request = request("Sample", Supplier.class, source);
    return inStack(bytes, () -> new CompileRequestHandler(PIPELINE).handle(request).reply());
  }

  /// Runs `work` in a thread with a stack of `bytes` bytes.
  public static <T> T inStack(long bytes, Supplier<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    new Thread(null, () -> result.complete(work.get()), "deep", bytes).start();
    return result.join();
  }

  /// The classes as javac wrote them, neither verified nor metered.
  public static List<CompiledClassFile> plain(String className, Class<?> type, String source) {
    try {
      JavacResult compilation = COMPILER.compile(request(className, type, source));
      if (compilation instanceof JavacResult.Done done) {
        return done.classes();
      }
      throw new IllegalArgumentException("does not compile: " + compilation);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Metered without being verified, for code that the verifier would refuse.
  public static List<CompiledClassFile> unverified(String className, Class<?> type, String source) {
    List<ClassNode> nodes = plain(className, type, source).stream().map(Compiled::node).toList();
    try {
      return new MeteringInstrumenter(MeteredJdkFixture.INDEX).meter(nodes);
    } catch (BytecodeTooLargeException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /// Verified and metered.
  static List<CompiledClassFile> metered(String source) {
    return switch (reply("Sample", Supplier.class, source)) {
      case CompileReply.Compiled(List<CompiledClassFile> classes, _) -> classes;
      case CompileReply.Invalid invalid -> throw new IllegalArgumentException(invalid.toString());
      case CompileReply.Forbidden forbidden ->
          throw new IllegalArgumentException(forbidden.toString());
      case CompileReply.InternalFailure failure ->
          throw new IllegalArgumentException(failure.toString());
    };
  }

  /// Instantiates `Sample` from these classes.
  public static Supplier<?> load(List<CompiledClassFile> classes) {
    return load(classes, /* withAssertions= */ false);
  }

  /// The same, as in a JVM that was started with `-ea` or without it.
  static Supplier<?> load(List<CompiledClassFile> classes, boolean withAssertions) {
    Map<String, byte[]> bytes = MeteredJdkFixture.classes();
    classes.forEach(file -> bytes.put(file.name(), file.bytes()));
    StrategyLoader loader = new StrategyLoader(bytes);
    loader.setDefaultAssertionStatus(withAssertions);
    try {
      var constructor = loader.loadClass("Sample").getDeclaredConstructor();
      constructor.setAccessible(true);
      return (Supplier<?>) constructor.newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /// The class of a file, with expanded stack maps.
  public static ClassNode node(CompiledClassFile file) {
    ClassNode node = new ClassNode();
    new ClassReader(file.bytes()).accept(node, ClassReader.EXPAND_FRAMES);
    return node;
  }

  private static CompileRequest request(String className, Class<?> type, String source) {
    return new CompileRequest(
        className, type.getName(), List.of(new CompilerSource(className + ".java", source)));
  }
}
