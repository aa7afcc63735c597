package dev.faultline.runner;

import dev.faultline.runner.jail.ForbiddenCallProbe;
import dev.faultline.runner.jail.InProcessJail;
import dev.faultline.runner.jail.JailLayer;
import java.io.IOException;
import java.util.List;

/// The main class of the process that runs the [ForbiddenCallProbe]. It sends READY with the layers
/// that failed, and then makes a call for which the jail must kill it.
public final class ForbiddenCallMain {

  private ForbiddenCallMain() {}

  public static void main(String[] arguments) throws IOException {
    ForbiddenCallProbe probe = new ForbiddenCallProbe();
    List<JailLayer> failures = probe.attemptRefusedCalls(InProcessJail.isRequested(arguments));
    new ProcessReadyMessage(failures).toFrame().writeTo(System.out);
    probe.attemptFatalCall();
  }
}
