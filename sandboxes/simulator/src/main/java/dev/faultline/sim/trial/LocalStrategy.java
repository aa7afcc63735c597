package dev.faultline.sim.trial;

import dev.faultline.sim.Strategy;
import dev.faultline.sim.metering.StrategyLoader;
import dev.faultline.sim.statics.StaticFieldRewriter;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Loads a strategy on a learner's own machine so that each node has its own static fields, as in
/// the grader. Line numbers and variable names are kept, so breakpoints work.
public final class LocalStrategy {

  private static final Pattern IMMUTABLE =
      Pattern.compile(
          "java\\.(lang\\.(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double)|time\\..*|util\\.regex\\.Pattern|util\\.Comparator.*)");

  private static final int MAX_DEPTH = 8;

  private LocalStrategy() {}

  /// The strategy of the class `type`.
  ///
  /// @param plain calls its constructor; used if it has no mutable static state
  public static Strategy of(Class<?> type, Strategy plain) {
    try {
      Map<String, byte[]> files = new LinkedHashMap<>();
      collect(type, files);
      ClassLoader parent = type.getClassLoader();
      for (String name : files.keySet()) {
        if (hasMutableStatics(parent.loadClass(name))) {
          var rewritten =
              StaticFieldRewriter.rewrite(
                  files.values(), type.getName(), ClassHierarchyResolver.ofClassLoading(parent));
          return StrategyLoader.factory(
              new StrategyLoader(rewritten, hiding(files.keySet(), parent))
                  .loadClass(type.getName()));
        }
      }
      return plain;
    } catch (IOException | ReflectiveOperationException e) {
      throw new IllegalStateException("cannot load the classes of " + type.getName(), e);
    }
  }

  /// Adds `type` and the learner's classes that it uses. A custom exercise's `api` stays shared.
  private static void collect(Class<?> type, Map<String, byte[]> files)
      throws IOException, ClassNotFoundException {
    byte[] bytes;
    try (InputStream in =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      bytes = Objects.requireNonNull(in, type.getName()).readAllBytes();
    }
    files.put(type.getName(), bytes);
    for (PoolEntry entry : ClassFile.of().parse(bytes).constantPool()) {
      if (entry instanceof ClassEntry used && !used.asSymbol().isArray()) {
        Class<?> other = type.getClassLoader().loadClass(used.asInternalName().replace('/', '.'));
        if (!files.containsKey(other.getName())
            && !other.getPackageName().equals("api")
            && Objects.equals(
                other.getProtectionDomain().getCodeSource(),
                type.getProtectionDomain().getCodeSource())) {
          collect(other, files);
        }
      }
    }
  }

  /// Returns a loader that cannot find the `hidden` classes, so that a child loader defines their
  /// rewritten versions instead of delegating to `loader`.
  public static ClassLoader hiding(Set<String> hidden, ClassLoader loader) {
    return new ClassLoader(loader) {
      @Override
      protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return hidden.contains(name) ? findClass(name) : super.loadClass(name, resolve);
      }
    };
  }

  private static boolean hasMutableStatics(Class<?> type) {
    return Arrays.stream(type.getDeclaredFields())
        .filter(it -> Modifier.isStatic(it.getModifiers()) && !it.isSynthetic())
        .anyMatch(it -> !isConstant(it, null, 0));
  }

  private static boolean isConstant(Field field, @Nullable Object owner, int depth) {
    try {
      return Modifier.isFinal(field.getModifiers())
          && field.trySetAccessible()
          && isImmutable(field.get(owner), depth + 1);
    } catch (IllegalAccessException | LinkageError _) {
      // A run reports an initialiser that throws.
      return false;
    }
  }

  /// Any doubt makes a value mutable, which only costs the rewriting.
  private static boolean isImmutable(@Nullable Object value, int depth) {
    if (value == null || IMMUTABLE.matcher(value.getClass().getName()).matches()) {
      return true;
    }
    if (depth > MAX_DEPTH || value.getClass().isArray()) {
      return false;
    }
    if (value.getClass().getName().startsWith("java.util.ImmutableCollections$")) {
      Stream<?> parts =
          value instanceof Map<?, ?> map
              ? Stream.concat(map.keySet().stream(), map.values().stream())
              : value instanceof Collection<?> all ? all.stream() : Stream.of(value);
      return parts.allMatch(it -> isImmutable(it, depth + 1));
    }
    return Stream.<Class<?>>iterate(
            value.getClass(), it -> it != Object.class && it != Enum.class, Class::getSuperclass)
        .flatMap(it -> Arrays.stream(it.getDeclaredFields()))
        .allMatch(it -> Modifier.isStatic(it.getModifiers()) || isConstant(it, value, depth));
  }
}
