// answers: {a=12, c=4} truefalse 4 xy true 6 6 rejected
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.function.*;

class ConcurrentTypes implements Supplier<String> {
  static final Object LOCK = new Object();

  private final AtomicLong count = new AtomicLong(5);

  private synchronized long next() {
    synchronized (LOCK) {
      return count.incrementAndGet();
    }
  }

  @Override
  public String get() {
    ConcurrentMap<String, Integer> map = new ConcurrentHashMap<>(Map.of("a", 1, "b", 2, "c", 3));
    map.merge("a", 10, Integer::sum);
    for (String key : map.keySet()) {
      if (map.get(key) == 2) {
        map.remove(key);
      }
    }
    map.entrySet().forEach(entry -> entry.setValue(entry.getValue() + 1));
    Set<Integer> seen = ConcurrentHashMap.newKeySet();
    AtomicInteger most = new AtomicInteger();
    AtomicReference<String> name = new AtomicReference<>("x");
    LongAdder sum = new LongAdder();
    sum.add(next());
    String onNull = "accepted";
    try {
      map.put("d", null);
    } catch (NullPointerException e) {
      onNull = "rejected";
    }
    assert seen.isEmpty();
    return map + " " + seen.add(1) + seen.add(1) + " " + most.accumulateAndGet(4, Math::max) + " "
        + name.updateAndGet(old -> old + "y") + " " + new AtomicBoolean().compareAndSet(false, true) + " "
        + sum + " " + count + " " + onNull;
  }
}
