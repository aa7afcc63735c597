package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.WrongStrategy;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.GradingProgressListener;
import dev.faultline.grader.GradingSecret;
import dev.faultline.grader.Judge;
import dev.faultline.grader.ScenarioFamilySpec;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which acceptor strategies the exercise's model checks catch.
@Tag("integration")
class ShippedSearchTest {

  private static final String HOLDS = "holds";
  private static final UUID AUTHOR = new UUID(0, 1);

  private static Judge judge;
  private static Exercise acceptor;

  @BeforeAll
  static void start() {
    acceptor = ShippedContent.catalogue().exercise("paxos/acceptor").orElseThrow();
    judge = Judges.shared();
  }

  @AfterAll
  static void stop() {
    judge.releaseRunners(AUTHOR);
  }

  /// Those that pass violate only liveness, except `AcceptingBindsNothing`, whose bug needs a third
  /// acceptor that missed the Prepare.
  @Test
  void catchesSafetyViolations() {
    Map<String, List<String>> results = new LinkedHashMap<>();
    for (WrongStrategy wrong : acceptor.wrong()) {
      results.put(wrong.source().name().replace(".java", ""), outcomes(wrong.source()));
    }

    assertThat(results)
        .containsExactlyInAnyOrderEntriesOf(
            Map.ofEntries(
                Map.entry("DoesNothing", List.of(HOLDS, HOLDS)),
                Map.entry("LoyalToTheFirst", List.of(HOLDS, HOLDS)),
                Map.entry("PromisesAnyBallot", List.of("promise-kept", "promise-kept")),
                Map.entry("AcceptsBelowItsPromise", List.of("promise-kept", "promise-kept")),
                Map.entry("AcceptingBindsNothing", List.of(HOLDS, HOLDS)),
                Map.entry("ReportsNothing", List.of("report", "report")),
                Map.entry("ReportsTheFirst", List.of("report", HOLDS)),
                Map.entry("InventsAValue", List.of("validity", "validity")),
                Map.entry("ForgetsItsPromise", List.of(HOLDS, "promise-survives-crash")),
                Map.entry("PromisesBeforeSync", List.of(HOLDS, "promise-survives-crash")),
                Map.entry("ForgetsWhatItAccepted", List.of(HOLDS, "acceptance-survives-crash")),
                Map.entry("AcceptsBeforeSync", List.of(HOLDS, "acceptance-survives-crash"))));
  }

  @Test
  void correctStrategiesPass() {
    Stream.concat(Stream.of(acceptor.reference()), acceptor.right().stream())
        .forEach(
            right -> assertThat(outcomes(right)).as(right.name()).containsExactly(HOLDS, HOLDS));
  }

  @Test
  void referenceIsCheckedExhaustively() {
    assertThat(grade(acceptor.reference()).families())
        .extracting(Verdict.FamilyResult::search)
        .containsExactly(new Verdict.Search(10_989, true), new Verdict.Search(17_514, true));
  }

  /// A journal grows with each duplicate message, so its state space is unbounded.
  @Test
  void journalIsCheckedUpToStateLimit() {
    SourceFile journal =
        acceptor.right().stream()
            .filter(right -> right.name().equals("Journal.java"))
            .findFirst()
            .orElseThrow();

    assertThat(grade(journal).families())
        .extracting(Verdict.FamilyResult::search)
        .extracting(search -> Objects.requireNonNull(search).isWhole())
        .containsExactly(false, true);
  }

  private static List<String> outcomes(SourceFile source) {
    return grade(source).families().stream()
        .map(family -> family.passed() ? HOLDS : String.valueOf(family.property()))
        .toList();
  }

  private static Verdict grade(SourceFile source) {
    ExerciseSpec spec = acceptor.spec();
    ExerciseSpec modelChecks =
        new ExerciseSpec(
            spec.id(),
            spec.version(),
            spec.engine(),
            spec.role(),
            spec.className(),
            spec.families().stream().filter(ScenarioFamilySpec::isModelChecked).toList(),
            spec.stepBudget(),
            spec.reveal());
    return judge.grade(
        new Submission(modelChecks, List.of(source), Submission.Mode.SUBMIT),
        GradingSecret.PUBLIC,
        AUTHOR,
        GradingProgressListener.NONE);
  }
}
