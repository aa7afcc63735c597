engine: consensus
role: key-replica
class: MyStore
difficulty: hard
title:
  zh: 两种键，一个存储
  en: A store with strict and available keys
task:
  zh: |
    实现键值存储五个节点中的一个：`MyStore implements KeyReplica`。每个节点各有一个客户端，客户端从不重试。收到请求的节点用 `context.answer(get, value)` 或 `context.confirm(put)` 响应。

    消息可能丢失、重复、延迟、乱序。链路会断，也可能只断一个方向。故障总会停止，但最多两个节点可能一直宕机或被孤立。此后消息在 10 毫秒内送达。
  en: |
    Implement one of the five nodes of a key-value store: `MyStore implements KeyReplica`. Each node has its own client, which never retries. The node that receives a request responds with `context.answer(get, value)` or `context.confirm(put)`.

    Messages can be lost, duplicated, delayed and reordered. Links can fail, even in one direction. Faults eventually stop, although up to two nodes may stay down or isolated. Messages then arrive within 10 ms.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 可用与收敛, en: Availability and convergence }
    task:
      zh: |
        本关只有**可用键**（`a:…`，不超过四个），没有崩溃。从故障停止和最后一个请求到达中较晚的时刻算起，三秒之后就是**期限**。
      en: |
        This stage has only **available keys** (`a:…`, at most four), and no crashes. The **deadline** is three seconds after the last fault has ended and the last request has arrived.
    rules:
      - property: only-written
        zh: 读必须返回往这个键写过的值，或者初始值 `""`。
        en: A read must return a value that was written to that key, or the initial `""`.
      - property: at-once
        zh: 对可用键，必须在 `onGet` 或 `onPut` 返回之前响应。
        en: For an available key, respond before `onGet` or `onPut` returns.
      - property: converges
        zh: 期限之前，相互连通的节点对每个可用键都必须有相同的值，即使没有客户端读过它。此后这个值不能再变。
        en: By the deadline, all connected nodes must hold the same value for each available key, even if it was never read. That value must then stay the same.
      - property: thrifty
        zh: 没有故障、请求逐个到来时，五个节点在前 S 秒内合计最多发 400 + 2,000 × S + 100 × R 条消息，R 是到那时为止的请求数。发给自己的也算。
        en: Without faults and with sequential requests, the five nodes may send at most 400 + 2,000 × S + 100 × R messages in the first S seconds. R is the number of requests so far. Messages to oneself count.
    hints:
      - zh: |
          只接受 `isNewerThan` 自己手里那份的版本，到达的先后就无关紧要了。
        en: |
          Accept a version only if it `isNewerThan` your own. The order of arrival then no longer matters.
      - zh: |
          在 `start` 里用 `context.setTimer` 设一个 100 毫秒的定时器，标签是你自己定义的 `Payload` 记录。在 `onTimer` 里把自己的版本发给其他节点，再设下一个定时器。
        en: |
          In `start`, call `context.setTimer` for 100 ms, with your own `Payload` record as the tag. In `onTimer`, send your versions to the other nodes and set the timer again.
    solution: Stage1
    families:
      - { id: spreading, visible: 1, hidden: 1, points: 5 }
      - { id: both-sides, visible: 4, hidden: 12, points: 8 }
      - { id: stays-converged, visible: 1, hidden: 0, points: 2 }
  - title: { zh: 因果一致性, en: Causal consistency }
    task:
      zh: |
        各节点的时钟现在互不相同，还会前后跳变，定时器可能快或慢 50%。

        - 客户端自己得到确认的写入、读到的写入，都算它**见过**。
        - 这些写入的作者在写之前见过的，它也算见过，不论是哪个可用键。
        - 写入 B 和 A 属于同一个键，而 B 的作者见过 A，就说 B **覆盖**了 A。任何写入都覆盖初始值。

        互不覆盖的两次写入，读返回哪个都行，先后也不限。
      en: |
        Clocks now differ and jump in both directions, and timers can run 50% fast or slow.

        - A client has **seen** its acknowledged writes and the writes that it has read.
        - Seeing is transitive. If a client has seen a write, it has also seen everything that the writer had seen before, on any available key.
        - Write B **overwrites** write A if they have the same key and B's writer had seen A. Every write overwrites the initial value.

        If neither of two writes overwrites the other, reads may return either, in any order.
    rules:
      - property: causal-order
        zh: 客户端见过一次写入之后，就不能再读到被它覆盖的值。
        en: If a client has seen write B, it must never read a value that B overwrites.
    hints:
      - zh: |
          新的时间戳要从手里的版本往上加，不要取自时钟。
        en: |
          Derive a new timestamp from the version that you hold, not from the clock.
      - zh: |
          只带一个键的消息，可能比它所依赖的写入先到。键只有几个，每条消息都带上所有可用键就行。
        en: |
          A message with a single key can arrive before the write that it depends on. There are few keys, so send all available keys in every message.
    solution: Stage2
    families:
      - { id: wrong-clocks, visible: 3, hidden: 7, points: 5 }
      - { id: hearsay, visible: 4, hidden: 36, points: 10 }
  - title: { zh: 严格键, en: Strict keys }
    task:
      zh: |
        客户端现在还会使用**严格键**（`s:…`，不超过两个）。连不上多数派的节点，可以让严格键的请求一直等着。
      en: |
        Clients now also use **strict keys** (`s:…`, at most two). A node that cannot reach a majority may keep a strict request waiting.
    rules:
      - property: linearizable
        zh: 严格键必须满足线性一致性。
        en: Strict keys must be linearizable.
      - property: majority-answers
        zh: 期限之前，相互连通的节点必须响应各自全部的严格键请求。
        en: By the deadline, the connected nodes must have responded to all their strict requests.
      - property: prompt
        zh: 没有故障、请求逐个到来时，严格键的读至少有一半要在两次往返（四倍消息延迟）之内完成。第一秒不计。
        en: Without faults and with sequential requests, at least half of the strict reads must complete within two round trips (four message delays). The first second does not count.
      - property: prompt
        zh: 严格键的写单独统计，要求相同。
        en: The same limit applies separately to strict writes.
    hints:
      - zh: |
          按 `id` 为每个请求记一份状态：当前是第几轮、目前最新的版本、这一轮已响应的节点集合。
        en: |
          Keep a record for each request, under its `id`: the current round, the newest version so far, and the set of nodes that have replied in this round.
      - zh: |
          每条消息都带上 `id`，两轮使用不同的消息类型。没完成的那一轮由定时器重发。
        en: |
          Put the `id` in every message, and use different message types for the two rounds. Use the timer to resend an unfinished round.
    solution: Stage3
    families:
      - { id: one-by-one, visible: 1, hidden: 1, points: 5 }
      - { id: majority-side, visible: 3, hidden: 9, points: 5 }
      - { id: slow-sides, visible: 2, hidden: 8, points: 5 }
      - { id: long-cut, visible: 1, hidden: 1, points: 5 }
  - title: { zh: 部分写入与并发写入, en: Partial and concurrent writes }
    task:
      zh: |
        没有新规则。写入现在可能只到达少数节点就停住，过时的响应也可能在后面的请求进行时才到。客户端还可能不等上一个请求完成就发下一个，这时两者算并发。
      en: |
        There are no new rules. Writes now stall after reaching a minority, and old replies arrive during later requests. A client may also send a request before its previous one has completed; the two are then concurrent.
    hints:
      - zh: |
          读也要走第二轮：把要返回的版本写回多数派。
        en: |
          A read needs the second round too: it must write back the version that it returns.
      - zh: |
          同一个节点上并发的两次写入，可能查到同一个最大计数。它们不能用同一个时间戳。
        en: |
          Two concurrent writes at one node can find the same highest counter. They must not get the same timestamp.
    solution: Stage4
    families:
      - { id: half-written, visible: 4, hidden: 76, points: 5 }
      - { id: rival-writes, visible: 4, hidden: 56, points: 5 }
      - { id: old-answers, visible: 4, hidden: 56, points: 5 }
      - { id: comeback, visible: 6, hidden: 24, points: 5 }
  - title: { zh: 崩溃, en: Crashes }
    task:
      zh: |
        节点现在随时可能崩溃，包括在两次磁盘操作之间。已经发出的消息仍在途中。没有响应的请求就此作废，其中的写入可以生效，也可以不生效。
      en: |
        A node can now crash at any time, including between two disk operations. Messages that it has sent stay in flight. Its pending requests are dropped, and a pending write may or may not take effect.
    rules:
      - property: causal-order
        zh: 重启前后也必须保持因果一致性，因为客户端记得自己见过什么。
        en: Causal consistency must hold across restarts, because a client remembers what it has seen.
      - property: linearizable
        zh: 重启前后，严格键也必须保持线性一致。
        en: Strict keys must stay linearizable across restarts.
    hints:
      - zh: |
          把一个版本告诉客户端或别的节点之前，先 `put` 再 `sync`。自己刚创建的版本也不例外，否则重启后可能重复使用它的时间戳。
        en: |
          `put` and `sync` a version before you reveal it to a client or another node. This includes a version that you have just created, or you may reuse its timestamp after a restart.
      - zh: |
          必须一起留下的几个版本，要用同一次 `put` 写入。
        en: |
          Versions that must survive together belong in a single `put`.
    solution: Reference
    families:
      - { id: long-memory, visible: 4, hidden: 46, points: 5 }
      - { id: second-life, visible: 4, hidden: 76, points: 5 }
      - { id: disk-steps, visible: 2, hidden: 58, points: 5 }
  - title: { zh: 随机故障, en: Random faults }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的各种故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    solution: Reference
    families:
      - { id: storm, adversary: 200000, points: 15 }
wrong:
  # Returns "0" for a key that was never written.
  InventsADefault:
    breaks: only-written
    stage: 1
    edit: |
      - context.answer(get, own(get.key()).value());
      + context.answer(get, copies.containsKey(get.key()) ? own(get.key()).value() : "0");
  # Treats a write of an available key as a strict one.
  AvailableWritesWait:
    breaks: at-once
    stage: 1
    edit: |
      - if (put.isStrict()) {
      + if (put.isStrict() || context.nodeCount() > 1) {
  # Sends each update only once.
  NeverRepeatsNews:
    breaks: converges
    stage: 1
    edit: |
      - spread(context);
      calls.values().forEach(call -> ask(call, context));
  # Resends a version only when a client reads it.
  RepairsWhatIsRead:
    breaks: converges
    stage: 1
    edit: |
      - spread(context);
      calls.values().forEach(call -> ask(call, context));

      context.answer(get, own(get.key()).value());
      + spread(context);
  # Of two versions with equal counters, each node keeps the one that it had first.
  NoTieBreak:
    breaks: converges
    stage: 1
    edit: |
      - if (version.isNewerThan(own(version.key()))) {
      + if (version.counter() > own(version.key()).counter()) {
  # Uses wall-clock timestamps.
  WallClock:
    breaks: causal-order
    stage: 2
    edit: |
      - keep(List.of(own(put.key()).next(put.value(), context.self())), context);
      + int self = context.self().index();
      + keep(List.of(new Version(put.key(), put.value(), context.nowMicros(), self)), context);
  # A new write travels without the keys that it depends on.
  OneKeyAtATime:
    breaks: causal-order
    stage: 2
    edit: |
      context.confirm(put);
      - spread(context);
      + sendToOthers(new News(List.of(own(put.key()))), context);
  # Starts the second round only with the next tick.
  WaitsForTheTick:
    breaks: prompt
    stage: 3
    edit: |
      call.heard.clear();
      - ask(call, context);
  # Replies to every update with another update.
  AnswersNewsWithNews:
    breaks: thrifty
    stage: 1
    edit: |
      - case News news -> keep(news.versions(), context);
      + case News news -> {
      +   keep(news.versions(), context);
      +   spread(context);
      + }
  ReadsItsOwnCopy:
    breaks: linearizable
    stage: 3
    edit: |
      - if (get.isStrict()) {
      + if (get.isStrict() && context.nodeCount() == 1) {
  # Takes the timestamp of a strict write from its own replica, without the first round.
  WritesWithoutAsking:
    breaks: linearizable
    stage: 4
    edit: |
      - begin(new Call(put.id(), put, own(put.key())), context);
      + calls.put(put.id(), new Call(put.id(), put, own(put.key())));
      + beginStoring(calls.get(put.id()), context);
  NeverAsksAgain:
    breaks: majority-answers
    stage: 3
    edit: |
      - calls.values().forEach(call -> ask(call, context));
  # After three seconds, responds without a quorum.
  LosesPatience:
    breaks: linearizable
    stage: 3
    edit: |
      boolean isStoring;
      + int ticks;

      calls.values().forEach(call -> ask(call, context));
      + for (Call call : List.copyOf(calls.values())) {
      +   if (++call.ticks > 30) {
      +     finish(call, context);
      +   }
      + }
  # A read answers after its first round.
  NoWriteBack:
    breaks: linearizable
    stage: 4
    edit: |
      private void beginStoring(Call call, KeyContext context) {
      + if (call.request instanceof Get) {
      +   finish(call, context);
      +   return;
      + }
  # Counts replies from the first round in the second.
  KeepsTheFirstRoundsCount:
    breaks: linearizable
    stage: 4
    edit: |
      - call.heard.clear();
  # Two writes at one node can get the same timestamp.
  SameStampTwice:
    breaks: linearizable
    stage: 4
    edit: |
      - call.version = newer(call.version, own(put.key())).next(put.value(), context.self());
      + call.version = call.version.next(put.value(), context.self());
  CountsRepliesNotNodes:
    breaks: linearizable
    stage: 3
    edit: |
      - final Set<NodeId> heard = new TreeSet<>();
      + final List<NodeId> heard = new java.util.ArrayList<>();
  # Counts any acknowledgement toward the current request.
  CountsOldReplies:
    breaks: linearizable
    stage: 4
    edit: |
      - Call call = calls.get(stored.id());
      + Call call = calls.values().stream().filter(it -> it.isStoring).findFirst().orElse(null);
  # A stalled write restarts from its first round, and so takes effect twice.
  BeginsAnew:
    breaks: linearizable
    stage: 4
    edit: |
      spread(context);
      + for (Call call : calls.values()) {
      +   if (call.isStoring) {
      +     call.isStoring = false;
      +     call.heard.clear();
      +   }
      + }
      calls.values().forEach(call -> ask(call, context));
  ForgetsToSync:
    breaks: causal-order
    stage: 5
    edit: |
      - context.disk().sync();
  AcknowledgesFromMemory:
    breaks: linearizable
    stage: 5
    edit: |
      - keep(List.of(store.version()), context);
      + copies.put(store.version().key(), newer(own(store.version().key()), store.version()));
  # Numbers its requests from 1 after every restart, so old replies match new requests.
  CountsAnewAfterACrash:
    breaks: linearizable
    stage: 5
    edit: |
      private final Map<Integer, Call> calls = new TreeMap<>();
      + private int count;

      - begin(new Call(get.id(), get, own(get.key())), context);
      + begin(new Call(++count, get, own(get.key())), context);

      - begin(new Call(put.id(), put, own(put.key())), context);
      + begin(new Call(++count, put, own(put.key())), context);
  ConfirmsBeforeItSaves:
    breaks: causal-order
    stage: 5
    edit: |
      + context.confirm(put);
      keep(List.of(own(put.key()).next(put.value(), context.self())), context);
  # Saves the keys of one message one after the other.
  SavesKeyByKey:
    breaks: causal-order
    stage: 5
    edit: |
      - case News news -> keep(news.versions(), context);
      + case News news -> news.versions().forEach(it -> keep(List.of(it), context));
right: [LeaderAndHybridClock, VersionVectors]
same:
  "spread(context); → nothing": news waits for the next tick
  "calls.remove(call.id); → nothing": it asks on and answers again, and only the first answer counts
  "false → true": it syncs though nothing has changed, or acknowledges what is committed anyway
  "postpone(context); → nothing": it stands for election sooner
  "++ticks % 3 == 0 → ++ticks % 3 != 0": it gossips more often
  "replicate(context); → nothing": without heartbeats it elects more often, and still in time
  "--patience <= 0 → --patience < 0": it stands one tick later
  "40_000 + context.random().nextLong(20_000) → 40_000 - context.random().nextLong(20_000)": it ticks faster
  "leader = -1; → nothing": a candidate still forwards to the old leader
  "context.send(from, new Reply(term, false, applied)); → nothing": an old leader hears of the new term from somebody else
  "++index > log.size() → ++index >= log.size()": it writes its last entry again
  "next[node] = stored[node]; → nothing": it sends again what has arrived
  "5 + context.random().nextInt(4) → 5 - context.random().nextInt(4)": it stands for election sooner
  "id > other.id → id >= other.id": it stores again what it has
  "context.send(from, new Known(own.vector())); → nothing": others tell it again, within the budget
  "known.put(from, theirs.vector()); → nothing": it tells others again, within the budget
  "!to.equals(context.self()) && !own.vector().equals(known.get(to)) → !to.equals(context.self()) || !own.vector().equals(known.get(to))": it tells others again, within the budget
