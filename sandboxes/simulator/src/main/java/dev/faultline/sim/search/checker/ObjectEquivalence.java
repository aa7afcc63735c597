package dev.faultline.sim.search.checker;

import dev.faultline.sim.metering.Meter;
import dev.faultline.sim.search.CustomModelChecker;
import java.util.LinkedHashMap;
import java.util.Map;

/// Tells a {@link CustomModelChecker} which objects of a program behave the same, by comparing all
/// their fields.
///
/// @param <T> the representative of an equivalence class
public final class ObjectEquivalence<T> {

  private final ObjectStateEncoder encoder = new ObjectStateEncoder();
  private final Map<EncodedStateKey, T> representatives = new LinkedHashMap<>();
  private long words;

  /// Marks environment objects that a program may refer to, but that are not part of its state.
  public interface External {}

  /// The representative of the first object equivalent to `program`; `candidate` if there is none,
  /// or the state is unreadable.
  public T representative(Object program, T candidate) {
    Meter.hold();
    try {
      encoder.begin();
      encoder.object(program);
      return representatives.computeIfAbsent(encoder.key(), _ -> candidate);
    } catch (UnsearchableProgramException _) {
      return candidate;
    } finally {
      words += encoder.size();
      Meter.release();
    }
  }

  /// The number of eight-byte words encoded so far, an upper bound on those stored.
  public long words() {
    return words;
  }
}
