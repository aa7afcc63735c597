package dev.faultline.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.course.AssignmentTable;
import dev.faultline.course.CourseMember;
import dev.faultline.course.CourseMemberTable;
import dev.faultline.course.grade.AssignmentGrade;
import dev.faultline.course.grade.GradeService;
import dev.faultline.sim.replay.ShareLinkToken;
import dev.faultline.storage.ReleasedFolder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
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

/// What people stored with a released version is there, by its old addresses.
@Tag("slow")
class ReleasedFolderTest {

  private static final JsonNode ANSWERS = ReleasedFolder.answers();

  private static TestServer server;

  @BeforeAll
  static void start(@TempDir Path data) {
    ReleasedFolder.unpack(data);
    server = TestServer.start(data, ScriptedGrader.willing());
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void verdictsAreAsTheyWere() {
    for (JsonNode told : ANSWERS.path("submissions")) {
      JsonNode was = told.path("answer");
      String id = was.path("id").stringValue();

      assertGrown(json(told, "/api/submissions/" + id), was, id);
      assertThat(get(told, "/en/submissions/" + id)).contains("data-kind");
    }
  }

  @Test
  void runsOpenForEverybody() throws ShareLinkToken.BadLinkException {
    int runs = 0;
    for (JsonNode told : ANSWERS.path("submissions")) {
      JsonNode shown = told.path("answer").path("verdict").path("counterexample");
      if (shown.isObject()
          && ShareLinkToken.decode(shown.path("replay").stringValue())
              instanceof ShareLinkToken.Stored(String hash)) {
        String page = "/en/runs/" + hash;
        assertThat(server.browser().get(page).getStatus().value()).as(page).isEqualTo(200);
        JsonNode file =
            JsonMapper.shared()
                .readTree(server.browser().get(page + "/run.json").getResponseBody());
        assertThat(file.path("brokenAt")).isEqualTo(shown.path("brokenAt"));
        runs++;
      }
    }
    assertThat(runs).isEqualTo(3);
  }

  @Test
  void draftsAreAsTheyWere() throws NoSuchAlgorithmException {
    for (JsonNode told : ANSWERS.path("drafts")) {
      String address = "/drafts/" + told.path("exercise").stringValue();

      assertThat(sha256(json(told, address).path("source").stringValue()))
          .as(address)
          .isEqualTo(told.path("sha256").stringValue());
    }
  }

  /// The database has made-up accounts. Ines created the course, and made Tom an instructor.
  @Test
  void courseKeepsItsGradesAndRulesAndGetsAnOwner(@TempDir Path data) {
    ReleasedFolder.unpack("68cfcaf2", data);
    UUID course = UUID.fromString("cae1c3c7-bc1f-4878-81b8-b264e798ec27");
    try (TestServer upgraded = TestServer.start(data, ScriptedGrader.willing())) {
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
      assertThat(upgraded.context().getBean(AssignmentTable.class).of(course))
          .hasSize(3)
          .allMatch(it -> !it.isAssessed() && it.latePolicy().zone().getRules().isFixedOffset());
      assertThat(upgraded.context().getBean(CourseMemberTable.class).of(course))
          .filteredOn(CourseMember::isOwner)
          .map(CourseMember::email)
          .containsExactly("ines@example.org");
    }
  }

  /// Whether `now` says all that `was` said; it may say more.
  private static void assertGrown(JsonNode now, JsonNode was, String where) {
    if (was.isObject()) {
      was.properties()
          .forEach(field ->
              assertGrown(
                  now.path(field.getKey()), field.getValue(), where + "." + field.getKey()));
    } else if (was.isArray()) {
      assertThat(now.size()).as(where).isEqualTo(was.size());
      for (int i = 0; i < was.size(); i++) {
        assertGrown(now.get(i), was.get(i), where + "[" + i + "]");
      }
    } else {
      assertThat(now).as(where).isEqualTo(was);
    }
  }

  private static JsonNode json(JsonNode told, String path) {
    return JsonMapper.shared().readTree(get(told, path));
  }

  /// What the visitor of `told` gets.
  private static String get(JsonNode told, String path) {
    EntityExchangeResult<String> answer =
        server.browser().with("visitor", told.path("visitor").stringValue()).get(path);
    assertThat(answer.getStatus().value()).as(path).isEqualTo(200);
    return String.valueOf(answer.getResponseBody());
  }

  private static String sha256(String text) throws NoSuchAlgorithmException {
    return HexFormat.of()
        .formatHex(
            MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
  }
}
