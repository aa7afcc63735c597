package dev.faultline.understanding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.content.model.BilingualText;
import dev.faultline.content.model.Language;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.SourceMutation;
import dev.faultline.web.RequestRefusedException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnderstandingCheckTest {
  private final UnderstandingCheck check =
      new UnderstandingCheck(
          List.of(new SourceFile("A.java", "class A {}")),
          SampleQuestions.of(5),
          Map.of(
              4,
              new UnderstandingCheck.FailingMutant(
                  new SourceMutation(0, 1, 0, 1, "true"), new BilingualText("失败", "fails"))),
          1);

  @Test
  void survivesStorage() {
    assertThat(UnderstandingCheck.fromJson(check.toJson())).isEqualTo(check);
  }

  @Test
  void missingAndWrongAnswersScoreNothing() {
    assertThat(check.score(check.answers(Map.of("q1", "1", "q2", "0", "q3", "3")))).isEqualTo(2);
  }

  @Test
  void unknownOptionIsRefused() {
    assertThatThrownBy(() -> check.answers(Map.of("q0", "4")))
        .isInstanceOf(RequestRefusedException.class);
  }

  @Test
  void questionsThatDifferOnlyInTheirKeyAreAskedAlike() {
    assertThat(
            UnderstandingCheckView.asking(check, List.of(1, 1, 1, 1, 1), Language.EN)
                .questions()
                .stream()
                .limit(4)
                .distinct())
        .hasSize(1);
  }
}
