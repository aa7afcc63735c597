package dev.faultline.runner;

import java.io.IOException;
import java.lang.reflect.Field;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collector;

/// Hash codes of enum constants that are the same in every process, in place of those by identity,
/// which change with the collector and the compiler of the virtual machine.
final class StableEnumHashCodes {

  private StableEnumHashCodes() {}

  /// Fixes the enums of the learner API and of the JDK that strategies may use. It must be called
  /// before any of their constants is put into a hash table.
  static void fixSharedEnums() throws IOException, ClassNotFoundException {
    fix(TimeUnit.class);
    fix(System.Logger.Level.class);
    fix(Collector.Characteristics.class);
    fix(ChronoUnit.class);
    for (String name : ClassPathJars.apiClasses()) {
      fix(Class.forName(name, false, StableEnumHashCodes.class.getClassLoader()));
    }
  }

  /// Gives each constant of an enum a hash code made from names. `Enum` keeps its hash code in a
  /// field and uses the identity only if that field is unset.
  ///
  /// @throws IllegalStateException when this process was started without the needed `--add-opens`
  static void fix(Class<?> type) {
    Object[] constants = type.getEnumConstants();
    if (constants == null) {
      return;
    }
    try {
      Field hash = Enum.class.getDeclaredField("hash");
      hash.setAccessible(true);
      for (Object constant : constants) {
        int fixed = (type.getName() + "." + ((Enum<?>) constant).name()).hashCode();
        hash.setInt(constant, fixed == 0 ? 1 : fixed);
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      throw new IllegalStateException(
          "enum hash codes cannot be fixed; start with --add-opens java.base/java.lang="
              + "ALL-UNNAMED",
          e);
    }
  }
}
