package dev.faultline.infrastructure.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.grader.hash.Sha256;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/// V56: writes `replaces:` into a course's outline for each copy of a built-in lesson that was made
/// before release 1.0.0 recorded originals. It does so in the draft, the published content and
/// every version, so restoring a version keeps the mark. It never changes.
final class MarkLessonCopies implements JavaMigration {

  /// A tree has one line `HASH SIZE PATH` for each file.
  private static final Pattern OUTLINE = Pattern.compile("(?m)^(\\w+) \\d+ outline\\.yaml$");

  /// The text of a lesson whose id is `my-` and a name, as that of a first copy is.
  private static final Pattern LESSON_TEXT =
      Pattern.compile(
          "(?m)^(?<hash>\\w+) \\d+ lessons/[^/\\n]+/(\\d+-)?my-(?<name>[a-z0-9-]+)/lesson\\.(en|zh)\\.md$");

  private record Content(String draftTree, String publishedTree) {}

  private record Version(int number, String tree) {}

  @Override
  public MigrationVersion getVersion() {
    return MigrationVersion.fromVersion("56");
  }

  @Override
  public String getDescription() {
    return "mark lesson copies";
  }

  @Override
  public Integer getChecksum() {
    return 1;
  }

  @Override
  public boolean canExecuteInTransaction() {
    return true;
  }

  @Override
  public void migrate(Context context) throws IOException {
    JdbcClient jdbc =
        JdbcClient.create(
            new SingleConnectionDataSource(context.getConnection(), /* suppressClose= */ true));
    UnmarkedLessonCopies copies = new UnmarkedLessonCopies();
    for (UUID course :
        jdbc.sql("select course from course_content")
            .query((row, _) -> row.getObject("course", UUID.class))
            .list()) {
      CourseTrees trees = new CourseTrees(jdbc, course, copies);
      trees.markContent();
      trees.markVersions();
    }
  }

  /// The stored folders of one course.
  private static final class CourseTrees {
    private final JdbcClient jdbc;
    private final UUID course;
    private final UnmarkedLessonCopies copies;

    CourseTrees(JdbcClient jdbc, UUID course, UnmarkedLessonCopies copies) {
      this.jdbc = jdbc;
      this.course = course;
      this.copies = copies;
    }

    void markContent() {
      Content before =
          jdbc.sql("select draft_tree, published_tree from course_content where course = ?")
              .param(course)
              .query(Content.class)
              .single();
      String draft = marked(before.draftTree());
      String published = marked(before.publishedTree());
      jdbc.sql(
              """
              update course_content
              set draft_tree = ?, draft_hash = ?, published_tree = ?, published_hash = ?
              where course = ?
              """)
          .params(draft, Sha256.hex(draft), published, Sha256.hex(published), course)
          .update();
      // A check names its draft by the hash. The draft means what it did, so the check still holds.
      jdbc.sql("update course_check set report = replace(report, ?, ?) where course = ?")
          .params(Sha256.hex(before.draftTree()), Sha256.hex(draft), course)
          .update();
    }

    void markVersions() {
      for (Version version :
          jdbc.sql("select number, tree from course_version where course = ?")
              .param(course)
              .query((row, _) -> new Version(row.getInt("number"), row.getString("tree")))
              .list()) {
        String tree = marked(version.tree());
        if (!tree.equals(version.tree())) {
          jdbc.sql("update course_version set tree = ? where course = ? and number = ?")
              .params(tree, course, version.number())
              .update();
          // The server deletes a file that has left the draft, unless it is kept for a version.
          jdbc.sql("update course_file set is_kept = true where course = ? and hash = ?")
              .params(course, OUTLINE.matcher(tree).results().findFirst().orElseThrow().group(1))
              .update();
        }
      }
    }

    /// Returns `tree` with an outline that marks its copies, and stores that outline.
    private String marked(String tree) {
      Matcher outline = OUTLINE.matcher(tree);
      if (!outline.find()) {
        return tree;
      }
      // The paths are sorted, so a lesson's English text is found before its Chinese one.
      Map<String, String> texts = new LinkedHashMap<>();
      LESSON_TEXT
          .matcher(tree)
          .results()
          .forEach(it -> texts.computeIfAbsent(it.group("name"), _ -> text(it.group("hash"))));
      String before = text(outline.group(1));
      String after = copies.mark(before, texts);
      if (after.equals(before)) {
        return tree;
      }
      byte[] content = after.getBytes(UTF_8);
      String hash = Sha256.hex(content);
      jdbc.sql(
              "insert into course_file (course, hash, is_kept, content) values (?, ?, false, ?) on conflict do nothing")
          .params(course, hash, content)
          .update();
      return outline.replaceFirst(hash + " " + content.length + " outline.yaml");
    }

    /// Empty for a file that is not UTF-8, which rewriting would damage.
    private String text(String hash) {
      return jdbc.sql("select content from course_file where course = ? and hash = ?")
          .params(course, hash)
          .query((row, _) -> new String(row.getBytes("content"), UTF_8))
          .optional()
          .filter(it -> Sha256.hex(it).equals(hash))
          .orElse("");
    }
  }
}
