package dev.faultline.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.server.TestLtiPlatform.PlatformResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;

/// One column of [TestLtiPlatform]'s gradebook, with the rules of both Moodle and Canvas.
final class TestLtiGradebook {
  /// The scores that it accepted.
  final List<JsonNode> scores = new CopyOnWriteArrayList<>();

  /// The percentages that it shows, by user.
  final Map<String, Double> grades = new ConcurrentHashMap<>();

  /// A user's id for each attempt that Canvas would count.
  final List<String> attempts = new CopyOnWriteArrayList<>();

  final Set<String> unenrolled = ConcurrentHashMap.newKeySet();

  PlatformResponse post(JsonNode score) {
    assertThat(score.propertyNames()).contains("userId", "activityProgress", "gradingProgress");
    assertThat(score.path("scoreMaximum").asDouble()).isPositive();
    String user = score.path("userId").asString();
    if (unenrolled.contains(user)) {
      return new PlatformResponse(
          422, Map.of(), "{\"errors\":{\"message\":\"<No> such student\"}}");
    }
    if (scores.stream()
        .anyMatch(it -> it.path("userId").asString().equals(user) && second(it) >= second(score))) {
      return new PlatformResponse(409, Map.of(), "");
    }
    scores.add(score);
    JsonNode canvas = score.path("https://canvas.instructure.com/lti/submission");
    if (canvas.path("new_submission").asBoolean(true)) {
      attempts.add(user);
    }
    if (!score.has("scoreGiven")
        || !score.path("gradingProgress").asString().equals("FullyGraded")) {
      grades.remove(user);
    } else if (!grades.containsKey(user)
        || !canvas.path("prioritize_non_tool_grade").asBoolean(false)) {
      grades.put(
          user, 100 * score.path("scoreGiven").asDouble() / score.path("scoreMaximum").asDouble());
    }
    return PlatformResponse.json(List.of());
  }

  /// Moodle imports a file only if it knows the user of every row.
  static boolean acceptsCsv(String csv, int userColumn, Set<String> users) {
    return csv.lines().skip(1).allMatch(row -> users.contains(row.split(",", -1)[userColumn]));
  }

  private static long second(JsonNode score) {
    return Instant.parse(score.path("timestamp").asString()).getEpochSecond();
  }
}
