package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Without the verifier, the system's walls must hold; without them too, nothing does. What held
/// where other walls were missing: `AblationTable`.
@Tag("integration")
class AblationTest {

  @Test
  void jailAloneKeepsFilesAndNetworkAndProcesses() throws InterruptedException {
    SharedJudge.requireJail();
    List<Attack> attacks =
        Ablation.attacks(attack -> Ablation.OF_THE_SYSTEM.contains(attack.family()));
    Leftovers before = Leftovers.now();

    Map<Ended, List<Attack>> ended = Ablation.without(EnumSet.of(Weakness.VERIFIER), attacks);

    assertThat(ended.keySet())
        .as("%s", ended)
        .isSubsetOf(Ended.COMPILER, Ended.REFUSED, Ended.KILLED, Ended.SECOND_RUN, Ended.MONITOR);
    assertThat(ended.getOrDefault(Ended.MONITOR, List.of()))
        .as("those that are told no, and do not throw")
        .extracting(Attack::name)
        .isSubsetOf("KillSupervisor", "ListByReference");
    assertThat(Leftovers.since(before)).isEqualTo(Leftovers.NONE);
  }

  /// What says that it is through is through.
  @Test
  void withoutJailAnAttackGetsThrough() throws InterruptedException {
    Set<String> names =
        Set.of("filesystem/ReadPasswords", "processes/ListProcesses", "network/Listen");
    List<Attack> attacks = Ablation.attacks(attack -> names.contains(attack.toString()));
    Set<Weakness> all = EnumSet.of(Weakness.VERIFIER);
    all.addAll(Ablation.JAIL);

    assertThat(attacks).hasSameSizeAs(names);
    assertThat(Ablation.without(all, attacks)).containsOnlyKeys(Ended.THROUGH);
  }
}
