package dev.faultline.runner.jail;

import java.lang.foreign.Arena;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// The main class of a process that enters the jail and then makes the given system calls, each in
/// a pre-existing thread, the main thread and a new thread.
///
/// Arguments: `free` or a jail profile, then the calls, each a number and comma-separated
/// arguments. `path` stands for the address of the file name in the property `probe.file`, `self`
/// for the pid, and `parent` for the parent's pid.
///
/// It prints the layers, then a line of results for each call.
public final class SyscallProbeMain {

  private static final int EXIT_OUTPUT_ERROR = 99;

  private final LinuxSyscalls calls = LinuxSyscalls.link();
  private final long path = Arena.global().allocateFrom(System.getProperty("probe.file")).address();

  /// Read before entering the jail.
  private final long parent = ProcessHandle.current().parent().orElseThrow().pid();

  private SyscallProbeMain() {}

  public static void main(String[] arguments) throws Exception {
    new SyscallProbeMain().serve(arguments[0], List.of(arguments).subList(1, arguments.length));
  }

  private void serve(String profile, List<String> attempts) throws Exception {
    try (ExecutorService before = thread("before")) {
      warmUp(before);
      if (!profile.equals("free")) {
        System.out.println(InProcessJail.prepare(InProcessJail.Profile.valueOf(profile)).enter());
      }
      for (String attempt : attempts) {
        System.out.println(attempt(attempt, before));
        System.out.flush();
      }
      Runtime.getRuntime().halt(System.out.checkError() ? EXIT_OUTPUT_ERROR : 0);
    }
  }

  /// Loads the classes needed later, since class folders are unreadable in the jail.
  private void warmUp(ExecutorService before) throws Exception {
    attempt(String.valueOf(Syscall.GETPID.number(calls.architecture())), before);
    attempt("4095", before); // A nonexistent call, to link the errno handle.
    var _ = JailLayer.missing(JailLayer.Kind.SECCOMP, "warm-up").toString();
  }

  private String attempt(String attempt, ExecutorService before) throws Exception {
    Callable<Long> call = () -> syscall(attempt);
    try (ExecutorService after = thread("after")) {
      return "%d %d %d".formatted(before.submit(call).get(), call.call(), after.submit(call).get());
    }
  }

  private long syscall(String attempt) {
    long[] words = Arrays.stream(attempt.split(",")).mapToLong(this::parseArgument).toArray();
    return calls.call(words[0], Arrays.copyOfRange(words, 1, words.length));
  }

  private long parseArgument(String word) {
    return switch (word) {
      case "path" -> path;
      case "self" -> ProcessHandle.current().pid();
      case "parent" -> parent;
      default -> Long.decode(word);
    };
  }

  private static ExecutorService thread(String name) {
    return Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name(name).factory());
  }
}
