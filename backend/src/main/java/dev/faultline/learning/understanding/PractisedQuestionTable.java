package dev.faultline.learning.understanding;

import dev.faultline.infrastructure.visitor.UserDataExportZip;
import dev.faultline.infrastructure.visitor.UserRecords;
import dev.faultline.runner.question.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The table of the questions that each visitor has seen in practice understanding checks, by
/// [fingerprint][Question#fingerprint]. A graded check avoids those questions.
@Repository
public final class PractisedQuestionTable implements UserRecords {
  private final JdbcClient jdbc;

  PractisedQuestionTable(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /// The fingerprints that `visitor` has seen in any of `exercises`, which must not be empty.
  public List<Long> of(UUID visitor, List<String> exercises) {
    return jdbc.sql(
            "select distinct fingerprint from practised_question where visitor = :visitor and exercise in (:exercises)")
        .param("visitor", visitor)
        .param("exercises", exercises)
        .query(Long.class)
        .list();
  }

  void add(UUID visitor, String exercise, UnderstandingCheck check) {
    for (Question question : check.questions()) {
      jdbc.sql(
              "insert into practised_question (visitor, exercise, fingerprint) values (?, ?, ?) on conflict do nothing")
          .params(visitor, exercise, question.fingerprint())
          .update();
    }
  }

  @Override
  public List<String> tables() {
    return List.of("practised_question");
  }

  @Override
  public void export(UUID visitor, UserDataExportZip export) {
    List<List<?>> rows = new ArrayList<>();
    rows.add(List.of("exercise", "questions"));
    jdbc.sql(
            "select exercise, count(*) as questions from practised_question where visitor = ? group by exercise order by exercise")
        .param(visitor)
        .query(row -> {
          rows.add(List.of(row.getString("exercise"), row.getInt("questions")));
        });
    if (rows.size() > 1) {
      export.addTable("practised-questions.csv", rows);
    }
  }

  @Override
  public void move(UUID from, UUID to) {
    jdbc.sql(
            "insert into practised_question (visitor, exercise, fingerprint) select cast(? as uuid), exercise, fingerprint from practised_question where visitor = ? on conflict do nothing")
        .params(to, from)
        .update();
    delete(from);
  }

  @Override
  public void delete(UUID visitor) {
    jdbc.sql("delete from practised_question where visitor = ?").param(visitor).update();
  }
}
