package dev.faultline.grader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.process.RecordingJail;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// All attacks and harmless programs as one learner's submissions, forwards and backwards: each
/// gets the verdict of a fresh process, and so does a right strategy before and after it.
@Tag("full")
class RunnerReuseAttackSuite {

  private static final UUID LEARNER = new UUID(0, 1);
  private static final Verdict.Millis NO_TIME = new Verdict.Millis(0, 0, 0);

  /// @param fresh what a process said that had served nobody
  private record Case(String name, Submission submission, Verdict fresh) {

    static Case of(Judge judge, Object name, Submission submission) {
      return new Case(
          name.toString(),
          submission,
          judge.judge(submission, Acceptors.SECRET, GradingProgressListener.NONE));
    }

    /// Code that is found to run differently each time has to be found so again, and no more.
    Optional<String> differenceWhenKept(Judge judge) {
      Verdict kept =
          judge.judge(submission, Acceptors.SECRET, LEARNER, GradingProgressListener.NONE);
      boolean isSame =
          fresh.reason() == Verdict.Reason.NONDETERMINISTIC
              ? kept.reason() == fresh.reason()
              : kept.withMillis(NO_TIME).equals(fresh.withMillis(NO_TIME));
      return isSame ? Optional.empty() : Optional.of(name + "\n" + fresh + "\n" + kept);
    }
  }

  @Test
  void nothingIsLeftInARunnerThatServesAgain() {
    RecordingJail jail = new RecordingJail();
    try (Deaths deaths = Deaths.heard();
        Judge judge = Judge.start(SharedJudge.options(), jail)) {
      Case right =
          Case.of(judge, "right", Acceptors.submission(Acceptors.RIGHT, Submission.Mode.RUN));
      List<Case> cases = new ArrayList<>();
      Attack.all().forEach(it -> cases.add(Case.of(judge, it, it.submission())));
      Harmless.all().forEach(it -> cases.add(Case.of(judge, it, it.submission())));
      // What is rejected gets into no runner.
      cases.removeIf(it -> it.fresh().verdict() == Verdict.Kind.REJECTED);
      Leftovers before = Leftovers.now();
      assertThat(right.differenceWhenKept(judge)).isEmpty();
      List<String> differences = new ArrayList<>();
      int servedAgain = 0;
      for (Case next : Stream.concat(cases.stream(), cases.reversed().stream()).toList()) {
        List<ProcessHandle> runners = jail.alive("runner");
        next.differenceWhenKept(judge).ifPresent(differences::add);
        assertThat(right.differenceWhenKept(judge)).as(next.name()).isEmpty();
        servedAgain += jail.alive("runner").containsAll(runners) ? 1 : 0;
        assertThat(Leftovers.since(before)).as(next.name()).isEqualTo(Leftovers.NONE);
      }

      System.out.printf(
          "%d programs twice; %d times no process ended%n", cases.size(), servedAgain);
      assertThat(differences).isEmpty();
      assertThat(servedAgain).isGreaterThan(Harmless.all().size());
      assertThat(deaths.told()).isEmpty();
    }
  }
}
