package dev.faultline.runner.jail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs the filters of every architecture in a BPF interpreter, so that any machine can test them.
class SeccompTest {

  private static final int NUMBERS = 1024;
  private static final int AUDIT_ARCH_X86_64 = 0xC000003E;
  private static final int AUDIT_ARCH_AARCH64 = 0xC00000B7;
  private static final int AUDIT_ARCH_I386 = 0x40000003;
  private static final int AUDIT_ARCH_ARM = 0x40000028;

  private static final Map<Integer, String> ACTIONS =
      Map.of(0x7FFF0000, "allow", 0x80000000, "kill", 0x50001, "EPERM", 0x50026, "ENOSYS");

  @ParameterizedTest
  @EnumSource
  void everyNumberGetsTheExpectedAction(CpuArchitecture architecture) {
    Map<Integer, ExpectedSyscall> listed = new HashMap<>();
    ExpectedSyscall.BY_NAME.values().forEach(call -> listed.put(call.number(architecture), call));

    for (int number = 0; number < NUMBERS; number++) {
      ExpectedSyscall call =
          listed.getOrDefault(number, new ExpectedSyscall(number, number, "EPERM", "allow"));
      assertThat(actions(architecture, auditId(architecture), number))
          .as("call %d", number)
          .containsExactly(call.inRunner(), call.inHelper());
    }
  }

  @ParameterizedTest
  @EnumSource
  void everyCallHasTheKernelsNumber(CpuArchitecture architecture) {
    for (Syscall call : Syscall.values()) {
      assertThat(call.number(architecture))
          .as(call.name())
          .isEqualTo(number(call.name().toLowerCase(Locale.ROOT), architecture));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "clone, 0, 0x3D0F00, allow, allow", // pthread_create
    "clone, 0, 0x1200011, EPERM, EPERM", // fork
    "clone, 0, 0x4111, EPERM, EPERM", // vfork
    "clone, 0, 0x103D0F00, EPERM, EPERM", // a thread in a new user namespace
    "newfstatat, 3, 0x1000, allow, allow", // AT_EMPTY_PATH
    "newfstatat, 3, 0x100, EPERM, allow", // AT_SYMLINK_NOFOLLOW
    "ioctl, 1, 0x541B, allow, allow", // FIONREAD
    "ioctl, 1, 0x5412, EPERM, allow", // TIOCSTI
    "prctl, 0, 15, allow, allow", // PR_SET_NAME
    "prctl, 0, 4, EPERM, allow", // PR_SET_DUMPABLE
    "tgkill, 0, self, allow, allow"
  })
  void actionDependsOnAnArgument(
      String name, int index, String value, String inRunner, String inHelper) {
    long[] arguments = new long[index + 1];
    arguments[index] = value.equals("self") ? ProcessHandle.current().pid() : Long.decode(value);

    for (CpuArchitecture architecture : CpuArchitecture.values()) {
      assertThat(
              actions(architecture, auditId(architecture), number(name, architecture), arguments))
          .as(architecture.name())
          .containsExactly(inRunner, inHelper);
    }
  }

  @ParameterizedTest
  @EnumSource
  void callFromAnotherAbiKills(CpuArchitecture architecture) {
    int read = number("read", architecture);

    for (int abi :
        List.of(AUDIT_ARCH_X86_64, AUDIT_ARCH_AARCH64, AUDIT_ARCH_I386, AUDIT_ARCH_ARM)) {
      assertThat(actions(architecture, abi, read))
          .containsOnly(abi == auditId(architecture) ? "allow" : "kill");
      assertThat(actions(architecture, abi, 0x40000000 | read)).as("x32").containsOnly("kill");
    }
  }

  @Test
  void onlyLinuxOnTheTwoArchitecturesIsSupported() {
    assertThat(CpuArchitecture.of("Linux", "amd64")).isEqualTo(CpuArchitecture.X86_64);
    assertThat(CpuArchitecture.of("Linux", "aarch64")).isEqualTo(CpuArchitecture.ARM64);
    assertThatThrownBy(() -> CpuArchitecture.of("Linux", "riscv64"))
        .hasMessage("needs Linux on x86-64 or arm64, not Linux on riscv64");
    assertThatThrownBy(() -> CpuArchitecture.of("Mac OS X", "aarch64"))
        .isInstanceOf(UnsupportedOperationException.class);
  }

  private static int number(String name, CpuArchitecture architecture) {
    return Objects.requireNonNull(ExpectedSyscall.BY_NAME.get(name), name).number(architecture);
  }

  private static int auditId(CpuArchitecture architecture) {
    return switch (architecture) {
      case X86_64 -> AUDIT_ARCH_X86_64;
      case ARM64 -> AUDIT_ARCH_AARCH64;
    };
  }

  /// The actions of the runner's filter and of the helper's.
  private static List<String> actions(
      CpuArchitecture architecture, int abi, int number, long... arguments) {
    // struct seccomp_data
    ByteBuffer data = ByteBuffer.allocate(64).order(ByteOrder.LITTLE_ENDIAN);
    data.putInt(number).putInt(abi).putLong(0).asLongBuffer().put(arguments);
    return List.of(
        interpret(Seccomp.forRunner(architecture), data),
        interpret(Seccomp.forHelper(architecture), data));
  }

  private static String interpret(long[] program, ByteBuffer data) {
    int accumulator = 0;
    for (int next = 0; next < program.length; next++) {
      long instruction = program[next];
      int ifTrue = (int) (instruction >>> 16) & 0xFF;
      int ifFalse = (int) (instruction >>> 24) & 0xFF;
      int constant = (int) (instruction >>> 32);
      switch ((int) instruction & 0xFFFF) {
        case 0x20 -> accumulator = data.getInt(constant);
        case 0x54 -> accumulator &= constant;
        case 0x15 -> next += accumulator == constant ? ifTrue : ifFalse;
        case 0x35 -> next += Integer.compareUnsigned(accumulator, constant) >= 0 ? ifTrue : ifFalse;
        case 0x06 -> {
          return ACTIONS.getOrDefault(constant, "unknown");
        }
        default -> throw new AssertionError("unknown operation in instruction " + next);
      }
    }
    throw new AssertionError("the program does not return");
  }
}
