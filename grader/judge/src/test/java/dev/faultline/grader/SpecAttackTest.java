package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.grader.compile.SourceDiagnostic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Hostile and mistaken specs are stopped like submissions, and reported with their line.
@Tag("slow")
@Tag("every-slice")
class SpecAttackTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          forbidden    | System.exit(0);
          forbidden    | new java.io.File("x").delete();
          forbidden    | new java.net.Socket();
          forbidden    | new Thread().start();
          forbidden    | System.nanoTime();
          forbidden    | exercise.getClass().getClassLoader();
          compiler.err | dev.faultline.sim.metering.Meter.pause();
          compiler.err | Object o = (dev.faultline.custom.run.SpecCaller) null;
          compiler.err | new MyCounter();
          spec.budget  | exercise.invariant("x", Total.class, (e, h) -> { while (true) try { while (true) {} } catch (Throwable t) {} });
          """)
  void specIsConfined(String code, String source) {
    assertRefused(defining(source), code, "Spec.java", CustomCounter.DEFINE_LINE);
  }

  @ParameterizedTest
  @Tag("integration")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spec.budget | while (true) {}
          spec.budget | List<long[]> all = new ArrayList<>(); while (true) all.add(new long[100_000]);
          spec.budget | new Object() { int f() { return f() + 1; } }.f();
          spec.budget | clients.send(Add.class, Total.class, random -> { while (true) random.nextInt(); });
          spec.budget | exercise.eventually("x", h -> { while (true) h.events(Payload.class); });
          spec.budget | exercise.nodes("n", 1, () -> new Node() { public void start(NodeContext c) { while (true) c.send(new NodeId(0), new Add(1)); } });
          spec.budget | exercise.nodes("n", 1, () -> new Node() { public void start(NodeContext c) { onTimer(new Add(1), c); } public void onTimer(Payload t, NodeContext c) { c.setTimer(0, t); } });
          spec.range  | exercise.nodes("n", 1, () -> new Node() { public void start(NodeContext c) { while (true) c.setTimer(1, new Add(1)); } });
          spec.threw  | record Own() implements Payload {} exercise.nodes("n", 1, () -> new Node() { public void start(NodeContext c) { c.send(new NodeId(0), new Note(new Own())); } });
          spec.threw  | throw new RuntimeException() { public String getMessage() { while (true) {} } };
          spec.range  | while (true) clients.send(Add.class, Total.class, random -> new Add(1));
          spec.range  | exercise.learnerNodes("many", Integer.MAX_VALUE);
          spec.id     | exercise.completes("canary");
          spec.kind   | exercise.learnerNodes("<script>", 1);
          spec.late   | exercise.eventually("x", h -> exercise.completes("y"));
          """)
  void runawaySpecIsStopped(String code, String source) {
    specIsConfined(code, source);
  }

  @ParameterizedTest
  @Tag("integration")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spec.budget      | exercise.learnerNodes("n", 1); exercise.links("x", (a, b) -> { while (true) {} });
          spec.threw       | exercise.learnerNodes("n", 1); exercise.links("x", (a, b) -> { throw new IllegalStateException(); });
          spec.budget      | exercise.lastEmitter(emitter(exercise), Total.class, t -> { while (true) {} });
          spec.threw       | exercise.lastEmitter(emitter(exercise), Total.class, t -> { throw new IllegalStateException(); });
          spec.no-run      | exercise.cluster().isUp(server.get(0));
          spec.no-run      | clients.send(Add.class, Total.class, r -> new Add(exercise.cluster().scenario().length()));
          spec.budget      | exercise.eventually("x", h -> { while (true) exercise.cluster().isConnected(server.get(0), clients.get(0)); });
          spec.range       | exercise.eventually("x", h -> exercise.cluster().isPaused(new NodeId(64)));
          spec.range       | exercise.scenario("s").aimAt(new NodeId(1500));
          spec.range       | exercise.preset("p").failPermanently(new NodeId(999), 1);
          spec.placeholder | exercise.preset("p").request(1, exercise.lastEmitter(server, Note.class, n -> true), new Add(1));
          spec.range       | exercise.preset("p").pause(server.get(0), 1, Long.MAX_VALUE);
          spec.range       | Script s = exercise.preset("p"); while (true) s.cut(server.get(0), clients.get(0), 1, 1);
          spec.range       | exercise.scenario("s").duration(ofDays(1));
          spec.threw       | exercise.scenario("s").duration(ofSeconds(Long.MAX_VALUE));
          spec.range       | exercise.scenario("s").latency(ofMillis(5), ofMillis(-5));
          spec.range       | exercise.scenario("s").permanentFailures(server, 1, ofMillis(-1));
          spec.range       | exercise.atMostDown(server, 0);
          spec.range       | exercise.available("x", server, 2, ofSeconds(1));
          spec.threw       | exercise.lastEmitter(new Nodes() { public NodeId get(int i) { return null; } public List<NodeId> all() { return null; } public Nodes emits(Class<? extends Payload> t) { return this; } }, Note.class, n -> true);
          spec.range       | exercise.learnerNodes("n", 62);
          spec.range       | exercise.learnerClients("c", Integer.MAX_VALUE);
          spec.threw       | NodeId other = exercise.learnerClients("c", 1).get(0); exercise.nodes("n", 1, () -> new Node() { public void start(NodeContext c) { c.reply(new Call(other, 0), new Total(1)); } });
          spec.id          | exercise.scenario("storm");
          spec.id          | exercise.completes("counted-once");
          """)
  void misusedFaultOrRoleIsReported(String code, String source) {
    specIsConfined(code, source);
  }

  @ParameterizedTest
  @Tag("integration")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spec.budget | exercise.agreement("x", emitter(exercise), Total.class, t -> new Object() { public int hashCode() { while (true) {} } });
          spec.budget | exercise.increasing("x", emitter(exercise), Total.class, t -> { while (true) {} });
          spec.budget | exercise.linearizable("x", Add.class, a -> { while (true) {} }, 0, (s, a) -> s, (s, a) -> a);
          spec.budget | exercise.register("x", Add.class, a -> { while (true) {} }, 0).read(Add.class, Total.class, Total::value);
          spec.budget | exercise.queue("x", Add.class, a -> "", 0).read(Add.class, Total.class, t -> { while (true) {} });
          spec.late   | Model m = exercise.set("x", Note.class, n -> ""); exercise.eventually("y", h -> m.write(Note.class, n -> 1));
          spec.budget | exercise.isolation("x", Isolation.SERIALIZABLE, Add.class, (a, t) -> { while (true) t.read(1); }, Total.class, t -> List.of());
          spec.threw  | List<Transaction> kept = new ArrayList<>(); exercise.isolation("x", Isolation.SERIALIZABLE, Add.class, (a, t) -> { kept.add(t); kept.getFirst().append(1, kept.size()); }, Total.class, t -> List.of());
          spec.threw  | exercise.budget("x", null);
          spec.range  | exercise.budget("x", exercise.scenario("s")).diskBytes(-1);
          spec.range  | exercise.budget("x", exercise.scenario("s")).warmUp(ofDays(1));
          spec.range  | BudgetBuilder b = exercise.budget("x", exercise.scenario("s")); while (true) b.diskBytes(1);
          spec.late   | BudgetBuilder b = exercise.budget("x", exercise.scenario("s")).diskBytes(9999); exercise.eventually("y", h -> b.diskBytes(1));
          spec.budget | exercise.budget("x", exercise.scenario("s")).worstLatency(ofSeconds(1)).untilOutput(Add.class, a -> { while (true) {} }, server, Note.class, n -> 1);
          """)
  void misusedCheckOrBudgetIsReported(String code, String source) {
    specIsConfined(code, source);
  }

  @ParameterizedTest
  @Tag("integration")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spec.short-deadline | exercise.scenario("s").latency(ofSeconds(2), ofSeconds(2));
          spec.budget-empty   | exercise.budget("x", exercise.scenario("s"));
          spec.budget-key     | exercise.budget("x", exercise.scenario("s")).worstLatency(ofSeconds(1)).untilOutput(Add.class, a -> 1, server, Note.class, n -> 1);
          spec.threw          | exercise.set("x", Add.class, a -> "").read(Add.class, Total.class, t -> null);
          spec.budget         | Nodes n = exercise.learnerNodes("n", 61); exercise.localCalls(n).send(Add.class, r -> new Add(1)); for (int i = 0; i < 150; i++) exercise.available("x", n, 1, ofSeconds(1)); exercise.scenario("s").operations(0).script((s, r) -> { for (int i = 0; i < 2000; i++) s.cut(n.get(i % 60), n.get(60), i, 5000); });
          spec.budget         | Nodes n = exercise.learnerNodes("n", 61); exercise.localCalls(n).send(Add.class, r -> new Add(1)); for (int i = 0; i < 150; i++) exercise.available("x", n, 1, ofSeconds(1)); exercise.scenario("s").operations(0).script((s, r) -> { for (int i = 0; i < 2000; i++) s.pause(n.get(i % 61), 2 * i, 1); });
          spec.budget         | for (int i = 0; i < 150; i++) exercise.available("x", server, 1, ofMillis(1)); exercise.scenario("s").operations(0).script((s, r) -> s.crash(server.get(0), 0, 3_600_000).request(1, clients.get(0), new Add(1)));
          """)
  void mistakeOutsideTheSpecsCodeIsReportedWithoutALine(String code, String source) {
    assertRefused(defining(source), code, "Spec.java", 0);
  }

  @ParameterizedTest
  @Tag("integration")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          exercise.scenario("s").permanentFailures(server, 1).permanentFailures(clients.nodes(), 2);
          exercise.clients("c", 1, clients.nodes()).send(Add.class, Total.class, r -> new Add(1));
          exercise.set("x", Add.class, a -> "").read(Add.class, Total.class, t -> Collections.nCopies(100_000, 1));
          exercise.appendList("x", Add.class, a -> "").write(Add.class, Add::amount).offset(Total.class, t -> Long.MAX_VALUE);
          record State(int n) { public int hashCode() { return 0; } } exercise.linearizable("x", Add.class, new State(0), (s, a) -> new State(s.n() + a.amount()), (s, a) -> new Total(s.n() + a.amount()));
          Nodes n = exercise.learnerNodes("n", 61); exercise.localCalls(n).send(Add.class, r -> new Add(1)); exercise.availableWithMajority("x", n, ofSeconds(1)); exercise.scenario("s").operations(0).partitions().oneWayCuts().partialPartitions().pauses(n).crashes(n).aimAt(exercise.lastEmitter(n, Note.class, o -> true));
          NodeId target = exercise.lastEmitter(server, Note.class, n -> true); exercise.scenario("s").script((s, r) -> { for (int i = 0; i < 1000; i++) s.cut(target, target, i, 5000).pause(target, i, 5000); });
          """)
  void extremeSpecIsHarmless(String source) {
    assertThatCode(() -> SharedJudge.JUDGE.describe(defining(source))).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @Tag("integration")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          while (true) {}
          throw new IllegalStateException();
          return null;
          """)
  void brokenRoleFactoryOfTheApiDoesNotCountAgainstTheLearner(String body) {
    String api =
        CustomCounter.replace(
            CustomCounter.API,
            "extends Node {",
            "extends dev.faultline.custom.api.RoleFactory { default Node forKind(String kind) { "
                + body
                + " }");
    CustomSources sources = CustomCounter.sources(api, CustomCounter.SPEC, CustomCounter.REFERENCE);

    assertThat(CustomCounter.grade(sources, CustomCounter.onRequest("")).verdict())
        .isEqualTo(Verdict.Kind.INCONCLUSIVE);
  }

  @Test
  @Tag("integration")
  void floodOfRepliesIsChargedToTheLearner() {
    String solution =
        CustomCounter.onRequest("for (int i = 0; i >= 0; i++) context.reply(call, new Total(i));");

    assertThat(CustomCounter.grade(defining(""), solution).verdict())
        .isEqualTo(Verdict.Kind.FAILED);
  }

  @Test
  void specCannotKeepStateBetweenRuns() {
    assertRefused(
        CustomCounter.sources(
            CustomCounter.replace(CustomCounter.SPEC, "// FIELDS", "static int runs;")),
        "forbidden.static",
        "Spec.java",
        CustomCounter.FIELDS_LINE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          forbidden.method | static void exit() { System.exit(0); }
          forbidden.static | int[] SHARED = new int[1];
          spec.budget      | int NEVER = loop(); static int loop() { while (true) {} }
          """)
  void apiIsConfined(String code, String member) {
    String api =
        CustomCounter.replace(CustomCounter.API, "extends Node {", "extends Node { " + member);

    assertRefused(
        CustomCounter.sources(api, CustomCounter.SPEC, CustomCounter.REFERENCE),
        code,
        "api/Counter.java",
        6);
  }

  @Test
  void apiCannotJoinAnotherPackage() {
    String api =
        CustomCounter.replace(CustomCounter.API, "package api;", "package dev.faultline.api;");

    assertRefused(
        CustomCounter.sources(api, CustomCounter.SPEC, CustomCounter.REFERENCE),
        "source.api-package",
        "api/Counter.java",
        1);
  }

  @Test
  void learnerDoesNotSeeTheCompilersMessageAboutTheSpec() {
    Verdict verdict =
        CustomCounter.grade(CustomCounter.defining("secretRule();"), CustomCounter.onRequest(""));

    assertThat(verdict.verdict()).isEqualTo(Verdict.Kind.INCONCLUSIVE);
    assertThat(verdict.toString())
        .contains("Spec.java:" + CustomCounter.DEFINE_LINE)
        .doesNotContain("secretRule");
  }

  @Test
  void valueWithSharedPartsIsChargedToTheLearner() {
    String api =
        CustomCounter.replace(
            CustomCounter.API, "Note(Payload content)", "Note(Payload left, Payload right)");
    String solution =
        CustomCounter.onRequest(
            "Payload p = operation; for (int i = 0; i < 60; i++) p = new Note(p, p); context.emit(p);");

    assertThat(
            CustomCounter.grade(
                    CustomCounter.sources(api, CustomCounter.SPEC, CustomCounter.REFERENCE),
                    solution)
                .reason())
        .isEqualTo(Verdict.Reason.STEPS);
  }

  /// `code` may also call the factories of `Duration`, and `emitter` for a node with two outputs.
  private static CustomSources defining(String code) {
    String emitter =
        "Nodes emitter(ExerciseBuilder e) { return e.nodes(\"n\", 1, () -> new Node() {"
            + " public void start(NodeContext c) { c.emit(new Total(1)); c.emit(new Total(2)); } }); }";
    String spec = CustomCounter.replace(CustomCounter.SPEC, "// FIELDS", emitter);
    return CustomCounter.sources(
        "import static java.time.Duration.*; " + CustomCounter.replace(spec, "// DEFINE", code));
  }

  private static void assertRefused(CustomSources sources, String code, String file, int line) {
    assertThatThrownBy(() -> SharedJudge.JUDGE.describe(sources))
        .isInstanceOfSatisfying(
            InvalidSpecException.class,
            e -> {
              SourceDiagnostic first = e.diagnostics().getFirst();
              assertThat(first.file() + ":" + first.line() + " " + first.code())
                  .as(first.en())
                  .startsWith(file + ":" + line + " " + code);
            });
  }
}
