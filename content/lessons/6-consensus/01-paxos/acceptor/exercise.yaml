engine: consensus
role: acceptor
class: MyAcceptor
difficulty: easy
title:
  zh: 接受者
  en: The acceptor
task:
  zh: |
    实现 Paxos **接受者**：`MyAcceptor implements Acceptor`。提案者和学习者是现成的，提案者每次重试都使用新的编号。

    要拒绝请求，可以发送 `Nack`，也可以不响应。`Nack` 的内容不参与评分。只要最终仍能选定一个值，多拒绝几次不算错。
  en: |
    Implement a Paxos **acceptor**: `MyAcceptor implements Acceptor`. The proposers and learners are provided. A proposer uses a new ballot for each retry.

    To reject a request, send a `Nack` or do not reply. The contents of a `Nack` are not graded. You may reject more requests than necessary, as long as a value is still chosen.
steps: 20000000
reveal: trace
stages:
  - title: { zh: 承诺与接受, en: Promise and accept }
    task:
      zh: |
        没有故障。只要没有承诺过更高的编号，就用 `Promise` 响应 `Prepare`，用 `Accepted` 响应 `Accept`。`Ballot`、`Proposal` 和 `Accepted` 需要导入，它们与 `Prepare` 在同一个包里。
      en: |
        There are no faults. Reply to `Prepare` with `Promise`, and to `Accept` with `Accepted`, unless you have promised a higher ballot. Import `Ballot`, `Proposal` and `Accepted` from the same package as `Prepare`.
    rules:
      - property: promise-kept
        zh: 承诺一个编号之后，不能再承诺或接受更低的编号。
        en: After promising a ballot, never promise or accept a lower one.
      - property: report
        zh: 每个 `Promise` 都必须报告已接受的编号最高的提案（如果有）。
        en: Each `Promise` must report the highest-ballot proposal that you have accepted, if any.
      - property: validity
        zh: 只能承诺、接受和报告提案者发送过的编号和提案。
        en: Promise, accept and report only ballots and proposals that a proposer sent.
      - property: decides
        zh: 故障停止后 10 秒内，每个提案者都必须作出决定。
        en: Every proposer must reach a decision within 10 s after the faults stop.
    hints:
      - when: { property: [promise-kept, report, decides] }
        zh: |
          保存两个字段：承诺过的最高编号，以及最后接受的提案。两个回调都拒绝更低的编号，对**相等或更高**的编号作出响应。
        en: |
          Keep two fields: the highest ballot that you have promised, and the last proposal that you have accepted. In both callbacks, reject a lower ballot and reply to an **equal or higher** one.
    families:
      - { id: calm, visible: 3, hidden: 17, points: 10 }
  - title: { zh: 不可靠的网络, en: Unreliable network }
    task:
      zh: |
        消息可能丢失、重复、延迟和乱序，提案者之间会竞争。`Accept` 到达时，对应的 `Prepare` 可能没有到。
      en: |
        Messages can be lost, duplicated, delayed and reordered, and proposers compete. An `Accept` can arrive without its `Prepare`.
    rules:
      - property: promise-kept
        zh: 接受一个编号也算承诺了它，此后不能再承诺或接受更低的编号。
        en: Accepting a ballot also promises it. Afterwards, never promise or accept a lower one.
    hints:
      - when: { property: [promise-kept, report], family: [lossy, duel, late] }
        zh: |
          `onAccept` 接受编号 n 时，把承诺的编号也提高到 n。这样，最后接受的提案总是编号最高的。（《Paxos Made Simple》没有这条规则，因此必须另外防止迟到的低编号提案覆盖高编号的。）
        en: |
          When `onAccept` accepts ballot n, raise the promised ballot to n. The last accepted proposal is then always the highest. (*Paxos Made Simple* omits this rule, and must instead keep a late, lower proposal from replacing a higher one.)
    families:
      - { id: lossy, visible: 3, hidden: 47, points: 10 }
      - { id: duel, visible: 3, hidden: 47, points: 10 }
      - { id: late, visible: 2, hidden: 48, points: 10 }
  - title: { zh: 崩溃, en: Crashes }
    task:
      zh: |
        接受者可能在任何一次写入或 `sync` 的前后崩溃。上次 `sync` 之后的写入可能全部或部分丢失。重启后，`start` 会在一个新对象上调用。
      en: |
        An acceptor can crash before or after any write or `sync`. A crash can lose any of the writes since the last `sync`. After the restart, `start` is called on a new object.
    rules:
      - property: promise-survives-crash
        zh: 崩溃前发出的承诺，重启后仍然有效。
        en: A promise that you sent before a crash still applies after the restart.
      - property: acceptance-survives-crash
        zh: 重启后，仍要报告发送过 `Accepted` 的编号最高的提案。
        en: After a restart, still report the highest proposal for which you sent `Accepted`.
    hints:
      - when: { property: [promise-survives-crash, acceptance-survives-crash] }
        zh: |
          先写入状态，再 `sync`，最后才 `send`。把两个字段放进同一个 `record … implements Payload`，用一次 `put` 写入，崩溃时就不会只留下一半。
        en: |
          Write the state, call `sync`, and only then `send`. Put both fields in one `record … implements Payload` and write it with one `put`, so that a crash cannot keep half of it.
      - when: { property: [promise-survives-crash, acceptance-survives-crash] }
        zh: |
          在 `start` 里从 `context.disk()` 读取这条记录。没有记录就是第一次启动。
        en: |
          In `start`, read the record from `context.disk()`. If there is none, this is the first start.
    families:
      - { id: crash, visible: 2, hidden: 48, points: 15 }
      - { id: crash-at-io, visible: 2, hidden: 73, points: 20 }
  - title: { zh: 少数派宕机, en: A minority is down }
    task:
      zh: |
        一部分接受者永久宕机，提案者需要其余所有接受者的响应。
      en: |
        Some acceptors stay down permanently, so the proposers need the replies of all the others.
    rules:
      - property: decides
        zh: 只要多数派接受者在运行，就必须能选定一个值。
        en: A value must still be chosen while a majority of the acceptors is up.
    families:
      - { id: minority, visible: 2, hidden: 23, points: 10 }
  - title: { zh: 穷举搜索, en: Exhaustive search }
    task:
      zh: |
        模型检查器会在一个小集群里尝试每一种消息顺序和每一个崩溃位置，没有新的规则。
      en: |
        A model checker tries every message order, and every crash point, in a small cluster. There are no new rules.
    families:
      - { id: every-order, exhaustive: 25000, points: 5 }
      - { id: every-crash, exhaustive: 25000, points: 10 }
  - title: { zh: 模糊测试, en: Fuzzing }
    task:
      zh: |
        模糊测试会组合前面各关的所有故障，没有新的规则。
      en: |
        A fuzzer combines all the faults of the earlier stages. There are no new rules.
    families:
      - { id: storm, adversary: 500000, points: 25 }
wrong:
  DoesNothing: { breaks: decides, stage: 1 }
  # Promises every ballot it is asked for, lower ones too.
  PromisesAnyBallot:
    breaks: promise-kept
    stage: 2
    edit: |
      - if (prepare.ballot().isBelow(state.promised())) {
      -   context.send(proposer, new Nack(prepare.ballot(), state.promised()));
      -   return;
      - }
  # Serves only the first proposer that contacts it.
  LoyalToTheFirst:
    breaks: decides
    stage: 1
    edit: |
      private State state = new State(new Ballot(0, 0), Optional.empty());
      + private int friend = -1;

      - if (prepare.ballot().isBelow(state.promised())) {
      -   context.send(proposer, new Nack(prepare.ballot(), state.promised()));
      -   return;
      + if (friend < 0) {
      +   friend = proposer.index();
        }
      - save(new State(prepare.ballot(), state.accepted()), context);
      - context.send(proposer, new Promise(prepare.ballot(), state.accepted()));
      + if (proposer.index() == friend && !prepare.ballot().isBelow(state.promised())) {
      +   save(new State(prepare.ballot(), state.accepted()), context);
      +   context.send(proposer, new Promise(prepare.ballot(), state.accepted()));
      + }
  # Keeps its promise to proposers that prepare, and accepts whatever comes.
  AcceptsBelowItsPromise:
    breaks: promise-kept
    stage: 2
    edit: |
      - Ballot ballot = accept.proposal().ballot();
      - if (ballot.isBelow(state.promised())) {
      -   context.send(proposer, new Nack(ballot, state.promised()));
      -   return;
      - }
      - save(new State(ballot, Optional.of(accept.proposal())), context);
      + save(new State(state.promised(), Optional.of(accept.proposal())), context);
  # Forgets that to accept a ballot is also to promise it.
  AcceptingBindsNothing:
    breaks: promise-kept
    stage: 2
    edit: |
      - save(new State(ballot, Optional.of(accept.proposal())), context);
      + save(new State(state.promised(), Optional.of(accept.proposal())), context);
  # Promises well, and never says what it has accepted.
  ReportsNothing:
    breaks: report
    stage: 1
    edit: |
      - context.send(proposer, new Promise(prepare.ballot(), state.accepted()));
      + context.send(proposer, new Promise(prepare.ballot(), Optional.empty()));
  # Remembers the first proposal that it accepted instead of the highest.
  ReportsTheFirst:
    breaks: report
    stage: 1
    edit: |
      - save(new State(ballot, Optional.of(accept.proposal())), context);
      + Optional<Proposal> kept =
      +     state.accepted().isPresent() ? state.accepted() : Optional.of(accept.proposal());
      + save(new State(ballot, kept), context);
  # Accepts a value of its own under the proposer's ballot.
  InventsAValue:
    breaks: validity
    stage: 1
    edit: |
      - save(new State(ballot, Optional.of(accept.proposal())), context);
      - context.send(proposer, new Accepted(accept.proposal()));
      + Proposal own = new Proposal(ballot, "mine");
      + save(new State(ballot, Optional.of(own)), context);
      + context.send(proposer, new Accepted(own));
  ForgetsItsPromise: { breaks: promise-survives-crash, stage: 3 }
  # Sends its promise before the promise is safe on the disk.
  PromisesBeforeSync:
    breaks: promise-survives-crash
    stage: 3
    edit: |
      + context.send(proposer, new Promise(prepare.ballot(), state.accepted()));
      save(new State(prepare.ballot(), state.accepted()), context);
      - context.send(proposer, new Promise(prepare.ballot(), state.accepted()));
  ForgetsWhatItAccepted: { breaks: acceptance-survives-crash, stage: 3 }
  # Says that it accepted before the proposal is safe on the disk.
  AcceptsBeforeSync:
    breaks: acceptance-survives-crash
    stage: 3
    edit: |
      + context.send(proposer, new Accepted(accept.proposal()));
      save(new State(ballot, Optional.of(accept.proposal())), context);
      - context.send(proposer, new Accepted(accept.proposal()));
right: [Silent, Journal, RefusesRepeats, TwoKeys]
same:
  "context.send(proposer, new Nack(prepare.ballot(), state.promised())); → nothing": a Nack is a hint
  "context.send(proposer, new Nack(prepare.ballot(), promised)); → nothing": a Nack is a hint
  "context.send(proposer, new Nack(proposal.ballot(), promised)); → nothing": a Nack is a hint
  "context.send(proposer, new Nack(ballot, state.promised())); → nothing": a Nack is a hint
  "prepare.ballot().compareTo(state.promised()) >= 0 → prepare.ballot().compareTo(state.promised()) > 0": a Prepare that comes twice may stay unanswered, since its proposer goes on with a higher ballot
