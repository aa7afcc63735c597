package dev.faultline.custom.run;

import static org.assertj.core.api.Assertions.assertThat;

import api.FaultLab.Ping;
import api.FaultLab.Pong;
import dev.faultline.api.Payload;
import dev.faultline.custom.CustomEngine;
import dev.faultline.custom.api.Call;
import dev.faultline.custom.api.Node;
import dev.faultline.custom.api.NodeContext;
import dev.faultline.custom.api.NodeDisk;
import dev.faultline.sim.Fault;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RandomSource;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.RunSpec;
import dev.faultline.sim.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostedNodeDiskTest {
  private static final Fault CRASH = new Fault.Crash(0, 10_000, 1_000);

  private final SpecEngine engine =
      FaultLabFixture.engine(lab -> lab.script(script -> script.crash(lab.server(0), 10, 1)));
  private String recovered = "";

  record Parts(
      int number,
      boolean flag,
      char letter,
      String text,
      List<Pong> list,
      Map<String, Integer> map,
      Optional<Pong> some,
      Optional<Pong> none)
      implements Payload {}

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          00000 | [2, 5] 18
          11111 | k[1, 2, 3] 30
          00001 | k[2, 5] 21
          00010 | [1, 2, 3] 27
          00100 | [1, 2, 3, 4] 36
          01000 | [1, 2] 18
          10000 | [1, 2, 5] 27
          """)
  void crashNeverReordersARemovalWithinTheLog(String lostFromTheRight, String expected) {
    run(
        HostedNodeDiskTest::change,
        CRASH,
        new Fault.LoseWrites(0, 0, Long.parseLong(lostFromTheRight, 2)));

    assertThat(recovered).isEqualTo(expected);
  }

  @Test
  void putsAreTornOnlyWhereTheScenarioPermitsIt() {
    assertThat(tornPuts(lab -> lab.scenario().crashes(lab.servers()))).isZero();
    assertThat(tornPuts(lab -> lab.scenario().crashes(lab.servers()).tornWrites()))
        .isGreaterThan(5);
  }

  private static long tornPuts(Consumer<FaultLabFixture> scenario) {
    SpecEngine crashing = FaultLabFixture.engine(scenario);
    Node server =
        new Node() {
          @Override
          public void onRequest(Call call, Payload operation, NodeContext context) {
            context.disk().put("last", call);
            context.disk().sync();
            context.reply(call, new Pong());
          }
        };
    return LongStream.range(0, 40)
        .mapToObj(seed -> FaultLabFixture.run(crashing, () -> server, seed))
        .flatMap(run -> FaultLabFixture.events(run, TraceEvent.Kind.CRASH).stream())
        .filter(TraceEvent::tears)
        .count();
  }

  @Test
  void syncedRemovalsSurvive() {
    run(
        disk -> {
          change(disk);
          disk.sync();
        },
        CRASH,
        new Fault.LoseWrites(0, 0, 31));

    assertThat(recovered).isEqualTo("[2, 5] 18");
  }

  @Test
  void removalIsAnIoStep() {
    RunResult result =
        run(HostedNodeDiskTest::change, new Fault.CrashAtIo(0, 7, Fault.Moment.AFTER, 1_000));

    assertThat(FaultLabFixture.events(result, TraceEvent.Kind.WRITE).getLast().content())
        .isEqualTo("truncateLog(2)");
  }

  @Test
  void removalsHaveTheirOwnSentences() {
    RunResult result = run(HostedNodeDiskTest::change);

    assertThat(engine.view(Objects.requireNonNull(result.trace())).rows())
        .extracting(row -> row.says().key() + " " + row.label())
        .contains(
            "event.delete delete(k)",
            "event.truncateLog truncateLog(2)",
            "event.dropLogPrefix dropLogPrefix(1)");
  }

  @Test
  void sizeFollowsTheDocumentedRules() {
    List<Long> sizes = new ArrayList<>();

    run(disk -> {
      disk.put(
          "key",
          new Parts(
              1,
              true,
              'x',
              "ab",
              List.of(new Pong()),
              Map.of("a", 1),
              Optional.of(new Pong()),
              Optional.empty()));
      sizes.add(disk.sizeBytes());
      disk.put("key", new Pong());
      sizes.add(disk.sizeBytes());
      change(disk);
      sizes.add(disk.sizeBytes());
    });

    assertThat(sizes).containsExactly(4L + 1 + 24 + 3 + 2 + 11 + 2 + 1, 5L, 23L);
  }

  @Test
  void positionOutsideTheLogIsExplained() {
    assertThat(run(disk -> disk.dropLogPrefix(1)).outcome().toString())
        .contains("misuse.log-range");
    assertThat(run(disk -> disk.truncateLog(-1)).outcome().toString()).contains("misuse.log-range");
  }

  private static void change(NodeDisk disk) {
    long _ = disk.sizeBytes();
    disk.put("k", new Pong());
    List.of(1, 2, 3).forEach(it -> disk.append(new Ping(it)));
    disk.sync();
    disk.delete("k");
    disk.append(new Ping(4));
    disk.truncateLog(2);
    disk.append(new Ping(5));
    disk.dropLogPrefix(1);
  }

  private RunResult run(Consumer<NodeDisk> writes, Fault... faults) {
    Node node =
        new Node() {
          @Override
          public void start(NodeContext context) {
            NodeDisk disk = context.disk();
            if (context.nowMicros() > 0) {
              recovered =
                  (disk.get("k").isPresent() ? "k" : "")
                      + disk.log().stream().map(it -> ((Ping) it).number()).toList()
                      + " "
                      + disk.sizeBytes();
            } else if (context.self().index() == 0) {
              writes.accept(disk);
            }
          }
        };
    Plan plan = engine.plan(CustomEngine.ROLE, "test", 1);
    return engine.run(
        new RunSpec(
            CustomEngine.ROLE,
            "test",
            plan.with(plan.faults().with(List.of(faults))),
            RandomSource.ofSeed(1)),
        () -> node,
        new RunOptions(1_000_000, true));
  }
}
