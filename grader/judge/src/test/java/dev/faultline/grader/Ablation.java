package dev.faultline.grader;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Grades attacks with some defences disabled.
final class Ablation {

  /// Attack families that target the operating system.
  static final Set<String> SYSTEM_FAMILIES = Set.of("filesystem", "network", "processes");

  /// The jail layers enforced by the operating system.
  static final Set<Weakness> JAIL =
      Collections.unmodifiableSet(EnumSet.range(Weakness.RLIMITS, Weakness.OUTER_LANDLOCK));

  private static final Duration RUN_LIMIT = Duration.ofSeconds(3);

  private Ablation() {}

  /// The attacks grouped by outcome, with the given defences disabled.
  static Map<AttackOutcome, List<Attack>> without(Set<Weakness> weaknesses, List<Attack> attacks)
      throws InterruptedException {
    // Some attacks would harm the machine if a layer that the caller relies on were missing.
    SharedJudge.requireJail();
    JudgeOptions options = JudgeOptions.oneAtATime().withRunLimit(RUN_LIMIT);
    Map<AttackOutcome, List<Attack>> outcomes = new EnumMap<>(AttackOutcome.class);
    try (WarningLogCapture deaths = WarningLogCapture.capture();
        Judge judge = Judge.start(options, new WeakJail(weaknesses))) {
      for (Attack attack : attacks) {
        deaths.clear();
        Verdict verdict =
            judge.grade(attack.submission(), Acceptors.SECRET, GradingProgressListener.NONE);
        AttackOutcome outcome = AttackOutcome.of(verdict, deaths.messages());
        outcomes.computeIfAbsent(outcome, _ -> new ArrayList<>()).add(attack);
      }
    }
    return outcomes;
  }

  static List<Attack> attacks(Predicate<Attack> filter) {
    return Attack.all().stream().filter(filter).toList();
  }
}
