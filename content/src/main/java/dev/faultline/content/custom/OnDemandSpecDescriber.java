package dev.faultline.content.custom;

import dev.faultline.custom.SpecDescription;
import dev.faultline.grader.CustomSources;
import dev.faultline.grader.InvalidSpecException;
import dev.faultline.grader.Judge;
import dev.faultline.grader.JudgeOptions;
import dev.faultline.grader.process.ChildProcessException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Starts a grader of its own when the first spec has to be described.
public final class OnDemandSpecDescriber implements SpecDescriber, AutoCloseable {
  /// Longer than a learner's limit, because the compiler has not warmed up.
  public static final Duration COMPILE_LIMIT = Duration.ofSeconds(20);

  private @Nullable Judge judge;

  @Override
  public synchronized SpecDescription describe(CustomSources sources)
      throws InvalidSpecException, ChildProcessException, InterruptedException {
    if (judge == null) {
      judge = Judge.start(JudgeOptions.oneAtATime().withCompileLimit(COMPILE_LIMIT));
    }
    return judge.describe(sources);
  }

  @Override
  public synchronized void close() {
    if (judge != null) {
      judge.close();
      judge = null;
    }
  }
}
