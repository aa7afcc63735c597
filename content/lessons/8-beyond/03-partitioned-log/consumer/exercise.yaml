interface: Pipeline
class: MyPipeline
difficulty: medium
download: true
title: { zh: 每笔存款只入账一次, en: Apply each deposit once }
task:
  zh: |
    实现 `MyPipeline`，把日志里的存款写入数据库。两个消费者和数据库各运行一个 `MyPipeline` 对象，它们之间的消息由你设计。Broker 已经提供，它有 A、B 两个分区。

    Broker 和数据库不会崩溃，所以数据库的状态放在字段里即可。没有故障时，消息在 2 毫秒内按序送达。故障最终会停止，崩溃的消费者都会重启。
  en: |
    Implement `MyPipeline`, which applies a log of deposits to a database. Two consumers and the database each run their own object, and you design the messages between them. The broker is provided, with the partitions A and B.

    The broker and the database never crash, so the database can keep its state in fields. Without faults, messages arrive in order within 2 ms. Faults eventually stop, and every crashed consumer restarts.
steps: 40000000
reveal: trace
stages:
  - title: { zh: 应用并提交, en: Apply and commit }
    task:
      zh: 初始代码会发送心跳、拉取条目并转发给数据库。数据库用 `context.emit(new Applied(entry))` 应用条目。消费者向 Broker 发送 `Commit`，提交下一条要读的偏移量。
      en: The starter sends heartbeats, fetches entries and forwards them. The database applies an entry with `context.emit(new Applied(entry))`. A consumer sends the broker a `Commit` with the next offset to read.
    rules:
      - property: log-order
        zh: 数据库必须按偏移量顺序应用每个分区的条目，不得修改，也不得跳过。
        en: The database must apply each partition's entries unchanged, in offset order and without gaps.
      - property: safe-commit
        zh: 已提交偏移量之前的条目必须都已应用。
        en: Every entry below the committed offset must already be applied.
      - property: no-lag
        zh: 最后一次故障、追加或再均衡之后 1 秒内，所有条目都必须应用并提交。
        en: Every entry must be applied and committed within 1 s after the last fault, append or rebalance.
    hints:
      - zh: 数据库收到 `Write` 后，要输出 `Applied` 并确认。定义一个实现 `Payload` 的 record 作为确认，由数据库发回给 `from`。
        en: When the database receives a `Write`, it must emit `Applied` and acknowledge the entry. Define a record that implements `Payload` as the acknowledgement. The database sends it back to `from`.
      - zh: 应用了偏移量 0 之后，要提交的是 1。
        en: After offset 0 is applied, the offset to commit is 1.
    solution: Stage1
    families:
      - { id: no-faults, visible: 3, hidden: 7, points: 25 }
  - title: { zh: 崩溃与再均衡, en: Crashes and rebalances }
    task:
      zh: 消费者可能崩溃，字段随之丢失。Broker 会移除 120 毫秒没有心跳的消费者，也可能随时重新分配分区。消费者要到下一次心跳才知道，在此之前，它对原分区的 `Fetch` 和 `Commit` 都会被忽略。
      en: Consumers can crash and lose their fields. The broker removes a consumer after 120 ms without a heartbeat, and may also reassign partitions at any time. It ignores `Fetch` and `Commit` from the previous owner, which learns of the change only at its next heartbeat.
    rules:
      - property: applied-once
        zh: 每个条目最多应用一次。
        en: The database must apply each entry at most once.
    hints:
      - zh: 接手的消费者会重读已应用、未提交的条目。哪个节点知道它们已经应用过？
        en: The next owner rereads entries that were applied but not committed. Which node knows that they were applied?
      - zh: 分区加偏移量唯一确定一个条目。重复的条目也要确认，否则它永远不会被提交。
        en: A partition and an offset identify an entry. Acknowledge a duplicate too, or it will never be committed.
    solution: Stage2
    families:
      - { id: rebalances, visible: 17, hidden: 19, points: 25 }
  - title: { zh: 丢失与迟到的消息, en: Lost and late messages }
    task:
      zh: 任何消息都可能丢失、重复、乱序或延迟任意长的时间，网络也可能分区。消费者失去分区之后，它的写入仍可能到达数据库。
      en: Any message can be lost, duplicated, reordered or delayed for any time, and the network can be partitioned. A consumer's write can reach the database after the consumer has lost its partition.
    hints:
      - zh: 偏移量 0 的写入丢了，偏移量 1 的却到了。数据库该怎么做？又该确认到哪里？
        en: The write of offset 0 is lost, and that of offset 1 arrives. What should the database do, and which offset may it acknowledge?
    solution: Reference
    families:
      - { id: lossy, visible: 3, hidden: 22, points: 15 }
      - { id: zombies, visible: 2, hidden: 18, points: 15 }
  - title: { zh: 模糊测试, en: Fuzzing }
    task:
      zh: 模糊测试会组合以上所有故障。条目可能一次积压几十条，也可能每 20 毫秒追加一条、持续数秒，所以每次心跳只处理一条是不够的。
      en: The fuzzer combines all these faults. Dozens of entries can be waiting, or one can arrive every 20 ms for several seconds. One entry per heartbeat is therefore too slow.
    solution: Reference
    families:
      - { id: storm, adversary: 50000, points: 20 }
topology:
  tiers: [broker, consumer, database]
  kinds: { broker: queue, database: database }
  groups:
    - { boundary: zone, nodes: consumer, label: { zh: 消费者组, en: Consumer group } }
texts:
  node.broker: { zh: Broker, en: Broker }
  node.consumer: { zh: 消费者, en: Consumer }
  node.database: { zh: 数据库, en: Database }
  role.broker: { zh: Broker, en: broker }
  role.consumer: { zh: 消费者, en: consumer }
  role.database: { zh: 数据库, en: database }
  cell.balance: { zh: 余额, en: balance }
  cell.next: { zh: 下一偏移量, en: next offset }
  family.no-faults: { zh: 没有故障, en: No faults }
  family.rebalances: { zh: 崩溃与再均衡, en: Crashes and rebalances }
  family.lossy: { zh: 消息丢失与重复, en: Lost and duplicated messages }
  family.zombies: { zh: 僵尸消费者, en: Zombie consumers }
  property.applied-once: { zh: 不重复处理, en: No duplicates }
  property.applied-once.about: { zh: 每个条目最多应用一次。, en: Each entry is applied at most once. }
  property.log-order: { zh: 分区内有序, en: Partition order }
  property.log-order.about: { zh: 每个分区的条目按偏移量顺序原样应用。, en: The entries of a partition are applied unchanged and in offset order. }
  property.safe-commit: { zh: 不过早提交, en: No early commit }
  property.safe-commit.about: { zh: 已提交偏移量之前的条目都已应用。, en: Every entry below the committed offset has been applied. }
  property.no-lag: { zh: 积压清零, en: No remaining lag }
  property.no-lag.about: { zh: 所有条目最终都被应用并提交。, en: Every entry is eventually applied and committed. }
  preset.one-deposit: { zh: 一笔存款, en: One deposit }
  preset.one-deposit.about: { zh: 分区 A 里有一笔 30 元的存款。, en: Partition A holds one deposit of 30. }
  preset.two-deposits: { zh: 两笔存款, en: Two deposits }
  preset.two-deposits.about: { zh: 分区 A 里有 30 元和 20 元两笔存款。, en: Partition A holds deposits of 30 and 20. }
wrong:
  ChecksBeforeWriting: { breaks: applied-once, stage: 2 }
  AppliesDuplicates:
    breaks: applied-once
    stage: 2
    edit: |
      - if (entry.offset() == next) {
      + if (entry.offset() <= next) {
  AcceptsGaps:
    breaks: log-order
    stage: 3
    edit: |
      - if (entry.offset() == next) {
      + if (entry.offset() >= next) {
  CommitsOnReceipt:
    breaks: safe-commit
    stage: 1
    edit: |
      + context.send(broker, new Commit(entry.partition(), entry.offset() + 1));
      context.send(database, new Write(entry));
  AcknowledgesRejectedWrites:
    breaks: safe-commit
    stage: 3
    edit: |
      - context.send(consumer, new Ack(entry.partition(), next));
      + context.send(consumer, new Ack(entry.partition(), entry.offset() + 1));
  CommitsLastOffset:
    breaks: no-lag
    stage: 1
    edit: |
      - context.send(broker, new Commit(ack.partition(), ack.next()));
      + context.send(broker, new Commit(ack.partition(), ack.next() - 1));
  IgnoresDuplicates:
    breaks: no-lag
    stage: 2
    edit: |
      + if (entry.offset() < next) {
      +   return;
      + }
      if (entry.offset() == next) {
right: [StopAndWait, ReorderBuffer]
