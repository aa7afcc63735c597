engine: cache
role: admission
class: MyAdmission
difficulty: hard
title: { zh: 胜过 LRU, en: Beat LRU }
task:
  zh: |
    实现 `MyAdmission implements AdmissionPolicy`，算法不限。`onStart(capacity)` 之后，每个请求恰好调用 `onHit`、`onMissWithRoom`、`onMissWhenFull` 中的一个。

    你在一条轨迹上的**成绩**是（你的命中 − LRU 的命中）÷（最优解的命中 − LRU 的命中）。每条计分的轨迹都先用一批再也不会出现的键填满缓存。

    容量为 1 到 500。一次运行最多有 25,000 个请求，总共可以用 1 亿步，分配 64 MiB。
  en: |
    Implement `MyAdmission implements AdmissionPolicy`, with any algorithm. After `onStart(capacity)`, each request calls exactly one of `onHit`, `onMissWithRoom` and `onMissWhenFull`.

    Your **score** on a trace is (your hits − LRU's hits) / (the optimum's hits − LRU's hits). Each scored trace first fills the cache with keys that never return.

    The capacity is 1 to 500. A run has at most 25,000 requests, and may use 100 million steps and allocate 64 MiB in total.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 比较频率, en: Compare frequencies }
    task:
      zh: |
        补上 TODO 1 即可。除非另有说明，计分轨迹的容量都是 200 到 240。
      en: |
        Complete TODO 1. Scored traces use a capacity of 200 to 240, unless a stage says otherwise.
    rules:
      - property: names-a-key
        zh: "`onMissWhenFull` 必须返回缓存里的某个键（淘汰它），或者 `key` 自己（拒绝它）。"
        en: "`onMissWhenFull` must return a cached key to evict it, or `key` itself to reject it."
      - property: closes-the-gap
        zh: 在“热点不变”“长扫描”“大循环”的每条轨迹上，成绩至少达到 10%。
        en: Score at least 10% on every trace of *Steady hot keys*, *Long scans* and *A long loop*.
    hints:
      - zh: |
          比较 `key` 和 `victim` 的计数。`key` 不比它高，就返回 `key`；否则从 `keys` 里拿掉 `victim`，放进 `key`，返回 `victim`。
        en: |
          Compare the counts of `key` and `victim`. Unless that of `key` is higher, return `key`. Otherwise replace `victim` with `key` in `keys`, and return `victim`.
    families:
      - { id: little-room, visible: 3, hidden: 27, points: 5 }
      - { id: steady-taste, visible: 1, hidden: 1, points: 10 }
      - { id: long-scans, visible: 1, hidden: 1, points: 10 }
      - { id: long-loop, visible: 1, hidden: 1, points: 5 }
  - title: { zh: 衰减, en: Aging }
    task:
      zh: |
        热点每 N 个请求转移一次，N 是容量的 20 到 25 倍。
      en: |
        The hot keys now change every N requests, where N is 20 to 25 times the capacity.
    rules:
      - property: closes-the-gap
        zh: 在“热点转移”的每条轨迹上，成绩至少达到 −60%。
        en: Score at least −60% on every trace of *Shifting hot keys*.
    hints:
      - zh: |
          在 `onStart` 里记下容量。请求数每达到容量的十倍，就把所有计数减半。如果删掉减到 0 的计数，缓存里的键也可能查不到计数。
        en: |
          Save the capacity in `onStart`. After every 10 × capacity requests, halve all counts. If you remove counts that reach 0, a cached key may have no count.
    families:
      - { id: shifting-heat, visible: 1, hidden: 1, points: 15 }
  - title: { zh: 给新键一个窗口, en: A window for new keys }
    task:
      zh: |
        新键会在短时间内很热门。一次突发的几个请求是连续的。
      en: |
        New keys are now popular for a short time. The requests of a burst are consecutive.
    rules:
      - property: closes-the-gap
        zh: 在“突发访问”的每条轨迹上，成绩至少达到 −30%。
        en: Score at least −30% on every trace of *Bursts*.
      - property: closes-the-gap
        zh: 在“越新越热”的每条轨迹上，成绩至少达到 −85%。
        en: Score at least −85% on every trace of *Recency bias*.
      - property: door-opens
        zh: 同一个键被连续请求时，不能连续拒绝它 20 次。
        en: Never reject 20 consecutive requests for the same key.
    hints:
      - zh: |
          再用一个小队列当窗口，容量至少为 1。新键一律先进窗口；与 `victim` 比较的，是被挤出窗口的那个键。缓存容量为 1 时，窗口就是全部。
        en: |
          Keep a second, small list as the window, with at least one slot. Every new key enters it. Compare `victim` with the key that leaves the window. With a capacity of 1, the window is the whole cache.
    families:
      - { id: newcomer-bursts, visible: 1, hidden: 1, points: 10 }
      - { id: latest-news, visible: 1, hidden: 1, points: 5 }
      - { id: rising-stars, visible: 2, hidden: 28, points: 5 }
  - title: { zh: 限制内存, en: Bounded memory }
    task:
      zh: |
        键的数量远远超过容量。键可以是任意非负的 `long`，许多键的低位或 `hashCode` 可能相同。

        评测会在开始时和每 2,000 个请求之后测量内存。`HashMap<Long, Integer>` 或 `LinkedHashSet<Long>` 的一项约 60 字节。
      en: |
        There are now far more keys than slots. A key can be any non-negative `long`, and many keys can share their low bits or their `hashCode`.

        Memory is measured at the start and every 2,000 requests. An entry of a `HashMap<Long, Integer>` or a `LinkedHashSet<Long>` takes about 60 bytes.
    rules:
      - property: travels-light
        zh: 你的对象连同它引用的一切，最多占 32 KiB + 容量 × 1 KiB。
        en: Your object and everything that it references may use at most 32 KiB + capacity × 1 KiB.
      - property: closes-the-gap
        zh: 在“大量一次性键”（容量为 50）的每条轨迹上，成绩至少达到 25%。
        en: Score at least 25% on every trace of *Many one-hit wonders*, where the capacity is 50.
      - property: closes-the-gap
        zh: 在“只差高位”“哈希码相同”的每条轨迹上，成绩至少达到 10%。
        en: Score at least 10% on every trace of *High bits* and *Equal hash codes*.
    hints:
      - zh: |
          要么删掉减到 0 的计数，要么写一个 Sketch：四行，每行的计数器是容量的四倍。
        en: |
          Remove the counts that reach 0, or implement a sketch with four rows of 4 × capacity counters.
      - zh: |
          每一行的哈希都要把键的 64 位全部打散：先加上这一行自己的常数，再做两遍“异或上自己的高位、乘一个很大的奇数”，最后取结果的高位。
        en: |
          Each row's hash must mix all 64 bits of the key. Add a constant for the row. Then, twice, XOR the high bits into the low bits and multiply by a large odd number. Use the high bits of the result.
    families:
      - { id: many-strangers, visible: 1, hidden: 1, points: 5 }
      - { id: short-fame, visible: 1, hidden: 1, points: 5 }
      - { id: high-bits, visible: 1, hidden: 1, points: 5 }
      - { id: equal-hashes, visible: 1, hidden: 1, points: 5 }
  - title: { zh: 所有负载一起来, en: All workloads combined }
    task:
      zh: |
        没有新规则。模糊测试会生成各种请求序列，检查成绩以外的所有规则。
      en: |
        There are no new rules. A fuzzer generates request sequences, and checks every rule except the scores.
    families:
      - { id: storm, adversary: 50000, points: 15 }
wrong:
  PlainLru: { breaks: closes-the-gap, stage: 1 }
  AdmitsNothing: { breaks: closes-the-gap, stage: 1 }
  NoAgeing:
    breaks: closes-the-gap
    stage: 2
    edit: |
      counted = 0;
      - halve();
  NoWindow:
    breaks: closes-the-gap
    stage: 3
    edit: |
      - windowRoom = Math.max(1, capacity / 100);
      + windowRoom = 0;
  CountsHitsOnly:
    breaks: closes-the-gap
    stage: 1
    edit: |
      public void onMissWithRoom(long key) {
      -   sketch.count(key);

      public long onMissWhenFull(long key) {
      -   sketch.count(key);
  OneNarrowRow:
    breaks: closes-the-gap
    stage: 1
    edit: |
      - private static final int ROWS = 4;
      + private static final int ROWS = 1;

      - sketch = new Sketch(Math.max(64, 4 * capacity), 10 * capacity);
      + sketch = new Sketch(64, 10 * capacity);
  LowBitsOnly:
    breaks: closes-the-gap
    stage: 4
    edit: |
      - long hash = key + (row + 1) * 0x9E3779B97F4A7C15L;
      + long hash = (int) key + (row + 1) * 0x9E3779B97F4A7C15L;
  TrustsHashCode:
    breaks: closes-the-gap
    stage: 4
    edit: |
      - long hash = key + (row + 1) * 0x9E3779B97F4A7C15L;
      + long hash = Long.hashCode(key) + (row + 1) * 0x9E3779B97F4A7C15L;
  # Halves its counts, and never lets go of one.
  CounterForEveryKey: { breaks: travels-light, stage: 4 }
  # One size of sketch for every cache.
  HugeSketch:
    breaks: travels-light
    stage: 4
    edit: |
      - sketch = new Sketch(Math.max(64, 4 * capacity), 10 * capacity);
      + sketch = new Sketch(1 << 16, 10 * capacity);
  # The loser has left the cache, and stays on the list.
  KeepsTheVictimListed:
    breaks: names-a-key
    stage: 1
    edit: |
      - probation.remove(victim);
  # One percent of a small cache is nothing, and then fame shuts the door.
  WindowRoundedToNothing:
    breaks: door-opens
    stage: 3
    edit: |
      - windowRoom = Math.max(1, capacity / 100);
      + windowRoom = capacity / 100;
  # Keeps a note of who was hit in the window, and never throws one away.
  RemembersEveryHit:
    breaks: travels-light
    stage: 4
    edit: |
      private int windowRoom;
      + private final LinkedHashSet<Long> everHit = new LinkedHashSet<>();

      if (window.contains(key)) {
      +   everHit.add(key);
right: [Sieve, S3Fifo, Arc, SegmentedLru, FadingTable]
