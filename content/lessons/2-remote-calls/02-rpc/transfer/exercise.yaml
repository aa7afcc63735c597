engine: remote
role: transfer
class: MyRpc
difficulty: hard
title:
  zh: 一笔转账，至多一次
  en: A transfer, at most once
task:
  zh: |
    实现转账调用的**两端**：`MyRpc implements RpcEndpoint`。银行是服务端，手机是客户端，消息由你自己定义。

    服务端每调用一次 `context.execute(transfer)` 就付一次款，并返回回执。银行拒付时没有回执，但同一笔转账以后可能被接受。客户端用 `done`、`failed` 或 `unknown` 结束每次调用。
  en: |
    Implement **both ends** of a money transfer: `MyRpc implements RpcEndpoint`. The bank is the server, and the phones are its clients. You define the messages.

    On the server, each call of `context.execute(transfer)` pays and returns a receipt. If the bank refuses, there is no receipt, but it may accept the same transfer later. On a client, end each call with `done`, `failed` or `unknown`.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 报告结果, en: Report the outcome }
    task:
      zh: |
        没有故障，只需要补上 TODO 1。
      en: |
        There are no faults. You only need to complete TODO 1.
    rules:
      - property: by-deadline
        zh: 每次调用最迟在截止时间结束。
        en: End every call at or before its deadline.
      - property: ends-once
        zh: 每次调用只能结束一次。
        en: End each call only once.
      - property: done-means-paid
        zh: 付款刷盘之后才能调用 `done`，并且要传入这次付款的回执。
        en: Call `done` only after the payment is synced, and pass the receipt of that payment.
      - property: failed-means-never
        zh: 转账没有付款、以后也不会付款时，才能调用 `failed`。
        en: Call `failed` only if the transfer was not paid and never will be.
      - property: gets-done
        zh: 没有故障时，调用必须以 `done` 结束；银行拒付的可以是 `failed`。
        en: Without faults, end the call with `done`, or with `failed` if the bank refused it.
      - property: nothing-invented
        zh: 只能执行传给 `onCall` 的转账，并且由收到它的客户端结束。
        en: Execute only transfers that were passed to `onCall`. Only the client that received a transfer may end it.
    hints:
      - zh: |
          `answer.receipt()` 是一个 `Optional`。有回执就调用 `context.done(transfer, receipt)`，没有就调用 `context.failed(transfer)`。
        en: |
          `answer.receipt()` is an `Optional`. If it holds a receipt, call `context.done(transfer, receipt)`. Otherwise call `context.failed(transfer)`.
    families:
      - { id: all-well, visible: 2, hidden: 4, points: 10 }
  - title: { zh: 结果未知, en: Unknown outcomes }
    task:
      zh: |
        请求或响应可能丢失，也可能延迟到截止时间之后。本关还不需要重试。
      en: |
        A request or its reply can be lost, or delayed beyond the deadline. You do not need retries yet.
    rules:
      - property: by-deadline
        zh: 到截止时间仍不知道结果，就调用 `unknown`。
        en: If you do not know the outcome at the deadline, call `unknown`.
    hints:
      - zh: |
          在 `onCall` 里设置一个 `deadlineMicros - context.nowMicros()` 的定时器，标签里带上调用的序号。重写 `onClientTimer(Payload tag, CallerContext context)`，如果调用还没有结束，就在这里结束它。
        en: |
          In `onCall`, set a timer for `deadlineMicros - context.nowMicros()`, with the call's number in its tag. Override `onClientTimer(Payload tag, CallerContext context)`, and end the call there if it is still pending.
    families:
      - { id: silence, visible: 6, hidden: 34, points: 10 }
  - title: { zh: 重试与去重, en: Retry and deduplicate }
    task:
      zh: |
        消息可能丢失、重复、乱序，延迟没有上限。故障最终会停止，此后所有节点都在运行，新消息在 2 毫秒内到达，但旧的副本仍可能到达。每 10 毫秒重试一次就够了。

        设 W = 200 + 10n 毫秒，其中 n 是调用发起时该客户端其他未结束的调用数。
      en: |
        Messages can be lost, duplicated, reordered and delayed for any time. Faults eventually stop. From then on, all nodes are up and new messages arrive within 2 ms, but old copies may still arrive. Retrying every 10 ms is enough.

        Let W = 200 + 10n ms, where n is the number of the client's other pending calls when a call starts.
    rules:
      - property: at-most-once
        zh: 每笔转账最多付款一次。
        en: Pay each transfer at most once.
      - property: gets-done
        zh: 如果一次调用在截止之前有至少 W 的无故障时间，它就必须以 `done` 结束；银行拒付的可以是 `failed`。
        en: If a call has at least W of fault-free time before its deadline, it must not end as `unknown`. End it with `done`, or with `failed` if the bank refused it.
    hints:
      - zh: |
          用同一个序号重试，直到收到响应；服务端保存结果。拒付也要保存，否则延迟的副本会给已经 `failed` 的转账付款。
        en: |
          Retry with the same number until a reply arrives, and store the results on the server. Store refusals too, or a delayed copy can pay a transfer that has already `failed`.
    families:
      - { id: outage, visible: 3, hidden: 17, points: 5 }
      - { id: bad-line, visible: 6, hidden: 94, points: 10 }
  - title: { zh: 服务端崩溃, en: Server crashes }
    task:
      zh: |
        服务端可能崩溃，甚至在回调的中途。字段和定时器全部丢失，时钟从 0 重新开始，已经发出的消息照常送达。

        它的磁盘是一个数据库：两次 `sync()` 之间的付款和写入要么原子地提交，要么因崩溃全部回滚。没有新的规则。
      en: |
        The server can crash, even during a callback. It loses its fields and timers, and its clock restarts at 0. Messages that it has sent are still delivered.

        Its disk is a database. The payments and writes between two calls of `sync()` commit atomically, or a crash rolls them all back. There are no new rules.
    hints:
      - zh: |
          付款，写入结果，刷盘一次，然后才响应。每个客户端用一个键，值是它的整张表，这个结构到第六关也适用。
        en: |
          Pay, write the result, sync once, and only then reply. Use one key per client, with that client's whole table as the value. This layout also works for stage 6.
    families:
      - { id: server-crash, visible: 10, hidden: 110, points: 15 }
  - title: { zh: 客户端崩溃, en: Client crashes }
    task:
      zh: |
        客户端同样可能崩溃。它的写入在 `sync()` 之后才持久化。崩溃时还没有结束的调用不必再结束。没有新的规则。
      en: |
        Clients can crash in the same way. A client's write is durable only after `sync()`. You need not end calls that were pending when their client crashed. There are no new rules.
    hints:
      - zh: |
          重启后 `lastNumber` 又是 0。在 `onClientStart` 里把磁盘上的化身号加一并刷盘。请求和响应都要带上它，因为响应可能在重启之后才到。
        en: |
          After a restart, `lastNumber` is 0 again. In `onClientStart`, increment an incarnation number on the disk and sync it. Include it in requests and in replies, because a reply can arrive after a restart.
    families:
      - { id: client-crash, visible: 10, hidden: 110, points: 15 }
  - title: { zh: 清理旧结果, en: Garbage-collect results }
    task:
      zh: |
        一次运行可能有几百次调用和重启。故障停止后，每个客户端在没有其他未结束调用时发起最后一次调用。这些调用结束 500 毫秒后，统计服务端磁盘的大小。

        数字、布尔值和枚举各算 8 字节，字符串和键每个字符算 1 字节，`byte[]` 按长度算，记录和集合只算其中的内容。值可以覆盖，但键和日志条目不能删除。
      en: |
        A run can have hundreds of calls and restarts. After the faults stop, each client makes one last call while it has no other pending call. The server's disk is measured 500 ms after those calls end.

        A number, boolean or enum counts as 8 bytes. Strings and keys count 1 byte per character, and a `byte[]` its length. Records and collections count only their contents. You can overwrite a value, but cannot delete keys or log entries.
    rules:
      - property: small-table
        zh: 此时服务端磁盘上的内容不能超过 1,000 字节乘以客户端数。
        en: The server's disk may then hold at most 1,000 bytes times the number of clients.
    hints:
      - zh: |
          每个请求都带上未结束的最小序号。服务端保存这条下限，只升不降，并删除低于它的结果。低于下限或来自旧化身的请求一律不执行。
        en: |
          Send the lowest pending call number with each request. The server stores this floor, never lowers it, and deletes the results below it. It never executes a request below the floor or from an earlier incarnation.
    families:
      - { id: long-day, visible: 4, hidden: 14, points: 5 }
      - { id: many-lives, visible: 1, hidden: 1, points: 5 }
      - { id: one-behind, visible: 4, hidden: 16, points: 5 }
      - { id: stragglers, visible: 20, hidden: 230, points: 5 }
  - title: { zh: 模糊测试, en: Fuzzing }
    task:
      zh: |
        模糊测试会组合前面各关的所有故障，没有新的规则。
      en: |
        A fuzzer combines all the faults of the earlier stages. There are no new rules.
    families:
      - { id: storm, adversary: 200000, points: 15 }
wrong:
  DoesNothing: { breaks: by-deadline, stage: 1 }
  AlwaysUnknown:
    breaks: gets-done
    stage: 1
    edit: |
      - ask(new Timeout(lastNumber, deadlineMicros), context);
      + context.unknown(open.remove(lastNumber));
  RoundsTheAmount:
    breaks: nothing-invented
    stage: 1
    edit: |
      - open.put(++lastNumber, transfer);
      + open.put(++lastNumber, new Transfer(transfer.payee(), transfer.amount() / 100 * 100));
  TimeoutMeansFailed:
    breaks: failed-means-never
    stage: 2
    edit: |
      - context.unknown(open.remove(timeout.number()));
      + context.failed(open.remove(timeout.number()));
  SleepsPastTheDeadline:
    breaks: by-deadline
    stage: 2
    edit: |
      - context.setTimer(Math.min(RETRY_MICROS, left), timeout);
      + context.setTimer(RETRY_MICROS, timeout);
  StaysOpenAfterUnknown:
    breaks: ends-once
    stage: 2
    edit: |
      - context.unknown(open.remove(timeout.number()));
      + context.unknown(open.get(timeout.number()));
  RetriesUnderANewNumber:
    breaks: at-most-once
    stage: 3
    edit: |
      - ask(timeout, context);
      + onCall(open.remove(timeout.number()), timeout.deadlineMicros(), context);
  BacksOffTooFar:
    breaks: gets-done
    stage: 3
    edit: |
      - context.setTimer(Math.min(RETRY_MICROS, left), timeout);
      + context.setTimer(Math.min(RETRY_MICROS + context.nowMicros() / 2, left), timeout);
  ForgetsRefusals:
    breaks: failed-means-never
    stage: 3
    edit: |
      result = context.execute(call.transfer());
      + if (result.isEmpty()) {
      +   context.send(client, new Answer(call.life(), call.number(), Optional.empty()));
      +   return;
      + }
  TableInMemory:
    breaks: at-most-once
    stage: 4
    edit: |
      private int lastNumber;
      + private final Map<String, Table> tables = new TreeMap<>();

      - Table table = (Table) context.disk().get(key).orElse(new Table(0, 0, new TreeMap<>()));
      + Table table = tables.getOrDefault(key, new Table(0, 0, new TreeMap<>()));

      - context.disk().put(key, new Table(call.life(), floor, results));
      + tables.put(key, new Table(call.life(), floor, results));
  PaysThenRecords:
    breaks: at-most-once
    stage: 4
    edit: |
      result = context.execute(call.transfer());
      + context.disk().sync();
  RepliesBeforeSync:
    breaks: done-means-paid
    stage: 4
    edit: |
      result = context.execute(call.transfer());
      + if (result.isPresent()) {
      +   context.send(client, new Answer(call.life(), call.number(), result));
      + }
  AlwaysTheFirstLife:
    breaks: done-means-paid
    stage: 5
    edit: |
      - life = ((Life) context.disk().get("life").orElse(new Life(0))).count() + 1;
      + life = 1;
  # It accepts only an old receipt. An old refusal would break gets-done instead.
  TakesAnswersOfFormerLives:
    breaks: done-means-paid
    stage: 5
    edit: |
      - if (answer.life() != life || !open.containsKey(answer.number())) {
      + if ((answer.life() != life && answer.receipt().isEmpty()) || !open.containsKey(answer.number())) {
  KeepsEverything:
    breaks: small-table
    stage: 6
    edit: |
      - results.headMap(floor).clear();
  KeepsEveryLife:
    breaks: small-table
    stage: 6
    edit: |
      - String key = "c" + client.index();
      + String key = "c" + client.index() + "/" + call.life();
  AcknowledgesWhatIsOpen:
    breaks: gets-done
    stage: 6
    edit: |
      - context.send(context.server(), new Call(life, number, open.firstKey(), transfer));
      + int floor = Math.max(open.firstKey(), number - 16);
      + context.send(context.server(), new Call(life, number, floor, transfer));
  # Executes a late copy again. It also breaks failed-means-never; the visible runs decide which comes first.
  ForgetsWithoutAFloor:
    breaks: at-most-once
    stage: 6
    edit: |
      - if (call.life() < table.life() || call.number() < table.floor()) {
      + if (call.life() < table.life()) {
  AnyOtherLifeIsNew:
    breaks: at-most-once
    stage: 6
    edit: |
      - if (call.life() > table.life()) {
      + if (call.life() != table.life()) {
right: [Slots, Tickets, GroupCommit]
