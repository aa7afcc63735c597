package dev.faultline.grader.process;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Packs folders of classes into jars. Each is packed once: the name of the jar holds what is in
/// it, so that the next process finds it, and the AOT cache that was made with it.
final class ClassFolderJarPacker {

  private static final Map<Path, Path> JARS = new ConcurrentHashMap<>();

  private ClassFolderJarPacker() {}

  /// @param kept where jars are kept; a new temporary folder if nowhere
  static Path jarOf(Path folder, Optional<Path> kept) {
    return JARS.computeIfAbsent(folder, it -> pack(it, kept));
  }

  private static Path pack(Path folder, Optional<Path> kept) {
    try (Stream<Path> walk = Files.walk(folder)) {
      List<Path> files = walk.filter(Files::isRegularFile).sorted().toList();
      Path place = kept.isPresent() ? Files.createDirectories(kept.get()) : temporary();
      Path jar = place.resolve("classes-" + key(folder, files) + ".jar");
      if (kept.isEmpty()) {
        jar.toFile().deleteOnExit();
      }
      if (!Files.isRegularFile(jar)) {
        write(folder, files, jar);
      }
      return jar;
    } catch (IOException e) {
      throw new UncheckedIOException("the classes in " + folder + " cannot be packed", e);
    }
  }

  /// Gone when this process ends, after what is in it.
  private static Path temporary() throws IOException {
    Path place = Files.createTempDirectory("faultline-");
    place.toFile().deleteOnExit();
    return place;
  }

  private static void write(Path folder, List<Path> files, Path jar) throws IOException {
    Path unfinished = Files.createTempFile(jar.getParent(), "classes-", ".part");
    try (OutputStream out = Files.newOutputStream(unfinished);
        ZipOutputStream zip = new ZipOutputStream(out)) {
      zip.setLevel(Deflater.BEST_SPEED);
      for (Path file : files) {
        zip.putNextEntry(new ZipEntry(folder.relativize(file).toString()));
        Files.copy(file, zip);
      }
    }
    try {
      Files.move(unfinished, jar);
    } catch (FileAlreadyExistsException _) {
      // Another process wrote the same jar. Replacing it would invalidate that process's AOT
      // caches.
      Files.delete(unfinished);
    }
  }

  private static String key(Path folder, List<Path> files) throws IOException {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (Path file : files) {
        digest.update((folder.relativize(file) + "\n").getBytes(StandardCharsets.UTF_8));
        digest.update(Files.readAllBytes(file));
      }
      return HexFormat.of().formatHex(digest.digest(), 0, 10);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
