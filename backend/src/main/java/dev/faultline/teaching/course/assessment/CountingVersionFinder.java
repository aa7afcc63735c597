package dev.faultline.teaching.course.assessment;

import dev.faultline.content.LessonListing;
import dev.faultline.content.model.Language;
import dev.faultline.learning.access.LessonListings;
import dev.faultline.learning.coursework.AssignmentRules;
import dev.faultline.learning.coursework.ItemKey;
import dev.faultline.learning.coursework.ItemRules;
import dev.faultline.teaching.course.AssignmentItem;
import dev.faultline.teaching.course.AssignmentTable;
import dev.faultline.teaching.course.Course;
import dev.faultline.teaching.course.CourseTable;
import dev.faultline.teaching.course.ItemCatalogue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Finds the version of an item, such as an exercise, in which a learner's work counts for their
/// course. Pages use it to warn a learner who has opened the wrong one.
///
/// A course can replace a lesson of the site with an adapted copy. An item then exists twice, as
/// the site's *original* and as the *adapted* version, and work in one does not count for the
/// other, apart from practice in an unchanged copy.
@Component
final class CountingVersionFinder {

  private final CourseTable courses;
  private final AssignmentTable assignments;
  private final ItemCatalogue catalogue;
  private final AssignmentRules rules;
  private final LessonListings listings;

  /// The version of an item that counts for a course.
  ///
  /// @param title of the assignment that it counts for, or else of the course
  record CountingVersion(String title, String id, String url, boolean isAssigned) {}

  CountingVersionFinder(
      CourseTable courses,
      AssignmentTable assignments,
      ItemCatalogue catalogue,
      AssignmentRules rules,
      LessonListings listings) {
    this.courses = courses;
    this.assignments = assignments;
    this.catalogue = catalogue;
    this.rules = rules;
    this.listings = listings;
  }

  /// Returns the versions that the learner should open instead of `item`, at most one for each of
  /// their courses. It is empty if `item` is the right version in all of them.
  List<CountingVersion> of(UUID account, ItemKey item, Language language) {
    List<CountingVersion> found = new ArrayList<>();
    LessonListing all = listings.of(account);
    for (Course course : courses.of(account)) {
      LessonListing listing = catalogue.listing(course.id());
      // For an original, the other version is the adapted one. For an adapted item, it is the
      // original, but only if the course assigns that. Another of the learner's courses may have
      // adapted it.
      Optional<ItemKey> adapted = catalogue.inVersion(item, listing);
      ItemKey other =
          adapted
              .or(() -> catalogue.inOriginal(item, all).filter(it -> isAssigned(course, it)))
              .orElse(null);
      if (other == null || stillCounts(account, course, item)) {
        continue;
      }
      // `otherRules.unfinished()` lists the assignments with `other` that still accept work.
      ItemRules otherRules = rules.of(account, other);
      // The `AssignmentItem` exists only to look up the URL, so its number does not matter.
      String url = catalogue.label(new AssignmentItem(other.kind(), other.id(), 1), language).url();
      if (!otherRules.unfinished().isEmpty()) {
        found.add(
            new CountingVersion(
                otherRules.unfinished().getFirst().title(),
                other.id(),
                url,
                /* isAssigned= */ true));
      } else if (adapted.isPresent()
          && !isAssigned(course, item)
          && !isOver(otherRules)
          && !otherRules.isLocked()) {
        // No open assignment has either version, so the learner is sent to the course's own.
        found.add(new CountingVersion(course.title(), other.id(), url, /* isAssigned= */ false));
      }
    }
    return found;
  }

  /// Whether the course assigns `item`, and those assignments have not all ended.
  private boolean stillCounts(UUID account, Course course, ItemKey item) {
    return isAssigned(course, item) && !isOver(rules.of(account, item));
  }

  /// Whether assignments with the item have opened, and none of them accepts work any more.
  private static boolean isOver(ItemRules item) {
    return !item.notices().isEmpty() && item.unfinished().isEmpty();
  }

  private boolean isAssigned(Course course, ItemKey item) {
    return assignments.of(course.id()).stream()
        .flatMap(it -> it.items().stream())
        .flatMap(AssignmentItem::versions)
        .anyMatch(item::equals);
  }
}
