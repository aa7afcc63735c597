package dev.faultline.grader.shadow;

import dev.faultline.grader.hash.Sha256;
import dev.faultline.grader.meter.MeteredJdkIndex;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// The jar of the metered JDK, which is on the class path of child processes. It is built on first
/// use, and named by a hash of the JDK and the grader's classes.
public final class MeteredJdkJar {

  private static final String CLASS_FILE = ".class";

  private MeteredJdkJar() {}

  /// The jar, built if it is missing.
  ///
  /// @param folder the cache folder; if empty, a new temporary one
  /// @param inputs jars or folders of the generator and of the classes that it copies
  /// @throws UncheckedIOException if the jar cannot be written
  public static Path file(Optional<Path> folder, List<Path> inputs) {
    try {
      Path directory =
          folder.isPresent()
              ? Files.createDirectories(folder.get())
              : Files.createTempDirectory("faultline-");
      Path file = directory.resolve("shadow-" + key(inputs) + ".jar");
      if (folder.isEmpty()) {
        // Deleted on exit in reverse order.
        directory.toFile().deleteOnExit();
        file.toFile().deleteOnExit();
      }
      if (!Files.isRegularFile(file)) {
        write(MeteredJdkGenerator.generate(), file);
      }
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException("the metered collections cannot be written", e);
    }
  }

  /// Reads the index of a jar.
  ///
  /// @throws UncheckedIOException when it cannot be read
  public static MeteredJdkIndex index(Path file) {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      return MeteredJdkIndex.read(zip.getInputStream(zip.getEntry(MeteredJdkIndex.INDEX)));
    } catch (IOException e) {
      throw new UncheckedIOException("the metered collections in " + file + " cannot be read", e);
    }
  }

  /// The classes of an archive, by their names as they are loaded.
  ///
  /// @throws UncheckedIOException when it cannot be read
  public static Map<String, byte[]> classes(Path file) {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      Map<String, byte[]> classes = new TreeMap<>();
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String path = entry.getName();
        if (path.endsWith(CLASS_FILE)) {
          String name = path.substring(0, path.length() - CLASS_FILE.length()).replace('/', '.');
          classes.put(name, zip.getInputStream(entry).readAllBytes());
        }
      }
      return classes;
    } catch (IOException e) {
      throw new UncheckedIOException("the metered collections in " + file + " cannot be read", e);
    }
  }

  private static void write(Map<String, byte[]> entries, Path file) throws IOException {
    Path unfinished = Files.createTempFile(file.getParent(), "shadow-", ".part");
    try (OutputStream out = Files.newOutputStream(unfinished);
        ZipOutputStream zip = new ZipOutputStream(out)) {
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue());
        zip.closeEntry();
      }
    }
    try {
      Files.move(unfinished, file);
    } catch (FileAlreadyExistsException _) {
      // Another process wrote the same jar. Replacing it would invalidate that process's AOT
      // caches.
      Files.delete(unfinished);
    }
  }

  private static String key(List<Path> inputs) throws IOException {
    MessageDigest digest = Sha256.newDigest();
    digest.update(System.getProperty("java.vm.version").getBytes(StandardCharsets.UTF_8));
    digest.update(System.getProperty("java.home").getBytes(StandardCharsets.UTF_8));
    for (Path input : inputs) {
      try (Stream<Path> files = Files.walk(input)) {
        for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
          String fingerprint =
              file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file).toMillis();
          digest.update(fingerprint.getBytes(StandardCharsets.UTF_8));
        }
      }
    }
    return HexFormat.of().formatHex(digest.digest(), 0, 10);
  }
}
