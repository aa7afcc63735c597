package dev.faultline.runtime.node;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// The classes of a learner's project.
public record CompiledClasses(List<Class<?>> all) {

  /// Loads the classes in `folder`, without initialising them.
  ///
  /// @param loaderOf gets the class files by binary name
  public static CompiledClasses load(
      Path folder, Function<Map<String, byte[]>, ClassLoader> loaderOf)
      throws IOException, ClassNotFoundException {
    Map<String, byte[]> classes = new LinkedHashMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String name = folder.relativize(file).toString().replace(File.separatorChar, '.');
        if (name.endsWith(".class")) {
          classes.put(name.substring(0, name.lastIndexOf('.')), Files.readAllBytes(file));
        }
      }
    }
    ClassLoader loader = loaderOf.apply(classes);
    List<Class<?>> all = new ArrayList<>();
    for (String name : classes.keySet()) {
      all.add(loader.loadClass(name));
    }
    return new CompiledClasses(all);
  }

  /// A new object of the class `simpleName`, in whichever package it is.
  public <T> T create(String simpleName, Class<T> type) throws ReflectiveOperationException {
    Constructor<?> constructor =
        all.stream()
            .filter(it -> type.isAssignableFrom(it) && it.getSimpleName().equals(simpleName))
            .findFirst()
            .orElseThrow(() -> new ClusterException("no-class", simpleName, type.getSimpleName()))
            .getDeclaredConstructor();
    constructor.setAccessible(true);
    return type.cast(constructor.newInstance());
  }
}
