follows: cross-shard-transactions/database
interface: Database
class: MyDatabase
difficulty: hard
download: true
title: { zh: "里程碑 8：真实规模", en: "Milestone 8: real sizes" }
task:
  zh: |
    数据现在远远装不进一条消息：最多 160 个键，每个值最多 180 个字符。单个请求、响应或键值对都小于 350 字节。

    `context.sizeBytes(record)` 返回任意 record 的大小。`context.maxMessageBytes()` 在这里是 1,000，在真实集群中是 256 KiB，所以请根据它计算各种大小。每项上限只适用于规则中指明的运行。
  en: |
    The data no longer fits in a message: there are up to 160 keys with values of up to 180 characters. A single request, reply or key with its value has less than 350 bytes.

    `context.sizeBytes(record)` measures any record. `context.maxMessageBytes()` is 1,000 here and 256 KiB in a real cluster, so derive your sizes from it. Each limit applies only to the runs that its rule names.
steps: 100000000
reveal: trace
stages:
  - title: { zh: "限制批次大小", en: "Bounded batches" }
    task:
      zh: "四个客户端同时发送约 300 字节的事务，没有故障。"
      en: "Four clients send transactions of about 300 bytes at the same time, without faults."
    rules:
      - property: small-messages
        zh: "在本阶段和第 3 至 6 阶段，每条消息最多 1,000 字节。"
        en: "In this stage and in stages 3 to 6, a message has at most 1,000 bytes."
      - property: linearizable
        zh: "所有操作仍然满足严格可串行化。"
        en: "All operations are still strictly serializable."
      - property: available
        zh: "与此前一样，在 3 秒内响应。"
        en: "Reply within 3 s, as before."
    hints:
      - when: { family: large-batches, property: [available, linearizable, same-log] }
        zh: "本里程碑需要上一个里程碑的代码，可以用编辑器菜单里的“起点代码”载入。如果已经有了，请检查放不进这一批的命令是否留给了下一批。"
        en: "This milestone needs the previous milestone's code: load it with *Starting code* in the editor's menu. If you have it, check that a command that does not fit in one batch stays for the next."
      - when: { property: small-messages }
        zh: "按字节而不是按个数限制：一个条目里的命令，以及一条消息里的条目。给外层 record 留出空间。"
        en: "Limit by bytes, not by count: the commands in an entry, and the entries in a message. Leave room for the records around them."
    families:
      - { id: large-batches, visible: 1, hidden: 1, points: 8 }
  - title: { zh: "流量控制", en: "Flow control" }
    task:
      zh: "通往一个跟随者的链路每秒只能传输 10,000 字节，客户端的写入比这更快。消息在各自的链路上按顺序排队。最后另一台服务器失效，多数派需要这个跟随者。随后，一次网络分区将它隔离 50 毫秒。"
      en: "The links to one follower carry only 10,000 bytes a second, and clients write faster than that. Messages queue in order on their link. In the end another server fails, so the majority needs this follower. A partition then isolates the follower for 50 ms."
    rules:
      - property: flow-control
        zh: "在本阶段和第 5 阶段名称含“慢速链路”的运行中，一条链路上排队的数据最多 3,000 字节。"
        en: "In this stage and in the runs “on slow links” of stage 5, at most 3,000 bytes wait on a link."
    hints:
      - when: { family: slow-follower, property: flow-control }
        zh: "跟随者响应之前，除了定时的空心跳，不要再给它发送任何东西。给请求编号：较早心跳的响应不能触发新的发送。"
        en: "Until a follower responds, send it only the timer's empty heartbeats. Number your requests: the response to an earlier heartbeat must not release another batch."
      - when: { family: slow-follower, property: available }
        zh: "在途的请求可能已经丢失。如果更晚发出的心跳先得到了响应，就重新发送。"
        en: "The request in flight may be lost. Send it again when a later heartbeat is answered first."
    families:
      - { id: slow-follower, visible: 1, hidden: 2, points: 10 }
  - title: { zh: "分块迁移分片", en: "Moving a shard in pieces" }
    task:
      zh: "一个有 40 个键的分片迁往另一个组，其间客户端仍在写入。消息可能重复。"
      en: "A shard with 40 keys moves to the other group while clients write to it. Messages can be duplicated."
    hints:
      - when: { family: large-move, property: small-messages }
        zh: "把分片看作一串小数据项：每个键一项，每个会话一项。每次移交一批，对方提交后再发下一批。如果过大的消息是快照，请先做第 4 阶段。"
        en: "Treat a shard as a sequence of small items, one for each key and session. Hand over one batch, and the next when the other group has committed it. If the large message is a snapshot, do stage 4 first."
      - when: { family: large-move, property: [linearizable, available] }
        zh: "新的所有者要收到最后一块才能提供服务。还要检查：重复的确认不会跳过一块，重复的块不会覆盖更新的值。"
        en: "The new owner may serve the shard only after the last piece. Also check that a repeated acknowledgement skips no piece, and that a repeated piece overwrites no newer value."
    families:
      - { id: large-move, visible: 1, hidden: 2, points: 12 }
  - title: { zh: "分块发送快照", en: "Snapshots in pieces" }
    task:
      zh: "一台服务器错过了 80 个键的写入。它恢复后，其他服务器先后失效，所有读取都要依靠它的副本。"
      en: "A server misses the writes to 80 keys. After it returns, the other servers fail in turn, so that all reads depend on its copy."
    hints:
      - when: { family: large-snapshot, property: small-messages }
        zh: "把快照也变成数据项的列表，会话也要拆开。每一块都带上快照的下标、自己的偏移量和总项数。"
        en: "Make the snapshot a list of items too, including the sessions. Give each piece the snapshot's index, its own offset and the total count."
      - when: { family: large-snapshot, property: [linearizable, available] }
        zh: "各块必须取自同一份不可变的快照。单独收集它们，收到最后一块再替换状态。"
        en: "All pieces must come from one immutable snapshot. Collect them apart from your state, and replace it only after the last one."
    families:
      - { id: large-snapshot, visible: 1, hidden: 1, points: 12 }
  - title: { zh: "缓慢且不可靠的传输", en: "Slow and unreliable transfers" }
    task:
      zh: "快照和分片现在要经过每秒 20,000 字节的链路。在其他运行中，块会丢失、重复或迟到，传输中途还会有服务器重启或领导者更换。"
      en: "Snapshots and shards now cross links of 20,000 bytes a second. In other runs pieces are lost, duplicated or late, and servers restart or the leader changes during a transfer."
    hints:
      - when: { family: [slow-links, slow-move], property: flow-control }
        zh: "不要一次发出所有的块。让接收方响应它需要的下一个偏移量，然后只发送那一块。"
        en: "Do not send all pieces at the same time. Let the receiver respond with the next offset that it needs, and send only that piece."
      - when: { family: [lossy-pieces, interrupted-snapshot], property: [linearizable, same-log] }
        zh: "只有属于同一份快照、且偏移量正好衔接的块才能接受。传输恢复时，发送方可能已经换了一份快照。"
        en: "Accept a piece only if it belongs to the same snapshot and has exactly the next offset. When a transfer resumes, the sender may have another snapshot."
      - when: { family: [slow-links, lossy-pieces, interrupted-snapshot], property: available }
        zh: "检查块或响应丢失之后，传输如何继续。收到响应就立即发送下一块，不要等心跳。"
        en: "Check how a transfer continues after a piece or its response is lost. Send the next piece on a response, without waiting for a heartbeat."
      - when: { family: interrupted-large-move, property: [linearizable, available] }
        zh: "迁移的进度属于复制状态。未发送的、在途的和已收到的数据项都要进入快照。"
        en: "The progress of a move is replicated state. The unsent items, the piece in flight and the received items all belong in snapshots."
    families:
      - { id: slow-links, visible: 1, hidden: 0, points: 5 }
      - { id: slow-move, visible: 0, hidden: 1, points: 2 }
      - { id: lossy-pieces, visible: 0, hidden: 4, points: 4 }
      - { id: interrupted-snapshot, visible: 0, hidden: 4, points: 4 }
      - { id: interrupted-large-move, visible: 0, hidden: 2, points: 3 }
  - title: { zh: "平稳的磁盘写入", en: "Steady disk writes" }
    task:
      zh: "存储里已有 160 个键，三个客户端再在 3 秒内执行 200 次加 1。在其他运行中，跟随者要安装大快照，或者服务器在写快照时崩溃。"
      en: "The store holds 160 keys, and three clients then make 200 increments in 3 s. In other runs a follower installs a large snapshot, or servers crash while they write one."
    rules:
      - property: steady-writes
        zh: "在本阶段，一次回调最多向磁盘写入 3,000 字节。"
        en: "In this stage, one callback writes at most 3,000 bytes to disk."
      - property: steady-writes
        zh: "平均每次加 1，所有服务器合计最多写盘 1,600 字节、发送 2,000 字节、刷盘 16 次。"
        en: "For an average increment, all servers together write at most 1,600 bytes, send at most 2,000 bytes and sync at most 16 times."
    hints:
      - when: { family: large-store, property: steady-writes }
        zh: "如果是单次回调写得太多，就用定时器每次写一块快照。如果是平均值太高，就等日志增长到与快照相当时再压缩。"
        en: "If one callback writes too much, write the snapshot from a timer, one piece at a time. If the average is too high, compact only when the log has grown as large as the snapshot."
      - when: { family: large-install, property: steady-writes }
        zh: "跟随者每收到一块就写入磁盘，不要等到最后一起写。"
        en: "Let the follower write each piece when it arrives, not all of them at the end."
      - when: { family: torn-pieces }
        zh: "最后一块刷盘之前，旧快照和日志都必须保留。快照之后的条目，包括写快照期间追加的，在压缩后也必须还在。"
        en: "Keep the old snapshot and the log until the last piece is synced. The entries after the snapshot must survive compaction, including those that were appended meanwhile."
    families:
      - { id: large-store, visible: 1, hidden: 0, points: 8 }
      - { id: large-install, visible: 0, hidden: 1, points: 3 }
      - { id: torn-pieces, visible: 0, hidden: 4, points: 4 }
  - title: { zh: "事务不会饿死", en: "No starving transaction" }
    task:
      zh: "三个客户端不停地在相同的键上执行短事务，第四个客户端需要所有分片；消息延迟最多 5 毫秒。在另一次运行中，两个组失联 4 秒，四个事务一直在等待和重试。"
      en: "Three clients keep running short transactions on the same keys, while a fourth needs all shards. Messages take up to 5 ms. In another run the groups lose contact for 4 s, while four transactions wait and are retried."
    rules:
      - property: no-starvation
        zh: "争用期间，每个事务都在 1 秒内完成。"
        en: "Under contention, every transaction finishes within 1 s."
      - property: cheap-retries
        zh: "失联的那次运行中，平均每个事务，所有服务器合计最多写盘 25,000 字节。"
        en: "In the run without contact, all servers together write at most 25,000 bytes to disk for each transaction."
    hints:
      - when: { property: no-starvation }
        zh: "按到达顺序授予锁。如果你的设计会中止事务，重试时要保留最初的优先级。"
        en: "Grant locks in the order of arrival. If your design aborts transactions, let a new attempt keep the priority of the first."
      - when: { property: cheap-retries }
        zh: "如果命令已在日志中尚未应用、正持有锁或正在等锁，领导者可以直接丢弃它的重试。会中止事务的设计，应逐次延长两次尝试的间隔。"
        en: "The leader can drop a retry if its command is in the log but not yet applied, holds a lock, or waits for one. A design that aborts should wait longer after each attempt."
    families:
      - { id: hot-keys, visible: 0, hidden: 1, points: 5 }
      - { id: long-wait, visible: 1, hidden: 0, points: 5 }
  - title: { zh: "此前的保证", en: "Earlier guarantees" }
    task:
      zh: "此前各里程碑的规则仍然适用。模糊测试会组合其中的各种故障，但不检查本里程碑的上限。"
      en: "All rules of the earlier milestones still apply. The fuzzer combines their faults, without this milestone's limits."
    families:
      - { id: retries, visible: 1, hidden: 0, points: 1 }
      - { id: stale-leader, visible: 0, hidden: 1, points: 1 }
      - { id: long-log, visible: 0, hidden: 1, points: 1 }
      - { id: one-by-one, visible: 0, hidden: 1, points: 1 }
      - { id: many-writers, visible: 0, hidden: 1, points: 1 }
      - { id: many-readers, visible: 0, hidden: 1, points: 1 }
      - { id: replace-restart, visible: 0, hidden: 1, points: 1 }
      - { id: drain-group, visible: 0, hidden: 1, points: 1 }
      - { id: interrupted-commit, visible: 0, hidden: 2, points: 1 }
      - { id: storm, adversary: 50000, points: 6 }
texts:
  cell.received: { zh: "已收到的数据项", en: "items received" }
  family.large-batches: { zh: "同时到达的大请求", en: "Large requests at the same time" }
  family.slow-follower: { zh: "缓慢的跟随者", en: "A slow follower" }
  family.large-move: { zh: "迁移大分片", en: "Moving a large shard" }
  family.large-snapshot: { zh: "大快照", en: "A large snapshot" }
  family.slow-links: { zh: "慢速链路上的快照", en: "A snapshot on slow links" }
  family.slow-move: { zh: "慢速链路上的迁移", en: "A move on slow links" }
  family.lossy-pieces: { zh: "丢失、重复和迟到的块", en: "Lost, duplicated and late pieces" }
  family.interrupted-snapshot: { zh: "被打断的快照传输", en: "An interrupted snapshot transfer" }
  family.interrupted-large-move: { zh: "大分片迁移期间重启", en: "A restart during a large move" }
  family.large-store: { zh: "大存储上的小写入", en: "Small writes to a large store" }
  family.large-install: { zh: "保存收到的快照", en: "Storing a received snapshot" }
  family.torn-pieces: { zh: "写快照期间崩溃", en: "Crashes while snapshots are written" }
  family.hot-keys: { zh: "热点键", en: "Hot keys" }
  family.long-wait: { zh: "长时间等待锁", en: "A long wait for a lock" }
  property.small-messages: { zh: "消息大小有上限", en: "Bounded messages" }
  property.flow-control: { zh: "流量控制", en: "Flow control" }
  property.steady-writes: { zh: "写入开销有上限", en: "Bounded cost of a write" }
  property.no-starvation: { zh: "无饥饿", en: "No starvation" }
  property.cheap-retries: { zh: "重试开销有上限", en: "Bounded cost of retries" }
  preset.slow-links: { zh: "分块发送的快照", en: "A snapshot in pieces" }
  preset.slow-links.about: { zh: "服务器 3 错过五次写入。链路每秒传输 20,000 字节。", en: "Server 3 misses five writes. Links carry 20,000 bytes a second." }
  preset.thin-link: { zh: "非常慢的链路", en: "A very slow link" }
  preset.thin-link.about: { zh: "通往服务器 3 的链路每秒只传输 4,000 字节。", en: "The links to Server 3 carry only 4,000 bytes a second." }
wrong:
  SendsWithoutWaiting:
    breaks: flow-control
    stage: 2
    edit: |
      - if (follower.awaited > 0) {
      + if (false) {
  ServesPartOfAShard:
    breaks: linearizable
    stage: 3
    edit: |
      - if (install.isLast()) {
      + if (true) {
  SendsWholeSnapshot:
    breaks: small-messages
    stage: 4
    edit: |
      - List<Payload> items = Batches.take(whole.items().listIterator(offset), context);
      + List<Payload> items = whole.items();
  NeverResends:
    breaks: available
    stage: 2
    edit: |
      - boolean isDone = awaited > 0 && number >= awaited;
      + boolean isDone = number == awaited;
  KeepsDuplicatePieces:
    breaks: linearizable
    stage: 5
    edit: |
      - if (piece.offset() != nextOffset(index)) {
      + if (piece.offset() > nextOffset(index)) {

      - return partial != null && partial.index() == index ? partial.items().size() : 0;
      + return partial != null && partial.index() == index ? Math.min(partial.items().size(), total) : 0;

      - private int obsolete;
      + private int obsolete, total;

      - write(piece, context);
      + write(piece, context);
      + total = piece.total();
  MixesSnapshots:
    breaks: linearizable
    stage: 5
    edit: |
      - int index = piece.part().index();
      + int index = piece.part().index();
      + if (partial != null && partial != snapshot && partial.items().size() < piece.total()) {
      +   partial = piece.part().with(partial.items());
      + }

      - partial = piece.offset() == 0 ? piece.part().with(new ArrayList<>()) : partial;
      + partial = piece.part().with(piece.offset() == 0 ? new ArrayList<>() : partial.items());
  CompactsAtFixedSize:
    breaks: steady-writes
    stage: 6
    edit: |
      - return context.disk().sizeBytes() > 2 * compactedBytes + MIN_GROWTH_BYTES;
      + return context.disk().sizeBytes() > compactedBytes + 1_500;
  ServesSmallestFirst:
    breaks: no-starvation
    stage: 7
    edit: |
      - List<Payload> unblocked = List.copyOf(waiting);
      + List<Payload> unblocked = new ArrayList<>(waiting);
      + unblocked.sort(Comparator.comparingLong(context::sizeBytes));
  LogsEveryRetry:
    breaks: cheap-retries
    stage: 7
    edit: |
      - if (shards.stream().noneMatch(shard -> shard.isWorkingOn(command))) {
      + if (true) {
right: []
