package dev.faultline.panel.cache;

import java.nio.file.Path;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// The server's disk cache: the user's folder, and then the one that a package ships.
@Configuration(proxyBeanMethods = false)
class DiskCacheConfiguration {

  /// @param folder replaces the user's folder, unless it is empty
  @Bean
  DiskCache diskCache(
      @Value("${faultline.home:.}") String home, @Value("${faultline.figures:}") String folder) {
    return new DiskCache(
        folder.isEmpty() ? DiskCache.userFolder() : Optional.of(Path.of(folder)),
        Optional.of(Path.of(home, DiskCache.FOLDER)));
  }
}
