package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.model.Exercise;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.Verdict;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A node's static fields last as long as its instance does, in every role: in simulations, traffic
/// flows, exhaustive searches and custom exercises. So a reference whose fields are all made static
/// must behave as before.
@Tag("integration")
class StaticFieldsInEveryRoleTest {

  private static final UUID AUTHOR = new UUID(3, 0);
  private static final Pattern FIELD =
      Pattern.compile("(?m)^  private (?!static|record|enum|class)(?=[^(){};=]+(;|=[^;]*;))");

  /// One role for each way in which engines call a strategy. `-DallRoles=true` tries every
  /// exercise.
  private static final Set<String> ROLES =
      Set.of("acceptor", "ring", "loading", "breaker", "admission");

  static Stream<Named<Exercise>> exercises() {
    return ShippedContent.catalogue().exercises().stream()
        .filter(it ->
            Boolean.getBoolean("allRoles")
                || ROLES.contains(it.spec().role())
                || it.id().equals("logical-clocks/broadcast"))
        .map(it -> Named.of(it.id(), it));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("exercises")
  void referenceWithStaticFieldsPasses(Exercise exercise) {
    String source =
        FIELD
            .matcher(exercise.reference().text())
            .replaceAll("  private static ")
            .replaceFirst(
                "(?m)^\\w.*class " + exercise.spec().className() + "[^{]*\\{",
                "$0 static int instances; { assert instances++ == 0; }");
    Submission submission =
        new Submission(
            exercise.spec(), List.of(new SourceFile("Static.java", source)), Submission.Mode.RUN);

    Verdict verdict =
        Judges.shared().gradeUntilFailure(submission, CounterexampleFolder.SECRET, AUTHOR);

    assertThat(source).contains("static int instances");
    assertThat(verdict.verdict())
        .as("%s %s %s", exercise.id(), verdict.says(), verdict.compile())
        .isEqualTo(Verdict.Kind.PASSED);
    assertThat(verdict.families()).allMatch(it -> it.search() == null || it.search().isWhole());
  }

  @AfterAll
  static void stopRunners() {
    Judges.shared().releaseRunners(AUTHOR);
  }
}
