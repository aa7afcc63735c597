package dev.faultline.grader.process;

import dev.faultline.grader.hash.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Packs class folders into jars. A jar is named by its content hash, so later processes reuse it
/// and its AOT cache.
final class ClassFolderJarPacker {

  private static final Map<Request, Path> JARS = new ConcurrentHashMap<>();

  /// A temporary jar must not stand in for a cached one: its path is part of the AOT cache's name.
  private record Request(Path folder, Optional<Path> cacheFolder) {}

  private ClassFolderJarPacker() {}

  /// @param cacheFolder where jars are stored; if empty, a new temporary folder
  static Path jarOf(Path folder, Optional<Path> cacheFolder) {
    return JARS.computeIfAbsent(
        new Request(folder, cacheFolder), it -> pack(it.folder(), it.cacheFolder()));
  }

  private static Path pack(Path folder, Optional<Path> cacheFolder) {
    try (Stream<Path> walk = Files.walk(folder)) {
      List<Path> files = walk.filter(Files::isRegularFile).sorted().toList();
      Path directory =
          cacheFolder.isPresent() ? Files.createDirectories(cacheFolder.get()) : temporary();
      Path jar = directory.resolve("classes-" + key(folder, files) + ".jar");
      if (cacheFolder.isEmpty()) {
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

  /// A folder that is deleted on exit, after its contents.
  private static Path temporary() throws IOException {
    Path directory = Files.createTempDirectory("faultline-");
    directory.toFile().deleteOnExit();
    return directory;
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
    MessageDigest digest = Sha256.newDigest();
    for (Path file : files) {
      digest.update((folder.relativize(file) + "\n").getBytes(StandardCharsets.UTF_8));
      digest.update(Files.readAllBytes(file));
    }
    return HexFormat.of().formatHex(digest.digest(), 0, 10);
  }
}
