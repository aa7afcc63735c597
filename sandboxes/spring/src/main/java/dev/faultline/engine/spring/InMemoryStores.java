package dev.faultline.engine.spring;

import dev.faultline.engine.spring.database.InMemoryH2;
import dev.faultline.engine.spring.database.SqlServer;
import dev.faultline.engine.spring.redis.InMemoryRedis;
import dev.faultline.engine.spring.redis.RedisStore;
import java.sql.SQLException;
import java.time.InstantSource;

/// The stores on which services are graded.
public final class InMemoryStores implements Stores {

  @Override
  public SqlServer sql() throws SQLException {
    return new InMemoryH2();
  }

  @Override
  public RedisStore redis(InstantSource clock) {
    return new InMemoryRedis(clock);
  }
}
