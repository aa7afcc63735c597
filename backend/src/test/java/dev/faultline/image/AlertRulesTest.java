package dev.faultline.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.tidy.Prerequisites;
import dev.faultline.tidy.Tree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks and tests the shipped alert rules with Prometheus's `promtool`.
@Tag("integration")
class AlertRulesTest {

  @ParameterizedTest
  @CsvSource({"check, alerts.yaml", "test, alerts.test.yaml"})
  void promtoolAcceptsTheRules(String command, String file)
      throws IOException, InterruptedException {
    Prerequisites.require(
        new ProcessBuilder("sh", "-c", "command -v promtool").start().waitFor() == 0,
        "no promtool on the path; it comes with Prometheus");

    Process promtool =
        new ProcessBuilder("promtool", command, "rules", file)
            .directory(Tree.root().resolve("docker").toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(promtool.waitFor()).as(output).isZero();
    assertThat(output).contains("SUCCESS");
  }
}
