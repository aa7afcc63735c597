package dev.faultline.server.project;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.runtime.node.CompiledClasses;
import dev.faultline.tidy.Prerequisites;
import dev.faultline.tidy.Tree;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the checks of `redis_py_checks.py` on the project's commands.
@Tag("integration")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RedisPyTest {
  @Test
  void redisPyWorksWithAndWithoutTransactions(@TempDir Path folder) throws Exception {
    String python = hasRedisPy("python3") ? "python3" : "/usr/bin/python3";
    Prerequisites.require(hasRedisPy(python), "no redis-py; Debian's package is python3-redis");
    CompiledClasses classes = InMemoryDatabase.compile(folder);

    try (InMemoryDatabase plain = new InMemoryDatabase(classes, false);
        InMemoryDatabase transactional = new InMemoryDatabase(classes, true)) {
      Process checks =
          new ProcessBuilder(
                  python,
                  Tree.root().resolve("backend/src/test/resources/redis_py_checks.py").toString(),
                  plain.host(),
                  Integer.toString(plain.port()),
                  Integer.toString(transactional.port()))
              .redirectErrorStream(true)
              .start();
      String output = new String(checks.getInputStream().readAllBytes(), UTF_8);

      assertThat(checks.waitFor()).as(output).isZero();
    }
  }

  private static boolean hasRedisPy(String python) throws Exception {
    return new ProcessBuilder("env", python, "-c", "from redis import Redis").start().waitFor()
        == 0;
  }
}
