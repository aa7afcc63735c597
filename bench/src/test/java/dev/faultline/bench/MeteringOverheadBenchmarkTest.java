package dev.faultline.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class MeteringOverheadBenchmarkTest {

  /// Its process has its own class path, which must cover everything that metered code calls.
  @Test
  void everyProgramRunsMeteredWithThePlainResult() throws Exception {
    assertThat(new MeteringOverheadBenchmark().run(1))
        .hasSize(4)
        .allSatisfy(result -> assertThat(result.rounds()).isOne());
  }
}
