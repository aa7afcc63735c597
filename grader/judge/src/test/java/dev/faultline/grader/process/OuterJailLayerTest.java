package dev.faultline.grader.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.runner.jail.InheritedProcessJail;
import dev.faultline.runner.jail.JailLayer;
import dev.faultline.runner.jail.JailPathGrant;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A child is inside the outer jail layer from its start, whichever thread starts it; the
/// supervisor is not.
@EnabledOnOs(
    value = OS.LINUX,
    architectures = {"amd64", "aarch64"},
    disabledReason = "the jail needs Linux on x86-64 or arm64")
@Tag("slow")
class OuterJailLayerTest {

  private static final int ATTEMPTS = 6;

  private static Path secret;

  @TempDir private Path folder;

  @BeforeAll
  static void setUp(@TempDir Path elsewhere) throws Exception {
    Callable<JailLayer> restrict = () -> new InheritedProcessJail().apply(List.of());
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      JailLayer layer = thread.submit(restrict).get();
      ProcessFixtures.requireJail(layer.isActive(), layer);
    }
    secret = Files.writeString(elsewhere.resolve("secret"), "secret");
  }

  @Test
  void deniesAccessWithoutGrants() throws Exception {
    assertThat(attempts(ProcessJail.system(), List.of()))
        .isEqualTo(Collections.nCopies(ATTEMPTS, "could not"));
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void allowsAllAccessWithoutAJail() throws Exception {
    assertThat(attempts(ProcessJail.NONE, List.of()))
        .isEqualTo(Collections.nCopies(ATTEMPTS, "did"));
  }

  @Test
  void allowsGrantedAccess() throws Exception {
    List<JailPathGrant> grants =
        List.of(JailPathGrant.read(secret), new JailPathGrant(folder, JailPathGrant.Access.MAKE));

    assertThat(attempts(ProcessJail.system(), grants))
        .containsExactly("did", "did", "did", "could not", "could not", "could not");
  }

  @Test
  void supervisorStaysUnrestricted() throws Exception {
    ProcessJail jail = ProcessJail.system();
    Callable<List<String>> start = () -> attempts(jail, List.of());
    try (ExecutorService virtual = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<List<String>> each : virtual.invokeAll(Collections.nCopies(2 * cores(), start))) {
        assertThat(each.get()).containsOnly("could not");
      }
      Callable<String> read = () -> Files.readString(secret);
      for (Future<String> each : virtual.invokeAll(Collections.nCopies(8 * cores(), read))) {
        assertThat(each.get()).isNotEmpty();
      }
    }
  }

  private static int cores() {
    return Runtime.getRuntime().availableProcessors();
  }

  private List<String> attempts(ProcessJail jail, List<JailPathGrant> more) throws Exception {
    Path classes = ChildProcessClassPath.of(JailProbeMain.class).entries().getFirst();
    try (ServerSocket open = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      ProcessBuilder builder =
          new ProcessBuilder(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-XX:+UseSerialGC",
              "-XX:TieredStopAtLevel=1",
              "-XX:-UsePerfData",
              "-cp",
              classes.toString(),
              JailProbeMain.class.getName(),
              secret.toString(),
              folder.resolve("out").toString(),
              "/bin/true",
              String.valueOf(open.getLocalPort()));
      builder.redirectErrorStream(true).environment().clear();
      List<JailPathGrant> grants = new ArrayList<>(JvmFileAccessGrants.ofVirtualMachine());
      grants.add(JailPathGrant.read(classes));
      grants.addAll(more);
      Process process = jail.start(builder, new ProcessJail.Policy("outsider", grants, 0));
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .toList();
    }
  }
}
