// answers: [small] [[1, 2]] [1=one]
import java.util.*;
import java.util.function.*;

class ConstantMaps implements Supplier<String> {
  static final Map<String, List<Integer>> SIZES = Map.of("small", List.of(1, 2));
  static final Map<Integer, String> NAMES = Map.ofEntries(Map.entry(1, "one"));

  @Override
  public String get() {
    return SIZES.keySet() + " " + SIZES.values() + " " + NAMES.entrySet();
  }
}
