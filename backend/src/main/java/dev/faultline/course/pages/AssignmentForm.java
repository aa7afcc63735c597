package dev.faultline.course.pages;

import dev.faultline.course.Assignment;
import dev.faultline.course.AssignmentItem;
import dev.faultline.course.Course;
import dev.faultline.course.ManualItem;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.MultiValueMap;

/// An assignment as a form or the API sends it, before validation. It is a mutable form object,
/// whose fields have the names of the form's controls and of the API's properties. A field that was
/// not sent is null.
final class AssignmentForm {

  public @Nullable String title;

  /// Such as `2027-03-01T08:00`, in the course's time zone; now if it is empty.
  public @Nullable String opens;

  public @Nullable String due;
  public @Nullable String lateDays;
  public @Nullable String latePercent;
  public @Nullable Boolean usesFreeLateDays;
  public @Nullable String weight;

  /// Its name; if it is absent, the assignment stays in its category.
  public @Nullable String category;

  public @Nullable Boolean withholds;
  public @Nullable Boolean assessed;
  public @Nullable String maxAttempts;
  public @Nullable String limitMinutes;
  public @Nullable Boolean keepsSolutionsClosed;
  public @Nullable Boolean acceptsPublicItems;
  public @Nullable Boolean closesPractice;
  public @Nullable String teamSize;
  public @Nullable Boolean learnersFormTeams;
  public @Nullable String roomCode;
  public @Nullable List<AssignmentItemForm> items;

  /// @param kind `exercise`, `puzzle`, `quiz`, `check`, `written`, `pdf`, `review` or `offline`
  /// @param title like the next two, only for an item that is marked by hand
  record AssignmentItemForm(
      @Nullable String kind,
      @Nullable String id,
      @Nullable String points,
      @Nullable String title,
      @Nullable String prompt,
      @Nullable String exercise) {

    /// An item of a lesson, by its `KIND:ID`.
    static AssignmentItemForm of(String key, @Nullable String points) {
      return new AssignmentItemForm(
          key.split(":", 2)[0], key.substring(key.indexOf(':') + 1), points, null, null, null);
    }

    static AssignmentItemForm of(AssignmentItem item) {
      return new AssignmentItemForm(
          item.kind().name(),
          item.id(),
          item.shownPoints().toString(),
          item.manual().map(ManualItem::title).orElse(null),
          item.manual().map(ManualItem::prompt).orElse(null),
          item.manual().map(ManualItem::exercise).orElse(null));
    }
  }

  /// The proposals for a new assignment.
  static AssignmentForm blank(Course course) {
    AssignmentForm form = new AssignmentForm();
    form.lateDays = "0";
    form.latePercent = "10";
    form.usesFreeLateDays = course.freeLateDays() > 0;
    form.weight = "1";
    return form;
  }

  /// Reads an HTML form. Each ticked box `item` is `KIND:ID`, and its points are in a field of that
  /// name.
  static AssignmentForm of(MultiValueMap<String, String> fields) {
    AssignmentForm form = new AssignmentForm();
    form.title = fields.getFirst("title");
    form.opens = fields.getFirst("opens");
    form.due = fields.getFirst("due");
    form.lateDays = fields.getFirst("lateDays");
    form.latePercent = fields.getFirst("latePercent");
    form.weight = fields.getFirst("weight");
    form.category = fields.getFirst("category");
    form.maxAttempts = fields.getFirst("maxAttempts");
    form.limitMinutes = fields.getFirst("limitMinutes");
    form.teamSize = fields.getFirst("teamSize");
    form.roomCode = fields.getFirst("roomCode");
    form.assessed = "true".equals(fields.getFirst("assessed"));
    form.usesFreeLateDays = fields.containsKey("usesFreeLateDays");
    form.withholds = fields.containsKey("withholds");
    form.keepsSolutionsClosed = fields.containsKey("keepsSolutionsClosed");
    form.acceptsPublicItems = fields.containsKey("acceptsPublicItems");
    form.closesPractice = fields.containsKey("closesPractice");
    form.learnersFormTeams = fields.containsKey("learnersFormTeams");
    Stream<AssignmentItemForm> ticked =
        fields.getOrDefault("item", List.of()).stream()
            .map(key -> AssignmentItemForm.of(key, fields.getFirst(key)));
    form.items = Stream.concat(ticked, ManualItemFields.read(fields).stream()).toList();
    return form;
  }

  static AssignmentForm of(Assignment it, ZoneId zone) {
    AssignmentForm form = new AssignmentForm();
    form.title = it.title();
    form.opens = CourseFields.local(it.opensAt(), zone);
    form.due = CourseFields.local(it.dueAt(), zone);
    form.lateDays = String.valueOf(it.latePolicy().days());
    form.latePercent = String.valueOf(it.latePolicy().percentPerDay());
    form.usesFreeLateDays = it.latePolicy().usesFreeDays();
    form.weight = String.valueOf(it.weight());
    form.withholds = it.withholds();
    form.assessed = it.isAssessed();
    form.maxAttempts = limit(it.limits().attempts());
    form.limitMinutes = limit(it.limits().minutes());
    form.keepsSolutionsClosed = it.limits().keepsSolutionsClosed();
    form.acceptsPublicItems = it.hasPublicItems();
    form.closesPractice = it.limits().closesPractice();
    form.teamSize = it.hasTeams() ? limit(it.limits().teamSize()) : "";
    form.learnersFormTeams = it.limits().learnersFormTeams();
    form.roomCode = it.limits().roomCode();
    form.items = it.items().stream().map(AssignmentItemForm::of).toList();
    return form;
  }

  private static String limit(int value) {
    return value == 0 ? "" : String.valueOf(value);
  }

  List<AssignmentItemForm> chosen() {
    return items == null ? List.of() : items;
  }
}
