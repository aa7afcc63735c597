package dev.faultline.grader.process;

import dev.faultline.engine.spring.SpringSubmission;
import dev.faultline.runner.RunnerMain;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// How one kind of runner is started.
public record RunnerProgram(List<String> options, ChildProcessClassPath classPath) {

  /// A service's tasks are virtual threads. They take turns, so one carrier is the fastest, and
  /// their stacks must be as deep as the meter allows.
  private static final List<String> SPRING_OPTIONS =
      List.of(
          "-Dfaultline.engine=" + SpringSubmission.ENGINE,
          "-Djdk.virtualThreadScheduler.parallelism=1",
          "-Djdk.virtualThreadScheduler.maxPoolSize=1",
          "-Djdk.trackAllThreads=false",
          // Spring's caches hold a submission's classes softly, and must let go before a reuse.
          "-XX:SoftRefLRUPolicyMSPerMB=0",
          "-Xss64m",
          "-Xmn32m",
          "-XX:CompileThresholdScaling=0.3");

  public RunnerProgram {
    options = List.copyOf(options);
  }

  /// The runner of the built-in engines and of custom exercises, which has no library.
  public static RunnerProgram plain(Path meteredJdk) {
    return new RunnerProgram(RunnerJvmOptions.ALL, ChildProcessClassPath.ofRunner(meteredJdk));
  }

  /// The runner of `engine`.
  public static RunnerProgram of(String engine, Path meteredJdk) {
    if (isPlain(engine)) {
      return plain(meteredJdk);
    }
    return new RunnerProgram(
        Stream.concat(RunnerJvmOptions.ALL.stream(), SPRING_OPTIONS.stream()).toList(),
        ChildProcessClassPath.ofRunner(meteredJdk).with(SpringSubmission.classPath()));
  }

  /// Whether `engine` runs in the [#plain] runner.
  public static boolean isPlain(String engine) {
    return !SpringSubmission.isEngine(engine);
  }

  JvmCommand command(ProcessEnvironment environment) {
    return new JvmCommand("runner", environment, options, classPath, RunnerMain.class);
  }
}
