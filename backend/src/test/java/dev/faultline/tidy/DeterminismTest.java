package dev.faultline.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Same seed and same code give the same trace, on every machine.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeterminismTest {

  /// The packages that verdicts depend on.
  private static final List<String> PACKAGES = List.of("sim", "check", "custom", "engine");

  private static final Map<String, List<Class<?>>> SAMPLES =
      Map.of(
          "thread", List.of(Samples.Threads.class),
          "wall clock", List.of(Samples.Nanos.class, Samples.Today.class),
          "unseeded randomness", List.of(Samples.UsesRandom.class, Samples.Uuid.class),
          "hash order", List.of(Samples.Hashes.class, Samples.HashReference.class),
          "salted order", List.of(Samples.Salted.class, Samples.Collected.class),
          "hidden HashMap", List.of(Samples.Grouped.class),
          "identity hash", List.of(Samples.Identity.class, Samples.EnumHash.class),
          "parallel stream", List.of(Samples.Parallel.class),
          "inexact mathematics", List.of(Samples.Sine.class),
          "machine setting", List.of(Samples.Setting.class));

  private final JavaClasses simulation =
      new ClassFileImporter()
          .importPaths(
              Stream.of(BuildModule.SIMULATOR, BuildModule.ENGINES)
                  .map(module -> module.target().resolve("classes/dev/faultline"))
                  .flatMap(root -> PACKAGES.stream().map(root::resolve))
                  .filter(Files::isDirectory)
                  .toList());

  private final JavaClasses samples =
      new ClassFileImporter().importClasses(Samples.class.getNestMembers());

  static Stream<NondeterminismBan> bans() {
    return NondeterminismBan.ALL.stream();
  }

  @ParameterizedTest
  @MethodSource("bans")
  void simulationHasNoViolations(NondeterminismBan ban) {
    assertThat(simulation.stream().flatMap(type -> ban.violations(type).stream())).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("bans")
  void banCatchesItsSamples(NondeterminismBan ban) {
    for (Class<?> sample : SAMPLES.getOrDefault(ban.name(), List.of(Samples.Clean.class))) {
      assertThat(ban.violations(imported(sample)))
          .as(sample.getSimpleName())
          .singleElement()
          .asString()
          .contains("(Samples.java:", ban.name() + ": " + ban.advice());
    }
  }

  @ParameterizedTest
  @MethodSource("bans")
  void banAllowsDeterministicCode(NondeterminismBan ban) {
    assertThat(ban.violations(imported(Samples.Clean.class))).isEmpty();
  }

  @Test
  void simulationClassesAreImported() {
    assertThat(simulation.stream().map(JavaClass::getName)).contains("dev.faultline.sim.Trace");
    assertThat(PACKAGES).allMatch(name -> simulation.containPackage("dev.faultline." + name));
  }

  private JavaClass imported(Class<?> type) {
    return samples.get(type);
  }
}
