engine: consensus
role: acceptor
class: MyAcceptor
title:
  zh: 接受者
  en: The acceptor
task:
  zh: |
    写一个 Paxos **接受者**：`MyAcceptor implements Acceptor`。

    - `onPrepare`：没有承诺过更高的编号，就承诺它，回 `Promise`，并带上接受过的、编号最高的提案。
    - `onAccept`：没有承诺过更高的编号，就接受，回 `Accepted`。接受也算承诺了这个编号。《Paxos Made Simple》没有这条规则，但那样就得提防迟到的低编号提案盖掉高编号的；有了它，最后接受的总是编号最高的。
    - `start`：每次启动时调用。崩溃之后是一个新对象，要记得的事从 `context.disk()` 读回来。

    编号太低的请求，可以回 `Nack`，也可以不理；`Nack` 只是给提案者的提示，里面写什么不作评判。消息会丢、会重复、会迟到；写入之后没有 `sync` 的东西，崩溃时可能全丢，也可能只丢一部分。提案者和学习者不用你写，它们没有错；提案者每次重试都换新编号。

    你说过的话必须一直算数；只要多数接受者在，就要能选定一个值。做到了这一点，多拒绝几次不算错。
  en: |
    Write a Paxos **acceptor**: `MyAcceptor implements Acceptor`.

    - `onPrepare`: if you have promised no higher ballot, promise this one. Answer `Promise`, with the highest-ballot proposal you have accepted, if any.
    - `onAccept`: if you have promised no higher ballot, accept. Answer `Accepted`. To accept a ballot is also to promise it: *Paxos Made Simple* does without that rule, but then a late, lower proposal must not replace a higher one. With it, what you accepted last is always the highest.
    - `start`: called at every start. After a crash you are a new object; read what you need from `context.disk()`.

    Refuse a ballot that is too low with a `Nack`, or ignore it; a `Nack` is a hint for the proposer, and what it says is not judged. Messages get lost, repeated, delayed; of what is written but not synced, a crash may take all or any part. Proposers and learners are given; a proposer that tries again takes a new ballot.

    Never break your word, and let a value be chosen while a majority is up. As long as one is, to refuse more than you must is no fault.
steps: 20000000
reveal: trace
stages:
  - title: { zh: 会回答, en: Answer }
    families:
      - { id: calm, visible: 3, hidden: 17, points: 10 }
  - title: { zh: 网络不好的时候, en: On a bad network }
    families:
      - { id: lossy, visible: 3, hidden: 47, points: 10 }
      - { id: duel, visible: 3, hidden: 47, points: 10 }
      - { id: late, visible: 2, hidden: 48, points: 10 }
  - title: { zh: 熬过崩溃, en: Through crashes }
    families:
      - { id: crash, visible: 2, hidden: 48, points: 15 }
      - { id: crash-at-io, visible: 2, hidden: 73, points: 20 }
  - title: { zh: 少数派缺席, en: With a minority gone }
    families:
      - { id: minority, visible: 2, hidden: 23, points: 10 }
  - title: { zh: 一种次序也不漏, en: In every order there is }
    families:
      - { id: every-order, exhaustive: 25000, points: 5 }
      - { id: every-crash, exhaustive: 25000, points: 10 }
  - title: { zh: 什么都可能发生, en: Anything goes }
    families:
      - { id: storm, adversary: 500000, points: 25 }
hints:
  - zh: |
      接受者要记住的只有两样：承诺过的最高编号，接受过的编号最高的提案。两个回调都先拿来的编号与前者比：更低就拒绝，**相等或更高都要回答**。重发的 Prepare 编号与上次相等。
    en: |
      An acceptor remembers two things only: the highest ballot it has promised, and the highest-ballot proposal it has accepted. Both callbacks first compare the ballot that came with the former: refuse if it is lower, **answer if it is equal or higher**. A Prepare that is sent again comes with an equal ballot.
  - zh: |
      次序是：改状态，写盘，`sync`，最后才 `send`。只要 `send` 在 `sync` 之前，就有一次崩溃能让你收回说过的话。把两样状态放进同一个 `record … implements Payload`，一次 `put` 写完，就不会只留下一半。
    en: |
      The order is: change the state, write it, `sync`, and only then `send`. If `send` comes before `sync`, some crash can make you take back what you said. Put both pieces of state into one `record … implements Payload` and write it with one `put`, and a crash cannot leave you with half of it.
  - zh: |
      `start` 里读盘：有记录就恢复两个字段，没有就是第一次启动。在 `onAccept` 里接受编号 n 时，把承诺也升到 n：你可能没收到过那条 Prepare，若不升，更低的编号之后还会从你这里得到承诺。
    en: |
      Read the disk in `start`: if the record is there, restore both fields; if not, this is the first start. When `onAccept` accepts ballot n, raise the promise to n as well. You may never have seen that Prepare, and without this a lower ballot could still get a promise from you.
wrong:
  DoesNothing: decides
  LoyalToTheFirst: decides
  # Promises every ballot it is asked for, lower ones too.
  PromisesAnyBallot:
    breaks: promise-kept
    edit: |
      - if (prepare.ballot().isBelow(state.promised())) {
      -   context.send(proposer, new Nack(prepare.ballot(), state.promised()));
      -   return;
      - }
  # Keeps its promise to proposers that prepare, and accepts whatever comes.
  AcceptsBelowItsPromise:
    breaks: promise-kept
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
    edit: |
      - save(new State(ballot, Optional.of(accept.proposal())), context);
      + save(new State(state.promised(), Optional.of(accept.proposal())), context);
  # Promises well, and never says what it has accepted.
  ReportsNothing:
    breaks: report
    edit: |
      - context.send(proposer, new Promise(prepare.ballot(), state.accepted()));
      + context.send(proposer, new Promise(prepare.ballot(), Optional.empty()));
  # Remembers the first proposal that it accepted instead of the highest.
  ReportsTheFirst:
    breaks: report
    edit: |
      - save(new State(ballot, Optional.of(accept.proposal())), context);
      + Optional<Proposal> kept =
      +     state.accepted().isPresent() ? state.accepted() : Optional.of(accept.proposal());
      + save(new State(ballot, kept), context);
  # Accepts a value of its own under the proposer's ballot.
  InventsAValue:
    breaks: validity
    edit: |
      - save(new State(ballot, Optional.of(accept.proposal())), context);
      - context.send(proposer, new Accepted(accept.proposal()));
      + Proposal own = new Proposal(ballot, "mine");
      + save(new State(ballot, Optional.of(own)), context);
      + context.send(proposer, new Accepted(own));
  ForgetsItsPromise: promise-survives-crash
  # Sends its promise before the promise is safe on the disk.
  PromisesBeforeSync:
    breaks: promise-survives-crash
    edit: |
      + context.send(proposer, new Promise(prepare.ballot(), state.accepted()));
      save(new State(prepare.ballot(), state.accepted()), context);
      - context.send(proposer, new Promise(prepare.ballot(), state.accepted()));
  ForgetsWhatItAccepted: acceptance-survives-crash
  # Says that it accepted before the proposal is safe on the disk.
  AcceptsBeforeSync:
    breaks: acceptance-survives-crash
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
