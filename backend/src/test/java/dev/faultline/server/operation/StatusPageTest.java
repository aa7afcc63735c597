package dev.faultline.server.operation;

import static dev.faultline.server.fixture.Html.elements;
import static dev.faultline.server.fixture.Html.mainText;
import static dev.faultline.server.fixture.Html.noText;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.faultline.infrastructure.cluster.NodeOptions;
import dev.faultline.infrastructure.visitor.AccountRole;
import dev.faultline.infrastructure.web.ProductVersion;
import dev.faultline.infrastructure.web.ServerOptions;
import dev.faultline.server.fixture.Browser;
import dev.faultline.server.fixture.ScriptedGrader;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestAccounts;
import dev.faultline.server.fixture.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The administrator's status page. `StorageUsageTest` covers the age of backups.
@Tag("integration")
class StatusPageTest {

  @Test
  void onePageShowsVersionDiskBackupAndQueue() {
    TestServer server = SharedServers.scripted();

    String page =
        TestAccounts.signedIn(server, "Ada", AccountRole.ADMINISTRATOR).browser().body("/en/admin");

    assertThat(page)
        .has(mainText(ProductVersion.describe(), "Last backup", "First verdicts"))
        .has(mainText("None waiting or running"))
        .has(elements("b:contains(Database size) + span:matches(^\\d+\\.\\d MB)"))
        .has(
            elements(
                "b:contains(Free disk space) + span:matches(^(\\d+\\.\\d [MG]B|Unknown: check the Postgre))"));
  }

  @Test
  void pageShowsTheTimeOfTheLastBackup() throws IOException {
    TestServer server = SharedServers.scripted();
    Path folder = server.context().getBean(ServerOptions.class).data().resolve("copies");
    // Its name makes it newer than any backup that the server makes.
    Path backup = Files.createDirectories(folder).resolve("faultline-2999-03-01T08-00-00Z.zip");
    Browser admin = TestAccounts.signedIn(server, "Ada", AccountRole.ADMINISTRATOR).browser();
    try {
      Files.setLastModifiedTime(
          Files.createFile(backup), FileTime.from(Instant.parse("2020-03-01T08:00:00Z")));
      assertThat(admin.body("/en/admin")).has(mainText("2020-03-01 08:00 UTC", "over a day old"));

      Files.setLastModifiedTime(backup, FileTime.from(server.clock().instant()));
      assertThat(admin.body("/en/admin")).has(noText("over a day old", "no backup yet"));
    } finally {
      Files.delete(backup);
    }
  }

  @Test
  void pageAsksForActionWhenBackupsStop() {
    TestServer server = SharedServers.scripted();
    assumeFalse(server.context().getBean(NodeOptions.class).isClustered(), "it makes no backups");

    // Any backup that the server makes has the real time, and so is two days old.
    server.clock().advanceMinutes(2 * 24 * 60);

    assertThat(
            TestAccounts.signedIn(server, "Ada", AccountRole.ADMINISTRATOR)
                .browser()
                .body("/en/admin"))
        .containsAnyOf("There is no backup yet", "The last backup is over a day old")
        .has(noText("No action is needed"));
  }

  @Test
  void lessonThatIsLeftOutIsReportedUntilItIsFixed(@TempDir Path data, @TempDir Path content)
      throws IOException {
    Files.writeString(
        content.resolve("outline.yaml"),
        "parts:\n- {id: own, en: Own, lessons: [{id: mine, en: Mine}]}\n");
    Path lesson =
        Files.createDirectories(content.resolve("lessons/own/mine")).resolve("lesson.en.md");
    Files.writeString(lesson, ":::unknown\n");

    try (TestServer server = TestServer.watching(data, content, ScriptedGrader.immediate())) {
      Browser admin = TestAccounts.signedIn(server, "Ada", AccountRole.ADMINISTRATOR).browser();
      assertThat(admin.body("/en/admin"))
          .has(mainText("are left out"))
          .has(noText("No action is needed"));
      assertThat(admin.body("/en/problems"))
          .has(mainText("are left out"))
          .has(noText("last valid version"));

      Files.writeString(lesson, "Text.\n");
      TestServer.await(() -> !admin.body("/en/admin").contains("content folder"));

      Files.writeString(lesson, ":::unknown again\n");
      TestServer.await(() -> admin.body("/en/admin").contains("latest changes are not served"));
      assertThat(admin.body("/en/problems")).has(mainText("last valid version"));
    }
  }
}
