package dev.faultline.lti;

import dev.faultline.account.ExternalIdentityTable;
import dev.faultline.course.CourseAuditLog;
import dev.faultline.course.CourseMember;
import dev.faultline.course.CourseMemberTable;
import dev.faultline.storage.NamedLocks;
import dev.faultline.visitor.Account;
import dev.faultline.web.RequestRefusedException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;

/// Gives a platform's users their accounts and memberships. Its methods are synchronised, so that
/// simultaneous first launches create only one course and one account.
@Service
final class LtiEnrolmentService {

  private static final String LOCK = "lti-enrolment";

  private final LtiContextTable contexts;
  private final CourseMemberTable members;
  private final ExternalIdentityTable identities;
  private final CourseAuditLog audit;
  private final NamedLocks locks;

  record Enrolment(Account account, CourseMember member) {}

  LtiEnrolmentService(
      LtiContextTable contexts,
      CourseMemberTable members,
      ExternalIdentityTable identities,
      CourseAuditLog audit,
      NamedLocks locks) {
    this.contexts = contexts;
    this.members = members;
    this.identities = identities;
    this.audit = audit;
    this.locks = locks;
  }

  /// Makes `user` a member with the role of this launch. An instructor's first launch creates the
  /// course.
  Enrolment enrol(LtiLaunch launch, LtiUser user) {
    return locks.inTransaction(LOCK, () -> enrolLocked(launch, user));
  }

  private Enrolment enrolLocked(LtiLaunch launch, LtiUser user) {
    Optional<UUID> known = contexts.courseOf(launch);
    if (known.isEmpty() && !user.isInstructor()) {
      throw RequestRefusedException.of(HttpStatus.CONFLICT, "lti-no-course");
    }

    UUID course = known.orElseGet(() -> contexts.createCourse(launch));
    launch.rosterUrl().ifPresent(url -> contexts.setRoster(course, launch.platform().id(), url));
    Account account = account(launch.platform(), user);
    CourseMember member =
        members.withAccount(course, account.id()).orElseGet(() -> join(course, account, user));
    contexts.link(
        course,
        new LtiContextTable.LtiMember(member.id(), user.subject(), /* hasLaunched= */ true));
    if (member.role() != user.role()) {
      members.setRole(member.id(), user.role());
      audit.append(
          member,
          Optional.of(member.id()),
          user.isInstructor() ? "lti-instructor" : "lti-learner",
          List.of());
    }
    return new Enrolment(account, members.find(course, member.id()).orElseThrow());
  }

  /// Adds roster entries for the new ones among `learners`, and returns their number. As with a
  /// file, it removes nobody, and an entry shows nobody's work until that person has launched.
  int importRoster(CourseMember teacher, List<LtiUser> learners) {
    return locks.inTransaction(LOCK, () -> importLocked(teacher, learners));
  }

  private int importLocked(CourseMember teacher, List<LtiUser> learners) {
    UUID course = teacher.course();
    List<LtiContextTable.LtiMember> links = contexts.members(course);
    Set<String> subjects =
        links.stream().map(LtiContextTable.LtiMember::subject).collect(Collectors.toSet());
    Set<UUID> linked =
        links.stream()
            .map(LtiContextTable.LtiMember::member)
            .collect(Collectors.toCollection(HashSet::new));
    Map<String, CourseMember> byEmail = new HashMap<>();
    members.of(course).forEach(it -> byEmail.put(it.email(), it));
    int before = byEmail.size();
    List<LtiUser> unknown =
        learners.stream().filter(it -> !subjects.contains(it.subject())).toList();
    if (before + unknown.size() > LtiServiceClient.MAX_MEMBERS) {
      throw RequestRefusedException.of(
          HttpStatus.CONFLICT, "lti-roster-size", LtiServiceClient.MAX_MEMBERS);
    }

    for (LtiUser user : unknown) {
      CourseMember entry = byEmail.get(user.email());
      if (entry == null || linked.contains(entry.id())) {
        entry =
            insertEntry(
                course,
                entry == null && !user.email().isEmpty()
                    ? user.email()
                    : LtiUser.placeholderEmail(),
                user);
        byEmail.put(entry.email(), entry);
      }
      linked.add(entry.id());
      contexts.link(
          course,
          new LtiContextTable.LtiMember(entry.id(), user.subject(), /* hasLaunched= */ false));
    }
    audit.append(
        teacher, Optional.empty(), "lti-roster", List.of(String.valueOf(byEmail.size() - before)));
    return byEmail.size() - before;
  }

  private Account account(LtiPlatform platform, LtiUser user) {
    // The prefix keeps a platform from signing in to the accounts of an OpenID Connect provider.
    ExternalIdentityTable.ExternalIdentity identity =
        new ExternalIdentityTable.ExternalIdentity("lti:" + platform.issuer(), user.subject());
    return identities
        .find(identity)
        // Users may edit their address on a platform, so it must not reserve an account here.
        .or(() -> identities.createAccount(identity, LtiUser.placeholderEmail(), user.name()))
        .orElseThrow();
  }

  /// Claims the roster entry of this platform user, or else one with the launch's address that
  /// belongs to no other platform user, or else a new one.
  private CourseMember join(UUID course, Account account, LtiUser user) {
    Map<UUID, String> subjects = new HashMap<>();
    contexts.members(course).forEach(it -> subjects.put(it.member(), it.subject()));
    List<CourseMember> all = members.of(course);
    Optional<CourseMember> sameEmail =
        all.stream().filter(it -> it.email().equals(user.email())).findFirst();
    CourseMember entry =
        all.stream()
            .filter(it -> it.account().isEmpty() && user.subject().equals(subjects.get(it.id())))
            .findFirst()
            .or(() ->
                sameEmail.filter(it -> it.account().isEmpty() && !subjects.containsKey(it.id())))
            .orElseGet(() ->
                insertEntry(
                    course,
                    sameEmail.isEmpty() && !user.email().isEmpty()
                        ? user.email()
                        : LtiUser.placeholderEmail(),
                    user));
    members.claim(entry.id(), account.id());
    return members.withAccount(course, account.id()).orElseThrow();
  }

  private CourseMember insertEntry(UUID course, String email, LtiUser user) {
    CourseMember entry =
        CourseMember.unclaimed(
            course,
            user.role(),
            email,
            user.name(),
            new CourseMember.RosterIds(user.studentId(), "", "", ""));
    members.insert(entry);
    return entry;
  }
}
