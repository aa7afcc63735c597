package dev.faultline.teaching.course.marking;

import dev.faultline.infrastructure.visitor.Requester;
import dev.faultline.infrastructure.web.Page;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.SectionFilter;
import dev.faultline.teaching.course.change.StaffChange;
import dev.faultline.teaching.course.pages.CourseFields;
import dev.faultline.teaching.course.thread.CourseThread;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// The pages on which staff mark work by hand, and release the marks to learners.
///
/// Opening a piece of work *claims* it for the marker, so that the *Next* button sends colleagues
/// to other work. See [MarkingQueue]. Learners see a mark only once it is *released*, and to *hold*
/// it undoes that. A mark saved as *unfinished* keeps the marker's entries, but does not count.
@RestController
final class MarkingPages {

  private static final String MEMBER = MarkedItem.ROUTE + "/members/{member}";
  private static final int MAX_REGRADE_DAYS = 365;

  private final MarkingAccess access;
  private final MarkingQueue queue;
  private final WorkViewFactory views;
  private final MarkService marks;
  private final RegradeRequests regrades;

  MarkingPages(
      MarkingAccess access,
      MarkingQueue queue,
      WorkViewFactory views,
      MarkService marks,
      RegradeRequests regrades) {
    this.access = access;
    this.queue = queue;
    this.views = views;
    this.marks = marks;
    this.regrades = regrades;
  }

  /// @param requests the learner's regrade requests
  /// @param openedBy the name of another marker who has the same work open
  record MarkerView(
      SectionFilter sectionFilter,
      List<CourseThread> requests,
      @Nullable String team,
      @Nullable String openedBy) {}

  /// The mark that the marker has saved before coming to this page.
  record SavedView(CourseMember saved, @Nullable Mark savedMark) {}

  @GetMapping(MarkedItem.ROUTE + "/next")
  Page next(
      @PathVariable UUID course,
      @PathVariable UUID item,
      @RequestParam Optional<UUID> after,
      Requester requester) {
    return Page.redirect(
        dropClaimAndFindNext(access.staff(course, item, requester), after, requester));
  }

  /// @param version the version of the work to show, if not the one that counts
  /// @param saved the learner whose mark the marker has just saved, which the page confirms
  record MarkQuery(@Nullable UUID version, @Nullable UUID saved) {}

  @GetMapping(MEMBER)
  Page show(
      @PathVariable UUID course,
      @PathVariable UUID item,
      @PathVariable UUID member,
      @ModelAttribute MarkQuery query,
      Requester requester) {
    MarkedItem task = access.staff(course, item, requester);
    LearnerWork target = access.work(task, member);
    Optional<LearnerWork> previous =
        Optional.ofNullable(query.saved()).map(it -> access.work(task, it));
    Page page = page(target, Optional.ofNullable(query.version()), Optional.empty(), requester);
    previous.ifPresent(it ->
        page.with(
            new SavedView(
                it.learner(), it.counted().flatMap(work -> marks.find(task, work)).orElse(null))));
    return page;
  }

  @PostMapping(MEMBER)
  Page save(
      @PathVariable UUID course,
      @PathVariable UUID item,
      @PathVariable UUID member,
      Requester requester,
      StaffChange change) {
    MarkedItem task = access.staff(course, item, requester);
    LearnerWork target = access.work(task, member);
    MultiValueMap<String, String> fields = requester.form();
    MarkForm form = MarkForm.of(fields);
    String markPath = task.path() + "/members/" + member + access.filter(task, requester).query();
    Supplier<Page> formAsTyped =
        () -> page(target, Optional.empty(), Optional.of(form), requester).at(markPath);
    boolean isRemoval = fields.containsKey("remove");
    // An ordinary save needs no confirmation. A removal can take a released mark away from the
    // learner, and so can saving it as unfinished, so these two are previewed.
    return change
        .skippingPreviewIf(!isRemoval && !fields.containsKey("unfinished"))
        .apply(
            () -> {
              if (isRemoval) {
                marks.remove(target, form);
                return Page.redirect(markPath);
              }
              views.checkComments(target, form);
              marks.save(target, form);
              return afterSaving(target, markPath, fields.containsKey("next"), requester);
            },
            formAsTyped);
  }

  /// Redirects to the saved page or, if `showsNext`, to the next unmarked work. If a regrade
  /// request about this work awaits a reply, its thread comes next instead.
  ///
  /// @param markPath the address of the page that was saved
  private Page afterSaving(
      LearnerWork target, String markPath, boolean showsNext, Requester requester) {
    Optional<CourseThread> request =
        regrades.of(target).stream().filter(it -> it.waitingSince().isPresent()).findFirst();
    if (request.isPresent() && showsNext) {
      return Page.redirect(
          "courses/" + target.learner().course() + "/threads/" + request.get().id());
    }
    String path =
        showsNext ? dropClaimAndFindNext(target.task(), target.markable(), requester) : markPath;
    return Page.redirect(
        path + (path.contains("?") ? "&" : "?") + "saved=" + target.learner().id());
  }

  /// Sets the period for regrade requests. If the field `action` is `release` or `hold`, it also
  /// releases or holds the marks of the chosen section.
  @PostMapping(MarkedItem.ROUTE + "/release")
  Page release(
      @PathVariable UUID course, @PathVariable UUID item, Requester requester, StaffChange change) {
    MarkedItem task = access.instructor(course, item, requester);
    SectionFilter filter = access.filter(task, requester);
    MultiValueMap<String, String> fields = requester.form();
    return change.apply(
        () -> {
          marks.setRegradeDays(
              task,
              CourseFields.number(
                  "regradeDays",
                  fields.getFirst("regradeDays"),
                  marks.regradeDays(task),
                  MAX_REGRADE_DAYS));
          String action = CourseFields.at(fields, "action", 0);
          if (action.equals("release") || action.equals("hold")) {
            marks.setReleased(task, queue.rows(task, filter::includes), action.equals("release"));
          }
          return Page.redirect(task.path() + filter.query());
        },
        () -> queue.page(task, requester));
  }

  /// Drops the marker's claim, and returns the address of the next unmarked work after the work
  /// `after`. If there is none, it returns the address of the item's list.
  private String dropClaimAndFindNext(MarkedItem task, Optional<UUID> after, Requester requester) {
    SectionFilter filter = access.filter(task, requester);
    queue.dropClaim(task);
    return task.path()
        + queue.next(task, filter, after).map(it -> "/members/" + it).orElse("")
        + filter.query();
  }

  /// Shows the work to its marker, who thereby claims it.
  private Page page(
      LearnerWork target, Optional<UUID> version, Optional<MarkForm> typed, Requester requester) {
    MarkedItem task = target.task();
    Page page = views.page("marking/mark", target, version, typed);
    Optional<String> openedBy = target.markable().flatMap(it -> queue.claim(task, it));
    return page.with(
        new MarkerView(
            access.filter(task, requester),
            regrades.of(target),
            access.teamName(target).orElse(null),
            openedBy.orElse(null)));
  }
}
