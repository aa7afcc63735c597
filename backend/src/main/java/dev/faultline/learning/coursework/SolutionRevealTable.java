package dev.faultline.learning.coursework;

import dev.faultline.infrastructure.visitor.UserDataExportZip;
import dev.faultline.infrastructure.visitor.UserRecords;
import java.time.Clock;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table that records which worked solutions a visitor has revealed.
@Repository
public final class SolutionRevealTable implements UserRecords {

  /// The stage that is recorded for a puzzle or a case, which has none.
  public static final int NO_STAGE = 0;

  /// An SQL condition about a row `t` of solved puzzles or of designs: its visitor had revealed the
  /// solution, or that of its original, before.
  public static final String WAS_REVEALED =
      """
      exists (select 1 from solution_reveal v where v.visitor = t.visitor and v.forfeits
        and (v.exercise = t.exercise or v.exercise in (select original from course_item where item = t.exercise))
        and v.created_at <= t.created_at)\
      """;

  private final JdbcClient jdbc;
  private final Clock clock;

  public SolutionRevealTable(JdbcClient jdbc, Clock clock) {
    this.jdbc = jdbc;
    this.clock = clock;
  }

  /// The first time that a visitor revealed one solution.
  ///
  /// @param stage from 1, or [#NO_STAGE]
  /// @param forfeits whether later work earns no points for it. An older version promised that a
  ///   reveal would cost nothing.
  public record Entry(String exercise, int stage, OffsetDateTime createdAt, boolean forfeits) {}

  /// Records the reveal, unless an earlier one is recorded.
  public void add(UUID visitor, String exercise, int stage) {
    add(visitor, new Entry(exercise, stage, OffsetDateTime.now(clock), /* forfeits= */ true));
  }

  /// The reveals of `visitor`, by exercise and stage.
  public List<Entry> of(UUID visitor) {
    return jdbc.sql(
            """
            select exercise, stage, created_at, forfeits from solution_reveal
            where visitor = :visitor order by exercise, stage
            """)
        .param("visitor", visitor)
        .query(Entry.class)
        .list();
  }

  @Override
  public List<String> tables() {
    return List.of("solution_reveal");
  }

  @Override
  public void export(UUID visitor, UserDataExportZip export) {
    List<List<?>> rows = new ArrayList<>();
    rows.add(List.of("exercise", "stage", "revealed"));
    of(visitor)
        .forEach(it -> rows.add(List.of(it.exercise(), it.stage(), it.createdAt().toInstant())));
    export.addTable("revealed-solutions.csv", rows);
  }

  @Override
  public void move(UUID from, UUID to) {
    of(from).forEach(entry -> add(to, entry));
    delete(from);
  }

  @Override
  public void delete(UUID visitor) {
    jdbc.sql("delete from solution_reveal where visitor = :visitor")
        .param("visitor", visitor)
        .update();
  }

  private void add(UUID visitor, Entry entry) {
    jdbc.sql(
            """
            insert into solution_reveal (visitor, exercise, stage, created_at, forfeits)
            values (:visitor, :exercise, :stage, :createdAt, :forfeits)
            on conflict do nothing
            """)
        .param("visitor", visitor)
        .param("exercise", entry.exercise())
        .param("stage", entry.stage())
        .param("createdAt", entry.createdAt())
        .param("forfeits", entry.forfeits())
        .update();
  }
}
