package dev.faultline.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.OptionalInt;

/// Whether a server could listen somewhere, asked of the system before anything is started.
final class PortAvailabilityCheck {

  /// Those below need a right on most systems.
  private static final int FIRST_FOR_ALL = 1024;

  private static final int MAX_PORT = 65_535;
  private static final int WAITING = 1;
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

  private PortAvailabilityCheck() {}

  /// Holds that the site can be served at `port` of `host`.
  ///
  /// @throws UsageException when the address is not of this machine, or the port needs a right
  /// @throws ServerStartException when the port is in use
  static void requireSite(InetAddress host, int port) throws UsageException, ServerStartException {
    require(host, port, "--port");
  }

  /// Checks that `host` is an address of this machine.
  static void requireManagementHost(String host) throws UsageException {
    UsageException wrong =
        new UsageException(
            "--management-host '"
                + host
                + "' is no address of this machine; name one that is, or 0.0.0.0 for all");
    try {
      if (refusal(InetAddress.getByName(host), 0).isPresent()) {
        throw wrong;
      }
    } catch (UnknownHostException _) {
      throw wrong;
    }
  }

  /// The port of the health page: the chosen one; or else the next after the site's, and any free
  /// one (0) where that is taken.
  static int management(int site, OptionalInt chosen) throws UsageException, ServerStartException {
    if (chosen.isEmpty()) {
      boolean isNextFree = site != 0 && site != MAX_PORT && refusal(LOOPBACK, site + 1).isEmpty();
      return isNextFree ? site + 1 : 0;
    }
    int port = chosen.getAsInt();
    if (port != 0 && port == site) {
      throw new UsageException(
          "--management-port " + port + " is the site's; choose another for the health page");
    }
    require(LOOPBACK, port, "--management-port");
    return port;
  }

  private static void require(InetAddress host, int port, String option)
      throws UsageException, ServerStartException {
    Optional<String> refusal = refusal(host, port);
    if (refusal.isEmpty()) {
      return;
    }
    if (refusal(host, 0).isPresent()) {
      throw new UsageException(
          "'"
              + host.getHostAddress()
              + "' is no address of this machine; name one that is with --host, or 0.0.0.0 for all");
    }
    if (port < FIRST_FOR_ALL && !refusal.equals(refusalOfWhatIsInUse(host))) {
      throw new UsageException(
          ("port %d cannot be had (%s): those below %d need a right; choose another with %s, and let"
                  + " a reverse proxy listen there")
              .formatted(port, refusal.get(), FIRST_FOR_ALL, option));
    }
    throw new ServerStartException(
        "port %d is in use; stop what has it, or choose another with %s".formatted(port, option));
  }

  /// What the system says against listening there, in its own language.
  private static Optional<String> refusal(InetAddress host, int port) {
    try (ServerSocket _ = new ServerSocket(port, WAITING, host)) {
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /// What it says of a port that somebody has, to know that from other refusals.
  private static Optional<String> refusalOfWhatIsInUse(InetAddress host) {
    try (ServerSocket had = new ServerSocket(0, WAITING, host)) {
      return refusal(host, had.getLocalPort());
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
