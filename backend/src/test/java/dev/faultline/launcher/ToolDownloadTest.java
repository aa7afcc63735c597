package dev.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.faultline.launcher.FakeMachine.Result;
import dev.faultline.tidy.Prerequisites;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The launcher downloads a missing JDK and Maven, here from a mirror on loopback. The copy under
/// test wants JDK 99, so no installed JDK fits, and has the checksum of this test's archive.
@Tag("integration")
class ToolDownloadTest {

  private static final int UNAVAILABLE = 69;
  private static final String MAVEN =
      """
      #!/bin/sh
      echo 'Apache Maven 3.10.3'
      mkdir -p backend/target/faultline
      """;

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Semaphore arrivals = new Semaphore(0);
  private volatile CompletableFuture<Integer> status = CompletableFuture.completedFuture(200);
  private HttpServer mirror;
  private FakeMachine machine;
  private Path cache;

  @BeforeEach
  void startMirror(@TempDir Path folder) throws Exception {
    mirror = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    mirror.setExecutor(Thread::startVirtualThread);
    mirror.createContext("/", this::respond);
    mirror.start();
    machine = new FakeMachine(folder);
    cache = machine.root.resolve(".cache/faultline/tools");
    Prerequisites.require(
        machine.addRealTool("curl") || machine.addRealTool("wget"), "no curl or wget on the path");
    machine.addTool("uname", "echo Linux x86_64");
    machine.editLauncher("jdk_wanted=\\d+", "jdk_wanted=99");
    machine.editLauncher("/etc/alpine-release", "/nowhere");
    String url = "http://user:password@127.0.0.1:" + mirror.getAddress().getPort();
    machine.environment.put("FAULTLINE_JDK_MIRROR", url + "/jdk");
    machine.environment.put("FAULTLINE_MAVEN_MIRROR", url + "/maven/");
    publish("default", "");
  }

  @AfterEach
  void stopMirror() {
    status.complete(404);
    mirror.stop(0);
  }

  @ParameterizedTest
  @CsvSource({
    "Linux x86_64, x64_linux, ''",
    "Linux aarch64, aarch64_linux, ''",
    "Darwin x86_64, x64_mac, /Contents/Home",
    "Darwin arm64, aarch64_mac, /Contents/Home"
  })
  void missingToolsAreDownloadedOnce(String system, String platform, String home) throws Exception {
    machine.addTool("uname", "echo " + system);
    publish(platform, home);

    Result first = machine.run("faultline check");
    machine.write("pom.xml", "changed, so Maven is needed again");
    Result second = machine.run("faultline check");

    assertThat(first.err()).contains("Downloading http://127", "100").doesNotContain("password");
    assertThat(first.out()).isEqualTo("java ran\n");
    assertThat(second.out()).isEqualTo("java ran\n");
    assertThat(requests).hasSize(2);
    assertThat(requests.getFirst()).startsWith("/jdk/OpenJDK99U-jdk_" + platform + "_hotspot_");
    assertThat(requests.getLast()).startsWith("/maven/apache-maven-");
  }

  @ParameterizedTest
  @CsvSource({"3.9.16, 1", "3.10.0, 0", "3.11.0, 0"})
  void installedToolsAreUsedUnlessTooOld(String mavenVersion, int downloads) throws Exception {
    machine.environment.put("JAVA_HOME", machine.root.resolve("default").toString());
    machine.addTool("mvn", MAVEN.replace("3.10.3", mavenVersion));

    assertThat(machine.run("faultline check").exitCode()).isZero();

    assertThat(requests).hasSize(downloads);
  }

  @Test
  void archiveWithAnotherChecksumIsNotInstalled() throws Exception {
    machine.editLauncher("[0-9a-f]{64}", "0".repeat(64));

    assertRefused("SHA-256", "not " + "0".repeat(64), "FAULTLINE_JDK_MIRROR");

    assertThat(cache).isEmptyDirectory();
  }

  @Test
  void failedDownloadNamesTheMirrorSettingAndCanBeRepeated() throws Exception {
    status = CompletableFuture.completedFuture(404);
    assertRefused("404", "set FAULTLINE_JDK_MIRROR");
    assertThat(cache).isEmptyDirectory();

    status = CompletableFuture.completedFuture(200);
    assertThat(machine.run("faultline check").exitCode()).isZero();
  }

  @Test
  void switchForbidsBothDownloads() throws Exception {
    machine.environment.put("FAULTLINE_NO_DOWNLOAD", "1");
    assertRefused("FAULTLINE_NO_DOWNLOAD is set", "apt-get install openjdk");

    machine.environment.put("JAVA_HOME", machine.root.resolve("default").toString());
    assertRefused("FAULTLINE_NO_DOWNLOAD is set", "apt-get install maven");

    assertThat(requests).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"FreeBSD amd64, no JDK download for 'FreeBSD amd64'", "MINGW64_NT x86_64, WSL"})
  void unsupportedSystemGetsAdvice(String system, String advice) throws Exception {
    machine.addTool("uname", "echo " + system);

    assertRefused(advice, "set JAVA_HOME");
  }

  @Test
  void unwritableCacheIsNamed() throws Exception {
    machine.write(".cache", "a file");

    assertRefused(cache.toString(), "XDG_CACHE_HOME");
  }

  @Test
  void damagedInstallationIsReplaced() throws Exception {
    machine.addTool("damage", "rm .cache/faultline/tools/jdk-*/bin/java");
    machine.run("faultline check");
    assertThat(machine.run("tools/damage").exitCode()).isZero();

    assertThat(machine.run("faultline check").out()).isEqualTo("java ran\n");
  }

  @Test
  void interruptedDownloadLeavesNothing() throws Exception {
    status = new CompletableFuture<>();
    Process launcher = startDownload();

    launcher.destroy();

    assertThat(FakeMachine.exitCode(launcher)).isEqualTo(143);
    assertThat(cache).isEmptyDirectory();
  }

  @Test
  void concurrentDownloadsLeaveOneInstallation() throws Exception {
    machine.addTool("mvn", MAVEN);
    status = new CompletableFuture<>();
    Process first = startDownload();
    Process second = startDownload();

    status.complete(200);

    assertThat(FakeMachine.exitCode(first)).isZero();
    assertThat(FakeMachine.exitCode(second)).isZero();
    assertThat(cache.toFile().listFiles())
        .singleElement()
        .satisfies(jdk -> assertThat(jdk.list()).containsExactlyInAnyOrder("bin", "release"));
  }

  private void assertRefused(String... advice) throws Exception {
    Result result = machine.run("faultline check");
    assertThat(result.exitCode()).isEqualTo(UNAVAILABLE);
    assertThat(result.out()).isEmpty();
    assertThat(result.err()).contains(advice);
  }

  private Process startDownload() throws Exception {
    Process launcher =
        machine.command("faultline check").redirectError(ProcessBuilder.Redirect.DISCARD).start();
    assertThat(arrivals.tryAcquire(2, TimeUnit.MINUTES)).isTrue();
    return launcher;
  }

  /// Builds one archive that serves as both Maven and a JDK, whose files are below `home`.
  private void publish(String folder, String home) throws Exception {
    machine.write(folder + home + "/release", "JAVA_VERSION=\"99.0.1\"\n");
    machine.writeExecutable(folder + home + "/bin/java", "#!/bin/sh\necho java ran\n");
    machine.writeExecutable(folder + home + "/bin/javac", "");
    machine.writeExecutable(folder + "/bin/mvn", MAVEN);
    assertThat(machine.run("tools/tar -czf archive " + folder).exitCode()).isZero();
    byte[] checksum = MessageDigest.getInstance("SHA-256").digest(archive());
    machine.editLauncher("[0-9a-f]{64}", HexFormat.of().formatHex(checksum));
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      requests.add(exchange.getRequestURI().getPath());
      arrivals.release();
      byte[] body = archive();
      exchange.sendResponseHeaders(status.join(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private byte[] archive() throws IOException {
    return Files.readAllBytes(machine.root.resolve("archive"));
  }
}
