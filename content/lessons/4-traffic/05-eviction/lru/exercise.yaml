engine: cache
role: lru
class: MyLru
title:
  zh: 精确的 LRU
  en: Exact LRU
task:
  zh: |
    写一个**淘汰策略**：`MyLru implements Eviction`。缓存满了又有新的要进来，离开的必须是**最久没有人要过**的那一个。

    条目由缓存自己保管，你只管键的先后：

    - `onStart(capacity)`：一开始调用一次。用不着就不写。
    - `onHit(key)`：有人要 `key`，它在缓存里。
    - `onInsert(key)`：有人要 `key`，它原来不在，刚刚放了进来。
    - `victim()`：满了，谁走？返回一个在缓存里的键。要进来的那个这时还没有进来。
    - `onRemove(key)`：`key` 走了，因为 `victim()` 选了它，或者因为有人删了它。

    键都不小于 0。缓存可以有几千个条目，满了以后，平均每次请求最多用 6,000 步。一次运行可以有 20,000 个请求，整次运行的步数上限同样适用。
  en: |
    Write an **eviction policy**: `MyLru implements Eviction`. When the cache is full and something has to come in, the entry must leave that **nobody has asked for longest**.

    The cache keeps the entries. You keep their order:

    - `onStart(capacity)`: called once at the beginning. Leave it out if you do not need it.
    - `onHit(key)`: somebody asked for `key`, and it is here.
    - `onInsert(key)`: somebody asked for `key`, it was not here, and it has just come in.
    - `victim()`: the cache is full. Who leaves? Return a key that is here; the newcomer is not, yet.
    - `onRemove(key)`: `key` has left, because you named it or because somebody deleted it.

    Keys are 0 or greater. There can be thousands of entries; once the cache is full, a request may take 6,000 steps on average. A run can have 20,000 requests, and the step limit for the whole run applies as well.
steps: 80000000
reveal: trace
stages:
  - title: { zh: 总得有谁走, en: Somebody leaves }
    families:
      - { id: once, visible: 3, hidden: 17, points: 20 }
  - title: { zh: 有人要过的留下, en: Who is wanted stays }
    families:
      - { id: loop, visible: 2, hidden: 18, points: 10 }
      - { id: scan, visible: 2, hidden: 18, points: 10 }
      - { id: zipf, visible: 2, hidden: 18, points: 10 }
      - { id: shift, visible: 2, hidden: 18, points: 10 }
  - title: { zh: 走了又来, en: Gone and back again }
    families:
      - { id: single, visible: 2, hidden: 18, points: 5 }
      - { id: removals, visible: 2, hidden: 18, points: 10 }
      - { id: returns, visible: 2, hidden: 18, points: 10 }
  - title: { zh: 几千个条目, en: Thousands of entries }
    families:
      - { id: large, visible: 1, hidden: 1, points: 15 }
  - title: { zh: 什么都可能发生, en: Anything goes }
    families:
      - { id: storm, adversary: 300000, points: 25 }
hints:
  - zh: |
      第一关：起始代码里，列表的第一个就是最早进来的。在 `victim` 里返回 `keys.getFirst()`。
    en: |
      The first stage: in the starter, the first key of the list came in first. Return `keys.getFirst()` from `victim`.
  - zh: |
      第二关：有人要过的键，应该最后才轮到。想一想 `onHit` 里怎么把它从原来的位置拿掉，再放到末尾。
    en: |
      The second stage: who was just asked for should be the last to leave. In `onHit`, take the key out of its place, and put it at the end.
  - zh: |
      最后一关：从 `ArrayList` 中间拿走一个键，要先一个一个找到它，再把后面的全部挪动。有一种集合既记得先后，又能马上找到：`LinkedHashSet`。或者自己写：一个 `Map`，加上条目之间互相指着的 `older` 和 `newer`。
    en: |
      The last stage: to take a key out of an `ArrayList`, it is searched for one by one, and then all behind it move. There is a collection that keeps an order and still finds at once: `LinkedHashSet`. Or write your own: a `Map`, and entries that know who is `older` and who is `newer`.
wrong:
  DoesNothing: resident
  # Who came first leaves first, wanted or not.
  FirstInFirstOut:
    breaks: exact
    edit: |
      - keys.remove(key);
      - keys.add(key);
      + // It stays where it is.
  # Reads its list from the wrong end.
  EvictsTheNewest:
    breaks: exact
    edit: |
      - return keys.getFirst();
      + return keys.getLast();
  SecondChance: exact
  # Makes room by itself as soon as its list is as long as the cache.
  RoomForOneLess:
    breaks: exact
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
  OldPlaceAfterReturn: exact
  # Forgets a key when it has named it, and not when it is deleted.
  IgnoresDeletions:
    breaks: resident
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
  SearchesThemAll: quick
  # Must walk along the list to take a key out of its middle.
  LinkedListOfTheJdk:
    breaks: quick
    edit: |
      import dev.faultline.engine.cache.api.Eviction;
      + import java.util.LinkedList;

      - private final LinkedHashSet<Long> keys = new LinkedHashSet<>();
      + private final LinkedList<Long> keys = new LinkedList<>();
  # Has an array moved together whenever a key is asked for.
  ArrayOfKeys:
    breaks: quick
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
