package dev.faultline.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.sim.Engine;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Role;
import dev.faultline.sim.RunOptions;
import dev.faultline.sim.RunResult;
import dev.faultline.sim.Scenario;
import dev.faultline.sim.trial.Contract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What every engine owes, of all that there are.
class EveryEngineTest {

  @ParameterizedTest
  @MethodSource("dev.faultline.sim.EngineNames#all")
  void keepsWhatItOwes(String name) {
    assertThat(Contract.complaints(Engines.named(name))).isEmpty();
  }

  /// One run of each family. A new engine has none to keep yet.
  @ParameterizedTest
  @MethodSource("dev.faultline.sim.EngineNames#all")
  void digestsAreGolden(String name) throws IOException {
    Engine engine = Engines.named(name);
    List<String> digests = new ArrayList<>();
    digests.add("version " + engine.version());
    for (Role role : engine.roles()) {
      for (String family : role.families()) {
        RunResult run =
            engine.run(
                new Scenario(role.id(), family, 42),
                engine.plain(role.id()),
                new RunOptions(100_000_000, false));
        String digest = HexFormat.of().toHexDigits(run.digest());
        digests.add("%s/%s %s %d".formatted(role.id(), family, digest, run.events()));
      }
    }
    Path made = Files.createDirectories(Path.of("target/digests")).resolve(name + ".txt");
    Files.write(made, digests);
    Path kept = Path.of("src/test/resources/digests", name + ".txt");

    if (Files.exists(kept)) {
      assertThat(kept)
          .as("where runs change, raise the engine's version; then: cp %s %s", made, kept)
          .hasSameTextualContentAs(made);
    }
  }
}
