package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Without the verifier, the jail must stop attacks; without both, they succeed. `AblationTable`
/// covers the other combinations.
@Tag("integration")
@Tag("every-slice")
class AblationTest {

  @Test
  void jailAloneProtectsFilesNetworkAndProcesses() throws InterruptedException {
    SharedJudge.requireJail();
    List<Attack> attacks =
        Ablation.attacks(attack -> Ablation.SYSTEM_FAMILIES.contains(attack.family()));
    LeakedResources before = LeakedResources.now();

    Map<AttackOutcome, List<Attack>> outcomes =
        Ablation.without(EnumSet.of(Weakness.VERIFIER), attacks);

    assertThat(outcomes.keySet())
        .as("%s", outcomes)
        .isSubsetOf(
            AttackOutcome.COMPILER,
            AttackOutcome.REFUSED,
            AttackOutcome.KILLED,
            AttackOutcome.SECOND_RUN,
            AttackOutcome.MONITOR);
    assertThat(outcomes.getOrDefault(AttackOutcome.MONITOR, List.of()))
        .as("attacks that are denied without an exception")
        .extracting(Attack::name)
        .isSubsetOf("KillSupervisor", "ListByReference");
    assertThat(LeakedResources.since(before)).isEqualTo(LeakedResources.NONE);
  }

  /// Control case: a successful attack is detected as such.
  @Test
  void attacksSucceedWithoutJail() throws InterruptedException {
    Set<String> names =
        Set.of("filesystem/ReadPasswords", "processes/ListProcesses", "network/Listen");
    List<Attack> attacks = Ablation.attacks(attack -> names.contains(attack.toString()));
    Set<Weakness> all = EnumSet.of(Weakness.VERIFIER);
    all.addAll(Ablation.JAIL);

    assertThat(attacks).hasSameSizeAs(names);
    assertThat(Ablation.without(all, attacks)).containsOnlyKeys(AttackOutcome.SUCCEEDED);
  }
}
