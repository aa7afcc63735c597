follows: durable-server/database
interface: Database
class: MyDatabase
difficulty: hard
download: true
title: { zh: "里程碑 2：多副本存储", en: "Milestone 2: a replicated store" }
task:
  zh: |
    让 `MyDatabase` 运行在五台服务器上，使用你自己的 Raft、Multi-Paxos 或其他共识协议。请用 `context.peers()` 获取其他服务器，因为以后数量会变。

    客户端 50 毫秒内没有收到响应，就向下一台服务器重发；下一个调用先发给它最后尝试的服务器。跟随者可以忽略请求，也可以转发：任何服务器都能响应。没有故障时，消息最多 5 毫秒送达。
  en: |
    Run `MyDatabase` on five servers, with your own Raft, Multi-Paxos or another consensus protocol. Take the other servers from `context.peers()`, since their number changes later.

    After 50 ms without a reply, a client repeats its call at the next server. Its next call starts at the server that it tried last. A follower may ignore a request, or forward it: any server can reply. Without faults, a message takes at most 5 ms.
steps: 100000000
reveal: trace
stages:
  - title: { zh: "复制日志", en: "A replicated log" }
    task:
      zh: "选出领导者，并在各副本上应用它的日志。输出 `Elected` 和 `Applied` 定义在 `api.Replication` 中。"
      en: "Elect a leader, and apply its log on the replicas. The outputs `Elected` and `Applied` are in `api.Replication`."
    rules:
      - property: linearizable
        zh: "所有服务器合起来，表现得像里程碑 1 中的那一台服务器。"
        en: "The servers together behave like the single server of milestone 1."
      - property: one-leader
        zh: "当选时输出 `Elected`。每个任期最多有一个领导者。"
        en: "Emit `Elected` when you win an election. A term has at most one leader."
      - property: same-log
        zh: "每应用一个条目，就在响应之前输出 `Applied`。所有副本在同一下标应用相同的调用。"
        en: "Emit `Applied` for each entry that you apply, before you reply. All replicas that apply an index must apply the same calls."
    hints:
      - when: { property: available, family: no-faults }
        zh: "先实现选举。心跳间隔 50 到 100 毫秒、随机超时 200 到 400 毫秒比较合适。"
        en: "Start with the election. Heartbeats every 50 to 100 ms and a random timeout of 200 to 400 ms work well."
      - when: { property: available, family: no-faults }
        zh: "定时器不能取消。把截止时间存在字段里，定时器触发时再与时钟比较。"
        en: "A timer cannot be cancelled. Keep a deadline in a field, and compare it with the clock when the timer fires."
      - when: { property: [available, same-log, linearizable], family: no-faults }
        zh: "条目存到多数派之后，输出 `Applied`，执行其中的调用，再响应。要按下标顺序应用条目。"
        en: "Once a majority has stored an entry, emit `Applied`, execute its calls, and reply. Apply the entries in index order."
      - when: { property: one-leader, without: [duplicate, delay, slow] }
        zh: "检查每个任期是否最多只投给一个候选者，并且只在任期增大时才清除投票。当选需要超过半数的选票。"
        en: "Check that you vote for at most one candidate in a term, and clear that vote only when the term rises. A winner needs more than half of all votes."
    families:
      - { id: no-faults, visible: 1, hidden: 1, points: 15 }
  - title: { zh: "领导者更替", en: "Leader changes" }
    task:
      zh: "最多两台服务器可能永久失效。领导者可能被隔离或暂停，而客户端仍能连到它。各时钟速率相同，但最多相差 1 秒。"
      en: "Two servers can fail permanently. A leader can be partitioned or paused while clients still reach it. Clocks run at the same rate, but differ by up to 1 s."
    rules:
      - property: available
        zh: "只要客户端能连到互相连通的多数派，就在 3 秒内响应。如果多数派的某条链路只能单向通信，或者有服务器只能连到其中一部分，则不要求响应。"
        en: "Reply within 3 s while the client reaches a connected majority. No reply is required while a link to one of those servers works in only one direction, or another server reaches only some of them."
    hints:
      - when: { property: linearizable, family: stale-leader }
        zh: "被隔离的领导者不知道自己已被取代。目前可以把读操作也写入日志。"
        en: "An isolated leader does not know that it was replaced. For now, put reads into the log too."
      - when: { property: linearizable, without: [crash, loss, duplicate] }
        zh: "先找到错误的响应。如果写操作生效了两次，请在应用条目时检查会话；如果读到了旧值，请检查它是否来自已被取代的领导者。"
        en: "Find the wrong reply. If a write took effect twice, check the session when you apply an entry. If a read is stale, check whether a replaced leader served it."
      - when: { property: available, faults: fail-stop }
        zh: "检查收不到心跳时是否会发起选举，以及选举和提交是否只等待多数派。"
        en: "Check that missing heartbeats start an election, and that elections and commits wait only for a majority."
      - when: { property: same-log, faults: partition }
        zh: "新领导者必须拥有所有已提交的条目。存到多数派之后才能提交。投票前先比较最后一个条目的任期，相同时才比较日志长度。"
        en: "A new leader must have every committed entry. Commit only on a majority. Before you vote, compare the terms of the last entries, and the log lengths only if those are equal."
    families:
      - { id: leader-fails, visible: 1, hidden: 2, points: 10 }
      - { id: leader-isolated, visible: 1, hidden: 3, points: 10 }
      - { id: stale-leader, visible: 1, hidden: 1, points: 10 }
  - title: { zh: "不可靠的网络", en: "An unreliable network" }
    task:
      zh: "服务器之间的消息也可能丢失、重复或乱序。链路可能单向中断。"
      en: "Messages between servers can be lost, duplicated and reordered too. A link can fail in one direction."
    hints:
      - when: { property: linearizable, family: [retries, bad-links] }
        zh: "一次重试可能两次进入日志。请在应用条目时检查会话。"
        en: "A retry can enter the log twice. Check the session when you apply an entry."
      - when: { property: one-leader, faults: duplicate }
        zh: "同一张选票可能到达两次。检查是否用集合统计投票者，而不是统计消息。"
        en: "A vote can arrive twice. Check that you count voters in a set, not messages."
      - when: { property: one-leader, faults: delay }
        zh: "检查每张选票的任期。以前选举的选票不能计入本次选举。"
        en: "Check the term of each vote. A vote from an earlier election must not count in this one."
      - when: { property: same-log, faults: delay }
        zh: "检查迟到的消息是怎样处理的。领导者必须忽略旧任期的确认；迟到的追加请求不能删除已经匹配的条目。"
        en: "Check how you handle late messages. A leader must ignore an acknowledgement from an earlier term, and a late append must not remove entries that match."
      - when: { property: same-log, faults: duplicate }
        zh: "对每种响应都想一想：它到达两次，或者晚一个任期才到达，会怎样？"
        en: "For each response, consider a copy that arrives twice, or one term late."
    families:
      - { id: retries, visible: 2, hidden: 4, points: 10 }
      - { id: bad-links, visible: 1, hidden: 3, points: 5 }
  - title: { zh: "重启", en: "Restarts" }
    task:
      zh: "任意多台服务器可能崩溃并重启，也会出现里程碑 1 中的不完整写入。"
      en: "Any number of servers can crash and restart, with the torn writes of milestone 1."
    rules:
      - property: linearizable
        zh: "即使所有服务器都崩溃，已响应的写操作也不会丢失。"
        en: "An acknowledged write survives a crash of all servers."
    hints:
      - when: { property: one-leader, faults: crash, without: [duplicate, delay] }
        zh: "检查是否有服务器在同一任期投了两次票。响应之前必须把任期和投票刷盘，重启后两者都要读回。"
        en: "Check whether a server votes twice in one term. It must sync its term and its vote before it replies, and load both after a restart."
      - when: { property: [same-log, linearizable], faults: [crash, disk] }
        zh: "多次追加之后才调用一次 `sync()`，崩溃后日志中可能出现空洞。可以把它们合成一条记录追加，或者保存每个条目的下标，恢复时在第一个空洞处截断。"
        en: "Several appends before one `sync()` can leave a gap in the log after a crash. Append them as one record, or store each index and cut the log at the first gap."
      - when: { property: [same-log, linearizable], faults: crash, without: [partition, delay] }
        zh: "任期、投票和条目都要先刷盘，再通过消息发出。不完整的 `put` 会抹掉任期。"
        en: "Sync the term, the vote and the entries before a message reveals them. A torn `put` would erase the term."
    families:
      - { id: power-cut, visible: 1, hidden: 3, points: 5 }
      - { id: voters-restart, visible: 1, hidden: 1, points: 2 }
      - { id: late-copies, visible: 1, hidden: 1, points: 3 }
      - { id: crashes, visible: 1, hidden: 2, points: 5 }
      - { id: torn-writes, visible: 2, hidden: 12, points: 5 }
  - title: { zh: "组合故障", en: "Combined faults" }
    task:
      zh: "模糊测试会组合这些故障，并迫使领导者多次更替。有些运行的最后，它会重启服务器，每次只连通刚好过半的服务器，并读取所有键。"
      en: "The fuzzer combines these faults, and forces many leader changes. At the end of some runs it restarts the servers, connects one bare majority after another, and reads every key."
    hints:
      - when: { property: same-log, without: [delay, duplicate] }
        zh: "旧任期的条目即使已存到多数派上，也不算已提交。"
        en: "An entry of an earlier term is not committed just because a majority has it."
      - when: { property: same-log, without: [delay, duplicate] }
        zh: "如果有服务器重启过，请比较它崩溃前后的日志。已经截断的条目不能重新出现。"
        en: "If a server restarted, compare its log before and after the crash. Entries that it had truncated must not return."
    families:
      - { id: storm, adversary: 400000, points: 20 }
topology:
  tiers: [client]
  ring: server
  kinds: { client: client, server: database }
texts:
  cell.role: { zh: "角色", en: "role" }
  cell.term: { zh: "任期", en: "term" }
  family.leader-fails: { zh: "领导者永久失效", en: "The leader fails permanently" }
  family.leader-isolated: { zh: "领导者被隔离或暂停", en: "The leader is partitioned or paused" }
  family.stale-leader: { zh: "在已被取代的领导者上读取", en: "Reads at a replaced leader" }
  family.stale-leader.about: { zh: "一个客户端在被隔离的领导者上读取，其他客户端在写入。", en: "A client reads at a partitioned leader while others write." }
  family.voters-restart: { zh: "选举期间重启", en: "Restarts during an election" }
  family.voters-restart.about: { zh: "三台服务器在两个候选者的请求之间重启。", en: "Three servers restart between the requests of two candidates." }
  family.bad-links: { zh: "不可靠的链路", en: "Unreliable links" }
  property.one-leader: { zh: "每个任期一个领导者", en: "One leader per term" }
  property.one-leader.about: { zh: "同一组中不会有两台服务器在同一任期当选。", en: "No two servers of a group are elected in the same term." }
  property.same-log: { zh: "日志一致", en: "Replicas agree" }
  property.same-log.about: { zh: "服务器每应用一个条目，就在响应之前输出 Applied。同一组的副本在每个下标应用相同的调用。", en: "A server emits Applied for each entry that it applies, before it replies. The replicas of a group apply the same calls at each index." }
  preset.calm: { zh: "没有故障", en: "No faults" }
  preset.calm.about: { zh: "客户端 2 在 700 毫秒时把 a 加 1，客户端 1 在 900 毫秒时读取。", en: "Client 2 increments a at 700 ms, and Client 1 reads it at 900 ms." }
  preset.write: { zh: "一次写入", en: "One write" }
  preset.write.about: { zh: "选举之后，客户端把 a 加 1。", en: "A client increments a after the election." }
  preset.failover: { zh: "领导者失效", en: "The leader fails" }
  preset.failover.about: { zh: "响应丢失，随后领导者永久失效。", en: "A reply is lost, and the leader fails permanently." }
wrong:
  ReadsLocally:
    breaks: linearizable
    stage: 2
    edit: |
      - if (raft.isLeader()) {
      - raft.propose(command, context);
      + if (raft.isLeader() && operation instanceof Get get) {
      + context.reply(call, store.execute(get));
      + } else if (raft.isLeader()) {
      + raft.propose(command, context);
  WaitsForAll:
    breaks: available
    stage: 2
    edit: |
      - int majority = (peers.size() + 1) / 2 + 1;
      + int majority = peers.size() + 1;
  AppliesRetriesTwice:
    breaks: linearizable
    stage: 3
    edit: |
      - if (store.isNew(call)) {
      + if (true) {
  CommitsWithoutMajority:
    breaks: same-log
    stage: 2
    edit: |
      - int majority = (peers.size() + 1) / 2 + 1;
      + int majority = 1;
  ForgetsItsVote:
    breaks: one-leader
    stage: 4
    edit: |
      - context.disk().log().forEach(this::apply);
      + context.disk().log().forEach(this::apply);
      + term = new Term(term(), Optional.empty());
  VotesTwice:
    breaks: one-leader
    stage: 4
    edit: |
      - if (isUpToDate && log.vote().orElse(from).equals(from)) {
      + if (isUpToDate ) {
  RecoversTruncatedEntries:
    breaks: same-log
    stage: 5
    edit: |
      - context.disk().log().forEach(this::apply);
      + for (Payload change : context.disk().log()) {
      + List<Entry> before = List.copyOf(entries);
      + apply(change);
      + before.stream().skip(entries.size()).forEach(entries::add);
      + }
right: [MultiPaxos]
