engine: commit
role: coordinator
class: MyCoordinator
difficulty: medium
title:
  zh: 协调者
  en: The coordinator
task:
  zh: |
    实现两阶段提交的**协调者**：`MyCoordinator implements Coordinator`。参与者是现成的，而且是正确的。

    `onRequest` 开始一个事务，起始代码已经向每个参与者发送 `Prepare`。投票在 `onVote` 中收到，决定用 `Decided` 消息发送。没有故障时，一条消息最多走 2 毫秒，一次往返最多 4 毫秒。
  en: |
    Implement the **coordinator** of two-phase commit: `MyCoordinator implements Coordinator`. The participants are provided and correct.

    `onRequest` starts a transaction, and the starter sends each participant a `Prepare`. Votes arrive in `onVote`. Send your decision in a `Decided` message. Without faults, a message takes at most 2 ms, so a round trip takes at most 4 ms.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 计票, en: Count the votes }
    task:
      zh: |
        没有故障。参与者可能投反对票，几个事务可能并发执行。
      en: |
        There are no faults. A participant may vote no, and several transactions may run concurrently.
    rules:
      - property: unanimity
        zh: 收到所有参与者对这个事务的赞成票之后，才能发送 `COMMIT`。
        en: Send `COMMIT` only after every participant's yes vote for that transaction has arrived.
      - property: decides
        zh: 必须把决定发给每个投了赞成票的参与者。
        en: Send the decision to every participant that voted yes.
      - property: commits
        zh: 没有故障且所有参与者都能提交时，必须决定 `COMMIT`。
        en: If no fault occurs and every participant can commit, decide `COMMIT`.
      - property: two-round-trips
        zh: 这样的事务必须在请求到达后的两次往返之内，在所有参与者上提交。
        en: In that case, all participants must have committed within two round trips of the request.
      - property: validity
        zh: 只能向参与者发送 `Prepare` 和 `Decided`，而且只能涉及客户端请求过的事务。不能发送 `Vote`、`Ack` 或 `Inquiry`。
        en: Send `Prepare` and `Decided` only to participants, and only for transactions that a client has requested. Do not send `Vote`, `Ack` or `Inquiry`.
    hints:
      - zh: |
          为每个事务保存它的 `CommitRequest`，以及投了赞成票的参与者集合 `Set<NodeId>`。集合齐了，就向**所有**参与者发送 `COMMIT`。
        en: |
          For each transaction, store its `CommitRequest` and a `Set<NodeId>` of the participants that voted yes. When the set is complete, send `COMMIT` to **all** participants.
      - zh: |
          收到第一张反对票，就向所有参与者发送 `ABORT`，并把这个事务从表里删除。
        en: |
          On the first no vote, send `ABORT` to all participants and remove the transaction from your map.
    families:
      - { id: calm, visible: 3, hidden: 17, points: 10 }
      - { id: refusal, visible: 3, hidden: 27, points: 10 }
      - { id: crowd, visible: 2, hidden: 23, points: 5 }
  - title: { zh: 超时与询问, en: Timeouts and inquiries }
    task:
      zh: |
        消息可能丢失、重复或延迟，网络可能分区。用 `context.setTimer` 设置定时器，到期时 `onTimer` 被调用。

        存疑的参与者会发送 `Inquiry`，在 `onInquiry` 中收到；得不到响应它就一直重试。询问也可以算作赞成票。
      en: |
        Messages can be lost, duplicated or delayed, and the network can be partitioned. Set timers with `context.setTimer`; they expire in `onTimer`.

        A participant that is in doubt sends an `Inquiry`, which arrives in `onInquiry`, and repeats it until you reply. You may count an inquiry as a yes vote.
    rules:
      - property: decides
        zh: 故障停止后 10 秒内，不能再有参与者存疑。
        en: Within 10 s after the faults stop, no participant may be in doubt.
      - property: agreement
        zh: 发出一个决定之后，不能再发送相反的决定，除非接收的参与者已经执行过决定。
        en: Once you have sent a decision, never send the opposite one. The only exception is a message to a participant that has already applied its decision.
    hints:
      - zh: |
          在 `onRequest` 里调用 `context.setTimer(50_000, …)`，到期时还没有决定就中止，此后到达的票一律忽略。同一张票可能到达两次。
        en: |
          Call `context.setTimer(50_000, …)` in `onRequest`, and abort if the transaction is still undecided when the timer expires. Ignore votes that arrive later. The same vote may arrive twice.
      - zh: |
          在 `onInquiry` 里，已提交的事务回答 `COMMIT`，还在收集投票的先不回答，其余的回答 `ABORT`。
        en: |
          In `onInquiry`, reply `COMMIT` for a committed transaction. Do not reply while you are still collecting votes. Otherwise reply `ABORT`.
    families:
      - { id: lost, visible: 3, hidden: 47, points: 5 }
      - { id: slow, visible: 2, hidden: 23, points: 5 }
      - { id: late, visible: 3, hidden: 47, points: 10 }
      - { id: lossy, visible: 3, hidden: 47, points: 10 }
      - { id: cut, visible: 2, hidden: 23, points: 5 }
  - title: { zh: 崩溃恢复, en: Crash recovery }
    task:
      zh: |
        协调者会崩溃：字段、定时器和没有刷盘的写入都会丢失。每次重启都会在新对象上调用 `start`。
      en: |
        The coordinator now crashes, which loses its fields, timers and unsynced writes. Each restart calls `start` on a new object.
    rules:
      - property: irrevocable
        zh: 崩溃前发出的决定，重启之后仍然有效。
        en: A decision that you sent before a crash still applies after the restart.
      - property: few-syncs
        zh: 没有故障且所有事务都能提交时，每个事务最多刷盘两次。
        en: If no fault occurs and all transactions can commit, sync at most twice per transaction.
    hints:
      - zh: |
          发送第一条 `COMMIT` 之前，先调用 `context.disk().append(…)` 和 `sync()`；在 `start` 里读回日志。采用假定中止，就不必记录中止。
        en: |
          Call `context.disk().append(…)` and `sync()` before you send the first `COMMIT`, and read the log in `start`. With presumed abort, you need not log aborts.
    families:
      - { id: undecided, visible: 2, hidden: 48, points: 10 }
      - { id: unsent, visible: 2, hidden: 48, points: 10 }
  - title: { zh: 混合故障, en: Mixed faults }
    task:
      zh: |
        没有新规则。参与者也会崩溃，前面的故障会同时出现。
      en: |
        There are no new rules. Participants now crash too, and the earlier faults occur together.
    families:
      - { id: in-doubt, visible: 2, hidden: 23, points: 5 }
      - { id: swarm, visible: 2, hidden: 48, points: 5 }
  - title: { zh: 穷举搜索, en: Exhaustive search }
    task:
      zh: |
        没有新规则。对一个事务、两个参与者，评测会尝试所有的消息顺序和崩溃点。
      en: |
        There are no new rules. For one transaction with two participants, the grader tries every message order and every crash point.
    families:
      - { id: every-order, exhaustive: 2000, points: 5 }
      - { id: every-crash, exhaustive: 6000, points: 5 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    families:
      - { id: storm, adversary: 300000, points: 25 }
wrong:
  DoesNothing: { breaks: decides, stage: 1 }
  # Never times out on a missing vote.
  WaitsForEver:
    breaks: decides
    stage: 2
    edit: |
      - private static final long PATIENCE_MICROS = 50_000;

      - /** The timeout for the votes on this transaction. */
      - record TimeIsUp(int transaction) implements Payload {}

      - context.setTimer(PATIENCE_MICROS, new TimeIsUp(transaction));

      - public void onTimer(Payload tag, Context context) {
      -   if (tag instanceof TimeIsUp(int transaction) && open.containsKey(transaction)) {
      -     end(open.get(transaction), Decision.ABORT, context);
      -   }
      - }
      - @Override
  # Sends the decision once, and ignores inquiries.
  IgnoresInquiries:
    breaks: decides
    stage: 2
    edit: |
      - int transaction = inquiry.transaction();
      - if (!open.containsKey(transaction)) {
      -   Decision decision = committed.contains(transaction) ? Decision.COMMIT : Decision.ABORT;
      -   context.send(participant, new Decided(transaction, decision));
      - }
      + // It has been told.
  # Ignores inquiries about unknown transactions.
  AnswersOnlyWhatItKnows:
    breaks: decides
    stage: 2
    edit: |
      - if (!open.containsKey(transaction)) {
      -   Decision decision = committed.contains(transaction) ? Decision.COMMIT : Decision.ABORT;
      -   context.send(participant, new Decided(transaction, decision));
      + if (committed.contains(transaction)) {
      +   context.send(participant, new Decided(transaction, Decision.COMMIT));
  # Commits as soon as more than half have voted yes, as if this were Paxos.
  CommitsAtMajority:
    breaks: unanimity
    stage: 1
    edit: |
      - if (voters.size() == request.participants().size()) {
      + if (voters.size() > request.participants().size() / 2) {
  # Counts votes instead of voters, so a duplicate counts twice.
  CountsVotes:
    breaks: unanimity
    stage: 2
    edit: |
      - private final Map<Integer, Set<NodeId>> yes = new HashMap<>();
      + private final Map<Integer, Integer> yes = new HashMap<>();

      - yes.put(transaction, new HashSet<>());
      + yes.put(transaction, 0);

      - Set<NodeId> voters = yes.get(vote.transaction());
      - voters.add(participant);
      - if (voters.size() == request.participants().size()) {
      + if (yes.merge(vote.transaction(), 1, Integer::sum) == request.participants().size()) {
  # Counts a no vote as a yes vote.
  TakesAnyAnswerForYes:
    breaks: unanimity
    stage: 1
    edit: |
      - if (!vote.yes()) {
      -   end(request, Decision.ABORT, context);
      -   return;
      - }
  # Commits on a timeout if no participant has voted no.
  TakesSilenceForYes:
    breaks: unanimity
    stage: 2
    edit: |
      - end(open.get(transaction), Decision.ABORT, context);
      + context.disk().append(new Committed(transaction));
      + context.disk().sync();
      + committed.add(transaction);
      + end(open.get(transaction), Decision.COMMIT, context);
  # Keeps one set of voters for all transactions.
  MixesTransactions:
    breaks: unanimity
    stage: 1
    edit: |
      - private final Map<Integer, Set<NodeId>> yes = new HashMap<>();
      + private final Set<NodeId> yes = new HashSet<>();

      - yes.put(transaction, new HashSet<>());

      - Set<NodeId> voters = yes.get(vote.transaction());
      - voters.add(participant);
      - if (voters.size() == request.participants().size()) {
      + yes.add(participant);
      + if (yes.size() == request.participants().size()) {
  # Answers an inquiry about an unknown transaction with COMMIT.
  GuessesCommit:
    breaks: unanimity
    stage: 3
    edit: |
      - /** Log record: this transaction is committed. */
      - record Committed(int transaction) implements Payload {}
      + /** Log record: this transaction is aborted. */
      + record Aborted(int transaction) implements Payload {}

      - private final Set<Integer> committed = new HashSet<>();
      + private final Set<Integer> aborted = new HashSet<>();

      - if (line instanceof Committed(int transaction)) {
      -   committed.add(transaction);
      + if (line instanceof Aborted(int transaction)) {
      +   aborted.add(transaction);

      - context.disk().append(new Committed(vote.transaction()));
      - context.disk().sync();
      - committed.add(vote.transaction());

      - Decision decision = committed.contains(transaction) ? Decision.COMMIT : Decision.ABORT;
      + Decision decision = aborted.contains(transaction) ? Decision.ABORT : Decision.COMMIT;

        open.remove(request.transaction());
      + if (decision == Decision.ABORT) {
      +   aborted.add(request.transaction());
      +   context.disk().append(new Aborted(request.transaction()));
      +   context.disk().sync();
      + }
  # Keeps counting after it has aborted, and commits when the last yes vote arrives.
  LateYesTurnsTheTide:
    breaks: agreement
    stage: 2
    edit: |
      - if (request == null) {
      -   return; // It is decided, or forgotten in a crash.
      + if (request == null || committed.contains(vote.transaction())) {
      +   return;

      - if (tag instanceof TimeIsUp(int transaction) && open.containsKey(transaction)) {
      + if (tag instanceof TimeIsUp(int transaction) && !committed.contains(transaction)) {

      - if (!open.containsKey(transaction)) {
          Decision decision = committed.contains(transaction) ? Decision.COMMIT : Decision.ABORT;
          context.send(participant, new Decided(transaction, decision));
      - }

      - open.remove(request.transaction());
  # Answers an inquiry with ABORT before it has decided, and keeps counting votes.
  AnswersWhileVoting:
    breaks: agreement
    stage: 2
    edit: |
      - if (!open.containsKey(transaction)) {
      -   Decision decision = committed.contains(transaction) ? Decision.COMMIT : Decision.ABORT;
      -   context.send(participant, new Decided(transaction, decision));
      - }
      + Decision decision = committed.contains(transaction) ? Decision.COMMIT : Decision.ABORT;
      + context.send(participant, new Decided(transaction, decision));
  # Forgets a transaction when one participant has acknowledged it.
  ForgetsAtTheFirstAck:
    breaks: agreement
    stage: 2
    edit: |
      import dev.faultline.api.Context;
      + import dev.faultline.engine.commit.api.Ack;

      context.send(participant, new Decided(transaction, decision));
        }
      }
      + @Override
      + public void onAck(NodeId participant, Ack ack, Context context) {
      +   committed.remove(ack.transaction());
      + }
  # Sends COMMIT before it logs the decision.
  SpeaksBeforeItSyncs:
    breaks: irrevocable
    stage: 3
    edit: |
      if (voters.size() == request.participants().size()) {
      +   end(request, Decision.COMMIT, context);

      - end(request, Decision.COMMIT, context);
  # Logs its commits, but never syncs.
  ForgetsToSync:
    breaks: irrevocable
    stage: 3
    edit: |
      - context.disk().sync();
  # Keeps its decisions only in memory.
  ForgetsWhatItDecided:
    breaks: irrevocable
    stage: 3
    edit: |
      - /** Log record: this transaction is committed. */
      - record Committed(int transaction) implements Payload {}

      - @Override
      - public void start(Context context) {
      -   for (Payload line : context.disk().log()) {
      -     if (line instanceof Committed(int transaction)) {
      -       committed.add(transaction);
      -     }
      -   }
      - }

      - context.disk().append(new Committed(vote.transaction()));
      - context.disk().sync();
  # Aborts every transaction.
  AlwaysAborts:
    breaks: commits
    stage: 1
    edit: |
      - context.disk().append(new Committed(vote.transaction()));
      - context.disk().sync();
      - committed.add(vote.transaction());
      - end(request, Decision.COMMIT, context);
      + end(request, Decision.ABORT, context);
  # Times out after one millisecond.
  LosesPatienceAtOnce:
    breaks: commits
    stage: 1
    edit: |
      - private static final long PATIENCE_MICROS = 50_000;
      + private static final long PATIENCE_MICROS = 1_000;
  # Sends each Prepare only after the previous participant has voted.
  AsksOneByOne:
    breaks: two-round-trips
    stage: 1
    edit: |
      - for (NodeId participant : request.participants()) {
      -   context.send(participant, new Prepare(transaction, request.participants()));
      - }
      + context.send(request.participants().get(0), new Prepare(transaction, request.participants()));

      end(request, Decision.COMMIT, context);
      + } else {
      +   NodeId next = request.participants().get(voters.size());
      +   context.send(next, new Prepare(vote.transaction(), request.participants()));
  # Logs and syncs every vote.
  SyncsEveryVote:
    breaks: few-syncs
    stage: 1
    edit: |
      voters.add(participant);
      + context.disk().put(vote.transaction() + " " + participant.index(), vote);
      + context.disk().sync();
right: [PresumesCommit, ForgetsWhenAllKnow, GivesUpWhenAsked, TellsOnlyWhoWaits]
same:
  "times > 5 → times >= 5": it gives up one try earlier
  "times + 1 → times - 1": it never gives up, and asks until all have voted
  "context.setTimer(0, new Again(transaction, 0)); → nothing": after a crash participants ask
  "context.disk().append(new Over(ack.transaction())); → nothing": after a crash it tells once more what all know
