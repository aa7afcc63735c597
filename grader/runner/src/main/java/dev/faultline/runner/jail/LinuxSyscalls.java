package dev.faultline.runner.jail;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/// Makes Linux system calls.
///
/// All use one function signature, because linking each signature takes time.
public final class LinuxSyscalls {

  /// The result of every call in a dry run: positive, so never an error.
  private static final long DRY_RESULT = 1;

  private static final int MAX_ARGUMENTS = 5;

  /// The raw result of a failed call.
  private static final long FAILED = -1;

  /// The handle that captures errno, linked on the first failure. It doubles the link time, and is
  /// not needed if all layers apply.
  private static final class WithErrno {
    private static final StructLayout STATE = Linker.Option.captureStateLayout();
    private static final VarHandle ERRNO = STATE.varHandle(PathElement.groupElement("errno"));
    private static final MethodHandle SYSCALL =
        downcall(Linker.Option.firstVariadicArg(1), Linker.Option.captureCallState("errno"));
  }

  private final MethodHandle syscall;

  /// Passed to each call, because a bound handle would need linking too.
  private final MemorySegment function;

  private final CpuArchitecture architecture;
  private final boolean isDry;

  private LinuxSyscalls(
      MethodHandle syscall, MemorySegment function, CpuArchitecture architecture, boolean isDry) {
    this.syscall = syscall;
    this.function = function;
    this.architecture = architecture;
    this.isDry = isDry;
  }

  /// Links the `syscall` function.
  ///
  /// @throws UnsupportedOperationException on any other system, with the reason
  public static LinuxSyscalls link() {
    CpuArchitecture architecture =
        CpuArchitecture.of(System.getProperty("os.name"), System.getProperty("os.arch"));
    MemorySegment function = Linker.nativeLinker().defaultLookup().findOrThrow("syscall");
    return new LinuxSyscalls(
        downcall(Linker.Option.firstVariadicArg(1)), function, architecture, false);
  }

  @SuppressWarnings("restricted") // The only native calls; the virtual machine is told to allow it.
  private static MethodHandle downcall(Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    ValueLayout.OfLong word = ValueLayout.JAVA_LONG;
    return linker.downcallHandle(
        FunctionDescriptor.of(word, word, word, word, word, word, word), options);
  }

  /// A copy that replaces every call with `getpid`, to load and link the code without restricting
  /// anything.
  LinuxSyscalls dryRun() {
    return new LinuxSyscalls(syscall, function, architecture, true);
  }

  CpuArchitecture architecture() {
    return architecture;
  }

  /// Makes a system call; on failure, repeats it to obtain errno. Omitted arguments are zero.
  ///
  /// @return the result, or the negated errno
  public long call(Syscall call, long... arguments) {
    return call(call.number(architecture), arguments);
  }

  long call(long number, long... arguments) {
    long[] args = Arrays.copyOf(arguments, MAX_ARGUMENTS);
    try {
      long result = callPlain(isDry ? Syscall.GETPID.number(architecture) : number, args);
      if (isDry) {
        return DRY_RESULT;
      }
      return result == FAILED ? callWithErrno(number, args) : result;
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("system call " + number + " could not be made", e);
    }
  }

  private long callPlain(long number, long... args) throws Throwable {
    return (long)
        syscall.invokeExact(function, number, args[0], args[1], args[2], args[3], args[4]);
  }

  private long callWithErrno(long number, long... args) throws Throwable {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = arena.allocate(WithErrno.STATE);
      long result =
          (long)
              WithErrno.SYSCALL.invokeExact(
                  function, state, number, args[0], args[1], args[2], args[3], args[4]);
      return result == FAILED ? -(int) WithErrno.ERRNO.get(state, 0L) : result;
    }
  }
}
