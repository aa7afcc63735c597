package dev.faultline.account;

import dev.faultline.content.model.Language;
import dev.faultline.infrastructure.web.content.ContentSnapshotHolder;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Tells somebody who signs in what a guest has done in their browser, so that they can say whether
/// it is theirs.
@Repository
final class GuestWorkReader {
  private final JdbcClient jdbc;
  private final ContentSnapshotHolder content;

  /// @param lessons the titles of the lessons with work, the latest first
  /// @param at of the latest work; null if there is none in any lesson
  record GuestWork(List<String> lessons, @Nullable Instant at) {}

  /// @param item the id of an exercise, a case or a quiz, which starts with its lesson's
  private record WorkedItem(String item, Instant doneAt) {
    String lesson() {
      return item.split("/", 2)[0];
    }
  }

  GuestWorkReader(JdbcClient jdbc, ContentSnapshotHolder content) {
    this.jdbc = jdbc;
    this.content = content;
  }

  GuestWork of(UUID guest, Language language) {
    List<WorkedItem> items =
        jdbc.sql(
                """
                select exercise as item, updated_at as done_at from draft where visitor = :guest
                union all select exercise, max(created_at) from submission where visitor = :guest group by exercise
                union all select exercise, created_at from solution where visitor = :guest
                union all select exercise, created_at from solution_reveal where visitor = :guest
                union all select exercise, created_at from case_attempt where visitor = :guest
                union all select quiz, created_at from solved_quiz where visitor = :guest
                order by 2 desc
                """)
            .param("guest", guest)
            .query(WorkedItem.class)
            .list();
    List<String> lessons =
        items.stream()
            .map(WorkedItem::lesson)
            .distinct()
            .flatMap(id -> content.current().catalogue().lesson(id).stream())
            .map(it -> it.text(language).title())
            .toList();
    return new GuestWork(lessons, items.isEmpty() ? null : items.getFirst().doneAt());
  }
}
