engine: consensus
role: node
class: MyPaxos
difficulty: hard
title:
  zh: 一个完整的 Paxos 节点
  en: The whole node
task:
  zh: |
    实现一个同时担任提案者、接受者和学习者的 Paxos **节点**：`MyPaxos implements PaxosNode`。客户端可以在任何节点上调用 `onPropose`，也可能调用多次。用 `context.learn(value)` 报告选定的值。

    共有 3 到 5 个节点，从 0 开始编号，节点可以给自己发消息。消息可以用 `Prepare`、`Promise`、`Accept`、`Accepted` 和 `Nack`，也可以自己定义 `record … implements Payload`。没有故障时，一条消息最多需要 10 毫秒。
  en: |
    Implement a Paxos **node** that is proposer, acceptor and learner: `MyPaxos implements PaxosNode`. A client calls `onPropose` on any node, possibly more than once. Report the chosen value with `context.learn(value)`.

    There are 3 to 5 nodes, numbered from 0, and a node may send to itself. Use `Prepare`, `Promise`, `Accept`, `Accepted` and `Nack`, or your own `record … implements Payload`. Without faults, a message takes at most 10 ms.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 选定一个值, en: Choose one value }
    task:
      zh: |
        没有故障，提议者也不会同时提案，所以本关只需要 Paxos 的第二阶段：`Accept` 和 `Accepted`。
      en: |
        There are no faults, and proposers do not compete. This stage therefore needs only phase 2 of Paxos: `Accept` and `Accepted`.
    rules:
      - property: validity
        zh: 只能得知客户端提出过的值。
        en: Learn only a value that a client proposed.
      - property: agreement
        zh: 所有节点的所有 `learn` 调用都必须报告同一个值。
        en: All calls of `learn`, on all nodes, must report the same value.
      - property: learns
        zh: 客户端发出请求后，每个节点都必须在 10 秒、10,000 条消息之内得知选定的值。
        en: After a client's request, every node must learn the value within 10 s and 10,000 messages.
      - property: two-round-trips
        zh: 没有故障和竞争时，必须有节点在两次往返之内得知选定的值。
        en: Without faults or competing proposers, some node must learn the value within two round trips.
      - property: few-messages
        zh: 没有故障和竞争时，n 个节点最多发送 n² + 4n 条消息。
        en: Without faults or competing proposers, n nodes may send at most n² + 4n messages.
    hints:
      - when: { property: [learns, agreement], family: calm }
        zh: |
          在 `onPropose` 里把 `Accept` 发给包括自己在内的所有节点。本关的接受者只需接受它收到的第一个提案。收到多数派的 `Accepted` 就调用 `learn`。
        en: |
          In `onPropose`, send `Accept` to every node, including this one. For now, an acceptor accepts only the first proposal that it receives. Call `learn` after a majority of `Accepted`s.
      - when: { property: [learns, agreement, two-round-trips], family: calm }
        zh: |
          让接受者把 `Accepted` 发给所有节点，每个节点就能自己计数。用 `Map<Ballot, Set<NodeId>>` 按编号分开统计。
        en: |
          If acceptors send `Accepted` to every node, each node can count for itself. Count each ballot separately, in a `Map<Ballot, Set<NodeId>>`.
      - when: { property: few-messages }
        zh: "`Promise` 只发给对应的提案者。只有 `Accepted` 需要由每个节点发给所有节点。"
        en: "Send a `Promise` only to its proposer. Only `Accepted` needs to go from every node to every node."
      - when: { property: validity }
        zh: "只能提出客户端的值，或者接受者已接受的值。两者都没有时，不能发送 `Accept`。"
        en: "Propose only a client’s value, or one that an acceptor has accepted. A node that has neither must not send `Accept`."
    solution: Stage1
    families:
      - { id: calm, visible: 3, hidden: 17, points: 10 }
  - title: { zh: 竞争与消息丢失, en: Competing proposers and message loss }
    task:
      zh: |
        多个节点同时提案，所以现在还需要第一阶段：`Prepare` 和 `Promise`。消息可能丢失、重复、延迟和乱序。
      en: |
        Several nodes propose concurrently, so you now need phase 1 too: `Prepare` and `Promise`. Messages can be lost, duplicated, delayed and reordered.
    rules:
      - property: learns
        zh: 10 秒和 10,000 条消息的限制，从多数派恢复通信时算起。
        en: The limits of 10 s and 10,000 messages now start when a majority of the nodes can communicate again.
    hints:
      - when: { property: agreement, family: duel }
        zh: |
          在 `onPropose` 里选一个新编号，把 `Prepare` 发给包括自己在内的所有节点。收到多数派的 `Promise` 就发送 `Accept`，收到多数派的 `Accepted` 就调用 `learn`。接受者的部分可以沿用上一个练习。
        en: |
          In `onPropose`, pick a new ballot and send `Prepare` to every node, including this one. Send `Accept` after a majority of `Promise`s, and call `learn` after a majority of `Accepted`s. Reuse your acceptor from the previous exercise.
      - when: { property: learns, family: [duel, lossy, pct] }
        zh: |
          每次尝试都设置定时器。到期时还没有得知结果，就用更高的编号重试。退避时间要随机并逐次增长，以避免活锁。
        en: |
          Set a timer with each attempt. If it expires before you have learnt the value, retry with a higher ballot. Use a random, growing backoff to avoid livelock.
      - when: { property: agreement, without: [duplicate, crash] }
        zh: "检查三条规则：编号不能重复；接受者要拒绝低于已承诺或已接受编号的请求；提案者要采用报告中编号最高的值。"
        en: "Check three rules. Ballots are unique. An acceptor rejects a ballot below any that it has promised or accepted. A proposer adopts the reported value with the highest ballot."
      - when: { property: learns, faults: loss }
        zh: |
          还没有得知结果的节点应当定期向其他节点查询。
        en: |
          A node that has not learnt the value should periodically query the others.
    families:
      - { id: duel, visible: 3, hidden: 32, points: 10 }
      - { id: lossy, visible: 9, hidden: 42, points: 10 }
      - { id: pct, visible: 2, hidden: 23, points: 5 }
  - title: { zh: 网络分区与节点故障, en: Partitions and failed nodes }
    task:
      zh: |
        网络可能分区，也可能只是单向不通；少数节点可能永久宕机。能给你发消息的节点，未必连得上多数派。
      en: |
        The network can be partitioned, also in one direction only, and a minority can stay down. A node whose messages reach you may be unable to reach a majority.
    rules:
      - property: learns
        zh: 与多数派连通的节点中，只要有一个在本次启动后收到过请求，其中每个运行中的节点都必须得知选定的值。
        en: Consider the running nodes that are connected to the majority. If one of them has received a request since it last started, all of them must learn the value.
      - property: learns
        zh: 值一旦选定，即使它的提案者再也没有恢复，这些节点也必须得知它。
        en: Once a value is chosen, those nodes must learn it even if its proposer never returns.
    hints:
      - when: { property: [learns, agreement], family: [cut, minority] }
        zh: |
          多数派的条件是 `size > nodeCount / 2`，四个节点需要三个。不要等待所有节点。接受过某个值却还不知道结果的节点，应当自己接着提出这个值。
        en: |
          A majority is `size > nodeCount / 2`, so three of four. Never wait for all nodes. A node that has accepted a value, but has not learnt the result, should propose that value itself.
      - when: { property: agreement, family: partial }
        zh: "各接受者可能持有不同的提案。要采用编号最高的报告；多数派在**同一个编号**下接受某个值之后，才能调用 `learn`。"
        en: "Acceptors can hold different proposals. Adopt the report with the highest ballot, and learn a value only after a majority has accepted it in the **same ballot**."
    families:
      - { id: cut, visible: 3, hidden: 42, points: 10 }
      - { id: minority, visible: 2, hidden: 18, points: 10 }
      - { id: partial, visible: 3, hidden: 57, points: 10 }
  - title: { zh: 延迟和重复的消息, en: Delayed and duplicated messages }
    task:
      zh: |
        旧编号的响应会在新编号进行时到达，大多数消息会到达两次。没有新的规则。
      en: |
        Replies to old ballots arrive during new ones, and most messages arrive twice. There are no new rules.
    hints:
      - when: { property: agreement, faults: duplicate }
        zh: |
          用 `Set<NodeId>` 统计**节点**，而不是消息。只统计编号与当前这次尝试相同的 `Promise`。
        en: |
          Count **nodes** in a `Set<NodeId>`, not messages. Count a `Promise` only if it has the ballot of your current attempt.
      - when: { property: agreement, family: late }
        zh: "检查旧编号的消息。忽略针对以前尝试的 `Promise`；拒绝低于已承诺或已接受编号的 `Accept`。"
        en: "Check the messages of old ballots. Ignore a `Promise` for an earlier attempt, and reject an `Accept` below a ballot that you have promised or accepted."
    families:
      - { id: late, visible: 3, hidden: 57, points: 10 }
      - { id: repeated, visible: 2, hidden: 28, points: 5 }
  - title: { zh: 崩溃与时钟偏差, en: Crashes and clock skew }
    task:
      zh: |
        节点可能崩溃，只有已刷盘的数据能保证保留。各节点的时钟不一致，定时器最多可能快或慢 30%。
      en: |
        Nodes can crash, and keep only what they have synced. Clocks differ between nodes, and timers can run up to 30% fast or slow.
    rules:
      - property: stable
        zh: 崩溃前已经得知结果的节点，重启后必须再次调用 `learn`。
        en: A node that learnt the value before a crash must call `learn` again after its restart.
    hints:
      - when: { property: agreement, faults: crash, without: duplicate }
        zh: "检查重启丢失了什么。承诺、已接受的提案和自己的编号都要先刷盘再发送，并在 `start` 里全部读回。"
        en: "Check what a restart loses. Sync each promise, accepted proposal and ballot of your own before you send it, and read all of them back in `start`."
      - when: { property: agreement, faults: crash, without: duplicate }
        zh: |
          提案者重启后如果又从第 1 轮开始，同一个编号就可能对应两个值。发送 `Prepare` 之前，先把这个编号记为自己的承诺并 `sync`。新编号总比磁盘上的承诺高一轮，不要用时钟生成编号。
        en: |
          A proposer that restarts at round 1 can propose two values in one ballot. Before you send `Prepare`, store that ballot as your own promise and `sync`. Start each new ballot one round above the stored promise, and do not derive it from the clock.
      - when: { property: stable }
        zh: |
          重启后，从磁盘读回已得知的值，或者向其他节点查询，然后再次调用 `learn`。
        en: |
          After a restart, read the learnt value from the disk, or query the other nodes. Then call `learn` again.
      - when: { property: learns, faults: clock }
        zh: "检查编号是否依赖时钟。时钟偏慢的节点也必须能超过它见过的最高编号。"
        en: "Check whether your ballots depend on the clock. A node with a slow clock must still be able to exceed the highest ballot that it has seen."
    families:
      - { id: crash, visible: 3, hidden: 72, points: 5 }
      - { id: crash-at-io, visible: 2, hidden: 38, points: 5 }
      - { id: skew, visible: 2, hidden: 28, points: 5 }
      - { id: swarm, visible: 2, hidden: 23, points: 5 }
  - title: { zh: 模糊测试, en: Fuzzing }
    task:
      zh: |
        模糊测试会组合前面各关的所有故障，没有新的规则。
      en: |
        A fuzzer combines all the faults of the earlier stages. There are no new rules.
    families:
      - { id: storm, adversary: 500000, points: 25 }
wrong:
  # After a crash, reads back what it accepted, and not what it promised.
  ForgetsItsPromise:
    breaks: agreement
    stage: 5
    edit: |
      - state = saved;
      + state = new State(new Ballot(0, 0), saved.accepted());
  # After a crash, reads back what it promised, and not what it accepted.
  ForgetsWhatItAccepted:
    breaks: agreement
    stage: 5
    edit: |
      - state = saved;
      + state = new State(saved.promised(), Optional.empty());
  # Collects promises, and does not heed what they report.
  PicksItsOwnValue:
    breaks: agreement
    stage: 2
    edit: |
      - private Optional<Proposal> highest = Optional.empty();

      - highest = Optional.empty();

      - Optional<Proposal> report = promise.accepted();
      - if (report.isPresent()
      -     && (highest.isEmpty() || highest.get().ballot().isBelow(report.get().ballot()))) {
      -   highest = report;
      - }

      - String value = highest.map(Proposal::value).or(this::wanted).orElseThrow();
      + String value = wish.or(this::wanted).orElseThrow();
  # Takes the value that most promises report, whatever its ballot.
  TakesTheMostFrequent:
    breaks: agreement
    stage: 3
    edit: |
      - private Optional<Proposal> highest = Optional.empty();
      + private final Map<String, Integer> reports = new TreeMap<>();

      - highest = Optional.empty();
      + reports.clear();

      - Optional<Proposal> report = promise.accepted();
      - if (report.isPresent()
      -     && (highest.isEmpty() || highest.get().ballot().isBelow(report.get().ballot()))) {
      -   highest = report;
      - }
      + promise.accepted().ifPresent(report -> reports.merge(report.value(), 1, Integer::sum));

      - String value = highest.map(Proposal::value).or(this::wanted).orElseThrow();
      + String value = wanted().orElseThrow();
      + int most = 0;
      + for (Map.Entry<String, Integer> report : reports.entrySet()) {
      +   if (report.getValue() > most) {
      +     most = report.getValue();
      +     value = report.getKey();
      +   }
      + }
  # Takes the report that arrives last, whatever its ballot.
  TakesTheLatestReport:
    breaks: agreement
    stage: 3
    edit: |
      - private Optional<Proposal> highest = Optional.empty();
      + private Optional<Proposal> latest = Optional.empty();

      - highest = Optional.empty();
      + latest = Optional.empty();

      - if (report.isPresent()
      -     && (highest.isEmpty() || highest.get().ballot().isBelow(report.get().ballot()))) {
      -   highest = report;
      + if (report.isPresent()) {
      +   latest = report;

      - String value = highest.map(Proposal::value).or(this::wanted).orElseThrow();
      + String value = latest.map(Proposal::value).or(this::wanted).orElseThrow();
  # Takes the report that arrives first, whatever its ballot.
  TakesTheFirstReport:
    breaks: agreement
    stage: 3
    edit: |
      - private Optional<Proposal> highest = Optional.empty();
      + private Optional<Proposal> first = Optional.empty();

      - highest = Optional.empty();
      + first = Optional.empty();

      - if (report.isPresent()
      -     && (highest.isEmpty() || highest.get().ballot().isBelow(report.get().ballot()))) {
      -   highest = report;
      + if (first.isEmpty()) {
      +   first = report;

      - String value = highest.map(Proposal::value).or(this::wanted).orElseThrow();
      + String value = first.map(Proposal::value).or(this::wanted).orElseThrow();
  # Accepts whatever it is asked to, also below its promise.
  AcceptsBelowItsPromise:
    breaks: agreement
    stage: 2
    edit: |
      - case Accept accept -> onAccept(from, accept.proposal(), context);
      + case Accept accept -> onAccept(accept.proposal(), context);

      - private void onAccept(NodeId proposer, Proposal proposal, PaxosContext context) {
      -   if (proposal.ballot().isBelow(state.promised())) {
      -     context.send(proposer, new Nack(proposal.ballot(), state.promised()));
      -     return;
      -   }
      -   save(new State(proposal.ballot(), Optional.of(proposal)), context);
      + private void onAccept(Proposal proposal, PaxosContext context) {
      +   save(new State(state.promised(), Optional.of(proposal)), context);
  # Accepts a ballot that it has not promised, and does not promise it thereby.
  AcceptingBindsNothing:
    breaks: agreement
    stage: 4
    edit: |
      - save(new State(proposal.ballot(), Optional.of(proposal)), context);
      + save(new State(state.promised(), Optional.of(proposal)), context);
  # Promises to ballots below its promise, and so takes that back.
  PromisesAnyBallot:
    breaks: agreement
    stage: 2
    edit: |
      - } else if (asked.isBelow(state.promised())) {
      -   context.send(proposer, new Nack(asked, state.promised()));
  # Counts Promise messages instead of distinct nodes.
  CountsRepeatedPromises:
    breaks: agreement
    stage: 4
    edit: |
      - private final Set<NodeId> promises = new TreeSet<>();
      + private int promises;

      - case Promise promise -> onPromise(from, promise, context);
      + case Promise promise -> onPromise(promise, context);

      - promises.clear();
      + promises = 0;

      - private void onPromise(NodeId from, Promise promise, PaxosContext context) {
      + private void onPromise(Promise promise, PaxosContext context) {

      - promises.add(from);
      + promises++;

      - if (isMajority(promises, context)) {
      + if (promises > context.nodeCount() / 2) {
  # Counts promises to its earlier ballots, too.
  CountsPromisesOfAnyBallot:
    breaks: agreement
    stage: 4
    edit: |
      - if (!isCollecting || !promise.ballot().equals(ballot)) {
      + if (!isCollecting) {
  # Counts acceptances, and not the nodes that they come from.
  CountsRepeatedAcceptances:
    breaks: agreement
    stage: 4
    edit: |
      - private final Map<Ballot, Set<NodeId>> votes = new TreeMap<>();
      + private final Map<Ballot, Integer> votes = new TreeMap<>();

      - case Accepted accepted -> onAccepted(from, accepted.proposal(), context);
      + case Accepted accepted -> onAccepted(accepted.proposal(), context);

      - private void onAccepted(NodeId from, Proposal proposal, PaxosContext context) {
      -   Set<NodeId> acceptors = votes.computeIfAbsent(proposal.ballot(), _ -> new TreeSet<>());
      -   acceptors.add(from);
      -   if (isMajority(acceptors, context)) {
      + private void onAccepted(Proposal proposal, PaxosContext context) {
      +   int acceptances = votes.merge(proposal.ballot(), 1, Integer::sum);
      +   if (acceptances > context.nodeCount() / 2) {
  # Adds up the acceptances of one value over different ballots.
  AddsUpBallots:
    breaks: agreement
    stage: 3
    edit: |
      - private final Map<Ballot, Set<NodeId>> votes = new TreeMap<>();
      + private final Map<String, Set<NodeId>> votes = new TreeMap<>();

      - Set<NodeId> acceptors = votes.computeIfAbsent(proposal.ballot(), _ -> new TreeSet<>());
      + Set<NodeId> acceptors = votes.computeIfAbsent(proposal.value(), _ -> new TreeSet<>());
  # Takes the first acceptance that it hears of for a decision.
  LearnsFromOneAcceptance:
    breaks: agreement
    stage: 3
    edit: |
      - private final Map<Ballot, Set<NodeId>> votes = new TreeMap<>();

      - case Accepted accepted -> onAccepted(from, accepted.proposal(), context);
      + case Accepted accepted -> onAccepted(accepted.proposal(), context);

      - private void onAccepted(NodeId from, Proposal proposal, PaxosContext context) {
      -   Set<NodeId> acceptors = votes.computeIfAbsent(proposal.ballot(), _ -> new TreeSet<>());
      -   acceptors.add(from);
      -   if (isMajority(acceptors, context)) {
      + private void onAccepted(Proposal proposal, PaxosContext context) {
      +   if (learnt.isEmpty()) {
  # Counts its rounds in memory alone, and starts again after a crash.
  ReusesItsBallot:
    breaks: agreement
    stage: 5
    edit: |
      - round = Math.max(round, state.promised().round()) + 1;
      + round++;

      - save(new State(ballot, state.accepted()), context);
  # Sends its promise, and only then writes it down.
  PromisesBeforeSync:
    breaks: agreement
    stage: 5
    edit: |
      + context.send(proposer, new Promise(asked, state.accepted()));
      save(new State(asked, state.accepted()), context);
      - context.send(proposer, new Promise(asked, state.accepted()));
  # Says that it accepted, and only then writes it down.
  AcceptsBeforeSync:
    breaks: agreement
    stage: 5
    edit: |
      + tellAll(new Accepted(proposal), context);
      save(new State(proposal.ballot(), Optional.of(proposal)), context);
      - tellAll(new Accepted(proposal), context);
  # Is content with half of the nodes.
  TakesHalfForAMajority:
    breaks: agreement
    stage: 3
    edit: |
      - return nodes.size() > context.nodeCount() / 2;
      + return 2 * nodes.size() >= context.nodeCount();
  # Leaves its own name out of its ballots, so that two proposers may use the same one.
  SharesItsBallots:
    breaks: agreement
    stage: 2
    edit: |
      - ballot = new Ballot(round, context.self().index());
      + ballot = new Ballot(round, 0);
  # Believes that what it proposes is chosen.
  LearnsItsOwnProposal:
    breaks: agreement
    stage: 2
    edit: |
      wish = Optional.of(value);
      attempt(context);
      + learn(value, context);
  # Proposes a default value when it only needs to learn the chosen one.
  ProposesADefault:
    breaks: validity
    stage: 2
    edit: |
      - /// Asks whether a value has been learnt.
      - record Ask() implements Payload {}

      - case Ask() -> learnt.ifPresent(value -> context.send(from, new Chosen(value)));

      - if (wanted().isPresent()) {
      -   attempt(context);
      - } else {
      -   tellAll(new Ask(), context);
      -   waitABit(context);
      - }
      + attempt(context);

      - /// The value to propose if any is allowed. An accepted value takes priority over a requested one.
      - private Optional<String> wanted() {
      -   return state.accepted().map(Proposal::value).or(() -> wish);
      - }

      - String value = highest.map(Proposal::value).or(this::wanted).orElseThrow();
      + String value = highest.map(Proposal::value).orElse(wish.orElse("nothing"));
  DoesNothing: { breaks: learns, stage: 1 }
  # Never retries its proposal, and only queries whether other nodes have learnt a value.
  NeverTriesAgain:
    breaks: learns
    stage: 2
    edit: |
      - if (wanted().isPresent()) {
      -   attempt(context);
      - } else {
      -   tellAll(new Ask(), context);
      -   waitABit(context);
      - }
      + tellAll(new Ask(), context);
      + waitABit(context);

      - /// The value to propose if any is allowed. An accepted value takes priority over a requested one.
      - private Optional<String> wanted() {
      -   return state.accepted().map(Proposal::value).or(() -> wish);
      - }

      - String value = highest.map(Proposal::value).or(this::wanted).orElseThrow();
      + String value = highest.map(Proposal::value).orElse(wish.orElseThrow());
  # Tries again after a fixed time, so that rivals stay in step forever.
  TriesAgainOnTheDot:
    breaks: learns
    stage: 2
    edit: |
      - private static final long PAUSE_MICROS = 50_000;
      - private static final int MAX_DOUBLINGS = 4;
      + private static final long PAUSE_MICROS = 45_000;

      - private int attempts;

      - attempts++;

      - long pause = PAUSE_MICROS << Math.min(attempts, MAX_DOUBLINGS);
      - context.setTimer(pause + context.random().nextLong(pause), new Tick(ticks));
      + context.setTimer(PAUSE_MICROS, new Tick(ticks));
  # Outbids a rival as soon as it hears of it.
  OutbidsAtOnce:
    breaks: learns
    stage: 2
    edit: |
      context.send(proposer, new Promise(asked, state.accepted()));
      + if (wish.isPresent() && ballot.isBelow(asked)) {
      +   attempt(context);
      + }
  # Never asks, so that whoever missed the acceptances never learns.
  TellsOnlyOnce:
    breaks: learns
    stage: 2
    edit: |
      - /// Asks whether a value has been learnt.
      - record Ask() implements Payload {}

      - case Ask() -> learnt.ifPresent(value -> context.send(from, new Chosen(value)));

      - } else {
      -   tellAll(new Ask(), context);
      -   waitABit(context);
  # Waits for an answer from every node, dead ones too.
  WaitsForEverybody:
    breaks: learns
    stage: 3
    edit: |
      - return nodes.size() > context.nodeCount() / 2;
      + return nodes.size() == context.nodeCount();
  # Takes its rounds from the clock, and believes that all clocks agree.
  TakesBallotsFromTheClock:
    breaks: learns
    stage: 5
    edit: |
      - private int round;

      - case Nack(Ballot _, Ballot promised) -> round = Math.max(round, promised.round());

      - round = Math.max(round, state.promised().round()) + 1;
      + int round = (int) (context.nowMicros() / 1_000);

      - save(new State(ballot, state.accepted()), context);
  # After a crash, reads back what it had learnt, and does not say it again.
  KnowsAndKeepsSilent:
    breaks: stable
    stage: 5
    edit: |
      state = saved;
      + }
      + if (context.disk().get("learnt").orElse(null) instanceof Chosen chosen) {
      +   learnt = Optional.of(chosen.value());

      learnt = Optional.of(value);
      + context.disk().put("learnt", new Chosen(value));
      + context.disk().sync();
  # Queries all nodes for their ballots before it picks one, which takes a third round trip.
  LooksAroundFirst:
    breaks: two-round-trips
    stage: 1
    edit: |
      + record Look() implements Payload {}
      + record Seen(Ballot promised) implements Payload {}
        record Chosen(String value) implements Payload {}

        private Ballot ballot = new Ballot(0, 0);
      + private boolean isLooking;
      + private final Set<NodeId> seen = new TreeSet<>();

        case Nack(Ballot _, Ballot promised) -> round = Math.max(round, promised.round());
      + case Look() -> context.send(from, new Seen(state.promised()));
      + case Seen(Ballot promised) -> onSeen(from, promised, context);

        private void attempt(PaxosContext context) {
      +   seen.clear();
      +   isLooking = true;
      +   isCollecting = false;
      +   tellAll(new Look(), context);
      +   waitABit(context);
      +   attempts++;
      + }
      + private void onSeen(NodeId from, Ballot promised, PaxosContext context) {
      +   round = Math.max(round, promised.round());
      +   seen.add(from);
      +   if (isLooking && isMajority(seen, context)) {
      +     isLooking = false;
      +     prepare(context);
      +   }
      + }
      + private void prepare(PaxosContext context) {

      - waitABit(context);
      - attempts++;
  # Sends every promise to every node, too.
  TellsEverybodyEverything:
    breaks: few-messages
    stage: 1
    edit: |
      - context.send(proposer, new Promise(asked, state.accepted()));
      + tellAll(new Promise(asked, state.accepted()), context);
right: [Herald, Journal, ProposerTellsAll, Register, Silent, StableLeader]
same:
  "context.send(proposer, new Nack(asked, state.promised())); → nothing": a Nack is a hint
  "context.send(proposer, new Nack(proposal.ballot(), state.promised())); → nothing": a Nack is a hint
  "context.send(from, new TooLow(cell.promised())); → nothing": a hint, too
  "refuse(from, context); → nothing": a hint, too
  "round = Math.max(round, promised.round()); → nothing": whoever takes no hint bids too low for a while
  "round = Math.max(round, promised / 16); → nothing": whoever takes no hint bids too low for a while
  "highest = Optional.empty(); → nothing": what an earlier try has heard may be proposed where nobody reports anything higher
  "inherited = Optional.empty(); → nothing": what an earlier try has heard may be proposed where nobody reports anything higher
  "attempts++; → nothing": it waits less long between tries, and still at random
  "tries++; → nothing": it waits less long between tries, and still at random
  "seen.written() > latest.written() → seen.written() >= latest.written()": equal stamps have equal values
  "asked > cell.promised() → asked >= cell.promised()": a Read that comes twice is answered twice
  "deaf.remove(context.self()); → nothing": it tells itself, too
  "known = Optional.of(value); → nothing": whoever forgets what is chosen proposes it again, which changes nothing
  "ticks++; → nothing": a timer that is out of date tries once more
  "proclaim(value, context); → nothing": the others ask
  "proclaim(learnt.get(), context); → nothing": the others ask
  "context.send(from, new Heard()); → nothing": it is told again what it knows
  "deaf.remove(from); → nothing": it is told again what it knows
  "deaf.forEach(node -> context.send(node, new Chosen(learnt.get()))); → nothing": the others ask
  "context.disk().put(\"learnt\", new Chosen(proposal.value())); → nothing": a majority has it on its disks
  "tellOthers(new Known(known.get()), context); → nothing": the others ask
  "learnt.isEmpty() && wish.isEmpty() → learnt.isEmpty() || wish.isEmpty()": the last wish counts, and not the first
  "wish.ifPresent(value -> tellAll(new Wish(value), context)); → nothing": it leads, and knows its own wish
  "highestRound = Math.max(highestRound, ballot.round()); → nothing": whoever takes no hint bids too low for a while
