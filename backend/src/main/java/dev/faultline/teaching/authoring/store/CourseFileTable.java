package dev.faultline.teaching.authoring.store;

import dev.faultline.content.parsing.source.DecodedText;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The contents of each course's files, by hash.
@Repository
public final class CourseFileTable {

  private final JdbcClient jdbc;

  CourseFileTable(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /// Empty if there is no such file, or it has just been replaced in the draft.
  public Optional<byte[]> read(UUID course, String hash) {
    return jdbc.sql("select content from course_file where course = ? and hash = ?")
        .params(course, hash)
        .query(byte[].class)
        .optional();
  }

  /// The same as UTF-8, or else the empty string.
  public String text(UUID course, String hash) {
    return DecodedText.of(read(course, hash).orElse(new byte[0])).text();
  }

  void insert(UUID course, String hash, byte[] content) {
    jdbc.sql(
            "insert into course_file (course, hash, is_kept, content) values (?, ?, false, ?) on conflict do nothing")
        .param(course)
        .param(hash)
        .param(content)
        .update();
  }

  void copy(UUID from, UUID to, Set<String> hashes) {
    hashes.forEach(hash -> insert(to, hash, read(from, hash).orElseThrow()));
  }

  /// Sets whether a saved version uses these files, which protects them from [#purge].
  void setKept(UUID course, Set<String> hashes, boolean isKept) {
    for (String hash : hashes) {
      jdbc.sql("update course_file set is_kept = ? where course = ? and hash = ? and is_kept <> ?")
          .params(isKept, course, hash, isKept)
          .update();
    }
  }

  /// Deletes the files that neither a version nor `draft` has.
  void purge(UUID course, ContentTree draft) {
    Set<String> used = draft.hashes();
    for (String hash :
        jdbc.sql("select hash from course_file where course = ? and not is_kept")
            .param(course)
            .query(String.class)
            .list()) {
      if (!used.contains(hash)) {
        jdbc.sql("delete from course_file where course = ? and hash = ?")
            .params(course, hash)
            .update();
      }
    }
  }
}
