package dev.faultline.storage;

import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;

/// Reports when H2 has closed the database underneath a connection pool. The pool keeps its
/// connections: they go with it.
///
/// @param then what is told, on the thread that met it
record DatabaseClosedListener(Runnable then) implements SQLExceptionOverride {

  @java.lang.Override
  public SQLExceptionOverride.Override adjudicate(SQLException thrown) {
    if (DatabaseUnavailableException.closes(thrown)) {
      then.run();
    }
    return SQLExceptionOverride.Override.DO_NOT_EVICT;
  }
}
