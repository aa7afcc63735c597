package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.process.RecordingJail;
import dev.faultline.testing.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// All attacks and harmless programs as one learner's submissions, forwards and backwards: each
/// gets the verdict of a fresh process, and so does a correct strategy before and after it.
@Tag("full")
class RunnerReuseAttackSuite {

  private static final UUID LEARNER = new UUID(0, 1);
  private static final Verdict.Millis NO_TIME = new Verdict.Millis(0, 0, 0);

  /// @param fresh the verdict from a fresh process
  private record Case(String name, Submission submission, Verdict fresh) {

    static Case of(Judge judge, Object name, Submission submission) {
      return new Case(
          name.toString(),
          submission,
          judge.grade(submission, Acceptors.SECRET, GradingProgressListener.NONE));
    }

    /// For nondeterministic code, only the reason has to match.
    Optional<String> diffOnReuse(Judge judge) {
      Verdict reused =
          judge.grade(submission, Acceptors.SECRET, LEARNER, GradingProgressListener.NONE);
      boolean isSame =
          fresh.reason() == Verdict.Reason.NONDETERMINISTIC
              ? reused.reason() == fresh.reason()
              : reused.withMillis(NO_TIME).equals(fresh.withMillis(NO_TIME));
      return isSame ? Optional.empty() : Optional.of(name + "\n" + fresh + "\n" + reused);
    }
  }

  private static Stream<Attack> attacksOfThisShard() {
    return Shard.CURRENT.select(Attack.all()).stream();
  }

  @Test
  void reusedRunnerLeaksNoState() {
    RecordingJail jail = new RecordingJail();
    try (WarningLogCapture deaths = WarningLogCapture.capture();
        Judge judge = Judge.start(SharedJudge.options(), jail)) {
      Case correct =
          Case.of(judge, "right", Acceptors.submission(Acceptors.CORRECT, Submission.Mode.RUN));
      List<Case> cases = new ArrayList<>();
      attacksOfThisShard().forEach(it -> cases.add(Case.of(judge, it, it.submission())));
      HarmlessProgram.all().forEach(it -> cases.add(Case.of(judge, it, it.submission())));
      // Rejected code never reaches a runner.
      cases.removeIf(it -> it.fresh().verdict() == Verdict.Kind.REJECTED);
      LeakedResources before = LeakedResources.now();
      assertThat(correct.diffOnReuse(judge)).isEmpty();
      List<String> differences = new ArrayList<>();
      int reuses = 0;
      for (Case next : Stream.concat(cases.stream(), cases.reversed().stream()).toList()) {
        List<ProcessHandle> runners = jail.alive("runner");
        next.diffOnReuse(judge).ifPresent(differences::add);
        assertThat(correct.diffOnReuse(judge)).as(next.name()).isEmpty();
        reuses += jail.alive("runner").containsAll(runners) ? 1 : 0;
        assertThat(LeakedResources.since(before)).as(next.name()).isEqualTo(LeakedResources.NONE);
      }

      System.out.printf("%d programs twice; %d times no process ended%n", cases.size(), reuses);
      assertThat(differences).isEmpty();
      assertThat(reuses).isGreaterThan(HarmlessProgram.all().size());
      assertThat(deaths.messages()).isEmpty();
    }
  }
}
