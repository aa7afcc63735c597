package dev.faultline.sim.metering;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CodeProbesProfilerTest {
  @Test
  void profilerSeesEveryVisitAndLeavesCoverageAlone() {
    BitSet _ = CodeProbes.takeExecutedLines();
    CodeProbes.line(1);
    List<Integer> seen = new ArrayList<>();

    CodeProbes.setProfiler(seen::add);
    IntStream.of(0, 0, 1, 1, 1, 0, 2, 2).forEach(CodeProbes::line);
    CodeProbes.setProfiler(null);

    assertThat(seen).containsExactly(0, 0, 1, 1, 1, 0, 2, 2);
    assertThat(CodeProbes.takeExecutedLines().stream()).containsExactly(1);
  }
}
