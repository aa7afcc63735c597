package dev.faultline.sim;

/// The few shapes that one run has met: cheaper to look through than a class value is to ask.
final class KnownShapes {

  /// Remembers none, so that all may share it and it holds on to no class of a strategy.
  static final KnownShapes NONE = new KnownShapes(0);

  private static final int MOST = 24;

  private final Class<?>[] types = new Class<?>[MOST];
  private final Shape[] shapes = new Shape[MOST];
  private final int room;
  private int known;

  /// Which of them was asked for last.
  private int found;

  KnownShapes() {
    this(MOST);
  }

  private KnownShapes(int room) {
    this.room = room;
  }

  /// @param value not typed as the interface that it is used by: `getClass()` is then called by way
  ///   of that interface, which the virtual machine's first compiler can not inline
  Shape of(Object value) {
    Class<?> type = value.getClass();
    if (types[found] == type) {
      return shapes[found];
    }
    for (int i = 0; i < known; i++) {
      if (types[i] == type) {
        found = i;
        return shapes[i];
      }
    }
    Shape shape = Shape.of(type);
    if (known < room) {
      types[known] = type;
      shapes[known++] = shape;
    }
    return shape;
  }
}
