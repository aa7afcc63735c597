package dev.faultline.infrastructure.storage;

import static dev.faultline.infrastructure.storage.UnmarkedLessonCopiesTest.COPY;
import static dev.faultline.infrastructure.storage.UnmarkedLessonCopiesTest.NAMESAKE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.hash.Sha256;
import java.nio.charset.Charset;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/// A course's copy of a lesson from before release 1.0.0 still replaces its original.
class MarkLessonCopiesTest {
  private static final UUID COURSE = new UUID(0, 1);
  private static final String OUTLINE = "parts: [{id: mine, lessons: [{ id: my-dns, zh: 域名 }]}]";
  private static final byte[] UNMARKED = OUTLINE.getBytes(UTF_8);
  private static final byte[] MARKED =
      OUTLINE.replace("my-dns,", "my-dns, replaces: dns,").getBytes(UTF_8);

  TestDatabase database() {
    return TestDatabase.H2;
  }

  @Test
  void marksTheCopyInTheDraftThePublishedContentAndEveryVersion() {
    DataSource source = database().migratedTo("55");
    JdbcClient jdbc = JdbcClient.create(source);
    byte[] notUtf8 = OUTLINE.getBytes(Charset.forName("GBK"));
    String edited = COPY + "Not yet published.\n";
    storeCourse(jdbc, tree(UNMARKED, edited), tree(UNMARKED, COPY));
    storeVersions(jdbc, tree(UNMARKED, NAMESAKE), tree(notUtf8, COPY), tree(UNMARKED, COPY));
    Stream.of(COPY, NAMESAKE, edited).forEach(it -> storeFile(jdbc, it.getBytes(UTF_8)));
    storeFile(jdbc, UNMARKED);
    storeFile(jdbc, notUtf8);

    TestDatabase.migrate(source);

    String draft = tree(MARKED, edited);
    String published = tree(MARKED, COPY);
    assertThat(texts(jdbc, "draft_tree from course_content")).containsExactly(draft);
    assertThat(texts(jdbc, "draft_hash from course_content")).containsExactly(Sha256.hex(draft));
    assertThat(texts(jdbc, "published_tree from course_content")).containsExactly(published);
    assertThat(texts(jdbc, "published_hash from course_content"))
        .containsExactly(Sha256.hex(published));
    assertThat(texts(jdbc, "tree from course_version order by number"))
        .containsExactly(tree(UNMARKED, NAMESAKE), tree(notUtf8, COPY), published);
    assertThat(texts(jdbc, "report from course_check")).containsExactly(report(draft));
    assertThat(
            jdbc.sql("select content from course_file where hash = ? and is_kept")
                .param(Sha256.hex(MARKED))
                .query((row, _) -> row.getBytes("content"))
                .single())
        .isEqualTo(MARKED);
  }

  private static String tree(byte[] outline, String lesson) {
    return line(lesson.getBytes(UTF_8), "lessons/mine/01-my-dns/lesson.zh.md")
        + line(outline, "outline.yaml");
  }

  private static String line(byte[] content, String path) {
    return Sha256.hex(content) + " " + content.length + " " + path + "\n";
  }

  private static String report(String draft) {
    return "{\"treeHash\":\"" + Sha256.hex(draft) + "\"}";
  }

  private static List<String> texts(JdbcClient jdbc, String selection) {
    return jdbc.sql("select " + selection).query((row, _) -> row.getString(1)).list();
  }

  private static void storeCourse(JdbcClient jdbc, String draft, String published) {
    jdbc.sql(
            "insert into course (id, title, time_zone, join_code, created_at) values (?, 'T', 'UTC', 'c', now())")
        .param(COURSE)
        .update();
    jdbc.sql("insert into course_content values (?, 'namespace', ?, ?, ?, ?)")
        .params(COURSE, draft, Sha256.hex(draft), published, Sha256.hex(published))
        .update();
    jdbc.sql("insert into course_check values (?, ?, ?, now())")
        .params(COURSE, COURSE, report(draft))
        .update();
  }

  private static void storeVersions(JdbcClient jdbc, String... trees) {
    for (int i = 0; i < trees.length; i++) {
      jdbc.sql("insert into course_version values (?, ?, true, ?, null, now())")
          .params(COURSE, i + 1, trees[i])
          .update();
    }
  }

  private static void storeFile(JdbcClient jdbc, byte[] content) {
    jdbc.sql("insert into course_file values (?, ?, true, ?)")
        .params(COURSE, Sha256.hex(content), content)
        .update();
  }
}
