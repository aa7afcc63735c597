package dev.faultline.sql.locking;

/// A lock on a key range, for reading, writing or inserting.
public record RangeLock(LockedRange place, Mode mode) {

  /// What it is for.
  public enum Mode {
    /// Shared: several may have it at once.
    READ,
    /// Exclusive: it shuts out all others.
    WRITE,
    /// An insert intention: it waits for whoever has searched where the row would be, and is not
    /// kept, so nobody waits for it. InnoDB's is on the gap between two keys (MySQL manual, *InnoDB
    /// Locking*); ours is on the new key, since our ranges do not end at rows.
    INSERT
  }

  static RangeLock toRead(LockedRange place) {
    return new RangeLock(place, Mode.READ);
  }

  static RangeLock toWrite(LockedRange place) {
    return new RangeLock(place, Mode.WRITE);
  }

  static RangeLock toInsert(LockedRange place) {
    return new RangeLock(place, Mode.INSERT);
  }

  /// Whether who wants it has to wait while another session has `held`.
  boolean waitsFor(RangeLock held) {
    boolean clashes =
        switch (mode) {
          case READ -> held.mode == Mode.WRITE;
          case WRITE -> true;
          case INSERT -> held.mode == Mode.READ;
        };
    return clashes && !place.within(held.place).isEmpty();
  }
}
