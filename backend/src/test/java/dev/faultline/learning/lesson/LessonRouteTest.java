package dev.faultline.learning.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.LessonListing;
import dev.faultline.content.model.Language;
import dev.faultline.content.model.Lesson;
import dev.faultline.learning.progress.LessonRoute;
import dev.faultline.tidy.Shipped;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class LessonRouteTest {
  private final CourseCatalogue catalogue = Shipped.catalogue();
  private final List<LessonLink> links =
      catalogue.lessons().stream()
          .map(it -> new LessonLink(it.id(), "", "", "", false, 0, it.id(), ""))
          .toList();

  @ParameterizedTest
  @EnumSource(
      names = {"INTERVIEW", "WORK"},
      mode = EnumSource.Mode.EXCLUDE)
  void everyLessonOfARouteFollowsItsPrerequisites(LessonRoute route) {
    List<String> earlier = new ArrayList<>();
    for (Lesson lesson : route.lessonsIn(new LessonListing(catalogue))) {
      assertThat(lesson.prerequisiteIds()).isSubsetOf(earlier);
      earlier.add(lesson.id());
    }
    assertThat(earlier).isNotEmpty();
  }

  @Test
  void workRouteHasEverySpringExerciseAndNoLessonBeforeItsPrerequisite() {
    List<Lesson> lessons = LessonRoute.WORK.lessonsIn(new LessonListing(catalogue));

    List<String> later = new ArrayList<>(lessons.stream().map(Lesson::id).toList());
    assertThat(catalogue.exercises())
        .filteredOn(it -> it.spec().acceptsSchema())
        .allSatisfy(it -> assertThat(later).contains(it.lessonId()));
    for (Lesson lesson : lessons) {
      assertThat(lesson.prerequisiteIds()).noneMatch(later::contains);
      later.remove(lesson.id());
    }
  }

  /// The route's page lists the prerequisites that it leaves out.
  @Test
  void interviewRouteHasNoLessonBeforeItsPrerequisiteAndNoneWithoutOpenQuestions() {
    List<Lesson> lessons = LessonRoute.INTERVIEW.lessonsIn(new LessonListing(catalogue));

    List<String> later = new ArrayList<>(lessons.stream().map(Lesson::id).toList());
    for (Lesson lesson : lessons) {
      assertThat(lesson.prerequisiteIds()).noneMatch(later::contains);
      assertThat(lesson.text(Language.EN).explainQuestions()).as(lesson.id()).isNotEmpty();
      later.remove(lesson.id());
    }
    assertThat(lessons).isNotEmpty();
  }

  @Test
  void everyMilestoneListsItsPreparationOutsideTheProject() {
    List<ProjectMilestone> milestones = ProjectMilestone.within(links, catalogue);

    assertThat(milestones).hasSize(8).noneMatch(it -> it.preparation().isEmpty());
    assertThat(milestones.get(1).preparation())
        .extracting(LessonLink::id)
        .containsExactly("multi-paxos-raft", "raft-commits-and-reads");
  }

  @Test
  void incompleteProjectIsNotOffered() {
    List<LessonLink> one = links.stream().filter(it -> it.id().equals("snapshots")).toList();

    assertThat(ProjectMilestone.within(one, catalogue)).isEmpty();
  }
}
