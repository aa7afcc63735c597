package dev.faultline.runner.metered.jdk;

import dev.faultline.runner.metered.Formats;
import dev.faultline.runner.metered.Lengths;
import dev.faultline.runner.metered.Printing;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Stands in for `java.io.PrintStream` as the type of `System.out` and `System.err`.
@SuppressWarnings({"ConstantField", "AnnotateFormatMethod"}) // It mirrors the JDK.
public final class PrintStream implements AutoCloseable {
  /// Read in place of `System.out`.
  public static final PrintStream out = new PrintStream();

  /// Read in place of `System.err`.
  public static final PrintStream err = out;

  private PrintStream() {}

  public void print(boolean value) {
    Printing.print(value);
  }

  public void println(boolean value) {
    Printing.println(value);
  }

  public void print(char value) {
    Printing.print(value);
  }

  public void println(char value) {
    Printing.println(value);
  }

  public void print(int value) {
    Printing.print(value);
  }

  public void println(int value) {
    Printing.println(value);
  }

  public void print(long value) {
    Printing.print(value);
  }

  public void println(long value) {
    Printing.println(value);
  }

  public void print(float value) {
    Printing.print(value);
  }

  public void println(float value) {
    Printing.println(value);
  }

  public void print(double value) {
    Printing.print(value);
  }

  public void println(double value) {
    Printing.println(value);
  }

  public void print(@Nullable String value) {
    Printing.print(value);
  }

  public void println(@Nullable String value) {
    Printing.println(value);
  }

  public void print(@Nullable Object value) {
    Printing.print(value);
  }

  public void println(@Nullable Object value) {
    Printing.println(value);
  }

  public void print(char[] characters) {
    Lengths.taken(characters);
    Printing.print(new String(characters));
  }

  public void println(char[] characters) {
    print(characters);
    println();
  }

  public void println() {
    Printing.println();
  }

  public PrintStream format(String format, @Nullable Object[] arguments) {
    Printing.print(Formats.format(format, arguments));
    return this;
  }

  public PrintStream format(Locale locale, String format, @Nullable Object[] arguments) {
    Printing.print(Formats.format(locale, format, arguments));
    return this;
  }

  public PrintStream printf(String format, @Nullable Object[] arguments) {
    return format(format, arguments);
  }

  public PrintStream printf(Locale locale, String format, @Nullable Object[] arguments) {
    return format(locale, format, arguments);
  }

  public void flush() {}

  @Override
  public void close() {}

  @Override
  public int hashCode() {
    return 1;
  }

  @Override
  public String toString() {
    return "java.io.PrintStream";
  }
}
