package dev.faultline.engine.network.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.network.api.CongestionControl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Feeds the ACKs of packetdrill's slow-start scripts to the reference, and compares its window
/// with the one that they expect of Linux. `-Dpacketdrill=CHECKOUT` enables it.
@Tag("full")
@EnabledIfSystemProperty(named = "packetdrill", matches = ".+")
class PacketdrillSlowStartTest {

  private static final Pattern STEP =
      Pattern.compile("< S .*<mss (\\d+)|< \\. .* ack (\\d+)|tcpi_snd_cwnd == (\\d+)");

  /// Linux does not grow a window that the application leaves unused, and resets an idle one.
  @Test
  void referenceDiffersOnlyWhereTheWindowIsUnused() throws IOException {
    Path folder = Path.of(System.getProperty("packetdrill"), "gtests/net/tcp/slow_start");
    List<String> differing = new ArrayList<>();
    try (Stream<Path> scripts = Files.list(folder)) {
      for (Path script : scripts.sorted().toList()) {
        if (!agrees(Files.readString(script))) {
          differing.add(script.getFileName().toString());
        }
      }
    }

    assertThat(differing)
        .containsExactly(
            "slow-start-ack-per-2pkt-send-5pkt.pkt",
            "slow-start-ack-per-2pkt-send-6pkt.pkt",
            "slow-start-after-idle.pkt",
            "slow-start-app-limited-9-packets-out.pkt");
  }

  private static boolean agrees(String script) {
    CongestionControl reference = new PlainCongestionControl();
    int segmentBytes = 1;
    int acked = 0;
    for (Matcher step = STEP.matcher(script); step.find(); ) {
      if (step.group(1) != null) {
        segmentBytes = Integer.parseInt(step.group(1));
      } else if (step.group(2) != null) {
        for (; acked < Integer.parseInt(step.group(2)) / segmentBytes; acked++) {
          reference.onAck(0, 1);
        }
      } else if (reference.window() != Integer.parseInt(step.group(3))) {
        return false;
      }
    }
    return true;
  }
}
