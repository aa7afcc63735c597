engine: cache
role: lfu
class: MyLfu
difficulty: easy
title: { zh: 精确的 LFU, en: Exact LFU }
task:
  zh: |
    实现精确的 LFU 淘汰策略：`MyLfu implements Eviction`。条目由缓存保管，每次变化都通过 `onHit`、`onInsert` 和 `onRemove` 通知你。需要知道容量的话，可以重写 `onStart`。

    缓存已满时，它先调用 `victim()`，再对这个键调用 `onRemove`，最后对新键调用 `onInsert`。键都不小于 0。
  en: |
    Implement an exact LFU eviction policy: `MyLfu implements Eviction`. The cache stores the entries, and reports each change through `onHit`, `onInsert` and `onRemove`. If you need the capacity, override `onStart`.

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
        zh: 淘汰计数最小的键。插入时计数为 1。
        en: Evict the key with the lowest count. An insertion sets the count to 1.
      - property: exact
        zh: 几个键的计数同为最小时，淘汰其中最久未使用的。
        en: If several keys have that count, evict the least recently used of them.
    hints:
      - zh: |
          本关每个键的计数都是 1，全是平局。`HashMap` 不记录顺序，`LinkedHashMap` 记录。
        en: |
          In this stage all keys tie, with a count of 1. A `HashMap` keeps no order, but a `LinkedHashMap` does.
    families:
      - { id: once, visible: 3, hidden: 17, points: 20 }
  - title: { zh: 给命中计数, en: Count hits }
    task:
      zh: |
        键会被反复请求，有循环、扫描，也有集中在少数键上的访问。
      en: |
        Keys are now requested repeatedly, in loops, scans and skewed workloads.
    rules:
      - property: exact
        zh: 每次命中，这个键的计数加 1。计数没有上限（最大测到约 80,000），也不衰减。
        en: Each hit adds 1 to its key's count. Counts have no upper limit (tested to about 80,000), and never decay.
    hints:
      - zh: |
          命中还会改变平局时的顺序。在 `onHit` 里先 `remove` 这个键，再带着新的计数 `put` 回去。
        en: |
          A hit also changes the order among ties. In `onHit`, `remove` the key and then `put` it with its new count.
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
        zh: 重新插入的键，计数从 1 开始。
        en: A key that is inserted again starts with a count of 1.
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
          不能每次都遍历所有条目。把键按计数分组，组内按使用的先后排列：`TreeMap<Integer, LinkedHashSet<Long>>`。淘汰对象是第一组的第一个键；空了的组要删掉。
        en: |
          Do not search all entries. Group the keys by count, in order of use: `TreeMap<Integer, LinkedHashSet<Long>>`. The victim is the first key of the first group. Remove a group when it becomes empty.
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
  LeastRecentlyUsed: { breaks: exact, stage: 2 }
  # Of several with the lowest count, lets the newest go.
  TiesByNewest:
    breaks: exact
    stage: 1
    edit: |
      - return groups.firstEntry().getValue().getFirst();
      + return groups.firstEntry().getValue().getLast();
  TiesByArrival: { breaks: exact, stage: 2 }
  # A key that comes back has the count that it had before.
  RemembersOldFame:
    breaks: exact
    stage: 2
    edit: |
      - put(key, take(key) + 1);
      + take(key);
      + put(key, counts.get(key) + 1);

      - put(key, 1);
      + put(key, counts.getOrDefault(key, 0) + 1);

      - /** Removes `key` from its group, and returns its count. */
      - private int take(long key) {
      -   int count = counts.remove(key);
      + private void take(long key) {
      +   int count = counts.get(key);

      - return count;
  # Stops counting at 3, to save room: who is loved and who is adored look alike.
  CountsUpToThree:
    breaks: exact
    stage: 2
    edit: |
      - put(key, take(key) + 1);
      + put(key, Math.min(3, take(key) + 1));
  # Forgets a key when it has named it, and not when it is deleted.
  IgnoresDeletions:
    breaks: resident
    stage: 3
    edit: |
      public void onInsert(long key) {
      +   if (counts.containsKey(key)) {
      +     take(key);
      +   }

      - take(key);
      + // It is forgotten as it is named.

      - return groups.firstEntry().getValue().getFirst();
      + long victim = groups.firstEntry().getValue().getFirst();
      + take(victim);
      + return victim;
  SearchesThemAll: { breaks: quick, stage: 4 }
right: [LowestCount, SortedNotes, LazyHeap]
same:
  "heap.size() > 4 * notes.size() + 16 → heap.size() >= 4 * notes.size() + 16": it tidies up one note earlier
  "4 * notes.size() + 16 → 4 * notes.size() - 16": it tidies up a little earlier
