package dev.faultline.engine.cache.admission;

import dev.faultline.engine.cache.api.AdmissionPolicy;
import dev.faultline.engine.cache.policy.CachePolicy;
import dev.faultline.sim.metering.CodeProbes;
import java.util.LinkedHashSet;
import java.util.List;

/// A cache whose keys are admitted and evicted by an [AdmissionPolicy]. It keeps them itself, so a
/// policy can neither claim a hit nor exceed the capacity; it can only name keys.
public final class AdmissionControlledCache implements CachePolicy {

  static final long NOBODY = -1;

  private final AdmissionPolicy policy;
  private final int capacity;

  /// Least recently used first.
  private final LinkedHashSet<Long> keys = new LinkedHashSet<>();

  private String handler = "onStart";
  private long victim = NOBODY;

  /// @param policy a new policy, which this constructor starts
  /// @param capacity 1 or more
  public AdmissionControlledCache(AdmissionPolicy policy, int capacity) {
    this.policy = policy;
    this.capacity = capacity;
    policy.onStart(capacity);
  }

  /// @throws InvalidVictimException as [#request(long)] does
  @Override
  public boolean access(int key) {
    return request(key);
  }

  /// Requests the non-negative `key`, and returns whether it was a hit.
  ///
  /// @throws InvalidVictimException if the victim is neither cached nor `key`
  public boolean request(long key) {
    Long boxed = key;
    CodeProbes.beginCallback();
    victim = NOBODY;
    if (keys.contains(boxed)) {
      keys.addLast(boxed);
      handler = "onHit";
      policy.onHit(key);
      return true;
    }
    if (keys.size() < capacity) {
      keys.add(boxed);
      handler = "onMissWithRoom";
      policy.onMissWithRoom(key);
      return false;
    }
    handler = "onMissWhenFull";
    victim = policy.onMissWhenFull(key);
    if (victim != key) {
      if (!keys.remove(victim)) {
        throw new InvalidVictimException(victim);
      }
      keys.add(boxed);
    }
    return false;
  }

  /// The key that the last request evicted or rejected, or [#NOBODY].
  long victim() {
    return victim;
  }

  /// The callback that was called last.
  String handler() {
    return handler;
  }

  /// The cached keys, most recently used first.
  List<Long> keys() {
    return List.copyOf(keys.reversed());
  }

  /// The policy chose a victim that is not in the cache.
  public static final class InvalidVictimException extends RuntimeException {

    private final long key;

    private InvalidVictimException(long key) {
      super(
          "onMissWhenFull named " + key + ", which is neither in the cache nor the requested key");
      this.key = key;
    }

    /// The key that the policy returned.
    public long key() {
      return key;
    }
  }
}
