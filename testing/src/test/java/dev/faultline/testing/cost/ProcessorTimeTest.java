package dev.faultline.testing.cost;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class ProcessorTimeTest {

  /// A shell that computes until the kernel has counted 20 ticks of user time for it.
  private static final String WORK =
      "until read -r s </proc/$$/stat; set -- $s; [ ${14} -ge 20 ]; do :; done";

  private static final Duration WORK_TIME = Duration.ofMillis(200);

  @Test
  void countsAChildThatHasEnded() throws Exception {
    assertThat(timeOfShell("sh -c '%s'; echo; read -r line".formatted(WORK)))
        .isGreaterThanOrEqualTo(WORK_TIME);
  }

  @Test
  void countsAChildThatStillRuns() throws Exception {
    assertThat(timeOfShell("sh -c '%s; echo; read -r line'; :".formatted(WORK)))
        .isGreaterThanOrEqualTo(WORK_TIME);
  }

  /// Measures when the script has printed a line, and then ends its input.
  private static Duration timeOfShell(String script) throws Exception {
    Process shell = new ProcessBuilder("sh", "-c", script).start();
    assertThat(shell.inputReader().readLine()).isEmpty();
    Duration time = ProcessorTime.ofTree(shell.toHandle());
    shell.getOutputStream().close();
    shell.waitFor();
    return time;
  }
}
