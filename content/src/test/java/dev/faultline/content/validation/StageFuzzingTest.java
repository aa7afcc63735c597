package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ContentFolder;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.grader.GradingProgressListener;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import dev.faultline.sim.SentenceRenderer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stages that fuzz with only some faults.
@Tag("slow")
class StageFuzzingTest {
  private static final Path ACCEPTOR = Path.of("lessons/6-consensus/01-paxos/acceptor");

  @TempDir private Path directory;

  @Test
  void bugFailsOnlyWhereItsFaultIsPermitted() throws Exception {
    Exercise exercise = folder().load().exercise("first/game").orElseThrow();
    Submission forgetful =
        new Submission(
            exercise.spec(), List.of(exercise.wrong().getFirst().source()), Submission.Mode.SUBMIT);

    Verdict verdict =
        Judges.shared()
            .grade(
                forgetful,
                ExerciseValidator.fixedSecrets(1).getFirst(),
                GradingProgressListener.NONE);

    assertThat(verdict.families())
        .extracting(it -> it.id() + " " + it.passed())
        .containsExactly("storm_loss_duplicate true", "storm_delay_crash false", "storm false");
    Verdict.Counterexample run = Objects.requireNonNull(verdict.counterexample());
    assertThat(run.family()).isEqualTo("storm_delay_crash");
    assertThat(run.traceJson()).contains("\"family\":\"storm\"", "\"replay\"");
    assertThat(SentenceRenderer.of("consensus", Locale.ENGLISH).text("family." + run.family()))
        .isEqualTo("Fuzzing with selected faults");
  }

  @Test
  void sameFaultsTwiceAreReported() throws IOException {
    ContentFolder folder = folder();
    folder.replace(ContentFolder.EXERCISE, "[crash, delay]", "[duplicate, loss]");

    assertThat(folder.problems())
        .extracting(it -> it.message(Language.EN))
        .contains("an earlier family already fuzzes with these faults");
  }

  private ContentFolder folder() throws IOException {
    ContentFolder folder = new ContentFolder(directory);
    String source = Files.readString(ACCEPTOR.resolve("wrong/ForgetsItsPromise.java"));
    for (String name : List.of("Starter", "Reference", "wrong/Forgets", "right/Slow")) {
      folder.write(
          ContentFolder.LESSON + "game/" + name + ".java",
          name.equals("Starter") ? Files.readString(ACCEPTOR.resolve("Starter.java")) : source);
    }
    return folder.write(
        ContentFolder.EXERCISE,
        """
        engine: consensus
        role: acceptor
        class: MyAcceptor
        title: { zh: 游戏, en: Game }
        task: { zh: 写。, en: Write. }
        steps: 400000
        reveal: trace
        stages:
          - title: { zh: 网络, en: Network }
            families:
              - { id: storm, adversary: 50000, faults: [loss, duplicate], points: 1 }
          - title: { zh: 崩溃, en: Crashes }
            families:
              - { id: storm, adversary: 100000, faults: [crash, delay], points: 1 }
              - { id: storm, adversary: 100000, points: 1 }
        wrong: { Forgets: promise-survives-crash }
        right: [Slow]
        """);
  }
}
