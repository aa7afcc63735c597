interface: LockServers
class: MyServers
difficulty: medium
download: true
title: { zh: 锁服务与存储, en: A lock service and its store }
task:
  zh: |
    实现 `MyServers`，它分别运行在锁服务（`lock`）和存储（`store`）两个节点上。三个工作节点已经写好：加锁，读取号码，加 1 后写回，开出发票，再释放锁。没有响应时，它们每 40 毫秒重试一次，只有 `Release` 不重试。

    授予锁时，先 `emit` 一个 `Granted`，再把它发给工作节点。没有故障时，消息在 2 毫秒内到达。各节点的时钟读数可能不同，但走速相同。
  en: |
    Implement `MyServers`, which runs on two nodes: `lock` and `store`. Three workers are provided. Each acquires the lock, reads a number, writes it back plus 1, issues an invoice, and releases the lock. They repeat every request except `Release` after 40 ms without a response.

    To grant the lock, `emit` a `Granted` and then send it to the worker. Without faults, a message arrives within 2 ms. Clocks may differ, but run at the same rate.
steps: 20000000
reveal: trace
stages:
  - title: { zh: 互斥, en: Mutual exclusion }
    task:
      zh: 没有故障。锁被占用时，可以直接忽略 `Acquire`。可能有几十个任务在排队，所以锁释放后要能马上再次授予。
      en: There are no faults. You may ignore an `Acquire` while the lock is held. Dozens of jobs can be waiting, so make a released lock available immediately.
    rules:
      - property: one-lease
        zh: 授予锁之后，在这个令牌被释放或满 100 毫秒之前，不得 `emit` 新的授予，即使是同一个工作节点。
        en: After a grant, `emit` no other grant, even to the same worker, until its token is released or 100 ms have passed.
      - property: tokens-increase
        zh: 每次授予的令牌必须大于之前所有的令牌。
        en: Each grant must have a higher token than all earlier grants.
      - property: jobs-finish
        zh: 故障停止且不再有新任务后 2 秒内，所有任务必须完成，因工作节点崩溃而丢失的除外。
        en: Every job must finish within 2 s after the last fault and the last new job, unless its worker crashes.
    hints:
      - zh: 用一个字段记录锁是否被占用。
        en: Keep a field that says whether the lock is held.
    solution: Stage1
    families:
      - { id: contention, visible: 3, hidden: 3, points: 20 }
  - title: { zh: 租约, en: Leases }
    task:
      zh: 工作节点现在可能在持有锁时崩溃。它重启后不记得自己的令牌，永远不会释放这把锁。
      en: A worker can now crash while it holds the lock. It restarts without its token, and never releases that grant.
    hints:
      - zh: 记下租约的到期时间，收到下一个 `Acquire` 时与 `context.nowMicros()` 比较。不需要定时器。
        en: Store when the lease expires, and compare that with `context.nowMicros()` at the next `Acquire`. You need no timer.
    solution: Stage2
    families:
      - { id: worker-crashes, visible: 6, hidden: 14, points: 15 }
  - title: { zh: 过期的持有者, en: Expired holders }
    task:
      zh: 工作节点可能在读和写之间暂停，最长 250 毫秒。消息可能丢失、重复、乱序或任意迟到，网络也可能分区。故障最终会停止。存储可以用 `Rejected` 拒绝请求，工作节点会从加锁重新开始。
      en: A worker can now pause for up to 250 ms between its read and its write. Messages can be lost, duplicated, reordered or arbitrarily late, and the network can be partitioned. Faults eventually stop. If the store responds with `Rejected`, the worker starts again.
    rules:
      - property: no-lost-update
        zh: 任何两张发票的号码不得相同。允许跳号。
        en: No two invoices may have the same number. Gaps are allowed.
      - property: no-lost-update
        zh: 读取只能返回初始值 100，或某个工作节点写过的号码。
        en: A read must return the initial 100 or a number that a worker has written.
    hints:
      - zh: 新的持有者读取之后，旧的持有者还能写入吗？
        en: Once the new holder has read the number, can the old holder still write it?
      - zh: "`Release` 也可能来自租约已经过期的工作节点。"
        en: A `Release` can also come from a worker whose lease has expired.
    solution: Stage3
    families:
      - { id: pauses, visible: 3, hidden: 17, points: 20 }
      - { id: late-messages, visible: 2, hidden: 33, points: 10 }
      - { id: network, visible: 2, hidden: 13, points: 5 }
  - title: { zh: 服务端崩溃, en: Server crashes }
    task:
      zh: 锁服务和存储现在随时可能崩溃并重启，只有已经刷盘的数据一定还在。时钟在崩溃期间照常走动，不会回拨。所有规则在重启前后都必须成立。模糊测试会组合所有故障。
      en: The lock service and the store can now crash at any time, and restart. Only synced data is sure to survive. Clocks keep running during a crash, and never go back. All rules apply across restarts. The fuzzer combines all faults.
    hints:
      - zh: 每个响应都是一个承诺。先把守住承诺所需的状态刷盘，再 `emit` 和发送。对 `Read` 的响应也不例外。
        en: Every response is a promise. Before you emit or send one, sync the state that it depends on. This includes the response to a `Read`.
    solution: Reference
    families:
      - { id: lock-crashes, visible: 3, hidden: 12, points: 10 }
      - { id: store-crashes, visible: 3, hidden: 17, points: 10 }
      - { id: storm, adversary: 50000, points: 10 }
topology:
  tiers: [worker, lock store]
  kinds: { worker: client, lock: controller, store: database }
texts:
  node.worker: { zh: 工作节点, en: Worker }
  node.lock: { zh: 锁服务, en: Lock service }
  node.store: { zh: 存储, en: Store }
  role.lock: { zh: 锁服务, en: lock service }
  role.store: { zh: 存储, en: store }
  role.worker: { zh: 工作节点, en: worker }
  cell.highest-token: { zh: 最大令牌, en: highest token }
  cell.number: { zh: 号码, en: number }
  family.contention: { zh: 锁竞争, en: Contention }
  family.worker-crashes: { zh: 工作节点崩溃, en: Worker crashes }
  family.pauses: { zh: 进程暂停, en: Process pauses }
  family.pauses.about: { zh: 工作节点在写入前暂停，各节点的时钟读数不同。, en: "Workers pause before they write, and clocks differ." }
  family.late-messages: { zh: 迟到的消息, en: Late messages }
  family.network: { zh: 网络故障, en: Network faults }
  family.lock-crashes: { zh: 锁服务崩溃, en: Lock service crashes }
  family.store-crashes: { zh: 存储崩溃, en: Store crashes }
  property.one-lease: { zh: 租约不重叠, en: One lease at a time }
  property.one-lease.about: { zh: 上一份租约释放或到期之后，才能再次授予锁。, en: The lock is granted only after the previous lease was released or has expired. }
  property.tokens-increase: { zh: 令牌递增, en: Increasing tokens }
  property.tokens-increase.about: { zh: 每个令牌都大于之前的令牌。, en: Each token is higher than all earlier ones. }
  property.no-lost-update: { zh: 不丢失更新, en: No lost update }
  property.no-lost-update.about: { zh: 发票号码来自存储的计数器，且互不相同。, en: Invoice numbers come from the stored counter and are unique. }
  property.jobs-finish: { zh: 任务最终完成, en: Jobs finish }
  property.jobs-finish.about: { zh: 故障停止后，每个任务都开出发票。, en: Every job issues its invoice once the faults have stopped. }
  preset.in-turn: { zh: 轮流加锁, en: Taking turns }
  preset.in-turn.about: { zh: 工作节点 1 先开一张发票，工作节点 2 在第 30 毫秒开始。, en: "Worker 1 issues an invoice, and Worker 2 starts at 30 ms." }
  preset.pause: { zh: 暂停的持有者, en: Paused holder }
  preset.pause.about: { zh: 工作节点 1 在写入前暂停 180 毫秒，工作节点 2 在第 120 毫秒开始。, en: "Worker 1 pauses for 180 ms before its write, and Worker 2 starts at 120 ms." }
wrong:
  IgnoresRelease:
    breaks: jobs-finish
    stage: 1
    edit: |
      - case Release(long token) -> release(token);
  NeverExpires:
    breaks: jobs-finish
    stage: 2
    edit: |
      - if (context.nowMicros() >= lease.expiresAt()) {
      + if (lease.expiresAt() == 0) {
  ReleasesAnyToken:
    breaks: one-lease
    stage: 3
    edit: |
      - if (token == lease.token()) {
      + if (token <= lease.token()) {
  ReleasesByWorker:
    breaks: one-lease
    stage: 3
    edit: |
      private Lease lease;
      + private NodeId holder;

      - case Release(long token) -> release(token);
      + case Release _ when from.equals(holder) -> release(lease.token());

      context.emit(new Granted(lease.token()));
      + holder = worker;
  LateReadLowersToken:
    breaks: no-lost-update
    stage: 3
    edit: |
      private Payload read(long token, NodeContext context) {
      - if (token < row.highestToken()) {
      - return new Rejected(token);
      - }
  FencesOnlyWrites:
    breaks: no-lost-update
    stage: 3
    edit: |
      - row = new Row(token, row.number());
  RejectsEqualToken:
    breaks: jobs-finish
    stage: 3
    edit: |
      private Payload write(long token, int number, NodeContext context) {
      - if (token < row.highestToken()) {
      + if (token <= row.highestToken()) {
  ForgetsTheLease:
    breaks: one-lease
    stage: 4
    edit: |
      - save("lease", lease, context);
      + save("lease", new Lease(lease.token(), 0), context);
  ForgetsTheToken:
    breaks: tokens-increase
    stage: 4
    edit: |
      - lease = (Lease) context.disk().get("lease").orElse(new Lease(0, 0));
      + lease = new Lease(0, context.nowMicros() + LEASE_MICROS);
  ReadIsNotDurable:
    breaks: no-lost-update
    stage: 4
    edit: |
      row = new Row(token, row.number());
      - save("row", row, context);
  WriteIsNotSynced:
    breaks: no-lost-update
    stage: 4
    edit: |
      row = new Row(token, number);
      - save("row", row, context);
      + context.disk().put("row", row);
right: [CompareAndSet, WaitingQueue]
