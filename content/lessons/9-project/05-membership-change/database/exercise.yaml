follows: batching-and-reads/database
interface: Database
class: MyDatabase
difficulty: hard
download: true
title: { zh: "里程碑 5：替换服务器", en: "Milestone 5: replacing a server" }
task:
  zh: |
    现在有四台服务器：三个成员和一台备用服务器，`api.Cluster` 给出了名单。运维客户端（operator）发送 `Replace`，用备用服务器换下一个成员，其间其他客户端照常工作。

    备用服务器加入之前，你就可以把日志发给它。离开的服务器保留磁盘内容，甚至可以担任领导者，以后还可能再次加入。
  en: |
    There are four servers: three members and a spare. `api.Cluster` lists them. The operator, one more client, sends `Replace` to exchange a member for the spare while clients keep working.

    You may send the log to the spare before it joins. A server that has left keeps its disk, may even lead, and can join again.
steps: 100000000
reveal: trace
stages:
  - title: { zh: "替换失效的服务器", en: "Replacing a dead server" }
    task:
      zh: "一个成员永久失效，运维客户端将它替换。该请求发出 3 秒多之后，第二个成员也永久失效。"
      en: "A member fails permanently, and the operator replaces it. More than 3 s after that request, a second member fails permanently."
    rules:
      - property: available
        zh: "只要客户端能连到任意三台互相连通的服务器，就在 3 秒内响应它的调用，包括 `Replace`。"
        en: "Answer every call, including `Replace`, within 3 s while its client reaches any three connected servers."
      - property: available
        zh: "响应 `Done` 之后，任意两个新成员就足以提供服务。"
        en: "After `Done`, any two of the new members are enough."
    hints:
      - zh: "本里程碑需要上一个里程碑的代码。如果还没有，先用编辑器上方的“起点代码”载入。"
        en: "This milestone needs the previous milestone's code. If you do not have it yet, load it with *Starting code* above the editor."
      - zh: "把统计选票和确认的代码集中到一个方法里，再让日志条目改变它所统计的成员。"
        en: "Move every count of votes and acknowledgements into one method. Then let log entries change the members that it counts."
    families:
      - { id: replace-dead, visible: 1, hidden: 2, points: 20 }
      - { id: replace-stale, visible: 1, hidden: 3, points: 2 }
      - { id: replace-busy, visible: 1, hidden: 29, points: 3 }
  - title: { zh: "变更期间的故障", en: "Faults during a change" }
    task:
      zh: "运维客户端也会替换仍在运行的服务器，甚至领导者。变更期间可能发生网络分区，旧的 `Replace` 也可能再次到达。"
      en: "The operator replaces live servers too, even the leader. The network can be partitioned during a change, and an old `Replace` can arrive again."
    rules:
      - property: same-log
        zh: "每应用一个条目，就在响应之前输出 `Applied`。新旧两组成员不会在同一下标提交不同的条目。"
        en: "Emit `Applied` for each entry that you apply, before you reply. The old and the new members never commit different entries at one index."
      - property: done-means-done
        zh: "只有当任意两个新成员都能独立继续服务时，才响应 `Done`。另外两台服务器可能立即失效。"
        en: "Reply `Done` only when any two new members could continue alone. The other two servers may fail immediately."
    hints:
      - zh: "试着找出 {1, 2, 3} 和 {2, 3, 4} 的两个互不相交的多数派。变更期间可以同时要求两个多数派，也可以先加入、后移除。"
        en: "Find a majority of {1, 2, 3} and one of {2, 3, 4} that share no server. Require both during the change, or add first and remove afterwards."
      - zh: "新领导者在日志中发现未完成的变更时，必须完成它或丢弃它。"
        en: "A new leader must finish or discard the change that it finds in its log."
    families:
      - { id: replace-split, visible: 6, hidden: 54, points: 10 }
      - { id: replace-elections, visible: 4, hidden: 60, points: 5 }
      - { id: replace-often, visible: 1, hidden: 3, points: 5 }
      - { id: replace-late-copy, visible: 1, hidden: 1, points: 5 }
      - { id: replace-then-fail, visible: 3, hidden: 37, points: 5 }
  - title: { zh: "快照中的成员", en: "Members in snapshots" }
    task:
      zh: "变更之后有大量写入，随后所有服务器重启。"
      en: "Many writes follow the change, and then all servers restart."
    rules:
      - property: available
        zh: "成员配置在快照和重启之后仍然有效。"
        en: "The membership survives snapshots and restarts."
    hints:
      - zh: "在快照中保存其最后一个下标处生效的成员配置。"
        en: "Store the membership that applied at the last index of the snapshot."
    families:
      - { id: replace-restart, visible: 1, hidden: 1, points: 10 }
      - { id: replace-behind, visible: 1, hidden: 7, points: 5 }
  - title: { zh: "此前的保证", en: "Earlier guarantees" }
    task:
      zh: "此前的规则仍然适用，请求中还会夹杂替换操作。现在只有四个客户端，所以上限是每个操作 14 条消息。"
      en: "All earlier rules still apply, now with replacements among the requests. There are four clients, so the limit is 14 messages per operation."
    families:
      - { id: retries, visible: 0, hidden: 1, points: 1 }
      - { id: torn-writes, visible: 0, hidden: 1, points: 1 }
      - { id: power-cut, visible: 0, hidden: 1, points: 1 }
      - { id: leader-fails, visible: 0, hidden: 1, points: 1 }
      - { id: stale-leader, visible: 0, hidden: 1, points: 1 }
      - { id: bad-links, visible: 0, hidden: 1, points: 1 }
      - { id: long-log, visible: 0, hidden: 1, points: 1 }
      - { id: far-behind, visible: 0, hidden: 1, points: 1 }
      - { id: late-retry, visible: 0, hidden: 1, points: 1 }
      - { id: one-by-one, visible: 0, hidden: 1, points: 1 }
      - { id: many-writers, visible: 0, hidden: 1, points: 1 }
      - { id: many-readers, visible: 0, hidden: 1, points: 1 }
      - { id: storm, adversary: 125000, points: 18 }
topology:
  tiers: [client operator]
  ring: server
  kinds: { client: client, operator: client, server: database }
texts:
  role.operator: { zh: "运维客户端", en: "operator" }
  node.operator: { zh: "运维", en: "Operator" }
  cell.members: { zh: "成员", en: "members" }
  family.replace-dead: { zh: "两次失效之间的一次替换", en: "Two failures with a replacement between" }
  family.replace-dead.about: { zh: "失效的成员被替换，随后另一个成员失效。", en: "A dead member is replaced, and then another member fails." }
  family.replace-split: { zh: "变更期间的网络分区", en: "A partition during a change" }
  family.replace-split.about: { zh: "变更期间，领导者和备用服务器与其他服务器隔离。", en: "The leader and the spare are separated from the others during a change." }
  family.replace-late-copy: { zh: "迟到的请求副本", en: "A late copy of a request" }
  family.replace-late-copy.about: { zh: "旧的 Replace 再次到达，随后两台服务器失效。", en: "An old Replace arrives again, and then two servers fail." }
  family.replace-then-fail: { zh: "变更期间两台服务器失效", en: "Two failures during a change" }
  family.replace-then-fail.about: { zh: "变更期间两台服务器失效。只有已响应 Done 时才要求继续响应。", en: "Two servers fail during a change. Replies are required only after Done." }
  property.done-means-done: { zh: "不过早响应 Done", en: "No premature Done" }
  property.done-means-done.about: { zh: "响应 Done 之后，新的成员或所有者能够独立提供服务。", en: "After Done, the new members or owners can serve requests alone." }
  family.replace-often: { zh: "连续替换", en: "Repeated replacements" }
  family.replace-restart: { zh: "变更之后重启", en: "A restart after a change" }
  family.replace-restart.about: { zh: "变更之后是大量写入、第二次失效和重启。", en: "A change is followed by many writes, a second failure and a restart." }
  family.replace-elections: { zh: "变更期间的选举", en: "Elections during a change" }
  family.replace-elections.about: { zh: "变更尚未完成时领导者重启，网络分区的两侧都发起选举。", en: "The leader restarts before a change is complete, and both sides of a partition hold elections." }
  family.replace-behind: { zh: "错过变更的服务器", en: "A server that missed a change" }
  family.replace-behind.about: { zh: "一台服务器从快照中得知新的成员，随后多数派需要它。", en: "A server learns the new members from a snapshot, and is then needed for a majority." }
  family.replace-busy: { zh: "高负载下的变更", en: "A change under load" }
  family.replace-busy.about: { zh: "变更期间生成快照，随后所有服务器重启。", en: "Snapshots are taken during a change, and then all servers restart." }
  family.replace-stale: { zh: "变更之后的旧领导者", en: "An old leader after a change" }
  family.replace-stale.about: { zh: "旧领导者只能联系到已离开的服务器和一个读取的客户端。", en: "The old leader reaches only the server that has left, and a client that reads." }
  preset.replace: { zh: "替换服务器", en: "A replacement" }
  preset.replace.about: { zh: "服务器 3 失效并被替换，随后服务器 2 失效。", en: "Server 3 fails and is replaced. Then Server 2 fails." }
  preset.split: { zh: "变更期间的网络分区", en: "A partition during a change" }
  preset.split.about: { zh: "替换服务器 3 期间，服务器 1 和 4 被隔离。", en: "Servers 1 and 4 are partitioned while Server 3 is being replaced." }
wrong:
  KeepsOldMajority:
    breaks: available
    stage: 1
    edit: |
      - return Math.min(median(old, progress), median(next, progress));
      + return median(List.of(new NodeId(0), new NodeId(1), new NodeId(2)), progress);
  SwitchesInOneStep:
    breaks: available
    stage: 2
    edit: |
      - return old.equals(next) ? new Membership(next, wanted) : of(next);
      + return of(wanted);
  RepliesBeforeChange:
    breaks: done-means-done
    stage: 2
    edit: |
      - if (raft.committedMembership().equals(Membership.of(replacement.members()))) {
      + if (true) {
  SnapshotsOldMembers:
    breaks: available
    stage: 3
    edit: |
      - log.compact(new RaftLog.Snapshot(applied, term, committedMembership(), state), context);
      + log.compact(new RaftLog.Snapshot(applied, term, log.snapshot().membership(), state), context);
right: [MultiPaxos]
