/// The operating system's restrictions on a process that runs untrusted code, applied by the
/// process or by the thread that starts it: resource limits, no new privileges, Landlock and
/// seccomp.
///
/// Linux on x86-64 and arm64 has them all. Calls go through the foreign-function API; no external
/// program is needed. An unsupported layer is reported, but is not an error.
///
/// Sources: the manual pages landlock(7), seccomp(2), prctl(2), getrlimit(2), bpf(4) of Linux.
@NullMarked
package dev.faultline.runner.jail;

import org.jspecify.annotations.NullMarked;
