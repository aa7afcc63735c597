package dev.faultline.runner.jail;

/// The processor architectures that the jail supports.
///
/// They differ only in [their system call numbers][Syscall]. Both are little-endian, and agree on
/// every flag, error number and structure that this package uses. Some other flags differ, such as
/// `O_DIRECTORY` and `O_NOFOLLOW`.
enum CpuArchitecture {
  X86_64(0xC000003E),
  ARM64(0xC00000B7);

  /// The `AUDIT_ARCH_*` value by which seccomp identifies the architecture of a call.
  final int auditId;

  CpuArchitecture(int auditId) {
    this.auditId = auditId;
  }

  /// The architecture for the system properties `os.name` and `os.arch`.
  ///
  /// @throws UnsupportedOperationException if the jail does not support that system
  static CpuArchitecture of(String system, String architecture) {
    if (system.equals("Linux") && architecture.equals("amd64")) {
      return X86_64;
    }
    if (system.equals("Linux") && architecture.equals("aarch64")) {
      return ARM64;
    }
    throw new UnsupportedOperationException(
        "needs Linux on x86-64 or arm64, not " + system + " on " + architecture);
  }
}
