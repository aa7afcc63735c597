package dev.faultline.teaching.lti;

import dev.faultline.account.SecretTokens;
import dev.faultline.teaching.course.Course;
import dev.faultline.teaching.course.CourseTable;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The tables that map a platform's courses and users to courses and members here.
@Repository
final class LtiContextTable {
  private final JdbcClient jdbc;
  private final CourseTable courses;

  /// @param platform the one that offers the roster
  record LtiContext(String issuer, Optional<UUID> platform, String rosterUrl) {}

  record LtiMember(UUID member, String subject, boolean hasLaunched) {}

  LtiContextTable(JdbcClient jdbc, CourseTable courses) {
    this.jdbc = jdbc;
    this.courses = courses;
  }

  Optional<UUID> courseOf(LtiLaunch launch) {
    return jdbc.sql(
            "select course from lti_context where issuer = ? and deployment = ? and context_id = ?")
        .params(launch.platform().issuer(), launch.deployment(), launch.contextId())
        .query(UUID.class)
        .optional();
  }

  /// Creates the course of a launch's context. LTI has no claim for a time zone.
  UUID createCourse(LtiLaunch launch) {
    UUID id = UUID.randomUUID();
    courses.insert(new Course(id, launch.contextTitle(), ZoneId.of("UTC"), SecretTokens.create()));
    jdbc.sql(
            "insert into lti_context (course, issuer, deployment, context_id, roster_url) values (?, ?, ?, ?, '')")
        .params(id, launch.platform().issuer(), launch.deployment(), launch.contextId())
        .update();
    return id;
  }

  Optional<LtiContext> find(UUID course) {
    return jdbc.sql("select issuer, platform, roster_url from lti_context where course = ?")
        .param(course)
        .query(LtiContext.class)
        .optional();
  }

  void setRoster(UUID course, UUID platform, String url) {
    jdbc.sql("update lti_context set platform = ?, roster_url = ? where course = ?")
        .params(platform, url, course)
        .update();
  }

  LtiGradePolicy policy(UUID course) {
    return jdbc.sql(
            "select is_canvas, sends_zeros as zero_choice from lti_context where course = ?")
        .param(course)
        .query(LtiGradePolicy.class)
        .optional()
        .orElseGet(() -> new LtiGradePolicy(/* isCanvas= */ false, Optional.empty()));
  }

  void markCanvas(UUID course) {
    jdbc.sql("update lti_context set is_canvas = true where course = ? and not is_canvas")
        .param(course)
        .update();
  }

  /// Returns whether that is a change.
  boolean setSendsZeros(UUID course, boolean sendsZeros) {
    return jdbc.sql(
                "update lti_context set sends_zeros = ? where course = ? and sends_zeros is distinct from ?")
            .params(sendsZeros, course, sendsZeros)
            .update()
        == 1;
  }

  /// The administrator or designer who created the course, if no teacher has launched yet.
  Optional<UUID> actingOwner(UUID course) {
    return jdbc.sql(
            "select acting_owner from lti_context where course = ? and acting_owner is not null")
        .param(course)
        .query(UUID.class)
        .optional();
  }

  void setActingOwner(UUID course, Optional<UUID> member) {
    jdbc.sql("update lti_context set acting_owner = ? where course = ?")
        .param(member.orElse(null))
        .param(course)
        .update();
  }

  List<LtiMember> members(UUID course) {
    return jdbc.sql("select * from lti_member where course = ?")
        .param(course)
        .query(LtiMember.class)
        .list();
  }

  /// Replaces whatever the member or the subject was linked to. Call it in a transaction.
  void link(UUID course, LtiMember link) {
    jdbc.sql("delete from lti_member where course = ? and (member = ? or subject = ?)")
        .params(course, link.member(), link.subject())
        .update();
    jdbc.sql("insert into lti_member (member, course, subject, has_launched) values (?, ?, ?, ?)")
        .params(link.member(), course, link.subject(), link.hasLaunched())
        .update();
  }

  /// The members whom the platform's latest roster did not list.
  Set<UUID> unlisted(UUID course) {
    return jdbc.sql("select member from lti_member where course = ? and is_unlisted")
        .param(course)
        .query(UUID.class)
        .set();
  }

  void setUnlisted(UUID member, boolean isUnlisted) {
    jdbc.sql("update lti_member set is_unlisted = ? where member = ?")
        .params(isUnlisted, member)
        .update();
  }

  /// Records that the platform's roster is the course's class list, so that an account from the
  /// join link needs admission.
  void setHasClassList(UUID course) {
    jdbc.sql("update course set has_class_list = true where id = ?").param(course).update();
  }
}
