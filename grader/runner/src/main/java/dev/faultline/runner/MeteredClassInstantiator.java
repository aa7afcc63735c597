package dev.faultline.runner;

import dev.faultline.sim.value.CollectionFactory;

/// Instantiates the metered copies of the classes in `runner.metered`.
final class MeteredClassInstantiator {

  private MeteredClassInstantiator() {}

  /// A new instance of `simpleName`, which must be a subtype of `type`.
  static <T> T create(String simpleName, Class<T> type) {
    try {
      return Class.forName(CollectionFactory.METERED_PREFIX + simpleName)
          .asSubclass(type)
          .getDeclaredConstructor()
          .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the metered collections are not on the class path", e);
    }
  }
}
