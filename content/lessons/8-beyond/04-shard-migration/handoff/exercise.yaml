interface: ShardServer
class: MyServer
difficulty: hard
download: true
title: { zh: 迁移分片，不丢写入, en: Move a shard without losing writes }
task:
  zh: |
    实现 `MyServer`。它运行在三台服务器上，服务器之间的消息由你设计。分片 A 和 B 各有一个计数器，起初都在服务器 1 上。

    路由器已经提供，它转发客户端的 `Write`，并发起迁移。客户端每 50 毫秒重试一次，所以服务器可以忽略不归自己负责的分片上的写入。`Read` 可能直接到达任何一台服务器。

    路由器和客户端不会崩溃。没有故障时，消息在 2 毫秒内按序送达。故障最终会停止。
  en: |
    Implement `MyServer` for three servers, and design the messages between them. Shards A and B each hold a counter, and start on Server 1.

    The provided router forwards each `Write` and starts moves. Clients retry every 50 ms, so a server may ignore writes to a shard that it does not serve. A `Read` can reach any server.

    The router and clients never crash. Without faults, messages arrive in order within 2 ms. Faults eventually stop.
steps: 40000000
reveal: trace
stages:
  - title: { zh: 交接分片, en: Hand over a shard }
    task:
      zh: 路由器每 50 毫秒向源服务器和目标服务器发送一次 `Move`，直到收到 `Moved`。从此目标服务器就是所有者，该分片的下一次迁移才可能开始。
      en: The router sends `Move` to the source and the target every 50 ms, until it receives `Moved`. The target then owns the shard, which can move again.
    rules:
      - property: current
        zh: 计数器必须线性一致：每次写入返回各自的新计数，任何结果都不得漏掉请求开始前已被确认或读到的写入。
        en: "Counters must be linearizable: each write returns its own new count, and every result includes the writes acknowledged or read before its request."
      - property: available
        zh: 服务器必须立即响应 `Read`。只有自己不是所有者，或该分片正在迁移时，才可以返回 `NotOwner`。
        en: A server must reply to `Read` immediately. The owner may reply `NotOwner` only between `Move` and `Moved`.
      - property: progress
        zh: 最后一次故障或请求之后 1 秒内，所有请求和迁移都必须完成。
        en: All requests and moves must finish within 1 s after the last fault or request.
    hints:
      - zh: 定义一个实现 `Payload` 的 record，带上分片、纪元和计数。它发出之后，源服务器还能接受写入吗？
        en: Define a record that implements `Payload`, with the shard, the epoch and the count. May the source accept writes after sending it?
    solution: Stage1
    families:
      - { id: no-faults, visible: 3, hidden: 17, points: 25 }
  - title: { zh: 消息丢失与重试, en: Lost messages and retries }
    task:
      zh: 任何消息都可能丢失。重试的写入带着相同的 `Call`，但可能到达另一台服务器。每个客户端一次只发一个请求，`call.number()` 逐次递增。
      en: Any message can be lost. A retried write has the same `Call`, but may reach another server. Each client makes one call at a time, with an increasing `call.number()`.
    rules:
      - property: counted-once
        zh: 每次写入最多计数一次，即使重试之前分片已经迁走。重试必须得到最初的计数。
        en: Each write must be counted at most once, even if the shard moves before its retry. A retry gets the original count.
    hints:
      - zh: 发给目标服务器的数据丢了，源服务器还能再发一次吗？`Moved` 丢了又怎么办？
        en: If the transfer is lost, can the source send it again? What if `Moved` is lost?
      - zh: 为每个客户端记下最近一次调用的编号和结果，并让这张表随分片一起迁移。
        en: Store the number and the result of each client's latest call, and move this table with the shard.
    solution: Stage2
    families:
      - { id: lossy, visible: 3, hidden: 32, points: 20 }
  - title: { zh: 迟到的消息, en: Late messages }
    task:
      zh: 消息还可能重复、乱序或延迟任意长的时间，网络也可能分区。分片可能迁回原来的服务器。同一分片每迁移一次，`move.epoch()` 加一。
      en: Messages can also be duplicated, reordered or delayed for any time, and the network can be partitioned. A shard can return to an earlier owner. `move.epoch()` increases by one with each move of a shard.
    hints:
      - zh: 对每种消息都问一句：如果它在两次迁移之后才到，会怎样？分片迁走之后，也要记着它的纪元。
        en: For each kind of message, consider a copy that arrives two moves later. Remember a shard's epoch even after the shard has left.
    solution: Stage3
    families:
      - { id: late, visible: 3, hidden: 42, points: 20 }
  - title: { zh: 服务器崩溃, en: Server crashes }
    task:
      zh: 任意多台服务器都可能崩溃，包括在写盘的时候，之后都会重启。字段会丢失，只有用 `context.disk()` 写入并刷盘的数据保证还在。单次 `put` 是原子的。
      en: Any number of servers can crash, also during a disk write, and all of them restart. Fields are lost. Only data that was written and synced with `context.disk()` is sure to survive. A single `put` is atomic.
    hints:
      - zh: 先刷盘，再发出依赖这次修改的消息。冻结也是一次修改。
        en: Sync each change before you send a message that depends on it. Freezing a shard is a change too.
    solution: Reference
    families:
      - { id: crashes, visible: 3, hidden: 37, points: 20 }
  - title: { zh: 模糊测试, en: Fuzzing }
    task:
      zh: 模糊测试会组合以上所有故障，一次运行可能有几百个请求。
      en: The fuzzer combines all these faults, in runs of up to a few hundred requests.
    solution: Reference
    families:
      - { id: storm, adversary: 75000, points: 15 }
topology:
  tiers: [client, router, server]
  kinds: { client: client, router: proxy, server: database }
  groups:
    - { boundary: zone, nodes: server, label: { zh: 分片存储, en: Sharded store } }
texts:
  node.client: { zh: 客户端, en: Client }
  node.router: { zh: 路由器, en: Router }
  node.server: { zh: 服务器, en: Server }
  role.router: { zh: 路由器, en: router }
  role.server: { zh: 服务器, en: server }
  role.client: { zh: 客户端, en: client }
  cell.a: { zh: 分片 A, en: shard A }
  cell.b: { zh: 分片 B, en: shard B }
  family.no-faults: { zh: 没有故障, en: No faults }
  family.lossy: { zh: 消息丢失, en: Lost messages }
  family.late: { zh: 迟到的消息, en: Late messages }
  family.crashes: { zh: 服务器崩溃, en: Server crashes }
  property.current: { zh: 不丢写入，不读旧值, en: No lost writes or stale reads }
  property.current.about: { zh: 每个结果都包含此前的写入，每次写入返回不同的计数。, en: Every result includes the earlier writes. Each write returns a different count. }
  property.counted-once: { zh: 不重复计数, en: No write counted twice }
  property.counted-once.about: { zh: 计数不超过客户端发起的写入次数。, en: A count never exceeds the number of writes. }
  property.available: { zh: 所有者提供服务, en: The owner serves its shard }
  property.available.about: { zh: 读取立即得到响应；不在迁移时，所有者返回计数。, en: Reads get an immediate reply. Between moves the owner returns the count. }
  property.progress: { zh: 请求和迁移都能完成, en: Requests and moves finish }
  property.progress.about: { zh: 故障停止后，所有请求和迁移都会完成。, en: Every request and every move finishes after the faults stop. }
  preset.busy-move: { zh: 迁移期间的写入, en: A write during a move }
  preset.busy-move.about: { zh: 分片 A 迁往服务器 2 时，第二次写入到达。, en: A second write arrives while shard A moves to Server 2. }
  preset.lost-reply: { zh: 迁移之后的重试, en: A retry after a move }
  preset.lost-reply.about: { zh: 响应丢失，客户端重试之前分片 A 已经迁走。, en: A reply is lost. Shard A moves before the client retries. }
  preset.two-moves: { zh: 两次迁移, en: Two moves }
  preset.two-moves.about: { zh: 分片 A 先迁到服务器 2，再迁到服务器 3。, en: Shard A moves to Server 2 and then to Server 3. }
wrong:
  NeverFreezes:
    breaks: current
    stage: 1
    edit: |
      - save(shard, new State(epoch, false, state.count(), state.last()), context);
  ReadsFrozenCopy:
    breaks: current
    stage: 1
    edit: |
      - context.reply(call, state.serving() ? new Count(state.count()) : new NotOwner());
      + boolean hasCopy = state.serving() || state.epoch() > 0;
      + context.reply(call, hasCopy ? new Count(state.count()) : new NotOwner());
  MovesOnlyCount:
    breaks: counted-once
    stage: 2
    edit: |
      - save(shard, new State(epoch, true, count, last), context);
      + save(shard, new State(epoch, true, count, shards.get(shard).last()), context);
  AppliesOldCalls:
    breaks: counted-once
    stage: 3
    edit: |
      - } else if (call.number() > previous.number()) {
      + } else {
  SendsOnce:
    breaks: progress
    stage: 2
    edit: |
      - if (epoch >= state.epoch()) {
      + if (epoch > state.epoch()) {
  InstallsTwice:
    breaks: current
    stage: 3
    edit: |
      - if (epoch > shards.get(shard).epoch()) {
      + if (epoch >= shards.get(shard).epoch()) {
  FreezesInMemory:
    breaks: current
    stage: 4
    edit: |
      - save(shard, new State(epoch, false, state.count(), state.last()), context);
      + shards.put(shard, new State(epoch, false, state.count(), state.last()));
  WritesInMemory:
    breaks: current
    stage: 4
    edit: |
      - save(shard, new State(state.epoch(), state.serving(), count, last), context);
      + shards.put(shard, new State(state.epoch(), state.serving(), count, last));
  FreezesReadsOfAllShards:
    breaks: available
    stage: 1
    edit: |
      - context.reply(call, state.serving() ? new Count(state.count()) : new NotOwner());
      + boolean frozen = shards.values().stream().anyMatch(it -> !it.serving() && it.epoch() > 0);
      + context.reply(call, state.serving() && !frozen ? new Count(state.count()) : new NotOwner());
right: [TargetPulls, JournalAndCleanup]
