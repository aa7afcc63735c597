package dev.faultline.learning.panel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.ContentFolders;
import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.model.Lesson;
import dev.faultline.content.validation.FigureValidator;
import dev.faultline.content.validation.FigureValidator.NoRunException;
import dev.faultline.grader.Judge;
import dev.faultline.grader.JudgeOptions;
import dev.faultline.testing.SelectedLessons;
import dev.faultline.tidy.Shipped;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the figures of the built-in lessons, as `check` does.
@Tag("integration")
class ShippedFiguresTest {

  @Test
  void everyFigureMatchesItsScript() throws NoRunException {
    CourseCatalogue catalogue = Shipped.catalogue();
    List<Lesson> selected =
        catalogue.lessons().stream().filter(it -> SelectedLessons.include(it.id() + "/")).toList();

    try (Judge judge = Judge.start(JudgeOptions.defaults().withCompilers(1))) {
      FigureValidator validator =
          new FigureValidator(
              catalogue,
              ContentFolders.only(Shipped.CONTENT),
              new AuthorStrategyRunner(judge::open));

      assertThat(FigureValidator.count(catalogue.lessons())).isPositive();
      assertThat(validator.check(selected)).isEmpty();
    }
  }
}
