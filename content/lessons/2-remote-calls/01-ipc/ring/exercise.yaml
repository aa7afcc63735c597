engine: memory
role: ring
class: MyRing
difficulty: hard
title:
  zh: 共享内存里的环形缓冲区
  en: A ring buffer in shared memory
task:
  zh: |
    实现环形缓冲区的**两端**：`MyRing implements Ring`。生产者调用 `tryPut`，消费者调用 `tryTake`，各有各的实例。两者只共享 `memory`：`size()` 个 `int` 大小的字，初始为 0，布局由你决定。

    一条消息是 0 到 `longest()` 个任意的 `int`，前后两条可以相同。评测会重放你的代码，所以读到的值相同，行为就必须相同。
  en: |
    Implement **both ends** of a ring buffer: `MyRing implements Ring`. The producer calls `tryPut`, and the consumer calls `tryTake`. Each has its own instance. They share only `memory`: `size()` words of one `int` each, initially 0. You choose the layout.

    A message is 0 to `longest()` arbitrary `int` values, and may equal the previous one. The grader replays your code, so it must behave the same whenever it loads the same values.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 取出消息, en: Taking a message }
    task:
      zh: |
        本关的调用互不重叠，取走一条消息之后才放下一条。
      en: |
        In this stage the calls do not overlap, and each message is taken before the next is put.
    rules:
      - property: intact
        zh: "`tryPut` 返回 `true` 的消息，必须按顺序原样取出，恰好一次。"
        en: If `tryPut` returns `true`, the message must be taken exactly once, unchanged and in order.
      - property: delivers
        zh: 环里有消息时，`tryTake` 必须取出一条。
        en: "`tryTake` must return a message if the ring has one."
      - property: never-waits
        zh: 调用不能等待另一个进程，最多访问内存 200 次。
        en: A call must not wait for the other process, and may make at most 200 memory accesses.
    hints:
      - zh: |
          读出两个计数器，相等就是空的。否则下一条消息从 `slot(taken, memory)` 开始：先读长度，再读各个数，最后把 `TAKEN` 加一。
        en: |
          Load both counters. If they are equal, the ring is empty. Otherwise the next message starts at `slot(taken, memory)`. Load its length and its numbers, and increment `TAKEN` last.
    solution: Stage1
    families:
      - { id: one-by-one, visible: 3, hidden: 7, points: 15 }
  - title: { zh: 环满, en: A full ring }
    task:
      zh: |
        槽位现在会被复用，环满时生产者也会调用。一次运行最多 1,000 条消息，`int` 计数器不会溢出。
      en: |
        Slots are now reused, and the producer also calls when the ring is full. A run has at most 1,000 messages, so an `int` counter does not overflow.
    rules:
      - property: has-room
        zh: 环里的消息少于 `capacity()` 条时，`tryPut` 必须成功。多装也可以。
        en: "`tryPut` must succeed if the ring holds fewer than `capacity()` messages. The ring may hold more."
      - property: intact
        zh: "`tryPut` 返回 `false` 的消息永远不能被取出。生产者不一定会再放一次。"
        en: If `tryPut` returns `false`, the message must never be taken. The producer might not offer it again.
    hints:
      - zh: |
          `PUT - TAKEN` 就是环里的消息条数。它等于 `capacity()` 时，下一个槽位还被占着。
        en: |
          `PUT - TAKEN` is the number of messages in the ring. When it equals `capacity()`, the next slot is still in use.
    solution: Stage2
    families:
      - { id: laps, visible: 3, hidden: 12, points: 10 }
      - { id: full, visible: 3, hidden: 17, points: 10 }
      - { id: long-haul, visible: 1, hidden: 2, points: 5 }
  - title: { zh: 并发与重排序, en: Concurrency and reordering }
    task:
      zh: |
        另一个进程现在可能在你的任意两次访问之间运行。普通的 `get` 和 `set` 可能被重排序。只有 `getAcquire` 读到了 `setRelease` 写入的值，两个进程之间才有先后；`compareAndSet` 兼有两者的作用。

        一次调用读到的都是最新的值，而且另一个进程其间没有动作，就叫**不受干扰**。另一个进程可能停在调用中途，也可能已经死了。
      en: |
        The other process can now run between any two of your accesses. Plain `get` and `set` can be reordered. The processes are ordered only when a `getAcquire` reads the value of a `setRelease`; `compareAndSet` counts as both.

        A call is **undisturbed** if all its loads see the newest values and the other process does nothing meanwhile. That process may be paused in mid-call, or dead.
    rules:
      - property: intact
        zh: 不论怎样交错和重排序，消息都必须完整。
        en: Messages must stay intact under every interleaving and reordering.
      - property: delivers
        zh: 环里有消息时，连续三次不受干扰的 `tryTake` 至少有一次要取到。
        en: If the ring has a message, `tryTake` must return it within three consecutive undisturbed calls.
      - property: has-room
        zh: 环里有空位时，连续三次不受干扰的 `tryPut` 至少有一次要成功。
        en: If the ring has room, `tryPut` must succeed within three consecutive undisturbed calls.
    hints:
      - zh: |
          槽位要交接两次：写满之后一次，读完之后一次。每次交接，交出的一方最后用 `setRelease`，接手的一方最先用 `getAcquire`。
        en: |
          A slot changes owner twice: when it has been filled, and when it has been read. Each time, the old owner must end with `setRelease`, and the new owner must begin with `getAcquire`.
    solution: Stage3
    families:
      - { id: at-once, visible: 3, hidden: 17, points: 10 }
      - { id: late-stores, visible: 5, hidden: 25, points: 15 }
      - { id: every-order, exhaustive: 15000, points: 10 }
  - title: { zh: 进程崩溃, en: Process crashes }
    task:
      zh: |
        任一进程现在都可能在任何时刻被杀，包括调用即将返回时和 `recover` 中途。内存保持原样。接替它的是一个新实例，最先调用的是 `recover`。它的字段是新的，但在内存模型里仍算同一个进程。
      en: |
        Either process can now be killed at any point, even just before a call returns or during `recover`. The memory remains. A new instance takes over, and its `recover` is called first. Its fields are fresh, but the memory model treats it as the same process.
    rules:
      - property: intact
        zh: 被杀的 `tryPut` 要么完全生效，要么毫无影响。这条消息不一定会再放一次。
        en: A killed `tryPut` must take effect completely or not at all. Its message might not be offered again.
      - property: intact
        zh: 被杀的 `tryTake` 最多丢掉下一条消息。
        en: A killed `tryTake` may lose the next message, but no other.
      - property: never-waits
        zh: "`recover` 同样最多访问内存 200 次。"
        en: "`recover` may also make at most 200 accesses."
    hints:
      - zh: |
          每次调用都靠唯一的一次写入生效，崩溃就不会留下做了一半的事。这时 `recover` 只需要把字段从内存读回来；没有字段，就什么也不用做。
        en: |
          If each call takes effect with a single store, a crash leaves nothing half done. `recover` then only has to reload your fields from memory, if you have any.
    solution: Reference
    families:
      - { id: kills, visible: 5, hidden: 35, points: 10 }
      - { id: every-kill, exhaustive: 20000, points: 3 }
      - { id: two-kills, exhaustive: 20000, points: 2 }
  - title: { zh: 随机故障, en: Random faults }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的各种故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    solution: Reference
    families:
      - { id: storm, adversary: 100000, points: 10 }
wrong:
  SpareSlotGivenBackPlainly: { breaks: intact, stage: 3 }
  HoldsNothing:
    breaks: has-room
    stage: 2
    edit: |
      - if (held == memory.capacity()) {
      + if (held >= 0) {
  # A consumer that dies or pauses while it holds the lock blocks the producer.
  LocksWhileItReads:
    breaks: has-room
    stage: 3
    edit: |
      - if (held == memory.capacity()) {
      + if (held == memory.capacity() || memory.getAcquire(memory.size() - 1) == 1) {

      + memory.setRelease(memory.size() - 1, 1);
      int[] message = new int[memory.get(slot)];

      memory.setRelease(TAKEN, advance(memory));
      + memory.setRelease(memory.size() - 1, 0);
  Overwrites:
    breaks: intact
    stage: 2
    edit: |
      - if (held == memory.capacity()) {
      -   return false;
      - }
  FullLooksEmpty:
    breaks: delivers
    stage: 2
    edit: |
      - if (memory.getAcquire(PUT) == count) {
      + if ((memory.getAcquire(PUT) - count) % memory.capacity() == 0) {
  WaitsForAMessage:
    breaks: never-waits
    stage: 1
    edit: |
      - if (memory.getAcquire(PUT) == count) {
      -   return Optional.empty();
      - }
      + while (memory.getAcquire(PUT) == count) {}
  CountsInAByte:
    breaks: delivers
    stage: 2
    edit: |
      - memory.setRelease(PUT, advance(memory));
      + memory.setRelease(PUT, Math.min(255, advance(memory)));
  CounterBeforeMessage:
    breaks: intact
    stage: 3
    edit: |
      + memory.setRelease(PUT, advance(memory));
      memory.set(slot, message.length);

      - memory.setRelease(PUT, advance(memory));
      return true;
  PlainStoreOfPut:
    breaks: intact
    stage: 3
    edit: |
      - memory.setRelease(PUT, advance(memory));
      + memory.set(PUT, advance(memory));
  PlainLoadOfPut:
    breaks: intact
    stage: 3
    edit: |
      - if (memory.getAcquire(PUT) == count) {
      + if (memory.get(PUT) == count) {
  PlainStoreOfTaken:
    breaks: intact
    stage: 3
    edit: |
      - memory.setRelease(TAKEN, advance(memory));
      + memory.set(TAKEN, advance(memory));
  PlainLoadOfTaken:
    breaks: intact
    stage: 3
    edit: |
      - int held = Math.floorMod(count - memory.getAcquire(TAKEN), LAPS * memory.capacity());
      + int held = Math.floorMod(count - memory.get(TAKEN), LAPS * memory.capacity());
  RecoverResets:
    breaks: intact
    stage: 4
    edit: |
      - count = memory.get(side == Side.PRODUCER ? PUT : TAKEN);
      + memory.setRelease(side == Side.PRODUCER ? PUT : TAKEN, 0);
  # A restarted consumer skips the waiting messages, and never frees their slots.
  SkipsWhatWasUnderWay:
    breaks: has-room
    stage: 4
    edit: |
      - count = memory.get(side == Side.PRODUCER ? PUT : TAKEN);
      + count = memory.getAcquire(PUT);
right: [SpareSlot, TurnInEachSlot, EndToEnd]
same:
  "n < memory.capacity() → n <= memory.capacity()": it looks at the first slot twice
  "end - read > memory.size() - 2 → end - read >= memory.size() - 2": one word stays free, and the memory has more than that to spare
  "end - read → end + read": it looks more often, or refuses once and then succeeds, which the task allows
