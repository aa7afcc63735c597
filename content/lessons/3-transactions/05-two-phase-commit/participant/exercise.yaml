engine: commit
role: participant
class: MyParticipant
title:
  zh: 参与者
  en: The participant
task:
  zh: |
    写两段式提交的**参与者**：`MyParticipant implements Participant`。协调者 c0 不用你写，它没有错。

    - `onPrepare`：协调者问你能不能提交。用 `Vote` 回答。`context.canCommit(transaction)` 说的是此刻能不能；不能就投反对票，并用 `context.decide(…, ABORT)` 当场回滚。
    - `onDecided`：结果来了，也许不是头一次。用 `context.decide` 照办，再回协调者一个 `Ack`。
    - `onTimer`：定时器到点了。存疑太久，就向协调者发 `Inquiry`；知道了结果，就不再问。
    - `start`：每次启动时调用。崩溃之后是一个新对象；没投过票的事务，它那一份已经随崩溃没有了。
    - `onInquiry`：别的参与者来问你。可以不理；如果回答，只能发送你确知的结果。

    必须做到：

    - 投过赞成票，就要熬得过崩溃，照办结果之前不能改口；没有听到结果，就不自己决定；
    - 照办过的结果不反悔；确认之后，协调者就可能忘掉这个事务，对迟到的询问一律回答中止；
    - 没有故障时能提交的要提交，每个事务最多同步两次磁盘；一切恢复正常之后，十秒之内有结果。
  en: |
    Write a **participant** of two-phase commit: `MyParticipant implements Participant`. The coordinator, c0, is given, and makes no mistakes.

    - `onPrepare`: the coordinator asks whether you can commit. Answer with a `Vote`. `context.canCommit(transaction)` says whether you could now; if not, vote no, and roll back at once with `context.decide(…, ABORT)`.
    - `onDecided`: here is the outcome, perhaps not for the first time. Carry it out with `context.decide`, and send the coordinator an `Ack`.
    - `onTimer`: a timer has run out. When you have been in doubt for too long, send the coordinator an `Inquiry`. When you know, stop asking.
    - `start`: called at every start. After a crash you are a new object, and your part of every transaction that you had not voted on is gone.
    - `onInquiry`: another participant asks you. You may ignore it. If you answer, send only an outcome that you know for certain.

    What must hold:

    - A yes survives a crash, and stands until you have carried out the outcome. Who has said yes and heard nothing does not decide.
    - What you have carried out stands. Once you have acknowledged it, the coordinator may forget the transaction, and answer an old inquiry with abort.
    - When nothing fails, what can be committed is, with at most two syncs for each transaction. Ten seconds after all is well again, you have decided.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 投票，然后照办, en: "Vote, and do as told" }
    families:
      - { id: calm, visible: 3, hidden: 17, points: 10 }
      - { id: refusal, visible: 3, hidden: 27, points: 10 }
  - title: { zh: 没有人告诉你, en: Nobody tells you }
    families:
      - { id: lost, visible: 3, hidden: 47, points: 10 }
      - { id: late, visible: 2, hidden: 23, points: 5 }
      - { id: lossy, visible: 3, hidden: 47, points: 10 }
      - { id: cut, visible: 2, hidden: 23, points: 5 }
      - { id: undecided, visible: 2, hidden: 48, points: 10 }
      - { id: left-out, visible: 2, hidden: 23, points: 5 }
  - title: { zh: 崩溃的是你, en: You crash }
    families:
      - { id: in-doubt, visible: 2, hidden: 48, points: 15 }
      - { id: crash-at-io, visible: 2, hidden: 48, points: 15 }
  - title: { zh: 样样都来, en: Anything at once }
    families:
      - { id: swarm, visible: 2, hidden: 48, points: 5 }
  - title: { zh: 什么都可能发生, en: Anything goes }
    families:
      - { id: storm, adversary: 300000, points: 25 }
hints:
  - zh: |
      先走通直路：`onPrepare` 里问 `context.canCommit`，能就投赞成票，不能就投反对票并且 `decide(…, Decision.ABORT)`；`onDecided` 里 `decide`，然后回 `Ack`。
    en: |
      Begin with the straight road. In `onPrepare` ask `context.canCommit`: vote yes if you can; if not, vote no and `decide(…, Decision.ABORT)`. In `onDecided`, `decide` and send an `Ack`.
  - zh: |
      投过赞成票就设一个定时器，到点还没有结果就发 `Inquiry`，再设一次。哪些事务存疑、哪些已经了结，各用一个 `Map` 记着：同一条消息会来两次。
    en: |
      With every yes, set a timer. If it runs out before you know, send an `Inquiry` and set it again. Keep one `Map` of transactions in doubt and one of those that are over: the same message may come twice.
  - zh: |
      崩溃之后 `canCommit` 会说不能，可你也许已经投过赞成票。所以投票之前先 `append` 一条记录并 `sync`，`start` 里把日志从头读一遍；再被问到，就照记录回答，不要重新考虑。
    en: |
      After a crash `canCommit` says no, though you may have voted yes. So before you vote, `append` a line and `sync`; in `start`, read the log from its beginning. When you are asked again, answer from the record. Do not think again.
  - zh: |
      结果也要先落盘，再回 `Ack`。人人都确认过的事务，协调者会忘掉；你若重启后再去问，它只会答“中止”。
    en: |
      The outcome has to be synced before the `Ack`, too. The coordinator forgets what everybody has acknowledged; if you then restart and ask, it can only say *abort*.
wrong:
  DoesNothing: commits
  VotesNoToEverything: commits
  # Never asks itself whether it can commit.
  VotesYesToEverything:
    breaks: honest-vote
    edit: |
      - if (!context.canCommit(transaction)) {
      -   context.send(coordinator, new Vote(transaction, false));
      -   context.decide(transaction, Decision.ABORT);
      -   ended.put(transaction, Decision.ABORT);
      -   return;
      - }
  # Votes no, and waits to be told what everybody can see coming.
  KeepsItsLocksAfterANo:
    breaks: decides
    edit: |
      - context.decide(transaction, Decision.ABORT);
      - ended.put(transaction, Decision.ABORT);
  # Has voted yes, waits for a while, and rolls back.
  AbortsWhenItHearsNothing:
    breaks: in-doubt
    edit: |
      if (tag instanceof Inquiry(int transaction) && inDoubt.containsKey(transaction)) {
      -   ask(transaction, context);
      +   context.decide(transaction, Decision.ABORT);
      +   write(new Ended(transaction, Decision.ABORT), context);
      +   inDoubt.remove(transaction);
      +   ended.put(transaction, Decision.ABORT);
  # All must have said yes, or somebody would have told it.
  CommitsWhenItHearsNothing:
    breaks: in-doubt
    edit: |
      if (tag instanceof Inquiry(int transaction) && inDoubt.containsKey(transaction)) {
      -   ask(transaction, context);
      +   context.decide(transaction, Decision.COMMIT);
      +   write(new Ended(transaction, Decision.COMMIT), context);
      +   inDoubt.remove(transaction);
      +   ended.put(transaction, Decision.COMMIT);
  # Starts with a clean table: what was not over is rolled back.
  RollsBackAfterACrash:
    breaks: in-doubt
    edit: |
      for (int transaction : inDoubt.keySet()) {
      -   ask(transaction, context);
      +   context.decide(transaction, Decision.ABORT);
      +   ended.put(transaction, Decision.ABORT);
      }
      + inDoubt.clear();
  # Tells a peer that asks what it expects: it has voted yes, so it will be a commit.
  SpreadsRumours:
    breaks: in-doubt
    edit: |
      + @Override
      + public void onInquiry(NodeId peer, Inquiry inquiry, ParticipantContext context) {
      +   int transaction = inquiry.transaction();
      +   if (inDoubt.containsKey(transaction)) {
      +     context.send(peer, new Decided(transaction, Decision.COMMIT));
      +   }
      + }
      private void ask(int transaction, ParticipantContext context) {
      -   context.send(inDoubt.get(transaction), new Inquiry(transaction));
      +   for (int i = 0; i < context.nodeCount(); i++) {
      +     if (i != context.self().index()) {
      +       context.send(new NodeId(i), new Inquiry(transaction));
      +     }
      +   }
  # Says abort to a peer that asks, since it has not voted; then it is asked, and votes yes.
  GivesItsWordToAPeer:
    breaks: one-vote
    edit: |
      + @Override
      + public void onInquiry(NodeId peer, Inquiry inquiry, ParticipantContext context) {
      +   int transaction = inquiry.transaction();
      +   if (!inDoubt.containsKey(transaction)) {
      +     Decision decision = ended.getOrDefault(transaction, Decision.ABORT);
      +     context.send(peer, new Decided(transaction, decision));
      +   }
      + }
      private void ask(int transaction, ParticipantContext context) {
      -   context.send(inDoubt.get(transaction), new Inquiry(transaction));
      +   for (int i = 0; i < context.nodeCount(); i++) {
      +     if (i != context.self().index()) {
      +       context.send(new NodeId(i), new Inquiry(transaction));
      +     }
      +   }
  ThinksAgain: one-vote
  # Keeps a log, and starts without looking at it.
  DoesNotReadItsLog:
    breaks: one-vote
    edit: |
      - @Override
      - public void start(ParticipantContext context) {
      -   for (Payload line : context.disk().log()) {
      -     if (line instanceof Prepared(int transaction, NodeId coordinator)) {
      -       inDoubt.put(transaction, coordinator);
      -     } else if (line instanceof Ended(int transaction, Decision decision)) {
      -       inDoubt.remove(transaction);
      -       ended.put(transaction, decision);
      -     }
      -   }
      -   for (int transaction : inDoubt.keySet()) {
      -     ask(transaction, context);
      -   }
      - }
  # Votes, and takes it down afterwards.
  VotesBeforeItSyncs:
    breaks: durable-vote
    edit: |
      - write(new Prepared(transaction, coordinator), context);

      +   context.send(coordinator, new Vote(transaction, true));
      +   write(new Prepared(transaction, coordinator), context);
      + } else {
      +   context.send(coordinator, new Vote(transaction, true));
      }
      - context.send(coordinator, new Vote(transaction, true));
  # Writes everything down, and never syncs.
  ForgetsToSync:
    breaks: durable-vote
    edit: |
      - context.disk().sync();
  # Waits to be told.
  NeverAsks:
    breaks: decides
    edit: |
      - private static final long PATIENCE_MICROS = 20_000;

      - }
      - for (int transaction : inDoubt.keySet()) {
      -   ask(transaction, context);

      inDoubt.put(transaction, coordinator);
      - context.setTimer(PATIENCE_MICROS, new Inquiry(transaction));

      -   if (tag instanceof Inquiry(int transaction) && inDoubt.containsKey(transaction)) {
      -     ask(transaction, context);
      -   }
      - }
      - private void ask(int transaction, ParticipantContext context) {
      -   context.send(inDoubt.get(transaction), new Inquiry(transaction));
      -   context.setTimer(PATIENCE_MICROS, new Inquiry(transaction));
      +   // Somebody will say.
  # Asks once what came of it, and leaves it at that.
  AsksOnce:
    breaks: decides
    edit: |
      context.send(inDoubt.get(transaction), new Inquiry(transaction));
      - context.setTimer(PATIENCE_MICROS, new Inquiry(transaction));
  # Acknowledges the decision, and takes it down afterwards.
  AcknowledgesBeforeItSyncs:
    breaks: irrevocable
    edit: |
      - write(new Ended(transaction, decided.decision()), context);

      +   context.send(from, new Ack(transaction));
      +   write(new Ended(transaction, decided.decision()), context);
      + } else {
      +   context.send(from, new Ack(transaction));
      }
      - context.send(from, new Ack(transaction));
  # Does what it is told, and does not say so.
  NeverAcknowledges:
    breaks: acknowledges
    edit: |
      - context.send(from, new Ack(transaction));
  # Asks on when it has long been told.
  AsksForEver:
    breaks: asks-no-more
    edit: |
      private static final long PATIENCE_MICROS = 20_000;
      + private static final NodeId COORDINATOR = new NodeId(0);

      - if (tag instanceof Inquiry(int transaction) && inDoubt.containsKey(transaction)) {
      + if (tag instanceof Inquiry(int transaction)) {

      - context.send(inDoubt.get(transaction), new Inquiry(transaction));
      + context.send(COORDINATOR, new Inquiry(transaction));
  # Takes down that it was asked, then how it votes, then how it ended.
  SyncsOnceMore:
    breaks: few-syncs
    edit: |
      return;
      }
      + write(prepare, context);
right: [AsksItsPeers, OneKeyEach, Restless]
same:
  "ended.put(transaction, Decision.ABORT); → nothing": a late Prepare gets the same no once more
  "write(new Ended(transaction, Decision.ABORT), context); → nothing": what a crash takes can not be committed later
  "state.decision().isEmpty() → !(state.decision().isEmpty())": an inquiry tells of the yes as well, and a yes after the end changes nothing
  "context.send(coordinator, new Vote(transaction, true)); → nothing": an inquiry tells of the yes as well
  "known.remove((Integer) transaction); → nothing": a number that is there twice is asked for twice
  "context.send(peer, new Decided(transaction, ended.get(transaction))); → nothing": peers ask the coordinator as well
