package dev.faultline.teaching.authoring.check;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.model.Language;
import dev.faultline.teaching.authoring.check.ContentCheck.CheckState;
import dev.faultline.teaching.authoring.check.ContentCheck.CheckStep;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.beans.factory.BeanFactory;

/// Spares a test that is not about checking a course the validation of its cases.
public final class PassedCaseSteps {

  private PassedCaseSteps() {}

  /// Stores a stopped check in which the draft's cases have passed. The next check in English skips
  /// them, and runs its other steps.
  public static void store(BeanFactory beans, UUID course) {
    DraftSnapshotReader.DraftSnapshot draft = beans.getBean(DraftSnapshotReader.class).read(course);
    CourseCatalogue catalogue = draft.content().catalogue();
    List<String> titles =
        catalogue.caseStudies().stream().map(it -> it.title().in(Language.EN)).toList();
    List<CheckStep> steps =
        beans.getBean(ValidationPlanner.class).plan(draft, Language.EN).stream()
            .map(ValidationPlanner.Validation::step)
            .filter(it -> titles.contains(it.title()))
            .map(it -> it.with(CheckState.PASSED, List.of(), List.of(), /* reached= */ null))
            .toList();
    ContentCheck check =
        new ContentCheck(
            UUID.randomUUID(),
            draft.hash(),
            CheckState.STOPPED,
            steps,
            /* scores= */ Map.of(),
            /* affected= */ 0,
            CheckedVersions.of(catalogue));
    beans.getBean(ContentCheckTable.class).begin(course, check);
  }
}
