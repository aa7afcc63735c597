package dev.faultline.sim.value;

/// A per-run cache of record accessors, which is faster than a `ClassValue` lookup.
public final class RecordAccessorCache {

  /// Caches nothing, so it can be shared and retains no strategy class.
  static final RecordAccessorCache NONE = new RecordAccessorCache(0);

  private static final int MAX = 24;

  private final Class<?>[] types = new Class<?>[MAX];
  private final RecordAccessor[] accessors = new RecordAccessor[MAX];
  private final int capacity;
  private int size;

  /// The index of the last cache hit.
  private int lastHit;

  public RecordAccessorCache() {
    this(MAX);
  }

  private RecordAccessorCache(int capacity) {
    this.capacity = capacity;
  }

  /// Returns the accessor for a record.
  ///
  /// @param value typed as `Object`, because the C1 compiler cannot inline `getClass()` through an
  ///   interface
  public RecordAccessor of(Object value) {
    Class<?> type = value.getClass();
    if (types[lastHit] == type) {
      return accessors[lastHit];
    }
    for (int i = 0; i < size; i++) {
      if (types[i] == type) {
        lastHit = i;
        return accessors[i];
      }
    }
    RecordAccessor accessor = RecordAccessor.of(type);
    if (size < capacity) {
      types[size] = type;
      accessors[size++] = accessor;
    }
    return accessor;
  }
}
