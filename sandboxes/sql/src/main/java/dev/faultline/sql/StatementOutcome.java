package dev.faultline.sql;

import java.util.List;

/// The outcome of a statement.
public sealed interface StatementOutcome {

  /// Rows.
  ///
  /// @param columns their names
  /// @param rows at most {@link ResultSetReader#MAX_ROWS}, in the database's order; `NULL` is
  ///   written so
  /// @param isCut whether there were more
  record Table(List<String> columns, List<List<String>> rows, boolean isCut)
      implements StatementOutcome {

    public Table {
      columns = List.copyOf(columns);
      rows = rows.stream().map(List::copyOf).toList();
    }
  }

  /// It ended without rows.
  ///
  /// @param rows how many it inserted, changed or deleted
  record Done(long rows) implements StatementOutcome {}

  /// It closed its session: what that had not committed is taken back, and its locks are free.
  record Closed() implements StatementOutcome {

    /// What comes of every later step of that session.
    public static final Refused LATER = new Refused("", Refused.Reason.CLOSED);
  }

  /// The database refused it, or gave it up.
  ///
  /// @param code H2's own, such as 40001 for a deadlock
  /// @param message H2's own, without the statement
  /// @param circle how many sessions waited for each other, which H2 ended by taking back this
  ///   one's transaction; 0 if none did. H2 has the code and the message of a deadlock also for a
  ///   row that another transaction changed since this one began to read
  record Failed(int code, String message, int circle) implements StatementOutcome {}

  /// It waits. What comes of it stands beside a later step, or nowhere.
  ///
  /// @param by the sessions that it waits for
  record Blocked(List<String> by) implements StatementOutcome {

    public Blocked {
      by = List.copyOf(by);
    }
  }

  /// It was not begun, since an earlier statement of its session waits still.
  ///
  /// @param step the index of that statement
  record Busy(int step) implements StatementOutcome {}

  /// It was never shown to the database.
  ///
  /// @param words of the statement, for which it was not
  record Refused(String words, Reason reason) implements StatementOutcome {

    /// Why. The order is part of the format of transcripts: add at the end.
    public enum Reason {
      /// The setup makes tables and fills them, and does nothing else.
      NOT_IN_SETUP,
      /// A step works with rows and transactions.
      NOT_IN_STEP,
      /// In a step, H2 would end the session's transaction for it.
      ONLY_IN_SETUP,
      /// It is about the server.
      SERVER,
      /// It reaches files or other databases.
      FILES,
      /// It has another value each time, and a script must have the same outcome.
      VARIES,
      /// It can take the whole machine in one call, and H2 does not end it.
      ENDLESS,
      /// The same, where LIKE does instead.
      PATTERN,
      /// It makes an outcome hang on a clock.
      CLOCK,
      /// It hides what the statement says.
      HIDES,
      /// Its session was closed by an earlier step.
      CLOSED
    }
  }

  /// It was ended because it took too much.
  ///
  /// @param why of what, and how much is allowed
  record Stopped(String why) implements StatementOutcome {}
}
