package dev.faultline.engine.spring;

import dev.faultline.sim.Engines;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;

/// What the grader must know about a Spring service before it runs. Using it loads no library.
public final class SpringSubmission {

  public static final String ENGINE = "spring";

  /// The name of the file in which a learner adds tables and indexes.
  public static final String SCHEMA_FILE = "schema.sql";

  /// The class that the compiler makes of that file. Its static method `text` returns the file.
  /// Java source cannot declare it.
  public static final String SCHEMA_CLASS = "schema sql";

  /// A class of each library that a service is compiled against or runs on.
  private static final List<String> LIBRARIES =
      List.of(
          "dev.faultline.engine.spring.SpringEngine",
          "dev.faultline.sql.StatementAllowList",
          "org.springframework.aop.Advisor",
          "org.springframework.beans.BeanUtils",
          "org.springframework.context.ApplicationContext",
          "org.springframework.core.Ordered",
          "org.springframework.expression.Expression",
          "org.springframework.jdbc.core.JdbcTemplate",
          "org.springframework.transaction.TransactionStatus",
          "org.springframework.data.domain.Sort",
          "org.springframework.data.keyvalue.core.KeyValueTemplate",
          "org.springframework.data.redis.core.RedisTemplate",
          "jakarta.annotation.PostConstruct",
          "org.apache.commons.logging.Log",
          "org.apache.commons.pool2.ObjectPool",
          "org.slf4j.Logger",
          "io.micrometer.common.KeyValue",
          "io.micrometer.observation.Observation",
          "redis.clients.jedis.Jedis",
          "com.google.gson.Gson",
          "com.github.fppt.jedismock.RedisServer");

  private SpringSubmission() {}

  /// Whether `engine` is the name of this engine, or of a custom exercise that it runs.
  public static boolean isEngine(String engine) {
    return Engines.hostOf(engine).orElse(engine).equals(ENGINE);
  }

  /// Whether `strategyType`, a binary name, is the interface of one of the engine's roles.
  public static boolean isRoleType(String strategyType) {
    return strategyType.startsWith("dev.faultline.engine.spring.api.");
  }

  /// The jars, or class folders, of the engine and its libraries.
  public static List<Path> classPath() {
    return LIBRARIES.stream().map(SpringSubmission::locationOf).distinct().toList();
  }

  private static Path locationOf(String className) {
    String file = className.replace('.', '/') + ".class";
    URL url = SpringSubmission.class.getClassLoader().getResource(file);
    if (url == null) {
      throw new IllegalStateException(className + " is not on the class path");
    }
    String text = url.toString();
    String root = text.substring(0, text.length() - file.length());
    return Path.of(URI.create(root.replaceFirst("^jar:(.*)!/$", "$1")));
  }
}
