package dev.faultline.engine.cache;

import dev.faultline.sim.adversary.Bout;
import java.util.List;

/// A world of one cache, which answers at once.
interface RoomBout extends Bout {

  /// How many entries it has room for.
  int capacity();

  @Override
  default List<Integer> sizes() {
    return List.of(1);
  }

  @Override
  default List<Integer> bounds() {
    return List.of(capacity());
  }

  @Override
  default long patienceMicros() {
    return 0;
  }
}
