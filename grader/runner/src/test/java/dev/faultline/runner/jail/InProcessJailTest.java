package dev.faultline.runner.jail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A jailed process's forbidden system calls are denied in all of its threads.
@EnabledOnOs(
    value = OS.LINUX,
    architectures = {"amd64", "aarch64"},
    disabledReason = "the jail is made for Linux on x86-64 or arm64")
@Tag("slow")
@Tag("every-slice")
class InProcessJailTest {

  private static final int KILLED_BY_SIGSYS = 128 + 31;
  private static final String ALL = "[rlimits, no-new-privileges, landlock (ABI %d), seccomp]";

  private static final String PACKAGE = "dev/faultline/runner/jail";

  /// The classes that a process needs, where every user can read them: the folder of the build may
  /// be its owner's alone.
  private static Path classes;

  private long abi;

  private record Result(int exit, List<String> lines) {}

  @BeforeAll
  static void copyClasses() throws IOException {
    Set<PosixFilePermission> all = PosixFilePermissions.fromString("rwxr-xr-x");
    classes = Files.createTempDirectory("faultline-jail-");
    Files.createFile(classes.resolve("file"));
    Path packageFolder = Files.createDirectories(classes.resolve(PACKAGE));
    try (Stream<Path> folders = Files.walk(classes)) {
      for (Path folder : folders.toList()) {
        Files.setPosixFilePermissions(folder, all);
      }
    }
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path folder = Path.of(entry, PACKAGE);
      if (Files.isDirectory(folder)) {
        try (Stream<Path> files = Files.list(folder)) {
          for (Path file : files.toList()) {
            Path copy = packageFolder.resolve(file.getFileName().toString());
            Files.write(copy, Files.readAllBytes(file));
            Files.setPosixFilePermissions(copy, all);
          }
        }
      }
    }
  }

  @BeforeEach
  void requireLandlock() {
    abi = LinuxSyscalls.link().call(Syscall.LANDLOCK_CREATE_RULESET, 0, 0, 1);
    require(abi > 0, "this kernel has no Landlock");
  }

  @AfterAll
  static void deleteClasses() throws IOException {
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  @Test
  void allLayersAreActive() throws Exception {
    assertThat(start(List.of(), "RUNNER").lines()).containsExactly(ALL.formatted(abi));
  }

  @Test
  void helperReadsFilesAndHasNoLandlockOfItsOwn() throws Exception {
    Result helper = start(List.of(), "HELPER", "openat,-100,path,0");

    assertThat(helper.lines().getFirst()).isEqualTo("[rlimits, no-new-privileges, seccomp]");
    assertThat(numbers(helper.lines().get(1))).allMatch(descriptor -> descriptor > 2);
  }

  /// A refused call changes nothing, so one process makes them all.
  @Test
  void callsAreRefused() throws Exception {
    assertRefused(
        "RUNNER",
        "open,path,0",
        "openat,-100,path,0",
        "openat2,-100,path,0,0",
        "stat,path,0",
        "newfstatat,-100,path,0,0", // as stat
        "newfstatat,-100,path,0,0x100", // as lstat
        "access,path,0",
        "creat,path,0",
        "unlink,path",
        "rename,path,path",
        "mkdir,path,0",
        "chmod,path,0",
        "chdir,path",
        "readlink,path,0,0",
        "unlinkat,-100,path,0",
        "renameat,-100,path,-100,path",
        "mkdirat,-100,path,0",
        "fchmodat,-100,path,0",
        "faccessat,-100,path,0",
        "readlinkat,-100,path,0,0",
        "statx,-100,path,0,0,0",
        "memfd_create,path,0",
        "kill,parent,0", // kill of another process
        "kill,self,0", // kill of itself
        "tkill,parent,0",
        "tgkill,parent,parent,0", // tgkill of another process
        "clone,17,0,0,0,0", // clone of a process, as fork does
        "clone,0x10010100,0,0,0,0", // clone of a thread in a new user namespace
        "prctl,4,1,0,0,0", // dumpable
        "prctl,22,2,0,0,0", // another filter
        "prctl,38,1,0,0,0", // no new privileges
        "setrlimit,7,0",
        "prlimit64,0,7,0,0",
        "ioctl,1,0x5412,0", // as if typed at a terminal
        "fcntl,1,1",
        "dup,1",
        "shmget,0,4096,512",
        "msgget,0,512",
        "epoll_create1,0",
        "setuid,0",
        "setgid,0",
        "capset,0,0",
        "seccomp,1,1,0",
        "timer_create,0,0,0",
        "landlock_create_ruleset,0,0,1" // Landlock's own version
        );
  }

  @Test
  void callsThatAreRefusedWorkOutsideOfTheJail() throws Exception {
    Result unjailed =
        start(List.of(), "free", "openat,-100,path,0", "kill,parent,0", "socket,1,1,0");

    assertThat(unjailed.lines())
        .allMatch(line -> numbers(line).stream().allMatch(each -> each >= 0));
  }

  @Test
  void clone3ReturnsEnosys() throws Exception {
    assertThat(numbers(start(List.of(), "RUNNER", "clone3,0,0").lines().get(1))).containsOnly(-38L);
  }

  /// The C library uses either call, depending on its version. Both pass the filter, then fail with
  /// EFAULT on the null buffer.
  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"fstat,0,0", "newfstatat,0,path,0,0x1000"})
  void allowsFstatAndNewfstatatOnDescriptors(String call) throws Exception {
    assertThat(numbers(start(List.of(), "RUNNER", call).lines().get(1))).containsOnly(-14L);
  }

  @Test
  void signalToItselfIsAllowed() throws Exception {
    assertThat(numbers(start(List.of(), "RUNNER", "tgkill,self,self,0").lines().get(1)))
        .containsOnly(0L);
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "fork",
        "vfork",
        "pipe,0",
        "pipe2,0,0",
        "execve,path,0,0",
        "execveat,-100,path,0,0,0",
        "ptrace,0,0,0,0",
        "process_vm_readv,parent,0,0,0,0",
        "socket,2,1,0",
        "connect,0,0,0",
        "socketpair,1,1,0,0",
        "mount,path,path,0,0,0",
        "unshare,0x10000000",
        "perf_event_open,0,0,0,0,0",
        "open_by_handle_at,0,0,0",
        "bpf,0,0,0",
        "userfaultfd,0",
        "io_uring_setup,1,0",
        "pidfd_open,parent,0",
        "0x40000027" // getpid by the x32 interface
      })
  void callEndsTheProcess(String call) throws Exception {
    assumeTrue(exists(call), "this architecture has no such call");

    Result runner = start(List.of(), "RUNNER", call);

    assertThat(runner.lines()).containsExactly(ALL.formatted(abi));
    assertThat(runner.exit()).isEqualTo(KILLED_BY_SIGSYS);
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {"execve,path,0,0", "fork", "ptrace,0,0,0,0", "io_uring_setup,1,0", "bpf,0,0,0"})
  void callEndsAHelperToo(String call) throws Exception {
    assumeTrue(exists(call), "this architecture has no such call");

    assertThat(start(List.of(), "HELPER", call).exit()).isEqualTo(KILLED_BY_SIGSYS);
  }

  @Test
  void callsAreRefusedToAHelperToo() throws Exception {
    assertRefused(
        "HELPER", "socket,2,1,0", "clone,17,0,0,0,0", "kill,parent,0", "tgkill,parent,parent,0");
  }

  /// Only root can change its user or drop capabilities. For other users, every test runs that way.
  static List<String> launchers() {
    return "root".equals(System.getProperty("user.name"))
        ? List.of(
            "setpriv --reuid 65534 --regid 65534 --clear-groups",
            "setpriv --bounding-set=-all --inh-caps=-all",
            "capsh --drop=all --shell=/usr/bin/env --",
            "unshare -Urn")
        : List.of("unshare -Urn");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("launchers")
  @Tag("integration")
  void jailWorksUnderOtherUsersAndCapabilities(String launcher) throws Exception {
    List<String> words = List.of(launcher.split(" "));
    require(works(words), "'" + launcher + "' does not run here");

    Result runner = start(words, "RUNNER", "openat,-100,path,0");

    assertThat(runner.lines().getFirst()).isEqualTo(ALL.formatted(abi));
    assertThat(numbers(runner.lines().get(1))).containsOnly(-1L);
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"-XX:+UseG1GC", "-XX:+UseParallelGC", "-XX:+UseZGC", "-Xint"})
  @Tag("integration")
  void jailWorksWithOtherJvmOptions(String option) throws Exception {
    Result runner = run(List.of(), option, "RUNNER", "openat,-100,path,0");

    assertThat(runner.lines().getFirst()).isEqualTo(ALL.formatted(abi));
    assertThat(numbers(runner.lines().get(1))).containsOnly(-1L);
  }

  private static void assertRefused(String profile, String... candidates) throws Exception {
    String[] calls = Stream.of(candidates).filter(InProcessJailTest::exists).toArray(String[]::new);
    String[] arguments = Stream.concat(Stream.of(profile), Stream.of(calls)).toArray(String[]::new);
    List<String> lines = start(List.of(), arguments).lines();

    assertThat(lines).hasSize(1 + calls.length);
    for (int i = 0; i < calls.length; i++) {
      assertThat(numbers(lines.get(1 + i))).as(calls[i]).containsOnly(-1L);
    }
  }

  private static boolean exists(String call) {
    return !withNumber(call).startsWith("-");
  }

  /// Replaces a system call's name at the start of `argument` with its number on this machine.
  private static String withNumber(String argument) {
    String name = argument.split(",", 2)[0];
    ExpectedSyscall call = ExpectedSyscall.BY_NAME.get(name);
    return call == null
        ? argument
        : call.number(LinuxSyscalls.link().architecture()) + argument.substring(name.length());
  }

  /// Skips the test if a prerequisite is missing. In CI the test fails instead.
  private static void require(boolean isPresent, String otherwise) {
    boolean isCi = !Set.of("", "false", "0").contains(System.getenv().getOrDefault("CI", ""));
    assumeTrue(isCi || isPresent, otherwise);
    assertThat(isPresent).as(otherwise).isTrue();
  }

  private static boolean works(List<String> launcher) throws Exception {
    try {
      List<String> command = new ArrayList<>(launcher);
      command.add("true");
      return new ProcessBuilder(command).start().waitFor() == 0;
    } catch (IOException _) {
      return false;
    }
  }

  private static List<Long> numbers(String line) {
    return Arrays.stream(line.split(" ")).map(Long::valueOf).toList();
  }

  private static Result start(List<String> launcher, String... arguments) throws Exception {
    return run(launcher, "-XX:+UseSerialGC", arguments);
  }

  private static Result run(List<String> launcher, String option, String... arguments)
      throws Exception {
    List<String> command = new ArrayList<>(launcher);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            option,
            "-Xmx64m",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-XX:-CreateCoredumpOnCrash",
            "--enable-native-access=ALL-UNNAMED",
            "-Dprobe.file=" + classes.resolve("file"),
            "-cp",
            classes.toString(),
            SyscallProbeMain.class.getName()));
    Stream.of(arguments).map(InProcessJailTest::withNumber).forEach(command::add);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output.lines().toList());
  }
}
