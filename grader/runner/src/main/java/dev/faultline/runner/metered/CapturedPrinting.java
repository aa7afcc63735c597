package dev.faultline.runner.metered;

import dev.faultline.runner.OutputCapture;
import dev.faultline.sim.metering.Meter;
import org.jspecify.annotations.Nullable;

/// Replaces printing: text goes to the [OutputCapture] of the run, never to a stream of the
/// process. It costs the same whether or not the run's output is kept.
public final class CapturedPrinting {

  private CapturedPrinting() {}

  /// Replaces `IO.print(value)`.
  public static void print(@Nullable Object value) {
    String text = MeteredObjectMethods.textOrNull(value);
    Meter.scan(text.length());
    OutputCapture.write(text);
  }

  /// Replaces `IO.println(value)`.
  public static void println(@Nullable Object value) {
    print(value);
    println();
  }

  /// Replaces `IO.println()`.
  public static void println() {
    OutputCapture.write("\n");
  }
}
