package dev.faultline.lti;

import dev.faultline.course.grade.GradeService;
import dev.faultline.course.grade.ItemAttempt;
import dev.faultline.course.grade.LearnerGrades;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.springframework.stereotype.Service;

/// Sends the grades that differ from what a platform has. Comparing covers every cause of a change:
/// verdicts, overrides, extensions, regrading and edited assignments.
@Service
public final class LtiScoreSender {
  private final LtiScoreTable scores;
  private final LtiContextTable contexts;
  private final LtiPlatformTable platforms;
  private final GradeService grades;
  private final LtiServiceClient client;

  LtiScoreSender(
      LtiScoreTable scores,
      LtiContextTable contexts,
      LtiPlatformTable platforms,
      GradeService grades,
      LtiServiceClient client) {
    this.scores = scores;
    this.contexts = contexts;
    this.platforms = platforms;
    this.grades = grades;
    this.client = client;
  }

  /// Sends the changed grades of `course`, and those whose retry is due.
  ///
  /// @param isStopping ends the work after the current request
  public synchronized void send(UUID course, InstantSource time, BooleanSupplier isStopping) {
    List<LearnerGrades> gradebook = grades.gradebook(course);
    Map<UUID, LtiContextTable.LtiMember> links = new HashMap<>();
    contexts.members(course).forEach(it -> links.put(it.member(), it));
    Map<UUID, PlatformConnection> connections = new HashMap<>();
    platforms.all().forEach(it -> connections.put(it.id(), new PlatformConnection(it)));
    for (LtiScoreTable.LtiLineItem item : scores.lineItems(course)) {
      PlatformConnection connection = connections.get(item.platform());
      Map<UUID, LtiScore> sent = scores.scores(item.id());
      for (LearnerGrades learner : gradebook) {
        if (connection == null || isStopping.getAsBoolean()) {
          return;
        }
        UUID member = learner.member().id();
        LtiContextTable.LtiMember link = links.get(member);
        // An account that claimed a roster entry through the join link may not be that platform
        // user.
        if (link != null && (link.hasLaunched() || learner.member().isUnclaimed())) {
          due(learner, item.assignment(), Optional.ofNullable(sent.get(member)), time.instant())
              .ifPresent(score -> {
                // Stored first: if the response is lost, the next timestamp must still be later.
                scores.save(item.id(), member, score);
                scores.save(
                    item.id(),
                    member,
                    connection.send(
                        item.url(),
                        link.subject(),
                        score,
                        submittedAt(learner, item.assignment(), score)));
              });
        }
      }
    }
  }

  private static Optional<LtiScore> due(
      LearnerGrades learner, UUID assignment, Optional<LtiScore> last, Instant now) {
    return learner.assignments().stream()
        .filter(it -> it.assignment().id().equals(assignment))
        .findFirst()
        .flatMap(it -> LtiScore.next(last, LtiGrade.of(it, last, now), now));
  }

  /// When the last work that counts was received. Without it, a platform may take a grade that is
  /// sent after the deadline for late work.
  private static Instant submittedAt(LearnerGrades learner, UUID assignment, LtiScore score) {
    return learner.assignments().stream()
        .filter(it -> it.assignment().id().equals(assignment))
        .flatMap(it -> it.items().stream())
        .flatMap(it -> it.counted().stream())
        .map(ItemAttempt::receivedAt)
        .max(Comparator.naturalOrder())
        .filter(score.sentAt()::isAfter)
        .orElse(score.sentAt());
  }

  /// Holds one access token, and stops calling a platform that is down.
  private final class PlatformConnection {
    private final LtiPlatform platform;
    private String token = "";
    private String outage = "";

    PlatformConnection(LtiPlatform platform) {
      this.platform = platform;
    }

    LtiScore send(String lineItem, String subject, LtiScore score, Instant submittedAt) {
      if (!outage.isEmpty()) {
        return score.failed(outage);
      }
      try {
        if (token.isEmpty()) {
          token = client.token(platform, LtiServiceClient.SCORE_SCOPE);
        }
        client.sendScore(
            platform,
            token,
            lineItem,
            new LtiServiceClient.LtiScoreMessage(subject, score, submittedAt));
        return score.confirmed();
      } catch (LtiServiceException e) {
        if (e.isOutage() || token.isEmpty()) {
          outage = e.problem();
          return score.failed(outage);
        }
        return score.refused(e.status(), e.problem());
      }
    }
  }
}
