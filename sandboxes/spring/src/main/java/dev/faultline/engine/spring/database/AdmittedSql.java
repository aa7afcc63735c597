package dev.faultline.engine.spring.database;

import dev.faultline.engine.spring.run.Task;
import dev.faultline.sim.RunOutcome;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// A statement of a request that may run.
///
/// @param isUpsert whether it inserts the rows that it lists, or else updates them
record AdmittedSql(boolean changesRows, boolean isUpsert) {

  private static final int MAX_KNOWN = 1_000;
  private static final Map<String, AdmittedSql> KNOWN = new LinkedHashMap<>();

  /// Stops the run of `task` unless `sql` may run.
  static AdmittedSql of(Task task, String sql) {
    if (sql.length() > SqlRules.MAX_LENGTH) {
      throw task.run().stop(RunOutcome.StopReason.THREW, "stopped.long", SqlRules.MAX_LENGTH);
    }
    if (KNOWN.size() > MAX_KNOWN) {
      KNOWN.clear();
    }
    return KNOWN.computeIfAbsent(sql, _ -> admit(task, sql));
  }

  private static AdmittedSql admit(Task task, String sql) {
    Optional<MySqlOnlySyntax.Refusal> refusal =
        MySqlOnlySyntax.find(sql)
            .or(() ->
                SqlRules.refusal(sql)
                    .map(it -> new MySqlOnlySyntax.Refusal("stopped.sql.refused", it)));
    if (refusal.isPresent()) {
      throw task.run()
          .stop(RunOutcome.StopReason.THREW, refusal.get().key(), refusal.get().words());
    }
    SqlTokens tokens = new SqlTokens(sql);
    return new AdmittedSql(
        SqlRules.changesRows(sql),
        tokens.contains("ON", "DUPLICATE") && !tokens.contains("SELECT"));
  }
}
