package dev.faultline.sim.value;

import dev.faultline.api.Disk;
import dev.faultline.api.Payload;

/// A stored copy of a value that is read repeatedly. Readers share it where none of them could
/// change it.
public final class StoredValue {

  private final Payload copy;
  private final boolean isShared;

  /// A disk that copies each value when it is written.
  public interface CopyingDisk extends Disk {

    /// The copy of the value that was put or appended last.
    StoredValue newest();
  }

  public StoredValue(Payload copy, boolean isShared) {
    this.copy = copy;
    this.isShared = isShared;
  }

  /// `value`, which was written to `disk` just now. A simulated disk has a copy already.
  public static StoredValue written(Payload value, Disk disk) {
    if (disk instanceof CopyingDisk copying) {
      return copying.newest();
    }
    PayloadCopier copier = new PayloadCopier(RecordAccessorCache.NONE);
    Payload copy = (Payload) copier.ofRecord(RecordAccessor.of(value.getClass()), value, 0);
    return new StoredValue(copy, copier.mutableParts() == 0);
  }

  /// The shared copy, for the engine only.
  public Payload value() {
    return copy;
  }

  /// A value that a strategy may modify freely.
  public Payload read() {
    return isShared ? copy : PayloadValues.copy(copy);
  }
}
