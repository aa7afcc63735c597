package dev.faultline.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.CommandOutput;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BenchCommandTest {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cold              | there is no benchmark 'cold'",
        "alternating       | go together: bench alternating --baseline FOLDER",
        "waits --only rush | --only is [rush]; give 'bench waits' some of [notes, ",
        "catch-rate submit --only trial | --only goes with 'bench exercises' alone",
        "rush --only paxos | --only goes with 'bench exercises' alone"
      })
  void invalidArgumentsPrintUsageError(String line, String message) {
    CommandOutput console =
        new CommandOutput(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));

    int code = new BenchCommand(console).run(List.of(line.split(" ")));

    assertThat(err.toString(UTF_8)).startsWith("faultline: ").contains(message);
    assertThat(code).isEqualTo(64);
    assertThat(out.toString(UTF_8)).isEmpty();
  }
}
