engine: commit
role: non-blocking
class: MyCommit
difficulty: hard
title:
  zh: 非阻塞提交
  en: Non-blocking commit
task:
  zh: |
    实现一个提交协议：`MyCommit implements NonBlockingCommit`。四个节点都运行它：0 号是书店，1 至 3 号是三个服务。消息由你自己定义。

    服务用 `context.vote(order)` 投票，每个节点用 `context.decide(order, decision)` 作决定。投票和决定崩溃后不会丢失。

    书店收到 `onOrder`，或者服务投出赞成票之后，订单在这个节点上就是**未决**的，直到它作出决定。其间 `onTimeout` 会反复被调用。
  en: |
    Implement a commit protocol: `MyCommit implements NonBlockingCommit`. It runs on four nodes: 0 is Shop, and 1 to 3 are the services. You define the messages.

    Services vote with `context.vote(order)`, and every node decides with `context.decide(order, decision)`. Votes and decisions survive crashes.

    An order becomes **open** at Shop with `onOrder`, and at a service with its yes vote. It stays open until that node decides. Meanwhile `onTimeout` is called repeatedly.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 计票, en: Count the votes }
    task:
      zh: |
        几笔订单可以同时进行，订单号没有先后顺序。一条消息最多走 2 毫秒，写盘不花时间。订单进行期间和此前 5 秒都没有故障，就称为**无故障订单**。
      en: |
        Orders may overlap, and their ids are not ordered. A message takes at most 2 ms, and disk writes take no time. An order is **fault-free** if no fault occurs while it runs or in the 5 s before it.
    rules:
      - property: all-voted-yes
        zh: 三个服务都投了赞成票，才能提交。
        en: Commit only if all three services have voted yes.
      - property: one-outcome
        zh: 各节点对同一笔订单的决定必须相同，而且不能更改。
        en: All nodes must reach the same decision on an order, and never change it.
      - property: no-needless-abort
        zh: 无故障订单只有在某个服务投了反对票之后才能中止。
        en: Abort a fault-free order only after a service has voted no.
      - property: three-round-trips
        zh: 无故障订单到达 12 毫秒（三次往返）之后，在任何节点上都不能再是未决的。
        en: Within 12 ms (three round trips) after a fault-free order arrives, every node at which it is open must decide it.
    hints:
      - zh: |
          把 `from` 加入这笔订单在 `saidYes` 里的集合。集合里有三个节点就提交，收到反对票就中止：先调用 `context.decide`，再用 `context.sendToOthers` 发送 `Do`。
        en: |
          Add `from` to the order's set in `saidYes`. Commit when the set has three members, and abort on a no vote. Call `context.decide`, and then send a `Do` with `context.sendToOthers`.
    families:
      - { id: no-fault, visible: 6, hidden: 14, points: 10 }
  - title: { zh: 消息丢失与网络分区, en: Lost messages and partitions }
    task:
      zh: |
        消息（包括发给自己的）可能丢失、重复、乱序，延迟可达几分钟。网络可能任意分区，也可能只断一个方向。故障期间，`onTimeout` 随时会来，定时器也可能迟到。

        一组节点都在运行，而且彼此新发的消息 2 毫秒内送达，就称它们是**健康**的。
      en: |
        Messages can be lost, duplicated, reordered or delayed by minutes, including messages to yourself. The network can be partitioned in any way, even in one direction. During faults, `onTimeout` can come at any moment, and timers can be late.

        A group of nodes is **healthy** if all of them are up and new messages between them arrive within 2 ms.
    rules:
      - property: majority-decides
        message: broken.three.untold
        zh: 四个节点都健康时，未决的订单必须在 5 秒内作出决定。从订单变为未决、节点恢复健康这两个时刻中较晚的一个算起。
        en: While all four nodes are healthy, each must decide an open order within 5 s. The time starts when the order opens or the nodes become healthy, whichever is later.
    hints:
      - zh: |
          本关用两阶段提交就够了。书店超时可以中止；服务超时只能发送 `Query`，`context.decision(order)` 不为空的节点用 `Do` 响应。已有决定的节点忽略迟到的票。
        en: |
          Two-phase commit is enough here. On a timeout, Shop may abort, but a service may only send a `Query`. Any node that has a `context.decision(order)` replies with a `Do`. A node that has decided ignores late votes.
    families:
      - { id: bad-network, visible: 5, hidden: 7, points: 5 }
      - { id: three-split, visible: 11, hidden: 13, points: 7 }
      - { id: three-long-split, visible: 1, hidden: 0, points: 3 }
  - title: { zh: 由多数派决定, en: Decide with a majority }
    task:
      zh: |
        某个节点（可能是书店）可能永久宕机，或者与其他节点完全断开。
      en: |
        One node, possibly Shop, may now stay down or completely isolated forever.
    rules:
      - property: majority-decides
        zh: 第四个节点宕机或完全断开时，5 秒的时限同样适用于其余三个健康的节点。
        en: The 5 s limit also applies to three healthy nodes while the fourth is down or completely isolated.
    hints:
      - zh: |
          书店不能再独自决定了。收齐赞成票后先发送 `Pre`，连自己在内有三个节点确认，才作决定。
        en: |
          Shop can no longer decide alone. With all votes in, it sends a `Pre`, and decides when three nodes, including itself, have acknowledged it.
      - zh: |
          超时的节点（书店也一样）先收集三个节点的状态，再走同样的一轮 `Pre`。
        en: |
          A node that times out, including Shop, first collects the states of three nodes. It then runs the same `Pre` round.
    families:
      - { id: three-shop-gone, visible: 12, hidden: 11, points: 15 }
      - { id: three-service-gone, visible: 4, hidden: 8, points: 5 }
  - title: { zh: 相互竞争的尝试, en: Competing attempts }
    task:
      zh: |
        没有新规则。领导者会接连故障，或者同时发起尝试；旧尝试的消息会迟到。
      en: |
        There are no new rules. Leaders fail in succession or run concurrently, and messages from old attempts arrive late.
    hints:
      - zh: |
          每条消息都带上尝试的编号。让编号除以 4 的余数等于自己的节点号，就不会和别人重复。响应过某个编号之后，不再接受更小的。
        en: |
          Put the attempt number in every message. To keep numbers unique, choose one whose remainder modulo 4 is your node's index. After replying to a number, accept no lower one.
      - zh: |
          各节点的报告不一致时，采用编号最大的 `Pre`。拒绝一次尝试时，要告诉领导者它得超过哪个编号。
        en: |
          If the reports differ, adopt the `Pre` with the highest number. When you reject an attempt, tell its leader which number it must exceed.
    families:
      - { id: three-cascade, visible: 14, hidden: 31, points: 8 }
      - { id: three-rivals, visible: 8, hidden: 16, points: 7 }
      - { id: three-head-start, visible: 2, hidden: 1, points: 2 }
      - { id: three-old-mail, visible: 4, hidden: 8, points: 5 }
      - { id: three-late-acks, visible: 1, hidden: 2, points: 3 }
  - title: { zh: 崩溃恢复, en: Crash recovery }
    task:
      zh: |
        没有新规则。每个节点都可能反复崩溃，也可能就在回调的中途：字段和定时器全部丢失，没有刷盘的写入可能丢失，已经发出的消息照样送达。
      en: |
        There are no new rules. Any node can crash repeatedly, even during a callback. It loses its fields and timers, and may lose unsynced writes. The messages that it sent are still delivered.
    hints:
      - zh: |
          响应之前，先把承诺过的最大编号和最后接受的 `Pre` 写盘并刷盘。每笔订单用一个键。
        en: |
          Before you reply, write and sync the highest number that you have promised and the last `Pre` that you accepted. Use one key per order.
    families:
      - { id: three-crash-at-write, visible: 3, hidden: 9, points: 5 }
      - { id: three-amnesia, visible: 12, hidden: 20, points: 10 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    families:
      - { id: storm, adversary: 100000, points: 15 }
wrong:
  DoesNothing: { breaks: majority-decides, stage: 1 }
  SkeensQuorums: { breaks: majority-decides, stage: 4 }
  TwoYesesAreEnough:
    breaks: all-voted-yes
    stage: 2
    edit: |
      - private static final int SERVICES = 3;
      + private static final int SERVICES = 2;
  AlwaysAborts:
    breaks: no-needless-abort
    stage: 1
    edit: |
      - propose(vote.order(), attempt, Decision.COMMIT, context);
      + propose(vote.order(), attempt, Decision.ABORT, context);
  TellsNobody:
    breaks: three-round-trips
    stage: 1
    edit: |
      - tellAll(new Do(ack.order(), attempt.proposal), context);
      + tell(context.self(), new Do(ack.order(), attempt.proposal), context);
  TimeoutCommits:
    breaks: one-outcome
    stage: 2
    edit: |
      + if (load(order, context).leaning() == Decision.COMMIT) {
      +   tellAll(new Do(order, Decision.COMMIT), context);
      +   return;
      + }
      long known = Math.max(highest, load(order, context).promised());
  TimeoutAborts:
    breaks: one-outcome
    stage: 2
    edit: |
      + if (load(order, context).accepted() < 0) {
      +   tellAll(new Do(order, Decision.ABORT), context);
      +   return;
      + }
      long known = Math.max(highest, load(order, context).promised());
  GoesOnWithWhoeverAnswers:
    breaks: one-outcome
    stage: 2
    edit: |
      + Attempt last = attempts.get(order);
      + if (last != null && last.number > 0 && last.heard.size() == 2) {
      +   tellAll(new Do(order, last.newest.leaning()), context);
      +   return;
      + }
      long known = Math.max(highest, load(order, context).promised());
  GivesUpInTheEnd:
    breaks: one-outcome
    stage: 2
    edit: |
      long known = Math.max(highest, load(order, context).promised());
      + if (known > 30 * NODES) {
      +   context.decide(order, load(order, context).leaning());
      +   return;
      + }
  WaitsForAll:
    breaks: majority-decides
    stage: 3
    edit: |
      - private static final int MAJORITY = 3;
      + private static final int MAJORITY = 4;
  ShopDecidesAlone:
    breaks: one-outcome
    stage: 3
    edit: |
      - propose(vote.order(), attempt, Decision.COMMIT, context);
      + tellAll(new Do(vote.order(), Decision.COMMIT), context);
  AnyPreCommitWins:
    breaks: one-outcome
    stage: 4
    edit: |
      - if (state.accepted() > attempt.newest.accepted()) {
      + if (state.leaning() == Decision.COMMIT) {
  AnyPreAbortWins:
    breaks: one-outcome
    stage: 4
    edit: |
      - if (state.accepted() > attempt.newest.accepted()) {
      + if (state.accepted() >= 0
      +     && (attempt.newest == WAITING || state.leaning() == Decision.ABORT)) {
  AcceptsOlderAttempts:
    breaks: one-outcome
    stage: 4
    edit: |
      - if (pre.attempt() >= load(pre.order(), context).promised()) {
      + if (pre.attempt() >= load(pre.order(), context).accepted()) {
  CountsOldReports:
    breaks: one-outcome
    stage: 4
    edit: |
      - if (report.attempt() != attempt.number || state.promised() > attempt.number) {
      + if (state.promised() > attempt.number) {
  # The bug is harmless while a leader accepts its own proposal without a message.
  CountsOldAcks:
    breaks: one-outcome
    stage: 4
    edit: |
      - tellAll(new Pre(order, attempt.number, decision), context);
      + context.send(context.self(), new Pre(order, attempt.number, decision));
      + context.sendToOthers(new Pre(order, attempt.number, decision));

      - if (attempt != null && attempt.number == ack.attempt()) {
      + if (attempt != null && attempt.proposal != null) {
  NumbersCollide:
    breaks: one-outcome
    stage: 4
    edit: |
      - long number = (known / NODES + 1) * NODES + context.self().index();
      + long number = known + 1;
  LearnsNothingFromRefusals:
    breaks: majority-decides
    stage: 4
    edit: |
      - highest = Math.max(highest, state.promised());
  ForgetsToSync:
    breaks: one-outcome
    stage: 5
    edit: |
      - context.disk().sync();
  PromiseNotSynced:
    breaks: one-outcome
    stage: 5
    edit: |
      - save(query.order(), state, context);
      + context.disk().put("#" + query.order().id(), state);
right: [PaxosCommit, Elections]
