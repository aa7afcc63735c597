package dev.faultline.content.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.hash.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The disk cache returns what this build has stored, or nothing.
class DiskCacheTest {

  private static final byte[] VALUE = {1, 2, 3};
  private static final int TWO_ENTRIES = 8192;

  @TempDir private Path folder;
  @TempDir private Path other;

  @Test
  void entryBelongsToItsKeyAndBuild() {
    cache("1").put("a", VALUE);

    assertThat(cache("1").get("a")).hasValue(VALUE);
    assertThat(cache("1").get("b")).isEmpty();
    assertThat(cache("2").get("a")).isEmpty();
  }

  @Test
  void truncatedChangedOrRenamedEntryIsAMiss() throws IOException {
    cache("1").put("a", VALUE);
    byte[] intact = Files.readAllBytes(file("a"));

    for (int i = 0; i < intact.length; i++) {
      byte[] changed = intact.clone();
      changed[i] ^= 1;
      for (byte[] damaged : List.of(changed, Arrays.copyOf(intact, i))) {
        Files.write(file("a"), damaged);
        assertThat(cache("1").get("a")).isEmpty();
      }
    }
    Files.write(file("b"), intact);
    assertThat(cache("1").get("b")).isEmpty();
  }

  @Test
  void leastRecentlyUsedEntryIsEvicted() throws IOException {
    DiskCache cache = cache("1");
    cache.put("a", VALUE);
    cache.put("b", VALUE);
    Files.setLastModifiedTime(file("a"), FileTime.fromMillis(1_000));
    Files.setLastModifiedTime(file("b"), FileTime.fromMillis(2_000));

    assertThat(cache.get("a")).isPresent();
    cache.put("c", VALUE);

    assertThat(List.of("a", "b", "c"))
        .filteredOn(it -> cache.get(it).isPresent())
        .containsExactly("a", "c");
  }

  @Test
  void fallbackIsReadEvenIfTheFolderCannotBeWritten() throws IOException {
    cache("1").put("a", VALUE);
    DiskCache cache = withFallback(Files.createFile(other.resolve("file")));

    cache.put("b", VALUE);

    assertThat(cache.get("a")).hasValue(VALUE);
    assertThat(cache.get("b")).isEmpty();
  }

  @Test
  void onlyRequestedEntriesAreCopiedFromTheFallback() {
    cache("1").put("a", VALUE);
    cache("1").put("b", VALUE);

    assertThat(withFallback(other).get("a")).isPresent();

    assertThat(other.toFile().list()).containsExactly(file("a").toFile().getName());
  }

  @Test
  void fingerprintDependsOnlyOnTheClasses() throws IOException {
    Path type = Files.write(folder.resolve("A.class"), VALUE);
    Path jar = other.resolve("a.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry("META-INF/MANIFEST.MF"));
      zip.putNextEntry(new ZipEntry("A.class"));
      zip.write(VALUE);
    }
    String ofJar = BuildFingerprint.of(List.of(jar));

    assertThat(BuildFingerprint.of(List.of(folder))).isEqualTo(ofJar);
    Files.write(type, new byte[] {1, 2, 4});
    assertThat(BuildFingerprint.of(List.of(folder))).isNotEqualTo(ofJar);
  }

  private DiskCache cache(String build) {
    return new DiskCache(Optional.of(folder), Optional.empty(), () -> build, TWO_ENTRIES);
  }

  private DiskCache withFallback(Path own) {
    return new DiskCache(Optional.of(own), Optional.of(folder), () -> "1", TWO_ENTRIES);
  }

  private Path file(String key) {
    return folder.resolve(Sha256.hex("1" + key));
  }
}
