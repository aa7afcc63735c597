// answers: |   42|a   |0003.142|1,234,567|ff|1.000000e+05|true|z|% Point[x=1, y=2] LOW low null 0.3 title
import java.util.*;
import java.util.function.*;

class Formatting implements Supplier<String> {
  record Point(int x, int y) {}

  @Override
  public String get() {
    System.out.printf("%d%n", 1);
    IO.println("printed");
    return String.format("|%5d|%-4s|%08.3f|%,d|%x|%e|%b|%c|%%", 42, "a", 3.14159, 1234567L, 255, 1e5, true, 'z')
        + String.format(Locale.ROOT, " %2$s %1$S %<s %3$s", "low", new Point(1, 2), null)
        + " %.1f".formatted(0.25f)
        + " Title".toLowerCase(Locale.ROOT);
  }
}
