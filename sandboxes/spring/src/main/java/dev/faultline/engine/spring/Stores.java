package dev.faultline.engine.spring;

import dev.faultline.engine.spring.database.SqlServer;
import dev.faultline.engine.spring.redis.RedisStore;
import dev.faultline.sim.Strategy;
import java.sql.SQLException;
import java.time.InstantSource;

/// Creates the stores of a service. They are in memory, unless a test puts real servers under the
/// same scheduler.
public interface Stores {

  /// A server without tables.
  SqlServer sql() throws SQLException;

  /// A Redis without keys, whose keys expire by `clock`.
  RedisStore redis(InstantSource clock);

  /// Makes `service`, a strategy of the engine, run on these stores from now on.
  default void attach(Strategy service) {
    ((Service) service).use(this);
  }
}
