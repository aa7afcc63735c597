engine: commit
role: participant
class: MyParticipant
difficulty: medium
title:
  zh: 参与者
  en: The participant
task:
  zh: |
    实现两阶段提交的**参与者**：`MyParticipant implements Participant`。协调者是现成的，而且是正确的。运行记录中的参与者叫银行 1、银行 2，依此类推。

    在 `onPrepare` 中用 `Vote` 响应，`context.canCommit(transaction)` 返回数据库此刻能否提交。决定在 `onDecided` 中收到，`context.decide(transaction, decision)` 执行决定并释放锁。
  en: |
    Implement a **participant** of two-phase commit: `MyParticipant implements Participant`. The coordinator is provided and correct. In a run, the participants are named Bank 1, Bank 2 and so on.

    Reply to `onPrepare` with a `Vote`. `context.canCommit(transaction)` says whether your database can commit now. The decision arrives in `onDecided`. `context.decide(transaction, decision)` applies it and releases the locks.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 投票并执行决定, en: Vote and apply the decision }
    task:
      zh: |
        没有故障，但有的事务无法提交。
      en: |
        There are no faults, but some transactions cannot commit.
    rules:
      - property: honest-vote
        zh: 能提交才可以投赞成票。
        en: Vote yes only if you can commit.
      - property: commits
        zh: 没有故障且能够提交时，必须投赞成票。
        en: If no fault occurs and you can commit, vote yes.
      - property: decides
        message: broken.undecided.refused
        zh: 投反对票之后，用 `context.decide(…, ABORT)` 回滚。
        en: After a no vote, roll back with `context.decide(…, ABORT)`.
      - property: decides
        message: broken.undecided.told
        zh: 收到决定之后，调用 `context.decide` 执行它。
        en: When you receive a decision, apply it with `context.decide`.
      - property: unanimity
        zh: 只能提交自己投过赞成票的事务。
        en: Commit only a transaction on which you voted yes.
      - property: agreement
        zh: 投赞成票之后，执行的决定不能与协调者的不同。
        en: After a yes vote, never apply a decision that differs from the coordinator's.
      - property: acknowledges
        zh: 提交之后，必须向协调者发送 `Ack`。
        en: After committing, send the coordinator an `Ack`.
      - property: validity
        zh: 收到事务的 `Prepare` 之后才能投票，票要发给协调者。
        en: Vote only on a transaction for which you received `Prepare`, and send the vote to the coordinator.
    hints:
      - zh: |
          在 `onPrepare` 里，`context.canCommit` 返回 true 就投赞成票，否则投反对票并调用 `decide(…, Decision.ABORT)`。在 `onDecided` 里调用 `decide`，然后发送 `Ack`。
        en: |
          In `onPrepare`, vote yes if `context.canCommit` returns true. Otherwise vote no and call `decide(…, Decision.ABORT)`. In `onDecided`, call `decide` and send an `Ack`.
    families:
      - { id: calm, visible: 3, hidden: 17, points: 10 }
      - { id: refusal, visible: 3, hidden: 27, points: 10 }
  - title: { zh: 存疑, en: In doubt }
    task:
      zh: |
        消息可能丢失、重复或延迟，协调者可能崩溃。存疑时，用定时器反复向协调者发送 `Inquiry`。

        协作终止是可选的：你可以询问其他参与者，也可以在 `onInquiry` 中回答它们。
      en: |
        Messages can be lost, duplicated or delayed, and the coordinator can crash. While you are in doubt, use a timer to send the coordinator an `Inquiry` repeatedly.

        Cooperative termination is optional: you may send inquiries to other participants, and answer theirs in `onInquiry`.
    rules:
      - property: in-doubt
        zh: 投赞成票之后，只能执行或转发自己收到过的决定。
        en: After a yes vote, apply or forward only a decision that you have received.
      - property: decides
        zh: 故障停止后 10 秒内，必须执行决定。
        en: Apply a decision within 10 s after the faults stop.
      - property: one-vote
        zh: 事务尚未决定时，不能更改投票。
        en: Do not change your vote while the transaction is undecided.
      - property: one-vote
        zh: 自行中止或者向其他参与者发送过 `ABORT` 之后，不能再投赞成票。
        en: Do not vote yes after you have aborted on your own or sent `ABORT` to another participant.
      - property: asks-no-more
        zh: 收到决定之后，最多再向协调者询问 20 次。
        en: After receiving the decision, send the coordinator at most 20 more inquiries.
    hints:
      - zh: |
          每投一张赞成票就设一个定时器。到期时仍然存疑，就发送 `Inquiry`，再设一次。
        en: |
          Set a timer with each yes vote. If it expires while you are in doubt, send an `Inquiry` and set it again.
      - zh: |
          存疑的事务和已决定的事务各用一个 `Map` 记录，因为任何消息都可能到达两次。
        en: |
          Keep one map of in-doubt transactions and one of decided transactions, because any message may arrive twice.
    families:
      - { id: lost, visible: 3, hidden: 47, points: 8 }
      - { id: after-decision, visible: 1, hidden: 1, points: 2 }
      - { id: late, visible: 2, hidden: 23, points: 5 }
      - { id: lossy, visible: 3, hidden: 47, points: 10 }
      - { id: cut, visible: 2, hidden: 23, points: 5 }
      - { id: undecided, visible: 2, hidden: 48, points: 10 }
      - { id: left-out, visible: 2, hidden: 23, points: 5 }
  - title: { zh: 崩溃恢复, en: Crash recovery }
    task:
      zh: |
        参与者会崩溃：字段、定时器和没有刷盘的写入都会丢失。每次重启都会在新对象上调用 `start`。只有在收到 `Prepare` 之后刷过盘，这个事务的修改才不会丢失。

        收齐确认之后，协调者可能删除事务的记录。此后它对任何询问（包括迟到的）都回答 `ABORT`。
      en: |
        The participant now crashes, which loses its fields, timers and unsynced writes. Each restart calls `start` on a new object. A transaction's changes survive only if you synced after receiving its `Prepare`.

        After all acknowledgements, the coordinator may forget a transaction. It then answers any inquiry, even a delayed one, with `ABORT`.
    rules:
      - property: durable-vote
        zh: 投赞成票之前，必须先写日志并刷盘。
        en: Write and sync a log record before you vote yes.
      - property: one-vote
        zh: 崩溃前投出的票，重启之后仍然有效。
        en: A vote that you sent before a crash still applies after the restart.
      - property: irrevocable
        zh: 不能对同一个事务既执行 `COMMIT` 又执行 `ABORT`，重启前后也不行。
        en: Never apply both `COMMIT` and `ABORT` to one transaction, even across a restart.
      - property: few-syncs
        zh: 没有故障且所有事务都能提交时，每个事务最多刷盘两次。
        en: If no fault occurs and all transactions can commit, sync at most twice per transaction.
    hints:
      - zh: |
          在 `start` 里读回日志。再次收到 `Prepare` 时，重发日志里的那张票，不要再调用 `canCommit`，它现在可能返回 false。
        en: |
          Read your log in `start`. If `Prepare` arrives again, repeat the logged vote without calling `canCommit`, which may now return false.
      - zh: |
          先把决定刷盘，再发送 `Ack`。否则协调者删除提交记录之后，你重启时还可能处于存疑状态。
        en: |
          Sync the decision before you send `Ack`. Otherwise you may restart in doubt after the coordinator has forgotten the commit.
    families:
      - { id: in-doubt, visible: 2, hidden: 48, points: 15 }
      - { id: crash-at-io, visible: 2, hidden: 48, points: 15 }
  - title: { zh: 混合故障, en: Mixed faults }
    task:
      zh: |
        没有新规则。前面的故障会同时出现。
      en: |
        There are no new rules. The earlier faults occur together.
    families:
      - { id: swarm, visible: 2, hidden: 48, points: 5 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    families:
      - { id: storm, adversary: 300000, points: 25 }
wrong:
  DoesNothing: { breaks: commits, stage: 1 }
  # Votes yes without calling canCommit.
  VotesYesToEverything:
    breaks: honest-vote
    stage: 1
    edit: |
      - if (!context.canCommit(transaction)) {
      -   context.send(coordinator, new Vote(transaction, false));
      -   context.decide(transaction, Decision.ABORT);
      -   ended.put(transaction, Decision.ABORT);
      -   return;
      - }
  # Always votes no.
  VotesNoToEverything:
    breaks: commits
    stage: 1
    edit: |
      -   if (!context.canCommit(transaction)) {
      -     context.send(coordinator, new Vote(transaction, false));
      -     context.decide(transaction, Decision.ABORT);
      -     ended.put(transaction, Decision.ABORT);
      -     return;
      -   }
      -   write(new Prepared(transaction, coordinator), context);
      -   inDoubt.put(transaction, coordinator);
      -   context.setTimer(PATIENCE_MICROS, new Inquiry(transaction));
      +   context.send(coordinator, new Vote(transaction, false));
      +   context.decide(transaction, Decision.ABORT);
      +   ended.put(transaction, Decision.ABORT);
        }
      - context.send(coordinator, new Vote(transaction, true));
  # Votes no, but waits for the decision instead of rolling back.
  KeepsItsLocksAfterANo:
    breaks: decides
    stage: 2
    edit: |
      - context.decide(transaction, Decision.ABORT);
      - ended.put(transaction, Decision.ABORT);
  # Aborts on a timeout after a yes vote.
  AbortsWhenItHearsNothing:
    breaks: in-doubt
    stage: 2
    edit: |
      if (tag instanceof Inquiry(int transaction) && inDoubt.containsKey(transaction)) {
      -   ask(transaction, context);
      +   context.decide(transaction, Decision.ABORT);
      +   write(new Ended(transaction, Decision.ABORT), context);
      +   inDoubt.remove(transaction);
      +   ended.put(transaction, Decision.ABORT);
  # Commits on a timeout after a yes vote.
  CommitsWhenItHearsNothing:
    breaks: in-doubt
    stage: 2
    edit: |
      if (tag instanceof Inquiry(int transaction) && inDoubt.containsKey(transaction)) {
      -   ask(transaction, context);
      +   context.decide(transaction, Decision.COMMIT);
      +   write(new Ended(transaction, Decision.COMMIT), context);
      +   inDoubt.remove(transaction);
      +   ended.put(transaction, Decision.COMMIT);
  # Rolls back its in-doubt transactions after a restart.
  RollsBackAfterACrash:
    breaks: in-doubt
    stage: 3
    edit: |
      for (int transaction : inDoubt.keySet()) {
      -   ask(transaction, context);
      +   context.decide(transaction, Decision.ABORT);
      +   ended.put(transaction, Decision.ABORT);
      }
      + inDoubt.clear();
  # Answers a peer's inquiry with COMMIT just because it voted yes itself.
  SpreadsRumours:
    breaks: in-doubt
    stage: 2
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
  # Sends ABORT to a peer before it has voted, and later votes yes.
  GivesItsWordToAPeer:
    breaks: one-vote
    stage: 2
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
  # Calls canCommit again for each duplicate Prepare, so its vote can change.
  ThinksAgain:
    breaks: one-vote
    stage: 3
    edit: |
      + if (!context.canCommit(transaction)) {
      +   context.send(coordinator, new Vote(transaction, false));
      +   context.decide(transaction, Decision.ABORT);
      +   ended.put(transaction, Decision.ABORT);
      +   return;
      + }
        if (!inDoubt.containsKey(transaction)) {
      -   if (!context.canCommit(transaction)) {
      -     context.send(coordinator, new Vote(transaction, false));
      -     context.decide(transaction, Decision.ABORT);
      -     ended.put(transaction, Decision.ABORT);
      -     return;
      -   }
  # Keeps a log, and starts without looking at it.
  DoesNotReadItsLog:
    breaks: one-vote
    stage: 3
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
  # Sends its vote before it logs it.
  VotesBeforeItSyncs:
    breaks: durable-vote
    stage: 3
    edit: |
      - write(new Prepared(transaction, coordinator), context);

      +   context.send(coordinator, new Vote(transaction, true));
      +   write(new Prepared(transaction, coordinator), context);
      + } else {
      +   context.send(coordinator, new Vote(transaction, true));
      }
      - context.send(coordinator, new Vote(transaction, true));
  # Logs everything, but never syncs.
  ForgetsToSync:
    breaks: durable-vote
    stage: 3
    edit: |
      - context.disk().sync();
  # Never sends an inquiry.
  NeverAsks:
    breaks: decides
    stage: 2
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
  # Sends only one inquiry.
  AsksOnce:
    breaks: decides
    stage: 2
    edit: |
      context.send(inDoubt.get(transaction), new Inquiry(transaction));
      - context.setTimer(PATIENCE_MICROS, new Inquiry(transaction));
  # Acknowledges the decision before it logs it.
  AcknowledgesBeforeItSyncs:
    breaks: irrevocable
    stage: 3
    edit: |
      - write(new Ended(transaction, decided.decision()), context);

      +   context.send(from, new Ack(transaction));
      +   write(new Ended(transaction, decided.decision()), context);
      + } else {
      +   context.send(from, new Ack(transaction));
      }
      - context.send(from, new Ack(transaction));
  # Applies the decision, but sends no Ack.
  NeverAcknowledges:
    breaks: acknowledges
    stage: 1
    edit: |
      - context.send(from, new Ack(transaction));
  # Keeps sending inquiries after it has received the decision.
  AsksForEver:
    breaks: asks-no-more
    stage: 2
    edit: |
      private static final long PATIENCE_MICROS = 20_000;
      + private static final NodeId COORDINATOR = new NodeId(0);

      - if (tag instanceof Inquiry(int transaction) && inDoubt.containsKey(transaction)) {
      + if (tag instanceof Inquiry(int transaction)) {

      - context.send(inDoubt.get(transaction), new Inquiry(transaction));
      + context.send(COORDINATOR, new Inquiry(transaction));
  # Syncs three times: for the Prepare, the vote and the decision.
  SyncsOnceMore:
    breaks: few-syncs
    stage: 1
    edit: |
      return;
      }
      + write(prepare, context);
right: [AsksItsPeers, OneKeyEach, Restless]
same:
  "ended.put(transaction, Decision.ABORT); → nothing": a late Prepare gets the same no once more
  "write(new Ended(transaction, Decision.ABORT), context); → nothing": what a crash takes cannot be committed later
  "state.decision().isEmpty() → !(state.decision().isEmpty())": an inquiry tells of the yes as well, and a yes after the end changes nothing
  "context.send(coordinator, new Vote(transaction, true)); → nothing": an inquiry tells of the yes as well
  "known.remove((Integer) transaction); → nothing": a number that is there twice is asked for twice
  "context.send(peer, new Decided(transaction, ended.get(transaction))); → nothing": peers ask the coordinator as well
