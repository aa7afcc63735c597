package dev.faultline.storage;

import java.io.File;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The free space on the disk that holds the data folder.
public final class FreeDiskSpaceCheck {

  /// Nothing is written with less: H2 closes a database of which it could not write a part, and
  /// then nobody could read either.
  static final long LEAST_BYTES = 4L << 20;

  /// For a database on another machine.
  public static final FreeDiskSpaceCheck NONE = new FreeDiskSpaceCheck(null);

  private final @Nullable File folder;

  public FreeDiskSpaceCheck(@Nullable Path data) {
    this.folder = data == null ? null : data.toFile();
  }

  /// What is free for us.
  public long freeBytes() {
    return folder == null ? Long.MAX_VALUE : folder.getUsableSpace();
  }

  /// Whether there is enough to save.
  public boolean isEnough() {
    return freeBytes() >= LEAST_BYTES;
  }

  void require() {
    if (!isEnough()) {
      throw new DatabaseUnavailableException("the disk of '" + folder + "' is full");
    }
  }
}
