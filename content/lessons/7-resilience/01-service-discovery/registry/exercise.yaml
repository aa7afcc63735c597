engine: fleet
role: registry
class: MyRegistry
difficulty: easy
title:
  zh: 带租约的注册中心
  en: A registry with leases
task:
  zh: |
    实现注册中心的一个副本：`MyRegistry implements ServiceRegistry`。它接收心跳和注销消息，并由 `lookup` 返回可供调用的实例。副本之间的转发已经替你做好，状态保存在字段里即可。在代码中，实例 1 是 `"b1"`。

    实例的**静默时长**指它上一次心跳到达至今的时间，被忽略的心跳不算。时间的单位是微秒，每个时限允许 1 秒误差。
  en: |
    Implement one replica of the registry: `MyRegistry implements ServiceRegistry`. It receives heartbeats and deregistrations, and `lookup` returns the instances to call. Forwarding between replicas is done for you. Keep your state in fields. In code, Instance 1 is `"b1"`.

    An instance's **age** is the time since its last heartbeat arrived, not counting heartbeats that you must ignore. Times are in microseconds, and each limit has a tolerance of 1 s.
steps: 20000000
reveal: trace
stages:
  - title: { zh: 租约, en: Leases }
    task:
      zh: |
        每个实例每 10 秒发一次心跳。实例可能崩溃，稍后重启。
      en: |
        Each instance sends a heartbeat every 10 s. Instances can crash, and restart later.
    rules:
      - property: registry-listed
        zh: 列出静默时长不超过 30 秒的每个实例。
        en: List every instance whose age is at most 30 s.
      - property: registry-expires
        zh: 不列出最近 30 秒内没有心跳到达的实例。
        en: Do not list an instance unless its last heartbeat arrived within 30 s.
    hints:
      - zh: 用 `Map<String, Long>` 保存每个实例上一次心跳的 `nowMicros`。30 秒是 `30_000_000` 微秒。
        en: Keep the `nowMicros` of each instance's last heartbeat in a `Map<String, Long>`. 30 s is `30_000_000` microseconds.
    solution: Stage1
    families:
      - { id: registry-crash, visible: 3, hidden: 117, points: 25 }
  - title: { zh: 注销, en: Deregistration }
    task:
      zh: |
        实例下线时会注销。消息可能任意迟到（最长测到 1 小时），所以心跳可能在注销之后才到达，第一次心跳也不例外。
      en: |
        Instances now deregister when they shut down. Messages can be arbitrarily late (tested up to an hour), so a heartbeat can arrive after the deregistration. This includes the first heartbeat.
    rules:
      - property: registry-deregistered
        zh: 一个化身注销之后，不再列出它，也不再接受它的心跳。
        en: Once an incarnation has deregistered, do not list it, and ignore its heartbeats.
    hints:
      - zh: 不要删除条目，而是把它标记为已注销。即使从未见过这个实例，也要留下标记。
        en: Mark the entry as deregistered instead of removing it. Store the mark even if you have never seen the instance.
    solution: Stage2
    families:
      - { id: registry-shutdown, visible: 3, hidden: 47, points: 20 }
  - title: { zh: 化身号, en: Incarnations }
    task:
      zh: |
        注销过的实例会以更大的化身号再次启动。旧化身的消息可能还在路上。
      en: |
        An instance that has deregistered can start again with a higher incarnation. Messages of its earlier incarnations may still be in flight.
    rules:
      - property: registry-incarnation
        zh: 如果消息的化身号小于你从该实例收到过的最大化身号，就忽略它。
        en: Ignore a message whose incarnation is lower than the highest that you have received from that instance.
    hints:
      - zh: 心跳和注销都可能带来新的最大化身号。租约过期后也要记住它。
        en: Both a heartbeat and a deregistration can bring a new highest incarnation. Remember it even after the lease has expired.
    solution: Stage3
    families:
      - { id: registry-restart, visible: 48, hidden: 52, points: 25 }
  - title: { zh: 自我保护, en: Self-preservation }
    task:
      zh: |
        网络现在会分区，也会丢失或重复消息。每次查询时：

        - 没有注销、且静默时长不超过 120 秒的实例算作**已注册**。
        - 静默时长超过 15 秒的已注册实例算作**失联**。

        先前的查询没有列出的实例，仍可能算作已注册，所以不要在 30 秒时删除它。
      en: |
        The network can now be partitioned, and can lose or duplicate messages. At each lookup:

        - An instance is **registered** if it has not deregistered and its age is at most 120 s.
        - A registered instance is **silent** if its age is more than 15 s.

        An instance can still be registered after an earlier lookup has left it out, so do not delete it at 30 s.
    rules:
      - property: registry-preserves
        zh: 如果超过一半的已注册实例失联，就不按 30 秒的限制，而是列出全部已注册实例。
        en: If more than half of the registered instances are silent, list all registered instances instead of applying the 30 s limit.
    hints:
      - zh: 在 `lookup` 里先统计两个数量，再决定用 30 秒还是 120 秒作为上限。恰好一半不算超过一半。
        en: In `lookup`, count both groups first, and then choose 30 s or 120 s as the limit. Exactly half is not more than half.
    solution: Reference
    families:
      - { id: registry-partition, visible: 3, hidden: 57, points: 10 }
      - { id: registry-edges, visible: 2, hidden: 28, points: 5 }
      - { id: registry-late, visible: 1, hidden: 19, points: 5 }
      - { id: registry-mixed, visible: 2, hidden: 28, points: 5 }
      - { id: storm, adversary: 25000, points: 5 }
wrong:
  ShortLease:
    breaks: registry-listed
    stage: 1
    edit: |
      - private static final long LEASE = 30 * SECOND;
      + private static final long LEASE = 20 * SECOND;
  NeverExpires:
    breaks: registry-expires
    stage: 1
    edit: |
      - return preserves ? registered : renewedWithin(LEASE, nowMicros);
      + return registered;
  NoTombstone:
    breaks: registry-deregistered
    stage: 2
    edit: |
      - entries.put(instance, new Entry(incarnation, nowMicros, true));
      + entries.remove(instance);
  IgnoresUnknownDeregistration:
    breaks: registry-deregistered
    stage: 2
    edit: |
      - if (known == null || incarnation >= known.incarnation()) {
      + if (known != null && incarnation >= known.incarnation()) {
  OldHeartbeatRenews:
    breaks: registry-incarnation
    stage: 3
    edit: |
      - || (incarnation == known.incarnation() && !known.deregistered())) {
      - entries.put(instance, new Entry(incarnation, nowMicros, false));
      + || !known.deregistered()) {
      + int highest = known == null ? incarnation : Math.max(incarnation, known.incarnation());
      + entries.put(instance, new Entry(highest, nowMicros, false));
  NoSelfPreservation:
    breaks: registry-preserves
    stage: 4
    edit: |
      - boolean preserves = 2 * silent > registered.size();
      + boolean preserves = false;
  PreservesAtHalf:
    breaks: registry-expires
    stage: 4
    edit: |
      - boolean preserves = 2 * silent > registered.size();
      + boolean preserves = 2 * silent >= registered.size();
  CountsOnlyExpiredLeases:
    breaks: registry-preserves
    stage: 4
    edit: |
      - private static final long SILENT = 15 * SECOND;
      + private static final long SILENT = 30 * SECOND;
  DeletesExpiredLeases:
    breaks: registry-preserves
    stage: 4
    edit: |
      - return preserves ? registered : renewedWithin(LEASE, nowMicros);
      + List<String> listed = preserves ? registered : renewedWithin(LEASE, nowMicros);
      + entries.replaceAll((name, it) ->
      +     listed.contains(name) ? it : new Entry(it.incarnation(), -2 * RETENTION, it.deregistered()));
      + return listed;
  PurgesTombstones:
    breaks: registry-deregistered
    stage: 4
    edit: |
      - List<String> registered = renewedWithin(RETENTION, nowMicros);
      + entries.values().removeIf(it -> it.deregistered() && nowMicros - it.renewedAt() > 600 * SECOND);
      + List<String> registered = renewedWithin(RETENTION, nowMicros);
  ForgetsIncarnations:
    breaks: registry-incarnation
    stage: 3
    edit: |
      - List<String> registered = renewedWithin(RETENTION, nowMicros);
      + entries.values().removeIf(it -> !it.deregistered() && nowMicros - it.renewedAt() > RETENTION);
      + List<String> registered = renewedWithin(RETENTION, nowMicros);
  ComparesBoxedIncarnations:
    breaks: registry-deregistered
    stage: 2
    edit: |
      - || (incarnation == known.incarnation() && !known.deregistered())) {
      + || (incarnation == known.incarnation()
      +     && !(known.deregistered() && (Integer) incarnation == (Integer) known.incarnation()))) {
right: [SeparateMaps]
