engine: cache
role: lru
class: MyLru
difficulty: easy
title: { zh: 精确的 LRU, en: Exact LRU }
task:
  zh: |
    实现精确的 LRU 淘汰策略：`MyLru implements Eviction`。条目由缓存保管，每次变化都通过 `onHit`、`onInsert` 和 `onRemove` 通知你。需要知道容量的话，可以重写 `onStart`。

    缓存已满时，它先调用 `victim()`，再对这个键调用 `onRemove`，最后对新键调用 `onInsert`。键都不小于 0。
  en: |
    Implement an exact LRU eviction policy: `MyLru implements Eviction`. The cache stores the entries, and reports each change through `onHit`, `onInsert` and `onRemove`. If you need the capacity, override `onStart`.

    When the cache is full, it calls `victim()`, then `onRemove` for that key, and then `onInsert` for the new key. Keys are non-negative.
steps: 80000000
reveal: trace
stages:
  - title: { zh: 选出淘汰对象, en: Choose a victim }
    task:
      zh: |
        每个键只被请求一次。补上 TODO 1 即可。
      en: |
        Every key is requested only once. Complete TODO 1.
    rules:
      - property: resident
        zh: "`victim()` 必须返回缓存里的键。新键这时还不在缓存里。"
        en: "`victim()` must return a key that is in the cache. The new key is not in it yet."
      - property: exact
        zh: 淘汰最久未使用的键。插入也算一次使用。
        en: Evict the least recently used key. An insertion counts as a use.
    hints:
      - zh: |
          起始代码里，列表的第一个键就是最早插入的。在 `victim` 里返回 `keys.getFirst()`。
        en: |
          In the starter's list, the first key is the oldest. Return `keys.getFirst()` from `victim`.
    families:
      - { id: once, visible: 3, hidden: 17, points: 20 }
  - title: { zh: 记录命中, en: Record hits }
    task:
      zh: |
        键会被反复请求，有循环、扫描，也有集中在少数键上的访问。
      en: |
        Keys are now requested repeatedly, in loops, scans and skewed workloads.
    rules:
      - property: exact
        zh: 命中之后，这个键就是最近使用的。
        en: A hit makes its key the most recently used.
    hints:
      - zh: |
          在 `onHit` 里把这个键从原来的位置拿掉，再放到末尾。
        en: |
          In `onHit`, remove the key from its position and append it to the list.
    families:
      - { id: loop, visible: 2, hidden: 18, points: 10 }
      - { id: scan, visible: 2, hidden: 18, points: 10 }
      - { id: zipf, visible: 2, hidden: 18, points: 10 }
      - { id: shift, visible: 2, hidden: 18, points: 10 }
  - title: { zh: 删除与重新插入, en: Deletions and reinsertions }
    task:
      zh: |
        条目可能被删除，之后又重新插入。容量可能是 1。
      en: |
        Entries can now be deleted, and inserted again later. The capacity can be 1.
    rules:
      - property: exact
        zh: 重新插入的键按新条目对待。
        en: Treat a key that is inserted again as a new entry.
    hints:
      - zh: |
          `onRemove` 必须清除你为这个键保存的所有信息。
        en: |
          `onRemove` must remove everything that you store about the key.
    families:
      - { id: single, visible: 2, hidden: 18, points: 5 }
      - { id: removals, visible: 2, hidden: 18, points: 10 }
      - { id: returns, visible: 2, hidden: 18, points: 10 }
  - title: { zh: 几千个条目, en: Thousands of entries }
    task:
      zh: |
        缓存有几千个条目，一次运行可以有 20,000 个请求。整次运行的步数上限同样适用。
      en: |
        The cache now has thousands of entries, and a run can have 20,000 requests. The step limit for the whole run also applies.
    rules:
      - property: quick
        zh: 缓存满了以后，平均每次请求最多用 6,000 步。
        en: Once the cache is full, use at most 6,000 steps per request on average.
    hints:
      - zh: |
          从 `ArrayList` 里删除一个键是 O(n) 的。`LinkedHashSet` 既记录顺序，又能以 O(1) 删除。也可以自己写：一个 `Map`，条目之间用 `older` 和 `newer` 互相链接。
        en: |
          Removing a key from an `ArrayList` takes O(n). `LinkedHashSet` keeps an order and removes in O(1). Alternatively, use a `Map` whose entries link to their older and newer neighbors.
    families:
      - { id: large, visible: 1, hidden: 1, points: 15 }
  - title: { zh: 所有负载一起来, en: All workloads combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合请求、大量的连续命中和删除。
      en: |
        There are no new rules. A fuzzer combines requests, long runs of hits, and deletions.
    families:
      - { id: storm, adversary: 300000, points: 25 }
wrong:
  DoesNothing: { breaks: resident, stage: 1 }
  # Who came first leaves first, wanted or not.
  FirstInFirstOut:
    breaks: exact
    stage: 2
    edit: |
      - keys.remove(key);
      - keys.add(key);
      + // It stays where it is.
  # Reads its list from the wrong end.
  EvictsTheNewest:
    breaks: exact
    stage: 1
    edit: |
      - return keys.getFirst();
      + return keys.getLast();
  SecondChance: { breaks: exact, stage: 2 }
  # Makes room by itself as soon as its list is as long as the cache.
  RoomForOneLess:
    breaks: exact
    stage: 1
    edit: |
      private final LinkedHashSet<Long> keys = new LinkedHashSet<>();
      + private int capacity;
      + @Override
      + public void onStart(int capacity) {
      +   this.capacity = capacity;
      + }

      public void onInsert(long key) {
        keys.add(key);
      +   if (keys.size() >= capacity) {
      +     keys.removeFirst();
      +   }

      - return keys.getFirst();
      + return keys.isEmpty() ? -1 : keys.getFirst();
  OldPlaceAfterReturn: { breaks: exact, stage: 2 }
  # Forgets a key when it has named it, and not when it is deleted.
  IgnoresDeletions:
    breaks: resident
    stage: 3
    edit: |
      public void onInsert(long key) {
      +   keys.remove(key);

      public void onRemove(long key) {
      -   keys.remove(key);
      +   // It leaves the list as it is named.

      - return keys.getFirst();
      + return keys.removeFirst();
  # Takes keys for numbers of 32 bits.
  ShortKeys:
    breaks: resident
    stage: 4
    edit: |
      - private final LinkedHashSet<Long> keys = new LinkedHashSet<>();
      + private final LinkedHashSet<Integer> keys = new LinkedHashSet<>();

      - keys.remove(key);
      - keys.add(key);
      + keys.remove((int) key);
      + keys.add((int) key);

      public void onInsert(long key) {
      -   keys.add(key);
      +   keys.add((int) key);

      public void onRemove(long key) {
      -   keys.remove(key);
      +   keys.remove((int) key);
  SearchesThemAll: { breaks: quick, stage: 4 }
  # Must walk along the list to take a key out of its middle.
  LinkedListOfTheJdk:
    breaks: quick
    stage: 4
    edit: |
      import dev.faultline.engine.cache.api.Eviction;
      + import java.util.LinkedList;

      - private final LinkedHashSet<Long> keys = new LinkedHashSet<>();
      + private final LinkedList<Long> keys = new LinkedList<>();
  # Has an array moved together whenever a key is asked for.
  ArrayOfKeys:
    breaks: quick
    stage: 4
    edit: |
      import dev.faultline.engine.cache.api.Eviction;
      + import java.util.ArrayList;

      - private final LinkedHashSet<Long> keys = new LinkedHashSet<>();
      + private final ArrayList<Long> keys = new ArrayList<>();
right: [AccessOrder, OwnList, TreeOfTimes, LazyHeap]
same:
  "true → false": nobody looks at the value in the map
  "newer = this; → nothing": an entry is linked before anybody looks
  "notes.size() > 4 * times.size() + 16 → notes.size() >= 4 * times.size() + 16": it tidies up one note earlier
  "4 * times.size() + 16 → 4 * times.size() - 16": it tidies up a little earlier
