package dev.faultline.teaching.course.marking;

import dev.faultline.teaching.course.MemberItem;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the versions of written answers and PDFs, which never change. An empty document stands
/// for work that was submitted outside the site.
@Repository
final class AnswerTable {

  private static final int PART_BYTES = 128 << 10;

  private final JdbcClient jdbc;

  AnswerTable(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /// Stores a document. A PDF is split into rows of [#PART_BYTES].
  ///
  /// @param body the Markdown of a written answer, or the name of a PDF
  /// @param file empty for a written answer
  /// @param draftKey empty unless the page saved it while the learner typed
  void insert(MarkedItem task, UUID id, String body, byte[] file, String draftKey) {
    jdbc.sql(
            "insert into answer_document (id, item, body, draft_key) values (?, ?, ?, ?) on conflict do nothing")
        .params(id, task.id(), body, draftKey)
        .update();
    for (int start = 0; start < file.length; start += PART_BYTES) {
      jdbc.sql("insert into answer_file (document, part, content) values (?, ?, ?)")
          .params(
              id,
              start / PART_BYTES,
              Arrays.copyOfRange(file, start, Math.min(file.length, start + PART_BYTES)))
          .update();
    }
  }

  /// Removes the version `id` from the attempts of the members `holders`, unless it has a mark. The
  /// document itself is deleted once no attempt refers to it.
  void discard(MarkedItem task, UUID id, List<UUID> holders) {
    Map<String, ?> values =
        Map.ofEntries(
            Map.entry("id", id),
            Map.entry("answer", id.toString()),
            Map.entry("assignment", task.assignment().id()),
            Map.entry("holders", holders));
    jdbc.sql(
            """
            delete from recorded_attempt where member in (:holders) and assignment = :assignment and answer = :answer
              and not exists (select 1 from manual_mark where document = :id)
            """)
        .params(values)
        .update();
    jdbc.sql(
            "delete from answer_document where id = :id and not exists (select 1 from recorded_attempt where assignment = :assignment and answer = :answer)")
        .params(values)
        .update();
  }

  /// Whether the document `id` is among the attempts of this member.
  boolean belongsTo(MemberItem cell, UUID id) {
    return jdbc.sql(
            "select count(*) > 0 from recorded_attempt where member = ? and assignment = ? and answer = ?")
        .params(cell.member(), cell.assignment(), id.toString())
        .query(Boolean.class)
        .single();
  }

  boolean isDraftOf(UUID id, String draftKey) {
    return jdbc.sql(
            "select count(*) > 0 from answer_document where id = ? and draft_key = ? and draft_key <> ''")
        .params(id, draftKey)
        .query(Boolean.class)
        .single();
  }

  /// The Markdown, or the name of the file. It is empty for work outside the site, whether or not
  /// that has been stored.
  String body(UUID id) {
    return jdbc.sql("select body from answer_document where id = ?")
        .param(id)
        .query(String.class)
        .optional()
        .orElse("");
  }

  /// Reads each part of a PDF only when it is needed.
  Stream<byte[]> parts(UUID id) {
    return IntStream.iterate(0, part -> part + 1)
        .mapToObj(part ->
            jdbc.sql("select content from answer_file where document = ? and part = ?")
                .params(id, part)
                .query(byte[].class)
                .optional())
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow);
  }

  byte[] file(UUID id) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    parts(id).forEach(file::writeBytes);
    return file.toByteArray();
  }
}
