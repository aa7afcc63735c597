package dev.faultline.content.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ShippedContent;
import dev.faultline.content.casestudy.CaseGrader;
import dev.faultline.content.casestudy.CaseVerdict;
import dev.faultline.content.model.CaseDesign;
import dev.faultline.content.model.CaseStudy;
import dev.faultline.testing.SelectedLessons;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A quick check of the built-in cases. [CaseValidationSuite] has the full one.
@Tag("integration")
class ShippedCaseTest {

  static Stream<Named<CaseStudy>> cases() {
    return ShippedContent.catalogue().caseStudies().stream()
        .filter(it -> SelectedLessons.include(it.id()))
        .map(it -> Named.of(it.id(), it));
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("cases")
  void bothDesignsPassAndStartingDesignFails(CaseStudy study) {
    CaseStudy.Rules rules = study.rules();

    CaseVerdict reference = CaseGrader.submit(rules, study.proof().reference());

    assertThat(reference.isPassed()).as("%s", reference).isTrue();
    assertThat(study.proof().alternative())
        .hasValueSatisfying(it -> assertThat(CaseGrader.submit(rules, it).isPassed()).isTrue());
    assertThat(CaseGrader.run(rules, CaseDesign.starting(rules.choices())).isPassed()).isFalse();
  }
}
