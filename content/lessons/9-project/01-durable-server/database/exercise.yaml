interface: Database
class: MyDatabase
difficulty: medium
download: true
title: { zh: "里程碑 1：持久化的单机服务器", en: "Milestone 1: a durable server" }
task:
  zh: |
    书店的订单和库存，不能因为消息丢失或断电就出错。你来写保存它们的数据库：`MyDatabase implements Database`，一个单机的键值存储。客户端、网络和磁盘是现成的。八个里程碑都在这份代码上扩展，所以请把数据与处理请求的代码分开。
  en: |
    A shop's orders and stock counts must survive lost messages and power cuts. You build the database that keeps them: `MyDatabase implements Database`, a key-value store on one server. The clients, the network and the disk are provided. You will extend this code in all eight milestones, so keep the data apart from the code that handles requests.
steps: 100000000
reveal: trace
stages:
  - title: { zh: "写入的数据全丢了", en: "Every write is lost" }
    task:
      zh: |
        起始代码只响应，不保存，写入的数据全都丢了。每个操作都应该返回这个键**原来**的值：

        | 请求 | 现在的响应 | 应该 |
        | --- | --- | --- |
        | `Put("b", "10")` | 不存在 | 不存在 |
        | `Append("b", "2")` | 不存在 ✗ | `"10"` ✓ |
      en: |
        The starter replies but stores nothing, so every write is lost. Each operation must return its key's *previous* value:

        | Request | Reply now | Should be |
        | --- | --- | --- |
        | `Put("b", "10")` | absent | absent |
        | `Append("b", "2")` | absent ✗ | `"10"` ✓ |
    goal:
      zh: |
        五种操作都要生效，每个响应都是这个键在本次操作之前的值。各种操作的含义见 `Op` 和 `Value`。
      en: |
        All five operations take effect, and each reply is the value that the key had before the operation. `Op` and `Value` define what the operations do.
    guide:
      zh: |
        **你要做的（一行；把数据单独写成一个类则约 10 行）：** 在 TODO 1 处，把键的新值存入 `data`。五种操作的新值都可以用 `op.applyTo(before)` 算出。
      en: |
        **Your task (one line, or about 10 with a class for the data).** At TODO 1, put the key's new value into `data`. `op.applyTo(before)` computes it for all five operations.
    rules:
      - property: linearizable
        zh: "用键原来的值响应。"
        en: "Reply with the key's previous value."
        limits:
          zh: |
            - 请求发出之前已经响应的写操作，都要体现在响应的 `Value` 里。
          en: |
            - The `Value` in a reply must include every write that was acknowledged before the request.
      - property: available
        met: true
        zh: "每个调用都要响应。"
        en: "Reply to every call."
        limits:
          zh: |
            - 故障最终会停止。此后每个调用都要在 3 秒内得到响应。
          en: |
            - Faults eventually stop. From then on, you have 3 s to answer each call.
    limits:
      zh: |
        - 每个客户端同一时间只发起一个调用，`call.number()` 递增。
        - 收到响应之前，客户端每 50 毫秒重发一次。
      en: |
        - Each client makes one call at a time, with an increasing `call.number()`.
        - A client repeats its call every 50 ms until it has a reply.
    hints:
      - when: { property: linearizable, family: no-faults }
        zh: "调用 `data.put(op.key(), op.applyTo(before))`，但响应的仍然是 `before`。"
        en: "Call `data.put(op.key(), op.applyTo(before))`, but still reply with `before`."
      - when: { property: available, family: no-faults }
        zh: "每种操作都要调用 `context.reply(call, before)`，写操作也不例外。"
        en: "Call `context.reply(call, before)` for every operation, including writes."
      - when: { exception: [NullPointerException, NoSuchElementException] }
        zh: "起初每个键都不存在，客户端没有会话，磁盘也是空的。不存在的键，值是 `Value.absent()`。"
        en: "At first every key is absent, a client has no session, and the disk is empty. The value of an absent key is `Value.absent()`."
    families:
      - { id: no-faults, visible: 2, hidden: 4, points: 20 }
  - title: { zh: "重试被执行了两次", en: "A retry is executed twice" }
    task:
      zh: |
        响应丢失后，客户端会重发同一个 `call`，服务器就把操作执行了两次。例如键 `a` 的值是 `"30"`：

        | 请求 | 现在的响应 | 应该 |
        | --- | --- | --- |
        | `Delete("a")` | `"30"`，途中丢失 | `"30"`，途中丢失 |
        | 客户端重试 | 不存在 ✗ | `"30"` ✓ |
      en: |
        When a reply is lost, the client sends the same `call` again, and your server executes the operation twice. Here key `a` holds `"30"`:

        | Request | Reply now | Should be |
        | --- | --- | --- |
        | `Delete("a")` | `"30"`, but lost | `"30"`, but lost |
        | The client's retry | absent ✗ | `"30"` ✓ |
    goal:
      zh: |
        一个调用不管到达多少次、迟到多久，都只生效一次，重试得到的响应也与第一次相同。看看 `Call` 能告诉你什么。
      en: |
        A call takes effect once, however often and however late it arrives, and a retry gets the original reply. See what a `Call` tells you.
    guide:
      zh: |
        **你要做的（约 15 行）：** 客户端的调用编号是递增的，重试时编号不变。

        1. 用一个 Map 为每个 `call.client()` 保存**会话**：最近的 `call.number()` 和那次调用的结果。
        2. 在 `onRequest` 的 TODO 2 处，如果客户端还没有会话，或者编号更大，才执行操作，并更新会话。
        3. 如果编号相同，说明是重试，用保存的结果响应。如果编号更小，直接忽略，因为客户端已经不等这个响应了。
      en: |
        **Your task (about 15 lines).** A client numbers its calls in ascending order, and a retry keeps its number.

        1. In a map, keep a *session* for each `call.client()`: the latest `call.number()` and that call's result.
        2. At TODO 2 in `onRequest`, execute a call only if the client has no session yet, or the number is higher. Then update the session.
        3. If the number is the same, the call is a retry: reply with the stored result. Ignore a lower number, since the client has moved on.
    rules:
      - property: linearizable
        zh: "每个写操作只能生效一次。重试必须得到与第一次相同的响应。"
        en: "Execute each write only once, and give a retry the original reply."
        limits:
          zh: |
            - 消息可能丢失、重复或延迟。
            - 旧调用的副本可能比同一客户端的新调用更晚到达。
          en: |
            - Messages can be lost, duplicated and delayed.
            - A copy of an old call can arrive after a newer call of the same client.
    hints:
      - when: { property: linearizable, without: crash }
        zh: "用一个 Map 保存会话：键是 `call.client()`，值是编号和结果。比较编号要用 `>`，不能用 `!=`，因为旧调用的副本可能迟到。"
        en: "Keep the sessions in a map from `call.client()` to a number and a result. Compare numbers with `>`, not `!=`, since a copy of an older call can arrive late."
      - when: { property: available }
        zh: "第一次的响应可能已经丢失，所以要用保存的结果响应重试，重启之后也一样。"
        en: "The first reply may have been lost, so answer a retry with the stored result, also after a restart."
    families:
      - { id: retries, visible: 4, hidden: 40, points: 20 }
  - title: { zh: "崩溃后数据没了", en: "A crash erases the data" }
    task:
      zh: |
        服务器的全部状态都只在内存里。它崩溃后会以一个新对象重启，已经响应的写入就丢了：

        | 事件 | 现在 | 应该 |
        | --- | --- | --- |
        | `Increment("a")` | 得到响应 | 得到响应 |
        | 崩溃并重启，然后 `Get("a")` | 不存在 ✗ | `"1"` ✓ |
      en: |
        The server's whole state exists only in memory. After a crash it restarts as a new object, and acknowledged writes are gone:

        | Event | Now | Should be |
        | --- | --- | --- |
        | `Increment("a")` | acknowledged | acknowledged |
        | Crash and restart, then `Get("a")` | absent ✗ | `"1"` ✓ |
    goal:
      zh: |
        不管在哪一刻崩溃，已响应的写入都不会丢，重启之后到达的重试也不会再执行一次。`NodeContext` 提供了一块 `NodeDisk`，可以保存 `Payload`。
      en: |
        At whatever moment the server crashes, no acknowledged write is lost, and a retry that arrives after the restart is not executed again. The `NodeContext` offers a `NodeDisk`, which stores `Payload` records.
    guide:
      zh: |
        **你要做的（约 10 行）：** 把每个新调用记入磁盘日志。

        1. 定义一个 record，存放调用和操作。磁盘只能保存 `Payload`，所以要实现这个接口。
        2. 在 `onRequest` 里，响应之前先调用 `context.disk().append(record)`，再调用 `context.disk().sync()` 刷盘。刷过盘的记录，崩溃后才保证还在。
        3. 在 `start` 的 TODO 3 处，依次执行 `context.disk().log()` 里的记录，不必响应。这样数据和会话就都恢复了。

        这里的**会话**，指每个客户端最近的调用和结果。
      en: |
        **Your task (about 10 lines).** Record each new call in the disk's log.

        1. Define a record that holds a call and its operation. It must implement `Payload`, the type that the disk stores.
        2. In `onRequest`, before you reply, call `context.disk().append(record)` and then `context.disk().sync()`. Only synced records are sure to survive a crash.
        3. At TODO 3 in `start`, execute the records of `context.disk().log()` in order, without replying. That rebuilds both the data and the sessions.

        The *sessions* are each client's latest call and its result.
    rules:
      - property: linearizable
        zh: "崩溃不能让已响应的写操作丢失或重复。"
        en: "A crash must not lose or repeat an acknowledged write."
        limits:
          zh: |
            - 重启之后的重试，不能让写操作再执行一次。
            - 服务器随时可能崩溃，包括在两次磁盘调用之间。
            - 上次 `sync()` 之后的任何写入都可能丢失，即使更晚的写入保留了下来。
          en: |
            - A retry after the restart must not repeat the write.
            - The server can crash at any time, also between two disk calls.
            - Any write since the last `sync()` may be lost, even if a later one survives.
    hints:
      - when: { property: linearizable, faults: crash }
        zh: "检查是否先调用 `sync()` 再响应。让 `start` 和 `onRequest` 共用一个执行记录的方法，这样重放日志时会话也一并恢复。"
        en: "Check that `sync()` comes before the reply. Let `start` and `onRequest` share one method that executes a record, so that replaying the log also restores the sessions."
    families:
      - { id: power-cut, visible: 2, hidden: 6, points: 5 }
      - { id: late-copies, visible: 2, hidden: 80, points: 5 }
      - { id: crashes, visible: 4, hidden: 40, points: 15 }
  - title: { zh: "不完整的写入", en: "Torn writes" }
    testsOnly: true
    task:
      zh: |
        在这些运行里，如果 `disk().put` 写到一半时崩溃，这个键的新值和旧值可能一起损坏，这叫**不完整的写入**（torn write）。例如客户端把键 `b` 写成 `"1"`，服务器在下一次写盘时崩溃：

        | 重启之后 | 错误 | 正确 |
        | --- | --- | --- |
        | 此前的数据 | 损坏 | 完好 |
        | `Get("b")` 返回 | 不存在 ✗ | `"1"` ✓ |
      en: |
        In these runs, a crash during `disk().put` can destroy both the new and the old value of that disk key: a *torn write*. Here a client stores `"1"` in key `b`, and the server crashes during its next disk write:

        | After the restart | Wrong | Right |
        | --- | --- | --- |
        | Earlier data | destroyed | intact |
        | `Get("b")` returns | absent ✗ | `"1"` ✓ |
    guide:
      zh: |
        **你要做的（只用了 `append` 就不用改）：** 如果第 3 关用的是 `disk().append`，直接提交现有代码。如果用的是 `disk().put`，请改用 `append`，追加不会覆盖更早的记录。也可以轮流写磁盘上的两个键，这样总有一份是完整的。
      en: |
        **Your task (no new code if you only append).** If you used `disk().append` in stage 3, submit your code as it is. If you used `disk().put`, switch to `append`, which never overwrites earlier records. Or alternate between two disk keys, so that one always holds a complete copy.
    rules:
      - property: linearizable
        zh: "不完整的写入不能导致已响应的数据丢失。"
        en: "A torn write must not lose acknowledged data."
        limits:
          zh: |
            - 在 `put` 与 `sync()` 之间崩溃，磁盘上这个键的新值和旧值可能都会丢失。
            - 未刷盘的 `append` 要么完整保留，要么完全丢失。
            - 此后各里程碑的磁盘也是如此。
          en: |
            - A crash between a `put` and its `sync()` can destroy both the new and the old value of that disk key.
            - An unsynced `append` survives whole or not at all.
            - The disk behaves like this in all later milestones too.
    hints:
      - when: { property: linearizable, family: [torn-writes, long-torn, storm], faults: crash }
        zh: "不要覆盖唯一的副本。如果用两个键，就给每份副本一个版本号，每次覆盖较旧的那份，恢复时取仍然存在的最新一份。"
        en: "Never overwrite the only copy. With two keys, give each copy a version number, overwrite the older one, and recover from the newest that still exists."
    families:
      - { id: torn-writes, visible: 4, hidden: 40, points: 15 }
      - { id: long-torn, visible: 2, hidden: 30, points: 5 }
      - { id: storm, adversary: 50000, points: 15 }
topology:
  tiers: [client, server]
  kinds: { client: client, server: database }
texts:
  role.server: { zh: "服务器", en: "server" }
  role.client: { zh: "客户端", en: "client" }
  node.server: { zh: "服务器", en: "Server" }
  node.client: { zh: "客户端", en: "Client" }
  cell.a: { zh: "键 a", en: "key a" }
  family.no-faults: { zh: "没有故障", en: "No faults" }
  family.retries: { zh: "消息丢失、重复与延迟", en: "Lost, duplicated and late messages" }
  family.crashes: { zh: "崩溃", en: "Crashes" }
  family.torn-writes: { zh: "写入期间崩溃", en: "Crashes during writes" }
  family.late-copies: { zh: "重启之后到达的旧请求", en: "Old requests after a restart" }
  family.late-copies.about: { zh: "所有服务器重启之后，旧请求的副本才到达。", en: "Copies of old requests arrive after all servers have restarted." }
  family.power-cut: { zh: "全部断电", en: "Power cut" }
  family.power-cut.about: { zh: "写入期间所有服务器同时崩溃。", en: "All servers crash together during writes." }
  family.long-torn: { zh: "长时间运行中的写入断裂", en: "Torn writes in a long run" }
  family.long-torn.about: { zh: "在 120 次写入期间多次崩溃，其中一些发生在写检查点时。", en: "Many crashes during 120 writes, so that some interrupt a checkpoint." }
  property.linearizable: { zh: "线性一致性", en: "Linearizability" }
  property.linearizable.about: { zh: "每个请求在发出与响应之间的某一时刻生效，且只生效一次。", en: "Each request takes effect once, at one moment between its start and its reply." }
  property.available: { zh: "可用性", en: "Availability" }
  property.available.about: { zh: "所需的服务器可达之后，请求在 3 秒内得到响应。", en: "A request is answered within 3 s once the servers that it needs are reachable." }
  preset.calm: { zh: "没有故障", en: "No faults" }
  preset.calm.about: { zh: "客户端两次把 a 加 1，然后读取。", en: "A client increments a twice, and reads it." }
  preset.restart: { zh: "重启", en: "A restart" }
  preset.restart.about: { zh: "服务器在写入和读取之间重启。", en: "The server restarts between a write and a read." }
  preset.retry: { zh: "响应丢失", en: "A lost reply" }
  preset.retry.about: { zh: "加 1 的响应丢失，客户端重试。", en: "The reply to an increment is lost, and the client retries." }
wrong:
  RepeatsRetries:
    breaks: linearizable
    stage: 2
    edit: |
      - if (store.isNew(call)) {
      + if (true) {
  RepeatsOldCalls:
    breaks: linearizable
    stage: 2
    edit: |
      - return session == null || session.number() < call.number();
      + return session == null || session.number() != call.number();
  IgnoresRetries:
    breaks: available
    stage: 2
    edit: |
      - if (store.isNew(call)) {
      + if (!store.isNew(call)) {
      + return;
      + } else {
  NeverSyncs:
    breaks: linearizable
    stage: 3
    edit: |
      - context.disk().sync();
  ForgetsSessions:
    breaks: linearizable
    stage: 3
    edit: |
      - apply((Command) entry, context);
      + store.execute((Op) ((Command) entry).operation());
  OverwritesOnlyCopy:
    breaks: linearizable
    stage: 4
    edit: |
      - private final Store store = new Store();
      + record State(java.util.List<Payload> commands) implements Payload {}
      + private final Store store = new Store();
      + private final java.util.List<Payload> commands = new java.util.ArrayList<>();

      - for (Payload entry : context.disk().log()) {
      + context.disk().get("state").ifPresent(it -> commands.addAll(((State) it).commands()));
      + for (Payload entry : commands) {

      - context.disk().append(command);
      + commands.add(command);
      + context.disk().put("state", new State(commands));
right: []
comments:
  - en: |
      TODO 3: after a crash, all the state is gone.
    zh: |
      TODO 3：崩溃之后，状态全都没了。
  - en: |
      TODO 1: no operation changes the data yet.
      TODO 2: execute a retried call only once.
    zh: |
      TODO 1：操作还不会改变数据。
      TODO 2：重试的调用只执行一次。
  - en: |
      TODO 2: execute a retried call only once.
    zh: |
      TODO 2：重试的调用只执行一次。
  - en: |
      One server that keeps its data in memory.
    zh: |
      单台服务器，数据只保存在内存里。
  - en: |
      The keys and their values.
    zh: |
      所有的键和值。
  - en: |
      Executes `op`, and returns the value before it.
    zh: |
      执行 `op`，返回执行之前的值。
  - en: |
      The keys and their values, with a session for each client that filters its retries.
    zh: |
      所有的键和值，以及每个客户端的会话，会话用来过滤重试。
  - en: |
      A client's latest call and its result.
    zh: |
      客户端最近的一次调用及其结果。
  - en: |
      A client makes one call at a time, so all its calls up to the latest have taken effect.
    zh: |
      客户端同一时间只发起一个调用，所以最近一次及之前的调用都已生效。
  - en: |
      The result of `call`; empty if its client has made a later call since.
    zh: |
      `call` 的结果；如果该客户端此后又发起了新的调用，则为空。
  - en: |
      A client's request, as it is stored in the log.
    zh: |
      客户端的请求，以这种形式保存在日志里。
  - en: |
      One server with a write-ahead log. It never overwrites data, so a torn write destroys nothing.
    zh: |
      带预写日志的单台服务器。它从不覆盖数据，所以不完整的写入不会造成破坏。
  - en: |
      The layout of the cluster and the operator's requests, from milestone 5 on.

      One, three or five servers form one group, and all are members. Four or eight servers form
      groups of four, each with three members and one spare. Code that uses these methods works in
      every milestone.

      The operator is one more client, so it makes one request at a time and retries at any server.
    zh: |
      集群的布局和运维客户端的请求，从里程碑 5 开始使用。

      一台、三台或五台服务器构成一个组，全部是成员。四台或八台服务器每四台一组，每组有三个成员和一台备用服务器。使用这些方法的代码适用于所有里程碑。

      运维客户端也是一个客户端：它同一时间只发起一个请求，可能向任何服务器重试。
  - en: |
      The number of shards, which are numbered from 0.
    zh: |
      分片的数量。分片从 0 开始编号。
  - en: |
      The server with the index `server`, which is 0 for Server 1, leaves its group's members, and
      the group's spare joins them. The server that left is the next spare. If it is the spare
      already, nothing changes. Reply with [Done].
    zh: |
      编号为 `server` 的服务器（服务器 1 的编号是 0）不再是所在组的成员，由该组的备用服务器接替。离开的服务器成为新的备用服务器。如果它本来就是备用服务器，则什么都不变。用 [Done] 响应。
  - en: |
      Makes `group` the owner of `shard`, which it may be already. Reply with [Done]. Milestone 6.
    zh: |
      让 `group` 成为 `shard` 的所有者，它可能本来就是。用 [Done] 响应。用于里程碑 6。
  - en: |
      The operator's request has taken effect.
    zh: |
      运维客户端的请求已经生效。
  - en: |
      The number of groups, which are numbered from 0.
    zh: |
      组的数量。组从 0 开始编号。
  - en: |
      The group of `server`, which never changes.
    zh: |
      `server` 所在的组，始终不变。
  - en: |
      The members of `group` and its spare.
    zh: |
      `group` 的成员及其备用服务器。
  - en: |
      The members of `group` before any [Replace].
    zh: |
      `group` 最初的成员，即执行任何 [Replace] 之前的成员。
  - en: |
      The shard of `key`. The keys `a`, `b`, `c` and `d` are in the shards 0, 1, 2 and 3.
    zh: |
      `key` 所在的分片。键 `a`、`b`、`c`、`d` 分别在分片 0、1、2、3。
  - en: |
      The group that owns `shard` before any [Move].
    zh: |
      `shard` 最初所属的组，即执行任何 [Move] 之前的所有者。
  - en: |
      One server of a key-value database. Milestone 1 needs only this file of the API.
    zh: |
      键值数据库的一台服务器。里程碑 1 只需要 API 中的这一个文件。
  - en: |
      An operation on one key. Reply with the [Value] that the key had *before* it, as `Map.put`
      does.
    zh: |
      对一个键的操作。与 `Map.put` 一样，用操作执行*之前*该键的 [Value] 响应。
  - en: |
      The key's value after this operation.
    zh: |
      执行本操作之后，该键的值。
  - en: |
      Reads the key. Every other operation is a *write*.
    zh: |
      读取该键。其他操作都是*写操作*。
  - en: |
      Sets the key to `text`.
    zh: |
      把该键的值设为 `text`。
  - en: |
      Adds `text` to the end of the value. An absent key counts as the empty string.
    zh: |
      把 `text` 追加到值的末尾。不存在的键视为空字符串。
  - en: |
      Adds 1 to the value. An absent key counts as 0.
    zh: |
      把值加 1。不存在的键视为 0。
  - en: |
      Removes the key.
    zh: |
      删除该键。
  - en: |
      The value of a key. `text` is empty if the key is absent, as all keys are at first.
    zh: |
      一个键的值。键不存在时 `text` 为空；起初所有键都不存在。
  - en: |
      This value plus 1. It is unchanged if it is no plain decimal `long`, or the greatest one.
    zh: |
      这个值加 1 的结果。如果它不是普通十进制写法的 `long`，或者已是最大的 `long`，则保持不变。
  - en: |
      What a replica reports with `context.emit`, from milestone 2 on. With these outputs, a failing
      run can end at the bug, long before a client would notice it.
    zh: |
      副本通过 `context.emit` 报告的内容，从里程碑 2 开始使用。有了这些输出，失败的运行就能停在出错的地方，不必等到客户端察觉。
  - en: |
      This server has won the election for `term`. In Paxos, use a number that identifies the
      ballot.
    zh: |
      本服务器赢得了任期 `term` 的选举。如果使用 Paxos，请用能唯一标识提案编号的数字。
  - en: |
      This server applies the entry at `index` of its group's log. Emit it before you reply. You may
      emit it again after a restart, and need not emit it for the entries that a snapshot replaces.

      @param calls the calls in the entry, including retries; none for an entry of your own
    zh: |
      本服务器应用了所在组日志中索引为 `index` 的条目。请在响应之前输出。重启之后可以再次输出；被快照代替的条目不必输出。

      @param calls 条目中的调用，包括重试；你自己添加的条目则为空
  - en: |
      A request to execute `steps` in order, as one atomic operation. Milestone 7.

      It has at least one step, may use a key several times, and cannot abort. Reply with [Values].
    zh: |
      按顺序执行 `steps` 的请求，整体是一个原子操作。用于里程碑 7。

      它至少有一个步骤，可以多次使用同一个键，并且不会中止。用 [Values] 响应。
  - en: |
      The type of a step's operation.
    zh: |
      步骤的操作类型。
  - en: |
      One operation of a transaction. Only `PUT` and `APPEND` use `text`.
    zh: |
      事务中的一个操作。只有 `PUT` 和 `APPEND` 使用 `text`。
  - en: |
      For each step, the value of its key directly before that step.
    zh: |
      每个步骤即将执行时，它的键的值。
  - en: |
      Later milestones add other requests.
    zh: |
      后面的里程碑会加入其他请求。
