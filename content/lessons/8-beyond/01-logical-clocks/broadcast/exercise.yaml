interface: CausalBroadcast
class: MySite
difficulty: medium
download: true
title: { zh: 因果广播, en: Causal broadcast }
task:
  zh: |
    实现 `MySite`，它运行在讨论区的三个站点上。用户的 `Post` 由 `onRequest` 传入，用它的 `Call` 来标识。调用 `context.emit(new Deliver(id, text))` 就是**交付**一个帖子。

    一个帖子**依赖**于发帖之前该站点已经交付的所有帖子，包括本站点的帖子。

    站点之间的消息由你设计。站点不会崩溃。没有故障时，消息在 2 毫秒内到达。
  en: |
    Implement `MySite`, which runs on the three sites of a discussion. A user's `Post` arrives in `onRequest`, and its `Call` identifies it. To **deliver** a post, call `context.emit(new Deliver(id, text))`.

    A post **depends on** every post that its site had delivered before it was written, including the site's own.

    You design the messages between the sites. Sites never crash. Without faults, a message arrives within 2 ms.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 逻辑时间戳, en: Logical timestamps }
    task:
      zh: 网络可靠，每隔 100 毫秒有一个帖子。各站点的时钟最多相差 5 秒。
      en: The network is reliable, and posts are 100 ms apart. The clocks of the sites differ by up to 5 s.
    rules:
      - property: timestamp-order
        zh: 帖子的时间戳必须大于它所依赖的每个帖子的时间戳。
        en: A post's timestamp must be higher than that of every post that it depends on.
      - property: local-first
        zh: 在 `onRequest` 中先在本站点交付帖子，再用 `Timestamp` 响应，不得等待其他站点。
        en: In `onRequest`, first deliver the post locally, and then reply with its `Timestamp`. Do not wait for another site.
      - property: delivered
        zh: 故障和发帖都停止后 1 秒内，每个站点必须交付所有帖子。
        en: Every site must deliver every post within 1 s after the faults and the posts have stopped.
    hints:
      - zh: 用一个字段记住本站点见过的最大时间戳。发帖和收到消息时都要更新它。
        en: Keep the highest timestamp that this site has seen in a field. Both a new post and a message can raise it.
    solution: Stage1
    families:
      - { id: skewed-clocks, visible: 3, hidden: 7, points: 20 }
  - title: { zh: 重复的消息, en: Duplicate messages }
    task:
      zh: 消息现在可能重复到达。不同的帖子可能内容相同。
      en: Messages can now arrive more than once. Different posts can have the same text.
    rules:
      - property: at-most-once
        zh: 每个站点对每个帖子最多交付一次，标识和内容必须与原帖一致。
        en: A site must deliver each post at most once, with its original id and text.
    hints:
      - zh: 记住已经交付过哪些标识。
        en: Remember the ids that you have delivered.
    solution: Stage2
    families:
      - { id: duplicates, visible: 3, hidden: 7, points: 15 }
  - title: { zh: 因果顺序, en: Causal order }
    task:
      zh: 用户现在随时可能发帖。消息可能任意迟到，同一个站点发出的消息也可能乱序。
      en: Users now post at any time. Messages can be arbitrarily late, and even those from one site can be reordered.
    rules:
      - property: causal-order
        zh: 站点必须先交付一个帖子所依赖的全部帖子，才能交付它。
        en: A site must deliver a post only after all posts that it depends on.
    hints:
      - zh: 接收方怎样知道自己缺了哪些帖子？让消息带上这个信息，并把来得太早的帖子放进缓冲区。
        en: How can the receiver tell which posts it is missing? Put that into the message, and buffer a post that arrives too early.
      - zh: 每交付一个帖子，就重新检查缓冲区，直到没有帖子可以交付。
        en: Check the buffer again after every delivery, until no post is ready.
    solution: Stage3
    families:
      - { id: reordering, visible: 3, hidden: 47, points: 30 }
  - title: { zh: 丢包与分区, en: Loss and partitions }
    task:
      zh: 任何消息都可能丢失，网络分区可能持续任意长的时间。故障最终会停止，前面的规则仍然适用。模糊测试会组合所有故障，一次运行可能有数百个帖子。
      en: Any message can now be lost, and a partition can last arbitrarily long. Faults eventually stop, and the earlier rules still apply. The fuzzer combines all faults, and a run can have hundreds of posts.
    hints:
      - zh: 可以一直重传到对方确认，也可以让站点定期互相索取缺少的帖子。间隔取 100 毫秒即可。
        en: Either retransmit until each site has acknowledged, or let the sites periodically request what they are missing. An interval of 100 ms is enough.
      - zh: 如果丢的是最后一个帖子，就不会有后续消息暴露这个缺口。
        en: If the last post is lost, no later message reveals the gap.
    solution: Reference
    families:
      - { id: loss, visible: 3, hidden: 22, points: 15 }
      - { id: partitions, visible: 2, hidden: 23, points: 10 }
      - { id: storm, adversary: 50000, points: 10 }
topology:
  ring: site
texts:
  node.site: { zh: 站点, en: Site }
  role.site: { zh: 站点, en: site }
  cell.vector: { zh: 向量, en: vector }
  cell.buffered: { zh: 缓冲数, en: buffered }
  family.skewed-clocks: { zh: 时钟偏差, en: Clock skew }
  family.duplicates: { zh: 消息重复, en: Duplicate messages }
  family.reordering: { zh: 消息乱序, en: Reordered messages }
  family.loss: { zh: 消息丢失, en: Lost messages }
  family.partitions: { zh: 网络分区, en: Partitions }
  property.local-first: { zh: 本地立即交付, en: Immediate local delivery }
  property.local-first.about: { zh: 站点立即交付自己的帖子，然后响应。, en: A site immediately delivers its own post and then replies. }
  property.timestamp-order: { zh: 时间戳符合因果顺序, en: Timestamps follow causality }
  property.timestamp-order.about: { zh: 帖子的时间戳大于它所依赖的帖子的时间戳。, en: A post has a higher timestamp than the posts that it depends on. }
  property.at-most-once: { zh: 最多交付一次, en: At-most-once delivery }
  property.at-most-once.about: { zh: 站点只交付真实的帖子，且不重复。, en: A site delivers no post twice and invents none. }
  property.causal-order: { zh: 因果顺序, en: Causal order }
  property.causal-order.about: { zh: 帖子在它所依赖的帖子之后交付。, en: A post is delivered after the posts that it depends on. }
  property.delivered: { zh: 最终交付, en: Eventual delivery }
  property.delivered.about: { zh: 每个帖子都得到响应，并在所有站点交付。, en: Every post gets a reply and is delivered at every site. }
  preset.conversation: { zh: 一问一答, en: Question and answer }
  preset.conversation.about: { zh: 站点 1 的用户提问，站点 2 的用户回答。, en: "A user of Site 1 asks a question, and a user of Site 2 answers it." }
  preset.slow-link: { zh: 慢链路, en: Slow link }
  preset.slow-link.about: { zh: 问题比回答更晚到达站点 3。, en: The question reaches Site 3 after the answer. }
  preset.concurrent: { zh: 并发的帖子, en: Concurrent posts }
  preset.concurrent.about: { zh: 站点 1 和站点 3 同时发帖，随后站点 2 回答。, en: "Site 1 and Site 3 post at the same time, and then Site 2 answers." }
wrong:
  WallClock:
    breaks: timestamp-order
    stage: 1
    edit: |
      - context.reply(call, new Timestamp(sum(delivered)));
      + context.reply(call, new Timestamp(context.nowMicros()));
  CountsOnlyOwnPosts:
    breaks: timestamp-order
    stage: 1
    edit: |
      - context.reply(call, new Timestamp(sum(delivered)));
      + context.reply(call, new Timestamp(call.number()));
  NoLocalDelivery:
    breaks: local-first
    stage: 1
    edit: |
      - deliver(call, text, context);
      + delivered.set(context.self().index(), call.number());
  DeliversOldCopies:
    breaks: at-most-once
    stage: 2
    edit: |
      buffer.put(new Call(from, number), update);
      + } else {
      + context.emit(new Deliver(new Call(from, number), update.text()));
  FifoOnly:
    breaks: causal-order
    stage: 3
    edit: |
      - if (buffer.containsKey(next) && isReady(peer, buffer.get(next).vector())) {
      + if (buffer.containsKey(next)) {
  ChecksBufferOnce:
    breaks: delivered
    stage: 3
    edit: |
      - while (deliverNext(context)) {
      + if (deliverNext(context)) {
  DiscardsEarlyPosts:
    breaks: delivered
    stage: 3
    edit: |
      - if (number > delivered.get(from.index())) {
      + if (number == delivered.get(from.index()) + 1) {
  StopsAtFirstAck:
    breaks: delivered
    stage: 4
    edit: |
      - unacknowledged.remove(new Copy(from, ack.number()));
      + unacknowledged.keySet().removeIf(copy -> copy.number() == ack.number());
  TreatsAckAsCumulative:
    breaks: delivered
    stage: 4
    edit: |
      - unacknowledged.remove(new Copy(from, ack.number()));
      + unacknowledged.keySet().removeIf(copy -> copy.peer().equals(from) && copy.number() <= ack.number());
  RetriesTenTimes:
    breaks: delivered
    stage: 4
    edit: |
      private boolean timerIsSet;
      + private final Map<Copy, Integer> attempts = new HashMap<>();

      timerIsSet = false;
      + unacknowledged.keySet().removeIf(copy -> attempts.merge(copy, 1, Integer::sum) > 10);
right: [ExplicitDependencies, PullsLogs]
