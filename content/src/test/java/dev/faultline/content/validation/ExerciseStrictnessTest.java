package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.model.Exercise;
import dev.faultline.grader.Verdict;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ExerciseStrictnessTest {

  @Test
  void mutantIsReportedUnlessItFailsOrIsRejected() {
    assertThat(warnings(Verdict.Kind.FAILED)).isEmpty();
    assertThat(warnings(Verdict.Kind.REJECTED)).isEmpty();
    assertThat(warnings(Verdict.Kind.PASSED)).containsOnly("strictness.mutant");
    assertThat(warnings(Verdict.Kind.INCONCLUSIVE)).containsOnly("strictness.inconclusive");
  }

  private static List<String> warnings(Verdict.Kind kind) {
    Exercise exercise = ShippedContent.catalogue().exercise("paxos/acceptor").orElseThrow();
    Verdict verdict = SingleSecretValidationTest.verdict(kind, Verdict.Reason.NONE, null, 0, "");
    return ExerciseStrictness.survivingMutants(exercise, "", _ -> verdict, ValidationListener.NONE)
        .stream()
        .map(it -> it.error().key())
        .toList();
  }
}
