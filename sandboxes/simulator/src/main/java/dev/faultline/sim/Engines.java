package dev.faultline.sim;

import java.util.MissingResourceException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds engines by name; there is no registry to edit.
public final class Engines {

  private static final Pattern NAME = Pattern.compile("[a-z]+");

  /// Begins the name of a custom exercise's engine.
  public static final String CUSTOM_PREFIX = "custom-";

  /// The name of a custom exercise's engine that a built-in one hosts.
  private static final Pattern HOSTED = Pattern.compile(CUSTOM_PREFIX + "on-([a-z]+)-.*");

  private Engines() {}

  /// Holds the engines of custom exercises. The implementation depends on this package, so it is
  /// loaded by name.
  public interface Registry {
    Engine named(String name);
  }

  /// Whether `name` is that of a custom exercise's engine.
  public static boolean isCustom(String name) {
    return name.startsWith(CUSTOM_PREFIX);
  }

  /// Begins the names of the custom engines that the built-in engine `host` runs and draws.
  public static String prefixOn(String host) {
    return CUSTOM_PREFIX + "on-" + host + "-";
  }

  /// The built-in engine that runs and draws the custom engine `name`; empty if it has none.
  public static Optional<String> hostOf(String name) {
    return Optional.of(HOSTED.matcher(name)).filter(Matcher::matches).map(it -> it.group(1));
  }

  private static Engine custom(String name) {
    try {
      return Class.forName("dev.faultline.custom.CustomEngines")
          .asSubclass(Registry.class)
          .getConstructor()
          .newInstance()
          .named(name);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("there is no engine '" + name + "'", e);
    }
  }

  /// The engine `name`, if there is one. Use this for names that visitors choose: a class loader
  /// keeps a lock forever for every name that it is asked to load, so the class file is looked up
  /// first.
  public static Optional<Engine> find(String name) {
    boolean exists =
        NAME.matcher(name).matches()
            && Engines.class.getResource("/" + className(name).replace('.', '/') + ".class")
                != null;
    return exists || isCustom(name) ? Optional.of(named(name)) : Optional.empty();
  }

  /// The engine `dev.faultline.engine.NAME.NameEngine`.
  ///
  /// @throws IllegalArgumentException when `name` is not of the form `[a-z]+`, or there is none
  public static Engine named(String name) {
    if (isCustom(name)) {
      return custom(name);
    }
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("engine name '" + name + "' is not of the form [a-z]+");
    }
    String className = className(name);
    try {
      return Class.forName(className).asSubclass(Engine.class).getConstructor().newInstance();
    } catch (ReflectiveOperationException | ClassCastException e) {
      if (e.getCause() instanceof IllegalStateException invalidRole) {
        throw invalidRole;
      }
      throw new IllegalArgumentException(
          "there is no engine '" + name + "': no class " + className, e);
    }
  }

  /// The class of the engine `name`, without creating it.
  ///
  /// @throws MissingResourceException when there is none
  static Class<?> typeOf(String name) {
    try {
      return Class.forName(
          className(name), /* initialize= */ false, Engines.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new MissingResourceException("there is no engine '" + name + "'", e.getMessage(), "");
    }
  }

  private static String className(String name) {
    String simple = Character.toUpperCase(name.charAt(0)) + name.substring(1) + "Engine";
    return "dev.faultline.engine." + name + "." + simple;
  }
}
