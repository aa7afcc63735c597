package dev.faultline.server;

import dev.faultline.account.SecretTokens;
import dev.faultline.course.Assignment;
import dev.faultline.course.AssignmentItem;
import dev.faultline.course.AssignmentTable;
import dev.faultline.course.Course;
import dev.faultline.course.CourseMember;
import dev.faultline.course.CourseMemberTable;
import dev.faultline.course.CourseTable;
import dev.faultline.course.LatePolicy;
import dev.faultline.coursework.ItemKind;
import dev.faultline.visitor.AccountRole;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// A course with an instructor, a learner and one open assignment, `paxos/acceptor`.
public record TestCourse(
    Course course,
    TestAccounts.TestUser instructor,
    TestAccounts.TestUser learner,
    CourseMember member,
    Assignment assignment) {

  /// Creates a new course with new accounts. Its assignment is due in a week.
  public static TestCourse create(TestServer server) {
    return create(server, "paxos/acceptor");
  }

  static TestCourse create(TestServer server, String exercise) {
    Course course =
        new Course(
            UUID.randomUUID(),
            "Distributed Systems",
            ZoneId.of("Asia/Shanghai"),
            SecretTokens.create());
    server.context().getBean(CourseTable.class).insert(course);
    TestAccounts.TestUser instructor = TestAccounts.signedIn(server, "Ida", AccountRole.INSTRUCTOR);
    TestAccounts.TestUser learner = TestAccounts.signedIn(server, "Lea", AccountRole.LEARNER);
    CourseMemberTable members = server.context().getBean(CourseMemberTable.class);
    members.insert(
        CourseMember.of(course.id(), instructor.account(), CourseMember.CourseRole.OWNER));
    CourseMember member =
        CourseMember.of(course.id(), learner.account(), CourseMember.CourseRole.LEARNER);
    members.insert(member);
    Instant now = server.context().getBean(Clock.class).instant().truncatedTo(ChronoUnit.MINUTES);
    Assignment assignment =
        new Assignment(
            UUID.randomUUID(),
            course.id(),
            "Week 1",
            now.minus(Duration.ofDays(7)),
            now.plus(Duration.ofDays(7)),
            new LatePolicy(2, 10, ZoneOffset.UTC),
            1,
            /* withholds= */ false,
            List.of(new AssignmentItem(ItemKind.EXERCISE, exercise, 100)),
            Optional.empty());
    server.context().getBean(AssignmentTable.class).save(assignment);
    return new TestCourse(course, instructor, learner, member, assignment);
  }
}
