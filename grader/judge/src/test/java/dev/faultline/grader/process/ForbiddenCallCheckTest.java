package dev.faultline.grader.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.runner.ProcessReadyMessage;
import dev.faultline.runner.jail.JailLayer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ForbiddenCallCheckTest {

  private static final Optional<Path> CACHE = Optional.of(ProcessFixtures.CACHE_FOLDER);
  private static final JailLayer ACTIVE = new JailLayer(JailLayer.Kind.SECCOMP, true, "");
  private static final JailLayer FAILED = new JailLayer(JailLayer.Kind.SECCOMP, false, "allowed");

  private final CompletableFuture<List<JailLayer>> selfTest = new CompletableFuture<>();

  @Test
  @Tag("slow")
  @EnabledOnOs(
      value = OS.LINUX,
      architectures = {"amd64", "aarch64"})
  void systemJailStopsEveryCall() {
    ProcessJail jail = ProcessJail.system();

    List<JailLayer> failures = ForbiddenCallCheck.failures(jail, CACHE);

    ProcessFixtures.requireJail(jail.status().missing().isEmpty(), jail.status().missing());
    assertThat(failures).isEmpty();
  }

  /// `no-new-privileges` may be inherited from a container.
  @Test
  @Tag("slow")
  @EnabledOnOs(
      value = OS.LINUX,
      architectures = {"amd64", "aarch64"})
  void everyCallIsReportedWithoutAJail() {
    assertThat(ForbiddenCallCheck.failures(ProcessJail.NONE, CACHE).toString())
        .containsSubsequence(
            "outer landlock (openat returned",
            "rlimits (dup3 returned",
            "seccomp (socket returned",
            "seccomp (clone returned",
            "seccomp (kill returned",
            "landlock (openat returned",
            "seccomp (openat returned",
            "seccomp (socket did not kill the process; exit code 0)");
  }

  @Test
  void statusIsUnknownUntilTheSelfTestEnds() throws InterruptedException {
    ProcessJail jail = jailWith(ACTIVE);
    assertThat(jail.status(Duration.ZERO).isKnown()).isFalse();

    selfTest.complete(List.of());

    assertThat(jail.status().isComplete()).isTrue();
  }

  @Test
  void layerThatFailsTheSelfTestIsMissing() {
    selfTest.complete(List.of(FAILED));

    assertThat(jailWith(ACTIVE).status())
        .isEqualTo(new JailStatus(true, List.of(), List.of("self-test: seccomp (allowed)")));
  }

  @Test
  void layerThatWasNotAppliedIsNotReportedAgain() {
    selfTest.complete(List.of(FAILED));

    assertThat(jailWith(new JailLayer(JailLayer.Kind.SECCOMP, false, "refused")).status().missing())
        .containsExactly("compiler: seccomp (refused)", "runner: seccomp (refused)");
  }

  private ProcessJail jailWith(JailLayer layer) {
    ProcessJail jail = new LinuxProcessJail(selfTest);
    jail.onReady("compiler", new ProcessReadyMessage(List.of(layer)));
    jail.onReady("runner", new ProcessReadyMessage(List.of(layer)));
    return jail;
  }
}
