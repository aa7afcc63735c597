package dev.faultline.authoring.store;

import dev.faultline.content.ContentNamespace;
import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.CourseContent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.util.FileSystemUtils;

/// A temporary folder with a copy of a course's files, for the content readers. One thread at a
/// time may use it.
public final class ContentCheckout implements AutoCloseable {

  private final Path root;
  private final Map<String, String> written = new HashMap<>();

  public ContentCheckout() {
    try {
      root = Files.createTempDirectory("faultline-course-").toRealPath();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Path root() {
    return root;
  }

  /// Makes the folder equal to `tree`, writing only what differs.
  ///
  /// @return false if one of its files has been replaced in the meantime
  public boolean update(UUID course, ContentTree tree, CourseFileTable files) {
    try {
      // The system may have cleaned its temporary folder.
      if (!tree.files().keySet().containsAll(written.keySet()) || !Files.exists(root.resolve("outline.yaml"))) {
        
        for (String path : written.keySet()) {
          FileSystemUtils.deleteRecursively(root.resolve(path.split("/", 2)[0]));
        }
        written.clear();
      }
      for (Map.Entry<String, ContentTree.StoredFile> file : tree.files().entrySet()) {
        String hash = file.getValue().hash();
        if (!hash.equals(written.get(file.getKey()))) {
          Optional<byte[]> content = files.read(course, hash);
          if (content.isEmpty()) {
            return false;
          }
          write(file.getKey(), content.get());
          written.put(file.getKey(), hash);
        }
      }
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Writes a file. A reader of the old one is not disturbed.
  public void write(String path, byte[] content) throws IOException {
    Path file = root.resolve(ContentLimits.checkedPath(path));
    Files.createDirectories(file.resolveSibling(""));
    Files.move(Files.write(root.resolve(".next"), content), file, StandardCopyOption.ATOMIC_MOVE);
  }

  /// Reads the folder as the content of `namespace`.
  public CourseContent read(CourseCatalogue site, ContentNamespace namespace) {
    return written.isEmpty() ? CourseContent.empty(List.of()) : CourseContent.read(root, site, namespace);
  }

  @Override
  public void close() {
    written.clear();
    try {
      FileSystemUtils.deleteRecursively(root);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
