package dev.faultline.grader.compile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.consensus.api.Acceptor;
import dev.faultline.grader.verify.RoleCapabilities;
import dev.faultline.grader.verify.VerifierFinding;
import dev.faultline.grader.wording.GraderLocalizedText;
import dev.faultline.sim.Sentence;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each forbidden construct is reported with its line, its name and an alternative.
class ForbiddenConstructTest {

  private static final int MEMBERS_LINE = 9;
  private static final int BODY_LINE = 13;

  /// @param member inserted on line 9
  /// @param body inserted on line 13
  record Case(String member, String body, int line, String code, String subject, String remedy) {

    @Override
    public String toString() {
      return subject;
    }
  }

  static final List<Case> METHODS =
      List.of(
          body("Object in = System.in;", "field", "System.in", "outside"),
          body("new java.io.PrintStream(\"f\");", "method", "new java.io.PrintStream", "log"),
          body(
              "long t = System.currentTimeMillis();",
              "method",
              "System.currentTimeMillis",
              "clock"),
          body("long t = System.nanoTime();", "method", "System.nanoTime", "clock"),
          body("System.exit(0);", "method", "System.exit", "outside"),
          body(
              "java.nio.ByteBuffer.allocateDirect(1);",
              "method",
              "java.nio.ByteBuffer.allocateDirect",
              "buffer"),
          body(
              "int h = System.identityHashCode(o);",
              "method",
              "System.identityHashCode",
              "identity"),
          body("double d = Math.random();", "method", "Math.random", "random"),
          body("Random r = new Random();", "method", "new Random", "random"),
          body("UUID u = UUID.randomUUID();", "method", "UUID.randomUUID", "random"),
          body("new Thread(() -> {}).start();", "class", "Thread", "callback"),
          body("Thread.sleep(1);", "method", "Thread.sleep", "timer"),
          body("o.wait();", "method", "Object.wait", "callback"),
          body("Object c = o.getClass();", "method", "Object.getClass", "instanceof"),
          body(
              "Object c; if (o == (c = o.getClass())) {}",
              "method",
              "Object.getClass",
              "instanceof"),
          body(
              "Objects.equals(o.getClass(), o.getClass());",
              "method",
              "Object.getClass",
              "instanceof"),
          body("Object c = list.getClass();", "method", "List.getClass", "instanceof"),
          body("String s = Context.class.getName();", "method", "Class.getName", "reflection"),
          body("Class.forName(\"X\");", "method", "Class.forName", "reflection"),
          body("new Formatter();", "class", "Formatter", "format"),
          body("Object l = Locale.GERMANY;", "field", "Locale.GERMANY", "locale"),
          body("new Scanner(\"a\");", "class", "Scanner", "regex"),
          body("list.parallelStream();", "method", "List.parallelStream", "sequential"),
          body(
              "list.stream().parallel();",
              "method",
              "java.util.stream.Stream.parallel",
              "sequential"),
          body(
              "Spliterator<?> s = null; s.estimateSize();",
              "method",
              "Spliterator.estimateSize",
              "loop"),
          body("Collections.shuffle(list);", "method", "Collections.shuffle", "shuffle"),
          body("new java.io.File(\"/etc/passwd\").delete();", "class", "java.io.File", "disk"),
          body("new java.net.Socket();", "class", "java.net.Socket", "send"),
          body("Runtime.getRuntime().halt(1);", "method", "Runtime.getRuntime", "outside"),
          body(
              "new java.util.concurrent.ConcurrentSkipListMap<>();",
              "class",
              "java.util.concurrent.ConcurrentSkipListMap",
              "hash-map"),
          body(
              "new java.util.concurrent.atomic.AtomicLongArray(1);",
              "class",
              "java.util.concurrent.atomic.AtomicLongArray",
              "field"),
          body("new IdentityHashMap<>();", "class", "IdentityHashMap", "identity"),
          body("new Vector<>();", "class", "Vector", "array-list"),
          body("new StringBuffer();", "class", "StringBuffer", "string-builder"),
          body("java.time.Instant.now();", "method", "java.time.Instant.now", "clock"),
          body("new java.math.BigInteger(\"1\");", "class", "java.math.BigInteger", "long"),
          body(
              "new Exception().printStackTrace();",
              "method",
              "Exception.printStackTrace",
              "stack-trace"),
          body(
              "try { o.hashCode(); } catch (StackOverflowError e) {}",
              "class",
              "StackOverflowError",
              "signal"),
          body(
              "try { o.hashCode(); } catch (OutOfMemoryError e) {}",
              "class",
              "OutOfMemoryError",
              "signal"),
          body("Supplier<Long> s = System::nanoTime;", "method", "System.nanoTime", "clock"),
          body("BiFunction<Object, Object, Object> f = Set::of;", "reference", "Set::of", "lambda"),
          body(
              "java.util.random.RandomGenerator r = () -> 4;",
              "implements",
              "java.util.random.RandomGenerator",
              "random"),
          body("Object type = Thread.class;", "class", "Thread", "callback"),
          body("Object type = Thread[].class;", "class", "Thread", "callback"),
          body("Object threads = new Thread[1][1];", "class", "Thread", "callback"));

  static final List<Case> MEMBERS =
      List.of(
          member("native void call();", "native", "call", "native"),
          member("protected void finalize() {}", "method", "finalize", "finalize"),
          member("static class Mine extends Thread {}", "extends", "Thread", "callback"),
          member(
              "static class Mine extends ArrayList<String> {}",
              "extends",
              "ArrayList",
              "collection"),
          member(
              "class Mine extends LinkedHashMap<String, String> { public String get(Object k) { return null; } }",
              "map-override",
              "get",
              "collection"),
          member(
              "class A extends LinkedHashMap<A, A> {} class B extends A { public int size() { return 0; } }",
              "map-override",
              "size",
              "collection"),
          member(
              "abstract class Mine implements java.time.temporal.TemporalAmount {}",
              "implements",
              "java.time.temporal.TemporalAmount",
              "clock"),
          member("static class Mine implements Cloneable {}", "class", "Cloneable", "copy"),
          member(
              "abstract static class Mine implements List<String> {}",
              "collection",
              "MyAcceptor.Mine",
              "collection"),
          member(
              "static class Mine implements Comparator<String> {"
                  + " public int compare(String a, String b) { return 0; }"
                  + " public Comparator<String> reversed() { return this; } }",
              "override",
              "reversed",
              "override"),
          member(
              "interface Mine extends SequencedMap<String, String> {}",
              "collection",
              "MyAcceptor.Mine",
              "collection"),
          member(
              "static class Mine implements Payload {}", "payload", "MyAcceptor.Mine", "payload"),
          member("enum Mine implements Payload { A }", "payload", "MyAcceptor.Mine", "payload"),
          member(
              "record M(Object o) implements Payload {}",
              "component",
              "MyAcceptor.M.o",
              "component"),
          member(
              "record M(int[] o) implements Payload {}",
              "component",
              "MyAcceptor.M.o",
              "component"),
          member(
              "record M(List o) implements Payload {}", "component", "MyAcceptor.M.o", "component"),
          member(
              "record M(List<?> o) implements Payload {}",
              "component",
              "MyAcceptor.M.o",
              "component"),
          member(
              "record M<T>(T o) implements Payload {}", "component", "MyAcceptor.M.o", "component"),
          member(
              "record M(Deque<String> o) implements Payload {}",
              "component",
              "MyAcceptor.M.o",
              "component"),
          member(
              "record M(List<Map<String, Runnable>> o) implements Payload {}",
              "component",
              "MyAcceptor.M.o",
              "component"),
          member(
              "record M(Plain o) implements Payload {} record Plain(int a) {}",
              "component",
              "MyAcceptor.M.o",
              "component"));

  @ParameterizedTest
  @FieldSource({"METHODS", "MEMBERS"})
  void refusedWithLineAndRemedy(Case refused) {
    List<SourceDiagnostic> diagnostics = forbidden(source(refused.member(), refused.body()));

    Sentence message =
        new VerifierFinding(
                "",
                0,
                "forbidden." + refused.code(),
                refused.subject(),
                "remedy." + refused.remedy())
            .message(new RoleCapabilities(Acceptor.class.getName()));
    assertThat(diagnostics)
        .contains(SourceDiagnostic.error("MyAcceptor.java", refused.line(), message))
        .allMatch(diagnostic -> diagnostic.line() == refused.line());
  }

  @Test
  void unicodeEscapesChangeNothing() {
    List<SourceDiagnostic> diagnostics = forbidden(source("", "\\u0053ystem.exit(0);"));

    assertThat(diagnostics).extracting(SourceDiagnostic::line).containsExactly(BODY_LINE);
  }

  @Test
  void lambdaThatCanBeSerializedIsRefused() {
    List<SourceDiagnostic> diagnostics =
        forbidden(source("", "Object r = (Runnable & java.io.Serializable) () -> {};"));

    assertThat(diagnostics)
        .anyMatch(diagnostic ->
            diagnostic.line() == BODY_LINE
                && diagnostic.en().startsWith("java.io.Serializable may not be used"));
  }

  @Test
  void recordWithoutComponentsIsAPayload() {
    CompileReply reply =
        Compiled.reply(
            "MyAcceptor", Acceptor.class, source("record Tick() implements Payload {}", ""));

    assertThat(reply).isInstanceOf(CompileReply.Compiled.class);
  }

  @Test
  void meterIsInvisibleToSubmissions() {
    List<SourceDiagnostic> diagnostics =
        compileErrors(source("", "dev.faultline.sim.metering.Meter.begin(Long.MAX_VALUE);"));

    assertThat(diagnostics)
        .singleElement()
        .returns(BODY_LINE, SourceDiagnostic::line)
        .returns("compiler.err.doesnt.exist", SourceDiagnostic::code);
  }

  @Test
  void engineClassesAreInvisibleToSubmissions() {
    assertThat(
            compileErrors(
                source("", "new dev.faultline.engine.consensus.acceptor.PlainAcceptor();")))
        .singleElement()
        .returns(BODY_LINE, SourceDiagnostic::line)
        .extracting(SourceDiagnostic::code)
        .asString()
        .startsWith("compiler.err.");
  }

  @Test
  void forbiddenCatchIsReportedOnItsLine() {
    String body = "try {\n  o.hashCode();\n} catch (OutOfMemoryError e) {\n  o.hashCode();\n}";

    assertThat(forbidden(source("", body)))
        .singleElement()
        .returns(BODY_LINE + 2, SourceDiagnostic::line);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static final Ballot NONE = new Ballot(0, 0);",
        "static final Proposal FIRST = new Proposal(new Ballot(0, 0), \"x\");",
        "record Own(Ballot ballot, int number) {} static final Own OWN = null;",
        "record Chain(Chain next) {} static final Chain END = new Chain(null);",
        "enum Mode { ON } static final Mode MODE = Mode.ON;",
        "enum Mode { ON(1); final int weight; Mode(int weight) { this.weight = weight; } }",
        "static final Integer ONE = 1; static final char LETTER = 'a';",
        "static final List<String> NAMES = List.of(\"a\", \"b\");",
        "static final Runnable RUN = () -> {};"
      })
  void allowsImmutableConstants(String member) {
    assertThat(Compiled.reply("MyAcceptor", Acceptor.class, source(member, "")))
        .isInstanceOf(CompileReply.Compiled.class);
  }

  @Test
  void defaultMethodsOfOtherInterfacesMayBeReplaced() {
    String iterator =
        "static class Own implements Iterator<String> { public boolean hasNext() { return false; }"
            + " public String next() { return null; } public void remove() {} }";

    assertThat(Compiled.reply("MyAcceptor", Acceptor.class, source(iterator, "")))
        .isInstanceOf(CompileReply.Compiled.class);
  }

  @Test
  void reportsEachLineOnce() {
    List<SourceDiagnostic> diagnostics =
        forbidden(source("", "System.nanoTime(); System.exit(0);\nSystem.gc();"));

    assertThat(diagnostics)
        .extracting(SourceDiagnostic::line)
        .containsExactly(BODY_LINE, BODY_LINE + 1);
  }

  @Test
  void reportsARefusedClassOnce() {
    String body = "var s = new Scanner(\"\");\ns.next();\nnew Scanner(\"\").close();\nnew Date();";

    assertThat(forbidden(source("", body)))
        .extracting(SourceDiagnostic::line)
        .containsExactly(BODY_LINE, BODY_LINE + 3);
  }

  @Test
  void diagnosticsAreInBothLanguages() {
    SourceDiagnostic diagnostic = forbidden(source("", "System.exit(0);")).getFirst();

    assertThat(diagnostic.en())
        .isEqualTo(
            "System.exit may not be called here. A strategy can reach the outside only through the parameters of its callbacks.");
    assertThat(diagnostic.zh()).startsWith("这里不能调用 System.exit。");
    assertThat(GraderLocalizedText.EN.has("grader." + diagnostic.code())).isTrue();
  }

  private static Case body(String body, String code, String subject, String remedy) {
    return new Case("", body, BODY_LINE, code, subject, remedy);
  }

  private static Case member(String member, String code, String subject, String remedy) {
    return new Case(member, "", MEMBERS_LINE, code, subject, remedy);
  }

  private static List<SourceDiagnostic> forbidden(String source) {
    CompileReply reply = Compiled.reply("MyAcceptor", Acceptor.class, source);
    assertThat(reply).isInstanceOf(CompileReply.Forbidden.class);
    return ((CompileReply.Forbidden) reply).diagnostics();
  }

  private static List<SourceDiagnostic> compileErrors(String source) {
    CompileReply reply = Compiled.reply("MyAcceptor", Acceptor.class, source);
    assertThat(reply).isInstanceOf(CompileReply.Invalid.class);
    return ((CompileReply.Invalid) reply).diagnostics();
  }

  private static String source(String member, String body) {
    return """
    import dev.faultline.api.*;
    import dev.faultline.engine.consensus.api.*;
    import java.util.*;
    import java.util.function.*;
    import java.util.stream.*;

    public class MyAcceptor implements Acceptor {
      public void onAccept(NodeId from, Accept accept, Context context) {}
      %s
      public void onPrepare(NodeId from, Prepare prepare, Context context) {}
      public void start(Context context) { try { run(null, null, null); } catch (Exception e) {} }
      void run(Object o, int[] a, List<String> list) throws Exception {
        %s
      }
    }
    """
        .formatted(member, body);
  }
}
