package dev.faultline.course.roster;

import dev.faultline.course.CourseAccess;
import dev.faultline.course.CourseMember;
import dev.faultline.course.CourseMemberTable;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/// Builds the model of the Members page.
@Component
final class MembersViewFactory {

  static final String TEMPLATE = "course/members";

  private final CourseMemberTable members;
  private final RosterMatchService matches;

  MembersViewFactory(CourseMemberTable members, RosterMatchService matches) {
    this.members = members;
    this.matches = matches;
  }

  Map<String, Object> model(CourseAccess.Membership teacher) {
    List<CourseMember> all = members.of(teacher.course().id());
    return teacher.model(
        Map.of("members", all, "matching", matches.overview(teacher.course().id(), all)));
  }
}
