package dev.faultline.runner.jail;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The jail layers that a process applies to itself once it has loaded what it needs. They are
/// irreversible.
public final class InProcessJail {

  /// The argument that makes a process apply its jail.
  public static final String ARGUMENT = "jailed";

  /// The kind of process to jail.
  public enum Profile {
    /// Runs learners' code. It can access only its open pipes.
    RUNNER(64),
    /// Parses learners' code. The outer layer limits the files that it can read.
    HELPER(256);

    final int openFiles;

    Profile(int openFiles) {
      this.openFiles = openFiles;
    }

    private List<JailLayer.Kind> layers() {
      return switch (this) {
        case RUNNER ->
            List.of(
                JailLayer.Kind.RLIMITS,
                JailLayer.Kind.NO_NEW_PRIVILEGES,
                JailLayer.Kind.LANDLOCK,
                JailLayer.Kind.SECCOMP);
        case HELPER ->
            List.of(
                JailLayer.Kind.RLIMITS, JailLayer.Kind.NO_NEW_PRIVILEGES, JailLayer.Kind.SECCOMP);
      };
    }

    private long[] filter(CpuArchitecture architecture) {
      return switch (this) {
        case RUNNER -> Seccomp.forRunner(architecture);
        case HELPER -> Seccomp.forHelper(architecture);
      };
    }
  }

  private final Profile profile;
  private final @Nullable LinuxSyscalls calls;
  private final String unsupportedReason;

  private InProcessJail(Profile profile, @Nullable LinuxSyscalls calls, String unsupportedReason) {
    this.profile = profile;
    this.calls = calls;
    this.unsupportedReason = unsupportedReason;
  }

  /// Whether the arguments request a jail.
  public static boolean isRequested(String... arguments) {
    return List.of(arguments).contains(ARGUMENT);
  }

  /// Links and loads everything in a dry run, without restricting the process. This is the slow
  /// part, and may run in another thread during warm-up.
  public static InProcessJail prepare(Profile profile) {
    try {
      LinuxSyscalls calls = LinuxSyscalls.link();
      InProcessJail jail = new InProcessJail(profile, calls, "");
      // Loads the code of all layers before the first is applied.
      jail.applyLayers(calls.dryRun());
      return jail;
    } catch (UnsupportedOperationException e) {
      return new InProcessJail(profile, null, String.valueOf(e.getMessage()));
    }
  }

  /// Applies the jail to this process.
  ///
  /// @return each layer, and whether it is active
  public List<JailLayer> enter() {
    return calls == null
        ? profile.layers().stream().map(kind -> JailLayer.missing(kind, unsupportedReason)).toList()
        : applyLayers(calls);
  }

  private List<JailLayer> applyLayers(LinuxSyscalls syscalls) {
    List<JailLayer> layers = new ArrayList<>();
    for (JailLayer.Kind kind : profile.layers()) {
      layers.add(
          switch (kind) {
            case RLIMITS -> Rlimits.apply(syscalls, profile.openFiles);
            case NO_NEW_PRIVILEGES -> Landlock.noNewPrivileges(syscalls);
            case LANDLOCK -> new Landlock(syscalls).restrict(kind, List.of());
            case SECCOMP -> Seccomp.apply(syscalls, profile.filter(syscalls.architecture()));
            case OUTER_LANDLOCK -> throw new IllegalStateException("the parent applies this layer");
          });
    }
    return layers;
  }
}
