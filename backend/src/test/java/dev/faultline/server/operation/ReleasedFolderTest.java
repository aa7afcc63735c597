package dev.faultline.server.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.infrastructure.storage.ReleasedFolder;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.TestServer;
import dev.faultline.sim.replay.ShareLinkToken;
import dev.faultline.teaching.course.AssignmentTable;
import dev.faultline.teaching.course.CourseMember;
import dev.faultline.teaching.course.CourseMemberTable;
import dev.faultline.teaching.course.grade.AssignmentGrade;
import dev.faultline.teaching.course.grade.GradeService;
import dev.faultline.teaching.course.grade.LearnerGrades;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.web.reactive.server.EntityExchangeResult;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Data stored by a released version is still served at its old URLs.
@Tag("integration")
@Tag("every-slice")
class ReleasedFolderTest {

  private static final JsonNode RESPONSES = ReleasedFolder.responses();

  private static TestServer server;

  @BeforeAll
  static void start(@TempDir Path data) {
    ReleasedFolder.unpack(data);
    server = TestServer.start(data, ScriptedGrader.immediate());
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void verdictsAreUnchanged() {
    for (JsonNode entry : RESPONSES.path("submissions")) {
      JsonNode expected = entry.path("answer");
      String id = expected.path("id").stringValue();

      assertSuperset(json(entry, "/api/submissions/" + id), expected, id);
      assertThat(get(entry, "/en/submissions/" + id)).contains("data-kind");
    }
  }

  @Test
  void runsStayPublic() throws ShareLinkToken.BadLinkException {
    int runs = 0;
    for (JsonNode entry : RESPONSES.path("submissions")) {
      JsonNode counterexample = entry.path("answer").path("verdict").path("counterexample");
      if (counterexample.isObject()
          && ShareLinkToken.decode(counterexample.path("replay").stringValue())
              instanceof ShareLinkToken.Stored(String hash)) {
        String page = "/en/runs/" + hash;
        assertThat(server.browser().get(page).getStatus().value()).as(page).isEqualTo(200);
        JsonNode file =
            JsonMapper.shared()
                .readTree(server.browser().get(page + "/run.json").getResponseBody());
        assertThat(file.path("brokenAt")).isEqualTo(counterexample.path("brokenAt"));
        runs++;
      }
    }
    assertThat(runs).isEqualTo(3);
  }

  @Test
  void draftsAreUnchanged() throws NoSuchAlgorithmException {
    for (JsonNode entry : RESPONSES.path("drafts")) {
      String address = "/drafts/" + entry.path("exercise").stringValue();

      assertThat(sha256(json(entry, address).path("source").stringValue()))
          .as(address)
          .isEqualTo(entry.path("sha256").stringValue());
    }
  }

  /// The database has made-up accounts. Ines created the course, and made Tom an instructor.
  @Test
  void courseKeepsItsGradesAndRulesAndGetsAnOwner(@TempDir Path data) {
    ReleasedFolder.unpack("68cfcaf2", data);
    UUID course = UUID.fromString("cae1c3c7-bc1f-4878-81b8-b264e798ec27");
    try (TestServer upgraded = TestServer.start(data, ScriptedGrader.immediate())) {
      assertThat(upgraded.context().getBean(GradeService.class).gradebook(course))
          .map(row ->
              row.member().name()
                  + row.assignments().stream()
                      .map(it -> AssignmentGrade.format(it.percent()))
                      .toList())
          .contains(
              "Ada Quill[100, 100, 100]",
              "Ben Müller[68, 64.8, 45.6]",
              "Cleo Okoro[90, 45, 0]",
              "Dev Sly[100, 55, 80]",
              "Eli Gone[80, 0, 0]");
      assertThat(upgraded.context().getBean(GradeService.class).gradebook(course))
          .flatMap(LearnerGrades::assignments)
          .as("existing work keeps the former rules")
          .allMatch(it -> it.formerRulesUntil().isAfter(Instant.EPOCH));
      assertThat(upgraded.context().getBean(AssignmentTable.class).of(course))
          .hasSize(3)
          .allMatch(it -> !it.isAssessed() && it.latePolicy().zone().getRules().isFixedOffset());
      assertThat(upgraded.context().getBean(CourseMemberTable.class).of(course))
          .filteredOn(CourseMember::isOwner)
          .map(CourseMember::email)
          .containsExactly("ines@example.org");
    }
  }

  /// `actual` must contain `expected`, and may have more fields.
  private static void assertSuperset(JsonNode actual, JsonNode expected, String where) {
    if (expected.isObject()) {
      expected
          .properties()
          .forEach(field ->
              assertSuperset(
                  actual.path(field.getKey()), field.getValue(), where + "." + field.getKey()));
    } else if (expected.isArray()) {
      assertThat(actual.size()).as(where).isEqualTo(expected.size());
      for (int i = 0; i < expected.size(); i++) {
        assertSuperset(actual.get(i), expected.get(i), where + "[" + i + "]");
      }
    } else {
      assertThat(actual).as(where).isEqualTo(expected);
    }
  }

  private static JsonNode json(JsonNode entry, String path) {
    return JsonMapper.shared().readTree(get(entry, path));
  }

  /// Requests `path` as the entry's visitor.
  private static String get(JsonNode entry, String path) {
    EntityExchangeResult<String> response =
        server.browser().with("visitor", entry.path("visitor").stringValue()).get(path);
    assertThat(response.getStatus().value()).as(path).isEqualTo(200);
    return String.valueOf(response.getResponseBody());
  }

  private static String sha256(String text) throws NoSuchAlgorithmException {
    return HexFormat.of()
        .formatHex(
            MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
  }
}
