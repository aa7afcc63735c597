// answers: [a, b, , c][k, v=w][1, 2][x, y][a, b]truea+b+c60
import java.util.*;
import java.util.function.*;
import java.util.regex.*;

class RegularExpressions implements Supplier<String> {
  static final Pattern AGE = Pattern.compile("max-age=(?<seconds>\\d+)", Pattern.CASE_INSENSITIVE);
  static final Pattern EMPTY = Pattern.compile("");

  @Override
  public String get() {
    Matcher age = AGE.matcher("public, Max-Age=60");
    return Arrays.toString("a,b,,c,,".split(","))
        + Arrays.toString("k=v=w".split("=", 2))
        + Arrays.toString("1.2".split("\\."))
        + Arrays.toString("x ,  y".split("\\s*,\\s*"))
        + Arrays.toString(EMPTY.split("ab"))
        + "ab12".matches("\\p{Alpha}+[0-9]{2}")
        + "a-b-c".replaceAll("(\\w)-", "$1+")
        + (age.find() ? age.group("seconds") : "none");
  }
}
