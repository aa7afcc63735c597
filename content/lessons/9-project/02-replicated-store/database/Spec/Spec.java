import static java.time.Duration.ofMillis;

import dev.faultline.api.*;
import dev.faultline.custom.spec.*;
import java.util.random.RandomGenerator;

public class Spec implements Specification {
  @Override
  public void define(ExerciseBuilder exercise) {
    Lab lab = new Lab(exercise, /* serverCount= */ 5, /* clientCount= */ 4);
    lab.requireLinearizableKeys();
    NodeId leader = new ReplicationSpec(lab, /* tolerated= */ 2).leader;
    lab.scripted("voters-restart")
        .duration(ofMillis(lab.start + 100))
        .latency(ofMillis(2), ofMillis(2))
        .script((script, random) -> restartBetweenCandidates(lab, script, random));
    Presets.define(lab, leader);
  }

  /// Two servers are paused beyond their election timeouts, so each campaigns when it resumes. The
  /// first is cut off after one round trip, and the voters restart before the second resumes.
  private static void restartBetweenCandidates(Lab lab, Script script, RandomGenerator random) {
    int offset = random.nextInt(5);
    NodeId first = lab.servers.get(offset);
    NodeId second = lab.servers.get((offset + 1) % 5);
    script.pause(first, 1, lab.start - 1).pause(second, 1, lab.start + 19);
    script.cut(first, second, 1, lab.start + 100);
    for (int i = 2; i < 5; i++) {
      NodeId voter = lab.servers.get((offset + i) % 5);
      script.crash(voter, 1, lab.start - 10).crash(voter, lab.start + 5, 5);
      script.cut(first, voter, lab.start + 3, 100);
    }
    lab.load(script, random, lab.start + 30, 30, 3);
  }
}
