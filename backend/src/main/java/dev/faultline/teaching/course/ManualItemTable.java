package dev.faultline.teaching.course;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the [ManualItem]s of assignments. Make changes in a transaction.
@Repository
final class ManualItemTable {

  private final JdbcClient jdbc;

  ManualItemTable(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /// The course's manual items, by the id of their [AssignmentItem].
  Map<String, ManualItem> of(UUID course) {
    return jdbc
        .sql(
            "select i.id, a.course, i.title, i.prompt, i.exercise from assignment a join manual_item i on i.assignment = a.id where a.course = ?")
        .param(course)
        .query(ManualItem.class)
        .list()
        .stream()
        .collect(Collectors.toMap(it -> it.id().toString(), it -> it));
  }

  /// Stores the assignment's manual items. A removed item is deleted only if it has no answers or
  /// marks, since these exist nowhere else.
  void save(Assignment assignment) {
    // This starts as all stored ids. The loop takes out each one that the assignment still has,
    // and updates its row instead of inserting one.
    Set<UUID> removed =
        new HashSet<>(
            jdbc.sql("select id from manual_item where assignment = ?")
                .param(assignment.id())
                .query(UUID.class)
                .list());
    for (ManualItem it : assignment.manualItems()) {
      jdbc.sql(
              removed.remove(it.id())
                  ? "update manual_item set title = ?, prompt = ?, exercise = ? where id = ? and assignment = ?"
                  : "insert into manual_item (title, prompt, exercise, id, assignment) values (?, ?, ?, ?, ?)")
          .params(it.title(), it.prompt(), it.exercise(), it.id(), assignment.id())
          .update();
    }
    for (UUID id : removed) {
      // The lock waits for a mark or an answer that is being added.
      jdbc.sql("select id from manual_item where id = ? for update")
          .param(id)
          .query(UUID.class)
          .single();

      jdbc.sql(
              """
              delete from manual_item where id = :id
                and not exists (select 1 from answer_document where item = :id)
                and not exists (select 1 from manual_mark where item = :id)
              """)
          .param("id", id)
          .update();
    }
  }
}
