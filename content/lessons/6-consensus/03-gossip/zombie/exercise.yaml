kind: break
engine: gossip
role: peer
class: MyGossip
difficulty: medium
title:
  zh: 过早清理的墓碑
  en: Tombstones that expire too soon
task:
  zh: |
    节点 0 写入 `x=1`，在第 220 毫秒把它删除。这些节点用时钟的毫秒数作版本，并在删除之后 500 毫秒清理墓碑。（面板里的磁盘日志仍会列出已清理的条目。）请让一个见过这次删除的节点重新返回 `x=1`。
  en: |
    Node 0 writes `x=1`, and deletes it at 220 ms. These nodes use the clock, in milliseconds, as the version, and discard a tombstone 500 ms after the delete. (The disk log in the panel still lists discarded entries.) Make a node that has seen the delete return `x=1` again.
preset: delete
tools: [cut]
property: no-resurrection
steps: 400000
hints:
  - zh: |
      要有一个节点已经拿到 `x=1`，却始终没有收到墓碑。
    en: |
      One node must have `x=1`, and never receive the tombstone.
  - zh: |
      用分区让它在第 720 毫秒之前收不到墓碑。
    en: |
      Keep that node partitioned from the tombstone until 720 ms.
explanation:
  zh: |
    分区持续的时间超过了墓碑的保留期。分区恢复后，旧值看起来像一个新键，反熵又把它复制了回来。

    **修复方法：** 墓碑要保留到每个节点都收到为止。如果必须让墓碑过期，失联更久的节点就要先清空数据再加入。
  en: |
    The partition lasted longer than the tombstone. When it healed, the old value looked like a new key, and anti-entropy copied it back.

    **Fix:** keep a tombstone until every node has received it. If tombstones must expire, make a node that was unreachable for longer discard its data before it rejoins.
flawed:
  of: peer
  edit: |
    + sweep(context);
    List<Stamp> stamps = new ArrayList<>();

    + sweep(context);
    if (message instanceof Digest digest) {

    - Version next = new Version(versionOf(key).counter() + 1, context.self().index());
    + long millis = Math.max(versionOf(key).counter() + 1, context.nowMicros() / 1_000);
    + Version next = new Version(millis, context.self().index());

    + private void sweep(GossipContext context) {
    +   long old = context.nowMicros() / 1_000 - 500;
    +   if (entries.values().removeIf(it -> it.value().isEmpty() && it.version().counter() <= old)) {
    +     context.log("drop x=∅");
    +   }
    + }
    private Version versionOf(String key) {
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 20 cut.0
  - 104 mend
