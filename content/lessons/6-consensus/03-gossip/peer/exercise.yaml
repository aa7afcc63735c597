engine: gossip
role: peer
class: MyGossip
difficulty: hard
title:
  zh: 靠 Gossip 同步的键值表
  en: A replicated map
task:
  zh: |
    实现多副本键值表的一个节点：`MyGossip implements Gossip`。共有 2 到 16 个节点，最多 100 个键。客户端可以在任何节点上调用 `put` 和 `delete`，评测通过 `get` 读取每个节点。运行记录中的 `x=∅` 表示没有值。

    `onTick` 每 100 毫秒调用一次，这是一个*周期*。消息由你自己定义。没有故障时，一条消息最多需要 10 毫秒。
  en: |
    Implement one node of a replicated map: `MyGossip implements Gossip`. There are 2 to 16 nodes and up to 100 keys. Clients call `put` and `delete` on any node, and the grader reads each node through `get`. In traces, `x=∅` means no value.

    `onTick` is called every 100 ms, which is one *tick*. You define the messages. Without faults, a message takes at most 10 ms.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 传播更新, en: Spread updates }
    task:
      zh: |
        每个键只写一次，没有删除和崩溃。消息可能丢失、重复、延迟和乱序，分区可能持续几分钟。每个周期把整张表发给一个随机的邻居就够了。
      en: |
        Each key is put once, and there are no deletes or crashes. Messages can be lost, duplicated, delayed and reordered, and partitions can last minutes. It is enough to send your whole map to one random peer on every tick.
    rules:
      - property: own-writes
        zh: "`put` 或 `delete` 返回时，本节点的 `get` 必须反映这次写入。"
        en: When `put` or `delete` returns, `get` on that node must reflect the write.
      - property: validity
        zh: 只能返回客户端写到这个键上的值。值可以是空字符串。
        en: Return only values that a client put under that key. A value may be the empty string.
      - property: peers-only
        zh: 只能给 `context.peers()` 里的节点发消息。
        en: Send only to nodes in `context.peers()`.
      - property: converges
        zh: 最后一次故障和最后一次写入之后 300 个周期内，所有节点必须一致。
        en: All nodes must agree within 300 ticks after the last fault and the last write.
      - property: spreads
        zh: 没有故障且所有节点互为邻居时，一个键最后一次写入之后 25 个周期内，所有节点必须一致，此后保持不变。
        en: Without faults, and if all nodes are peers, they must agree on a key within 25 ticks after its last write, and then keep that value.
    hints:
      - zh: |
          `context.random().nextInt(n)` 返回 0 到 n − 1 之间的数。每个周期都重新选邻居，没有变化也照样发送，因为之前的消息可能丢了。
        en: |
          `context.random().nextInt(n)` returns a number from 0 to n − 1. Pick a new peer on every tick, and send even when nothing has changed, because earlier messages may have been lost.
    families:
      - { id: calm, visible: 2, hidden: 6, points: 10 }
      - { id: lossy, visible: 1, hidden: 4, points: 5 }
      - { id: cut, visible: 2, hidden: 4, points: 5 }
      - { id: sparse, visible: 11, hidden: 21, points: 5 }
  - title: { zh: 覆盖与冲突, en: Overwrites and conflicts }
    task:
      zh: |
        键会被覆盖，有时是并发的。时钟可能差上一年，也可能往回跳。

        一次写入*取代*本节点通过 `get` 返回过的这个键的所有写入，以及被它们取代的写入。两次写入互不取代时，哪个胜出都可以。
      en: |
        Keys are now overwritten, sometimes concurrently. Clocks can be a year off, and can jump backwards.

        A node has *exposed* a write once its `get` has reflected it. A new write *supersedes* the writes of that key that its node has exposed. It also supersedes everything that those writes superseded. If neither of two writes supersedes the other, either may win.
    rules:
      - property: never-back
        zh: 节点返回过某次写入的结果之后，不能再返回被它取代的值。
        en: After a node has exposed a write, it must never return a value that this write supersedes.
      - property: never-back
        zh: 没有被删除的值不能消失。
        en: A value must not disappear unless it is deleted.
    hints:
      - zh: |
          给每个值保存一个版本，只接受更高的版本。写入时把这个键的计数加一，计数相同就比较 `context.self().index()`。消息里嵌套的记录也要实现 `Payload`。
        en: |
          Store a version with each value, and accept only higher versions. A write increments the key's counter. Break ties with `context.self().index()`. A record inside a message must also implement `Payload`.
    families:
      - { id: overwrites, visible: 4, hidden: 16, points: 8 }
      - { id: stays-converged, visible: 1, hidden: 0, points: 2 }
      - { id: skewed-clocks, visible: 2, hidden: 8, points: 5 }
  - title: { zh: 删除, en: Deletes }
    task:
      zh: |
        键会被删除，再被重新写入。删除也是写入，同样会取代之前的写入。节点可能错过删除，很久以后才恢复。
      en: |
        Keys are deleted and put again. A delete is a write, and supersedes earlier writes in the same way. A node can miss a delete and return much later.
    rules:
      - property: no-resurrection
        zh: 节点反映过某次删除之后，不能再返回被它删掉的值。
        en: After a node has exposed a delete, it must never return a value that the delete supersedes.
    hints:
      - zh: |
          保存墓碑：一个有版本、没有值的条目。像其他条目一样传播它，并且一直保留。之后的 `put` 在它的计数上继续增加。
        en: |
          Store a tombstone: an entry with a version but no value. Spread it like any other entry, and never remove it. A later `put` continues from its counter.
    families:
      - { id: deletes, visible: 4, hidden: 16, points: 10 }
      - { id: long-absence, visible: 3, hidden: 5, points: 5 }
  - title: { zh: 崩溃, en: Crashes }
    task:
      zh: |
        节点可能崩溃，甚至在回调的中途，宕机时间不限。被崩溃打断的写入生效与否都可以。已经发出的消息照常送达。
      en: |
        Nodes can crash, even during a callback, and stay down for any time. A write that is interrupted by a crash may or may not take effect. Messages that were already sent are still delivered.
    rules:
      - property: remembers
        zh: 重启后，节点返回的值必须与之前相同或者更新。无论修改来自客户端还是邻居，都要在回调返回之前刷盘。
        en: After a restart, a node must return what it returned before, or something newer. Sync every change, from a client or a peer, before the callback returns.
    hints:
      - zh: |
          每接受一个条目就 `append`，`sync` 之后才能发给邻居，否则重启后可能重复使用同一个版本。在 `start` 里重放 `context.disk().log()`。
        en: |
          `append` each entry that you accept, and `sync` before you send it to a peer. Otherwise you may reuse its version after a restart. In `start`, replay `context.disk().log()`.
    families:
      - { id: churn, visible: 3, hidden: 16, points: 10 }
      - { id: crash-at-io, visible: 6, hidden: 40, points: 5 }
  - title: { zh: 限制流量, en: Limit bandwidth }
    task:
      zh: |
        只有本关统计流量。16 个节点互为邻居，没有故障。在约 20 个周期内，客户端对 8 个很短的键执行 11 次 put（每个值 2000 个字符）和 2 次 delete。设 V 为写入的所有值的总大小。

        一个字符或布尔值算 1 字节，一个数算 8 字节，每条消息另加 32 字节，列表和映射只算其中的内容。以下上限都按节点平均。
      en: |
        Traffic is measured only in this stage. There are 16 nodes, all peers, and no faults. Within about 20 ticks, clients make 11 puts of 2,000 characters and 2 deletes, on 8 short keys. Let V be the total size of the values put.

        A character or boolean counts as 1 byte, a number as 8, and each message adds 32. Lists and maps count only their contents. The limits are averages per node.
    rules:
      - property: frugal
        zh: 到第 t 个周期，一个节点累计最多发送 8 × V + 4000 × t 字节。
        en: By tick t, a node may have sent at most 8 × V + 4,000 × t bytes.
      - property: frugal
        zh: 连续 10 个周期没有值变化之后，在接下来的 20 个周期里，一个节点平均每周期最多发送 4000 字节、8 条消息。
        en: Once no value has changed for 10 ticks, a node may send at most 4,000 bytes and 8 messages per tick, averaged over the next 20 ticks.
    hints:
      - zh: |
          每个周期只发送键和版本的摘要。对方返回你缺少的条目，并请求它缺少的条目；没有差异就不响应。
        en: |
          On each tick, send only a digest of keys and versions. The peer replies with the entries that you lack, and requests those that it lacks. If nothing differs, it does not reply.
    families:
      - { id: large-values, visible: 1, hidden: 2, points: 15 }
  - title: { zh: 模糊测试, en: Fuzzing }
    task:
      zh: |
        模糊测试会组合前面各关的所有故障，没有新的规则。
      en: |
        A fuzzer combines all the faults of the earlier stages. There are no new rules.
    families:
      - { id: storm, adversary: 150000, points: 15 }
wrong:
  # Never tells anybody.
  DoesNothing:
    breaks: spreads
    stage: 1
    edit: |
      - context.send(peers.get(context.random().nextInt(peers.size())), new Digest(stamps));
  # Alternates between the winner and a loser of concurrent writes, every 100 ticks.
  FlipsBetweenWinners:
    breaks: spreads
    stage: 2
    edit: |
      private final Map<String, Entry> entries = new TreeMap<>();
      + private final Map<String, Entry> rivals = new TreeMap<>();
      + private int ticks;

      List<NodeId> peers = context.peers();
      + ticks++;

      - Entry entry = entries.get(key);
      - return entry == null ? Optional.empty() : entry.value();
      + Entry entry = ticks / 100 % 2 == 1 && rivals.get(key) != null ? rivals.get(key) : entries.get(key);
      + return entry == null ? Optional.empty() : entry.value();

      - entries.put(entry.key(), entry);
      + Entry old = entries.put(entry.key(), entry);
      + rivals.put(entry.key(), old != null && entry.version().counter() == 1 ? old : null);
  # Gossips once in fifty ticks.
  Drowsy:
    breaks: spreads
    stage: 1
    edit: |
      List<NodeId> peers = context.peers();
      + if (context.random().nextInt(50) != 0) {
      +   return;
      + }
  # Sends each write to all its peers, once, and never compares.
  DirectMail:
    breaks: converges
    stage: 1
    edit: |
      - context.send(peers.get(context.random().nextInt(peers.size())), new Digest(stamps));

      store(List.of(new Entry(key, value, next)), context);
      + context.peers().forEach(peer -> context.send(peer, new Updates(List.of(entries.get(key)), List.of())));
  # Falls silent some ticks after the last thing that it learnt.
  RumourOnly:
    breaks: converges
    stage: 1
    edit: |
      private final Map<String, Entry> entries = new TreeMap<>();
      + private int interest;

      List<NodeId> peers = context.peers();
      + if (interest-- <= 0) {
      +   return;
      + }

      context.disk().append(entry);
      + interest = 18;
  # Talks to the first two of its peers, and to no others.
  FixedNeighbours:
    breaks: converges
    stage: 1
    edit: |
      - context.send(peers.get(context.random().nextInt(peers.size())), new Digest(stamps));
      + context.send(peers.get(context.random().nextInt(Math.min(2, peers.size()))), new Digest(stamps));
  # Picks among all nodes.
  CallsStrangers:
    breaks: peers-only
    stage: 1
    edit: |
      - context.send(peers.get(context.random().nextInt(peers.size())), new Digest(stamps));
      + context.send(new NodeId(context.random().nextInt(context.nodeCount())), new Digest(stamps));
  # Two writes with the same count stay where they are.
  NoTieBreak:
    breaks: converges
    stage: 2
    edit: |
      - return counter != other.counter ? counter > other.counter : node > other.node;
      + return counter > other.counter;
  # The last writer wins, by its own clock.
  WallClock:
    breaks: own-writes
    stage: 2
    edit: |
      - Version next = new Version(versionOf(key).counter() + 1, context.self().index());
      + Version next = new Version(context.nowMicros(), context.self().index());
  # Counts its own writes, and overwrites whatever it has.
  CountsItsOwnWrites:
    breaks: never-back
    stage: 2
    edit: |
      private final Map<String, Entry> entries = new TreeMap<>();
      + private long writes;

      - Version next = new Version(versionOf(key).counter() + 1, context.self().index());
      + Version next = new Version(++writes, context.self().index());
      + entries.remove(key);
  # A delete takes the entry out of the map.
  DeletesByRemoval:
    breaks: no-resurrection
    stage: 3
    edit: |
      - write(key, Optional.empty(), context);
      + entries.remove(key);
  # Throws death certificates away at every five hundredth tick.
  SweepsCertificates:
    breaks: no-resurrection
    stage: 3
    edit: |
      private final Map<String, Entry> entries = new TreeMap<>();
      + private int ticks;

      List<Stamp> stamps = new ArrayList<>();
      + if (++ticks % 500 == 0) {
      +   entries.values().removeIf(entry -> entry.value().isEmpty());
      + }
  # Shows a death certificate as a value.
  ShowsTheCertificate:
    breaks: validity
    stage: 3
    edit: |
      - if (adopt(entry)) {
      + if (adopt(wasAsked(entry, context))) {

      - private Version versionOf(String key) {
      + private Entry wasAsked(Entry entry, GossipContext context) {
      +   boolean isOwn = entry.version().node() == context.self().index();
      +   Optional<String> text = Optional.of(entry.value().orElse("null"));
      +   return isOwn ? entry : new Entry(entry.key(), text, entry.version());
      + }
      + private Version versionOf(String key) {
  # Writes, and never syncs.
  NeverSyncs:
    breaks: remembers
    stage: 4
    edit: |
      - context.disk().sync();
  # Tells a peer of a write before it is on the disk, and so may use its version twice.
  SpeaksTooSoon:
    breaks: converges
    stage: 4
    edit: |
      + context.send(context.peers().getFirst(), new Updates(List.of(new Entry(key, value, next)), List.of()));
      store(List.of(new Entry(key, value, next)), context);
  # Passes whatever is news on to all its peers.
  Floods:
    breaks: frugal
    stage: 5
    edit: |
      context.disk().sync();
      + for (NodeId peer : context.peers()) {
      +   context.send(peer, new Updates(offered, List.of()));
      + }
  # Sends all that it has, at every tick.
  FullStateEveryTick:
    breaks: frugal
    stage: 5
    edit: |
      - context.send(peers.get(context.random().nextInt(peers.size())), new Digest(stamps));
      + context.send(peers.get(context.random().nextInt(peers.size())), new Updates(new ArrayList<>(entries.values()), List.of()));
  # Tells all its peers that it is alive, at every tick.
  GreetsEverybody:
    breaks: frugal
    stage: 5
    edit: |
      List<NodeId> peers = context.peers();
      + peers.forEach(peer -> context.send(peer, new Updates(List.of(), List.of())));
right: [Merkle, Plumtree, Siblings]
same:
  "counter > other.counter → counter >= other.counter": they differ there
  "entries.containsKey(key) → !(entries.containsKey(key))": it pulls alone, which is enough
  "asked.add(entries.get(key)); → nothing": it pulls alone, which is enough
  "context.send(from, new Updates(asked, List.of())); → nothing": it pulls alone, which is enough
  "wanted.add(stamp.key()); → nothing": it pulls alone, which is enough
  "newer.add(entry); → nothing": it pushes alone, which is enough
  "false → true": it syncs though nothing has changed
  "better.removeAll(theirs.items()); → nothing": it sends more, within the budget
  "context.send(from, new Leaves(List.of(), better)); → nothing": values travel one way, which is enough
  "item.writer() <= old.writer() → item.writer() < old.writer()": it takes again what it has
  "hash(item) - (old == null ? 0 : hash(old)) → hash(item) + (old == null ? 0 : hash(old))": some equal leaves are compared again, within the budget
  "mix(tree[2 * branch]) + tree[2 * branch + 1] → mix(tree[2 * branch]) - tree[2 * branch + 1]": another hash
  "mix(mix(item.key().hashCode()) + item.time()) + item.writer() → mix(mix(item.key().hashCode()) + item.time()) - item.writer()": another hash
  "mix(item.key().hashCode()) + item.time() → mix(item.key().hashCode()) - item.time()": another hash
  "mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL; → nothing": another hash
  "eager.addAll(context.peers()); → nothing": links are lazy at first
  "!peer.equals(from) → !(!peer.equals(from))": news comes by lazy links alone, which is enough
  "context.send(peer, push); → nothing": news comes by lazy links alone, which is enough
  "node < context.nodeCount() → node <= context.nodeCount()": one count is never used
  "a.compareTo(b) > 0 → a.compareTo(b) >= 0": either of two equal values
