package dev.faultline.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EnginesTest {

  @Test
  void engineIsFoundByItsName() {
    assertThat(Engines.find("consensus").map(Engine::name)).contains("consensus");
    assertThat(Engines.find("../consensus")).isEmpty();
  }

  /// A class loader keeps a lock for every name that it was ever asked to load.
  @Test
  void unknownNameNeverReachesTheClassLoader() throws Exception {
    List<String> requested = new ArrayList<>();
    URL[] classes = {Engines.class.getProtectionDomain().getCodeSource().getLocation()};
    try (URLClassLoader loader =
        new URLClassLoader(classes, ClassLoader.getPlatformClassLoader()) {
          @Override
          protected Object getClassLoadingLock(String name) {
            requested.add(name);
            return super.getClassLoadingLock(name);
          }
        }) {
      Class<?> engines = loader.loadClass(Engines.class.getName());

      assertThat(engines.getMethod("find", String.class).invoke(null, "forged"))
          .isEqualTo(Optional.empty());
    }

    assertThat(requested).isNotEmpty().noneMatch(name -> name.contains("forged"));
  }
}
