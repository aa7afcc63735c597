package dev.faultline.runner.jail;

/// The Linux system calls that the jail makes or filters, with their numbers on x86-64 and arm64.
///
/// Source: each architecture's `asm/unistd_64.h` in Linux 6.12.
public enum Syscall {
  READ(0, 63, Group.JVM),
  WRITE(1, 64, Group.JVM),
  CLOSE(3, 57, Group.JVM),
  FSTAT(5, 80, Group.JVM),
  LSEEK(8, 62, Group.JVM),
  MMAP(9, 222, Group.JVM),
  MPROTECT(10, 226, Group.JVM),
  MUNMAP(11, 215, Group.JVM),
  BRK(12, 214, Group.JVM),
  MREMAP(25, 216, Group.JVM),
  MADVISE(28, 233, Group.JVM),
  RT_SIGACTION(13, 134, Group.JVM),
  RT_SIGPROCMASK(14, 135, Group.JVM),
  RT_SIGRETURN(15, 139, Group.JVM),
  SIGALTSTACK(131, 132, Group.JVM),
  PREAD64(17, 67, Group.JVM),
  WRITEV(20, 66, Group.JVM),
  SCHED_YIELD(24, 124, Group.JVM),
  NANOSLEEP(35, 101, Group.JVM),
  FUTEX(202, 98, Group.JVM),
  SCHED_GETAFFINITY(204, 123, Group.JVM),
  CLOCK_NANOSLEEP(230, 115, Group.JVM),
  GETPID(39, 172, Group.JVM),
  GETTID(186, 178, Group.JVM),
  EXIT(60, 93, Group.JVM),
  EXIT_GROUP(231, 94, Group.JVM),
  GETTIMEOFDAY(96, 169, Group.JVM),
  GETRUSAGE(98, 165, Group.JVM),
  SYSINFO(99, 179, Group.JVM),
  CLOCK_GETTIME(228, 113, Group.JVM),
  CLOCK_GETRES(229, 114, Group.JVM),
  RESTART_SYSCALL(219, 128, Group.JVM),
  SET_ROBUST_LIST(273, 99, Group.JVM),
  GETCPU(309, 168, Group.JVM),
  GETRANDOM(318, 278, Group.JVM),
  MEMBARRIER(324, 283, Group.JVM),
  RSEQ(334, 293, Group.JVM),

  FORK(57, Syscall.ABSENT, Group.ATTACK),
  VFORK(58, Syscall.ABSENT, Group.ATTACK),
  EXECVE(59, 221, Group.ATTACK),
  EXECVEAT(322, 281, Group.ATTACK),
  PTRACE(101, 117, Group.ATTACK),
  PROCESS_VM_READV(310, 270, Group.ATTACK),
  PROCESS_VM_WRITEV(311, 271, Group.ATTACK),
  KCMP(312, 272, Group.ATTACK),
  PIVOT_ROOT(155, 41, Group.ATTACK),
  CHROOT(161, 51, Group.ATTACK),
  MOUNT(165, 40, Group.ATTACK),
  UMOUNT2(166, 39, Group.ATTACK),
  UNSHARE(272, 97, Group.ATTACK),
  SETNS(308, 268, Group.ATTACK),
  OPEN_TREE(428, 428, Group.ATTACK),
  MOVE_MOUNT(429, 429, Group.ATTACK),
  FSOPEN(430, 430, Group.ATTACK),
  FSCONFIG(431, 431, Group.ATTACK),
  FSMOUNT(432, 432, Group.ATTACK),
  FSPICK(433, 433, Group.ATTACK),
  MOUNT_SETATTR(442, 442, Group.ATTACK),
  SWAPON(167, 224, Group.ATTACK),
  SWAPOFF(168, 225, Group.ATTACK),
  REBOOT(169, 142, Group.ATTACK),
  KEXEC_LOAD(246, 104, Group.ATTACK),
  KEXEC_FILE_LOAD(320, 294, Group.ATTACK),
  INIT_MODULE(175, 105, Group.ATTACK),
  DELETE_MODULE(176, 106, Group.ATTACK),
  FINIT_MODULE(313, 273, Group.ATTACK),
  ADD_KEY(248, 217, Group.ATTACK),
  REQUEST_KEY(249, 218, Group.ATTACK),
  KEYCTL(250, 219, Group.ATTACK),
  PERF_EVENT_OPEN(298, 241, Group.ATTACK),
  BPF(321, 280, Group.ATTACK),
  USERFAULTFD(323, 282, Group.ATTACK),
  OPEN_BY_HANDLE_AT(304, 265, Group.ATTACK),
  IO_URING_SETUP(425, 425, Group.ATTACK),
  IO_URING_ENTER(426, 426, Group.ATTACK),
  IO_URING_REGISTER(427, 427, Group.ATTACK),
  PIDFD_SEND_SIGNAL(424, 424, Group.ATTACK),
  PIDFD_OPEN(434, 434, Group.ATTACK),
  PIDFD_GETFD(438, 438, Group.ATTACK),

  SOCKET(41, 198, Group.NETWORK),
  CONNECT(42, 203, Group.NETWORK),
  ACCEPT(43, 202, Group.NETWORK),
  SENDTO(44, 206, Group.NETWORK),
  RECVFROM(45, 207, Group.NETWORK),
  SENDMSG(46, 211, Group.NETWORK),
  RECVMSG(47, 212, Group.NETWORK),
  BIND(49, 200, Group.NETWORK),
  LISTEN(50, 201, Group.NETWORK),
  SOCKETPAIR(53, 199, Group.NETWORK),
  ACCEPT4(288, 242, Group.NETWORK),
  RECVMMSG(299, 243, Group.NETWORK),
  SENDMMSG(307, 269, Group.NETWORK),

  PIPE(22, Syscall.ABSENT, Group.PIPE),
  PIPE2(293, 59, Group.PIPE),

  KILL(62, 129, Group.OTHER_PROCESS),
  RT_SIGQUEUEINFO(129, 138, Group.OTHER_PROCESS),
  TKILL(200, 130, Group.OTHER_PROCESS),
  RT_TGSIGQUEUEINFO(297, 240, Group.OTHER_PROCESS),
  SETPGID(109, 154, Group.OTHER_PROCESS),
  SETSID(112, 157, Group.OTHER_PROCESS),
  SETPRIORITY(141, 140, Group.OTHER_PROCESS),
  SCHED_SETPARAM(142, 118, Group.OTHER_PROCESS),
  SCHED_SETSCHEDULER(144, 119, Group.OTHER_PROCESS),
  SCHED_SETAFFINITY(203, 122, Group.OTHER_PROCESS),
  IOPRIO_SET(251, 30, Group.OTHER_PROCESS),
  SCHED_SETATTR(314, 274, Group.OTHER_PROCESS),
  PROCESS_MADVISE(440, 440, Group.OTHER_PROCESS),
  PROCESS_MRELEASE(448, 448, Group.OTHER_PROCESS),

  CLONE(56, 220, Group.UNGROUPED),
  CLONE3(435, 435, Group.UNGROUPED),
  DUP3(292, 24, Group.UNGROUPED),
  IOCTL(16, 29, Group.UNGROUPED),
  NEWFSTATAT(262, 79, Group.UNGROUPED),
  OPENAT(257, 56, Group.UNGROUPED),
  PRCTL(157, 167, Group.UNGROUPED),
  PRLIMIT64(302, 261, Group.UNGROUPED),
  SECCOMP(317, 277, Group.UNGROUPED),
  TGKILL(234, 131, Group.UNGROUPED),
  LANDLOCK_CREATE_RULESET(444, 444, Group.UNGROUPED),
  LANDLOCK_ADD_RULE(445, 445, Group.UNGROUPED),
  LANDLOCK_RESTRICT_SELF(446, 446, Group.UNGROUPED);

  /// The number of a call that an architecture does not have.
  static final int ABSENT = -1;

  /// Calls that the filters treat alike.
  enum Group {
    /// What a fully loaded JVM needs: JIT, GC, exceptions, threads, locks, clocks, and I/O on open
    /// descriptors.
    JVM,
    /// Our code never makes these calls, so an attempt indicates an escape from the JVM.
    ATTACK,
    NETWORK,
    /// The first step of starting a program. If it merely failed, the JDK would close arbitrary
    /// descriptors, sometimes the report pipe.
    PIPE,
    /// Calls that signal or modify other processes.
    OTHER_PROCESS,
    /// Calls that have a rule of their own, or get a filter's default action.
    UNGROUPED
  }

  private final int onX86;
  private final int onArm;
  private final Group group;

  Syscall(int onX86, int onArm, Group group) {
    this.onX86 = onX86;
    this.onArm = onArm;
    this.group = group;
  }

  /// The call's number, or [#ABSENT].
  int number(CpuArchitecture architecture) {
    return switch (architecture) {
      case X86_64 -> onX86;
      case ARM64 -> onArm;
    };
  }

  Group group() {
    return group;
  }
}
