package dev.faultline.sim.search.checker;

import dev.faultline.sim.value.CollectionFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The instance fields of one class, inherited ones first and otherwise in declaration order.
/// Access is set up once.
final class ClassFieldLayout {

  private static final ClassValue<ClassFieldLayout> CACHE =
      new ClassValue<>() {
        @Override
        protected ClassFieldLayout computeValue(Class<?> type) {
          return new ClassFieldLayout(type);
        }
      };

  private final Class<?> type;
  private final Field[] fields;
  private final boolean isReadable;

  private ClassFieldLayout(Class<?> type) {
    this.type = type;
    isReadable = type.getClassLoader() != null && !type.isArray() && !isMeteredCollection(type);
    List<Field> all = new ArrayList<>();
    collect(type, all);
    fields = all.toArray(Field[]::new);
  }

  /// A metered JDK collection is treated like the original: by contents, not by fields.
  private static boolean isMeteredCollection(Class<?> type) {
    return type.getName().startsWith(CollectionFactory.METERED_PREFIX)
        && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type));
  }

  static ClassFieldLayout of(Class<?> type) {
    return CACHE.get(type);
  }

  /// Whether its fields can be read; false for JDK classes and arrays.
  boolean isReadable() {
    return isReadable;
  }

  /// Whether it has no fields, like most comparators.
  boolean isStateless() {
    return fields.length == 0;
  }

  int size() {
    return fields.length;
  }

  String name(int field) {
    return fields[field].getName();
  }

  @Nullable Object get(Object object, int field) {
    try {
      return fields[field].get(object);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(qualifiedName(field) + " cannot be read", e);
    }
  }

  private String qualifiedName(int field) {
    return type.getName() + "." + name(field);
  }

  private void collect(Class<?> from, List<Field> all) {
    Class<?> parent = from.getSuperclass();
    if (parent != null && parent != Object.class) {
      collect(parent, all);
    }
    for (Field field : from.getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        if (isReadable && from.getClassLoader() != null) {
          field.setAccessible(true);
        } else if (isReadable) {
          throw new UnsearchableProgramException("extends", type.getName(), from.getName());
        }
        all.add(field);
      }
    }
  }
}
