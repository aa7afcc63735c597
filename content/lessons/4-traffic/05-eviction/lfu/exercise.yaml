engine: cache
role: lfu
class: MyLfu
title:
  zh: 精确的 LFU
  en: Exact LFU
task:
  zh: |
    写一个**淘汰策略**：`MyLfu implements Eviction`。缓存满了又有新的要进来，离开的必须是进来以后**访问次数最少**的那一个；次数一样，就是在这个次数上停得最久的那一个。

    条目由缓存自己保管，你只管键的先后：

    - `onStart(capacity)`：一开始调用一次。用不着就不写。
    - `onHit(key)`：有人要 `key`，它在缓存里。
    - `onInsert(key)`：有人要 `key`，它原来不在，刚刚放了进来；这算第一次，以前来过的都不算。
    - `victim()`：满了，谁走？返回一个在缓存里的键。要进来的那个这时还没有进来。
    - `onRemove(key)`：`key` 走了，因为 `victim()` 选了它，或者因为有人删了它。

    键都不小于 0。缓存可以有几千个条目，满了以后，平均每次请求最多用 6,000 步。一次运行可以有 20,000 个请求，整次运行的步数上限同样适用。
  en: |
    Write an **eviction policy**: `MyLfu implements Eviction`. When the cache is full and something has to come in, the entry must leave that was **asked for least often** since it came in. Where several tie, it is the one that has been at that count longest.

    The cache keeps the entries. You keep their order:

    - `onStart(capacity)`: called once at the beginning. Leave it out if you do not need it.
    - `onHit(key)`: somebody asked for `key`, and it is here.
    - `onInsert(key)`: somebody asked for `key`, it was not here, and it has just come in. That is its first time, whatever was before.
    - `victim()`: the cache is full. Who leaves? Return a key that is here; the newcomer is not, yet.
    - `onRemove(key)`: `key` has left, because you named it or because somebody deleted it.

    Keys are 0 or greater. There can be thousands of entries; once the cache is full, a request may take 6,000 steps on average. A run can have 20,000 requests, and the step limit for the whole run applies as well.
steps: 80000000
reveal: trace
stages:
  - title: { zh: 总得有谁走, en: Somebody leaves }
    families:
      - { id: once, visible: 3, hidden: 17, points: 20 }
  - title: { zh: 常有人要的留下, en: Who is wanted often stays }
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
      第一关里每个键都只有人要过一次，全是平局。`HashMap` 不记先后，`LinkedHashMap` 记得。
    en: |
      In the first stage every key was asked for once, so all of them tie. A `HashMap` keeps no order; a `LinkedHashMap` does.
  - zh: |
      平局时，走的是在这个次数上停得最久的。所以 `onHit` 不只要加一，还要让这个键重新排队：先 `remove`，再 `put`。
    en: |
      Of several that tie, the one leaves that has been at its count longest. So `onHit` has to do more than add one: the key has to stand in line anew. `remove` it, and then `put` it.
  - zh: |
      最后一关不能每次都翻遍所有条目。把次数相同的键放在一组，组里按先后排：`TreeMap<Integer, LinkedHashSet<Long>>`。该走的是第一组的第一个；空了的组要拿掉。
    en: |
      In the last stage you can not go through all entries each time. Put keys with the same count into a group that keeps their order: `TreeMap<Integer, LinkedHashSet<Long>>`. Who leaves is the first of the first group. Take a group away when it is empty.
wrong:
  DoesNothing: resident
  LeastRecentlyUsed: exact
  # Of several with the lowest count, lets the newest go.
  TiesByNewest:
    breaks: exact
    edit: |
      - return groups.firstEntry().getValue().getFirst();
      + return groups.firstEntry().getValue().getLast();
  TiesByArrival: exact
  # A key that comes back has the count that it had before.
  RemembersOldFame:
    breaks: exact
    edit: |
      - put(key, take(key) + 1);
      + take(key);
      + put(key, counts.get(key) + 1);

      - put(key, 1);
      + put(key, counts.getOrDefault(key, 0) + 1);

      - /** Takes `key` out of its group, and returns how often it was asked for. */
      - private int take(long key) {
      -   int count = counts.remove(key);
      + private void take(long key) {
      +   int count = counts.get(key);

      - return count;
  # Stops counting at 3, to save room: who is loved and who is adored look alike.
  CountsUpToThree:
    breaks: exact
    edit: |
      - put(key, take(key) + 1);
      + put(key, Math.min(3, take(key) + 1));
  # Forgets a key when it has named it, and not when it is deleted.
  IgnoresDeletions:
    breaks: resident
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
  SearchesThemAll: quick
right: [LowestCount, SortedNotes, LazyHeap]
same:
  "heap.size() > 4 * notes.size() + 16 → heap.size() >= 4 * notes.size() + 16": it tidies up one note earlier
  "4 * notes.size() + 16 → 4 * notes.size() - 16": it tidies up a little earlier
