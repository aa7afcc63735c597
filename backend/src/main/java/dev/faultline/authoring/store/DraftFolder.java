package dev.faultline.authoring.store;

import dev.faultline.grader.SourceBundle;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.hash.Sha256;
import dev.faultline.web.RequestRefusedException;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.springframework.http.HttpStatus;

/// A course's draft during one transaction of [CourseContentStore#edit].
public final class DraftFolder {

  private final UUID course;
  private final CourseFileTable table;
  private final SortedMap<String, ContentTree.StoredFile> files;
  private boolean needsBackup;

  DraftFolder(UUID course, ContentTree tree, CourseFileTable table) {
    this.course = course;
    this.table = table;
    this.files = new TreeMap<>(tree.files());
  }

  public ContentTree tree() {
    return new ContentTree(files);
  }

  public boolean has(String path) {
    return files.containsKey(path) || !files.subMap(path + "/", path + "0").isEmpty();
  }

  /// The empty string if there is no such file.
  public String text(String path) {
    return table.text(course, tree().hashAt(path));
  }

  public void write(String path, String text) {
    write(path, text.getBytes(StandardCharsets.UTF_8));
  }

  /// Writes `source` into `folder` as a file, or as a folder if it is a [SourceBundle]. It replaces
  /// either form.
  public void write(String folder, SourceFile source) {
    String stem = folder + "/" + source.name().replaceFirst("\\.java$", "");
    files.remove(stem + ".java");
    files.subMap(stem + "/", stem + "0").keySet().removeIf(it -> it.endsWith(".java"));
    SourceBundle.asFolder(source).forEach(it -> write(folder + "/" + it.name(), it.text()));
  }

  public void write(String path, byte[] content) {
    String hash = Sha256.hex(content);
    files.put(ContentLimits.checkedPath(path), new ContentTree.StoredFile(hash, content.length));
    table.insert(course, hash, content);
  }

  /// Deletes a file or a folder. The draft as it was becomes a version.
  public void delete(String path) {
    files.remove(path);
    files.subMap(path + "/", path + "0").clear();
    needsBackup = true;
  }

  /// Replaces all files with those of a version. The draft as it was becomes a version.
  ///
  /// @param shown the hash of the draft that the author's page showed
  /// @throws RequestRefusedException with 409 if that would replace work that the author has not
  ///   seen
  public void reset(ContentTree tree, String shown) {
    if (!files.isEmpty() && !tree().hash().equals(shown)) {
      throw RequestRefusedException.of(HttpStatus.CONFLICT, "content-changed");
    }
    files.clear();
    files.putAll(tree.files());
    needsBackup = true;
  }

  boolean needsBackup() {
    return needsBackup;
  }
}
