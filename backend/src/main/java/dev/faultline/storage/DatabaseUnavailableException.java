package dev.faultline.storage;

import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Stream;
import org.h2.api.ErrorCode;
import org.h2.mvstore.MVStoreException;

/// The database is temporarily unavailable, usually because its disk is full. It is nobody's
/// mistake, and goes by without a restart.
public final class DatabaseUnavailableException extends RuntimeException {

  private static final int MAX_CAUSES = 20;

  private static final Set<Integer> CLOSED =
      Set.of(
          ErrorCode.DATABASE_IS_CLOSED,
          ErrorCode.DATABASE_CALLED_AT_SHUTDOWN,
          ErrorCode.OBJECT_CLOSED,
          ErrorCode.IO_EXCEPTION_1,
          ErrorCode.IO_EXCEPTION_2);

  DatabaseUnavailableException(String message) {
    super(message, null, false, false);
  }

  /// Whether `thrown` came of one.
  public static boolean isCauseOf(Throwable thrown) {
    return Stream.iterate(thrown, cause -> cause != null, Throwable::getCause)
        .limit(MAX_CAUSES)
        .anyMatch(cause ->
            cause instanceof DatabaseUnavailableException
                || (cause instanceof SQLException e && closes(e)));
  }

  /// Whether H2 has closed the database with `thrown`, or had before.
  static boolean closes(SQLException thrown) {
    return CLOSED.contains(thrown.getErrorCode()) || thrown.getCause() instanceof MVStoreException;
  }
}
