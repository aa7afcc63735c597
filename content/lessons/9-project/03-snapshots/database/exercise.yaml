follows: replicated-store/database
interface: Database
class: MyDatabase
difficulty: hard
download: true
title: { zh: "里程碑 3：快照", en: "Milestone 3: snapshots" }
task:
  zh: "你的日志随每个请求增长。请用快照代替旧条目；跟随者需要这些条目时，就把快照发给它。现在有三台服务器。"
  en: "Your log grows with every request. Replace its old entries with a snapshot, and send that to a follower that needs them. There are three servers now."
steps: 100000000
reveal: trace
stages:
  - title: { zh: "磁盘预算", en: "A disk budget" }
    task:
      zh: "三个客户端对两个键写入 200 次，其间有一台服务器宕机。"
      en: "Three clients make 200 writes to two keys, while one server is down."
    rules:
      - property: compacts
        zh: "在这次运行中，任何服务器的 `disk().sizeBytes()` 始终不超过 4,000。"
        en: "In this run, `disk().sizeBytes()` never exceeds 4,000 on any server."
      - property: available
        zh: "只要客户端能连到互相连通的多数派，就在 3 秒内响应。"
        en: "Reply within 3 s while the client reaches a connected majority."
    hints:
      - zh: "本里程碑需要上一个里程碑的代码。如果还没有，先用编辑器上方的“起点代码”载入。"
        en: "This milestone needs the previous milestone's code. If you do not have it yet, load it with *Starting code* above the editor."
      - zh: "先把所有下标计算集中到一个类里，再给这个类加上偏移量。"
        en: "First route all index arithmetic through one class. Then give that class an offset."
      - zh: "旧日志和新快照会短暂地同时存在于磁盘上，所以要在远未达到上限时就压缩。"
        en: "The old log and the new snapshot are on the disk together for a moment. Compact well below the limit."
    families:
      - { id: long-log, visible: 1, hidden: 0, points: 20 }
  - title: { zh: "远远落后的跟随者", en: "A follower far behind" }
    task:
      zh: "一台服务器错过了 100 次写入。它恢复时，另一台服务器永久失效。"
      en: "A server misses 100 writes. When it returns, another server fails permanently."
    rules:
      - property: available
        zh: "恢复的服务器要追上进度，使这两台服务器构成多数派。"
        en: "The returning server catches up, so that the two form a majority."
    hints:
      - zh: "快照要带上最后一个条目的下标和任期，一致性检查和选举都要用到。"
        en: "A snapshot needs the index and the term of its last entry, for the consistency check and for elections."
    families:
      - { id: far-behind, visible: 1, hidden: 3, points: 20 }
  - title: { zh: "故障下的快照", en: "Snapshots under faults" }
    task:
      zh: "服务器可能在写快照时崩溃。快照可能迟到或重复到达。客户端重试的调用，其条目可能早已删除。"
      en: "Servers crash while they write snapshots. A snapshot can arrive late or twice. A client can retry a call whose entry is long gone."
    rules:
      - property: linearizable
        zh: "生成或安装快照，不会丢失写操作，也不会重复执行它。"
        en: "Taking or installing a snapshot neither loses nor repeats a write."
    hints:
      - zh: "除了键的值，应用一个条目还会改变什么？"
        en: "What else does applying an entry change, apart from the values?"
      - zh: "先把快照刷盘，再删除条目。即使在这两步之间崩溃，也必须能恢复。"
        en: "Sync the snapshot before you drop entries. Recovery must work if the crash comes between the two."
    families:
      - { id: late-retry, visible: 1, hidden: 1, points: 15 }
      - { id: torn-snapshots, visible: 1, hidden: 11, points: 10 }
      - { id: snapshot-faults, visible: 1, hidden: 5, points: 10 }
  - title: { zh: "此前的保证", en: "Earlier guarantees" }
    task:
      zh: "此前各里程碑的规则仍然适用。模糊测试会组合其中的各种故障。"
      en: "All rules of the earlier milestones still apply. The fuzzer combines their faults."
    families:
      - { id: no-faults, visible: 0, hidden: 1, points: 1 }
      - { id: retries, visible: 0, hidden: 1, points: 1 }
      - { id: crashes, visible: 0, hidden: 1, points: 1 }
      - { id: torn-writes, visible: 0, hidden: 1, points: 1 }
      - { id: power-cut, visible: 0, hidden: 1, points: 1 }
      - { id: leader-fails, visible: 0, hidden: 1, points: 1 }
      - { id: leader-isolated, visible: 0, hidden: 1, points: 1 }
      - { id: stale-leader, visible: 0, hidden: 1, points: 1 }
      - { id: bad-links, visible: 0, hidden: 1, points: 1 }
      - { id: storm, adversary: 300000, points: 16 }
texts:
  cell.snapshot: { zh: "快照下标", en: "snapshot index" }
  family.long-log: { zh: "长日志", en: "A long log" }
  family.long-log.about: { zh: "一台服务器宕机期间，客户端写入 200 次。", en: "Clients make 200 writes while one server is down." }
  family.far-behind: { zh: "远远落后的跟随者", en: "A follower far behind" }
  family.far-behind.about: { zh: "一台服务器错过大量写入，随后多数派又离不开它。", en: "A server misses many writes, and is then needed for a majority." }
  family.torn-snapshots: { zh: "写快照期间崩溃", en: "Crashes during snapshots" }
  family.late-retry: { zh: "快照之后的重试", en: "A retry after a snapshot" }
  family.late-retry.about: { zh: "响应丢失，重试发生在大量写入和重启之后。", en: "A reply is lost. The retry follows many writes and a restart." }
  family.snapshot-faults: { zh: "迟到的快照", en: "Late snapshots" }
  property.compacts: { zh: "磁盘预算", en: "Disk budget" }
  property.compacts.about: { zh: "200 次写入期间，任何服务器的存储量都不超过 4,000 字节。", en: "No server stores more than 4,000 bytes during 200 writes." }
  preset.lagging: { zh: "落后的跟随者", en: "A lagging follower" }
  preset.lagging.about: { zh: "服务器 3 错过了十次加 1。", en: "Server 3 misses ten increments." }
  preset.forgotten: { zh: "快照之后的重试", en: "A retry after a snapshot" }
  preset.forgotten.about: { zh: "生成快照并重启之后，客户端的重试才到达。", en: "A client retries after a snapshot and a restart." }
wrong:
  NeverCompacts:
    breaks: compacts
    stage: 1
    edit: |
      - private static final int MIN_GROWTH_BYTES = 400;
      + private static final int MIN_GROWTH_BYTES = 1_000_000;
  NeverSendsSnapshot:
    breaks: available
    stage: 2
    edit: |
      - context.send(peer, new Rpc.InstallSnapshot(log.term(), log.snapshot()));
      - prev = log.snapshot().index();
      + return;
  SnapshotsOnlyData:
    breaks: linearizable
    stage: 3
    edit: |
      - store.sessions.putAll(image.sessions());
  MergesSnapshot:
    breaks: linearizable
    stage: 4
    edit: |
      - store = Store.of((Store.Image) snapshot);
      + var data = store.image().data();
      + data.putAll(((Store.Image) snapshot).data());
      + store = Store.of(new Store.Image(data, ((Store.Image) snapshot).sessions()));
right: []
