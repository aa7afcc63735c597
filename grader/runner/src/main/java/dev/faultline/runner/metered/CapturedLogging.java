package dev.faultline.runner.metered;

import dev.faultline.sim.metering.Meter;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/// Replaces `System.Logger`: messages of level `INFO` and above are printed, as by default.
public final class CapturedLogging {

  private CapturedLogging() {}

  /// Replaces `System.getLogger(name)`.
  public static Logger getLogger(String name) {
    return new PrintingLogger(name);
  }

  /// Prints one line. `{0}` to `{9}` in the message stand for the parameters.
  public static void print(
      String level, @Nullable String message, @Nullable Object @Nullable [] parameters) {
    String text = String.valueOf(message);
    Meter.text(text.length());
    CapturedPrinting.print(level);
    CapturedPrinting.print(": ");
    int from = 0;
    for (int at = text.indexOf('{');
        parameters != null && at >= 0 && at + 2 < text.length();
        at = text.indexOf('{', at + 1)) {
      int index = Character.digit(text.charAt(at + 1), 10);
      if (index >= 0 && index < parameters.length && text.charAt(at + 2) == '}') {
        CapturedPrinting.print(text.substring(from, at));
        CapturedPrinting.print(parameters[index]);
        from = at + 3;
      }
    }
    CapturedPrinting.println(text.substring(from));
  }

  /// The interface's other methods only pass their arguments on to these.
  private record PrintingLogger(String name) implements Logger {

    @Override
    public String getName() {
      return name;
    }

    @Override
    public boolean isLoggable(Level level) {
      return level.getSeverity() >= Level.INFO.getSeverity();
    }

    @Override
    public void log(Level level, Object value) {
      log(level, "{0}", new Object[] {value});
    }

    @Override
    public void log(
        Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
      log(level, bundle, thrown == null ? "{0}" : "{0}: {1}", message, thrown);
    }

    @Override
    public void log(
        Level level,
        @Nullable ResourceBundle bundle,
        String format,
        @Nullable Object @Nullable ... parameters) {
      if (isLoggable(level)) {
        print(level.getName(), format, parameters);
      }
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof PrintingLogger logger
          && MeteredObjectMethods.equal(name, logger.name);
    }

    @Override
    public int hashCode() {
      return 1;
    }

    @Override
    public String toString() {
      return "java.lang.System.Logger";
    }
  }
}
