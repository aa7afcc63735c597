engine: commit
role: coordinator
class: MyCoordinator
title:
  zh: 协调者
  en: The coordinator
task:
  zh: |
    写两段式提交的**协调者**：`MyCoordinator implements Coordinator`。参与者不用你写，它们没有错。

    - `onRequest`：客户请求提交一个事务。把 `Prepare` 发给每个参与者（起始代码已经写好）。
    - `onVote`：有人投票了。人人都投了赞成票才能提交；有一张反对票就中止。决定用 `Decided` 告诉参与者。
    - `onTimer`：你用 `context.setTimer` 设的定时器到点了。
    - `onInquiry`：某个参与者投过赞成票，还不知道结果，来问你。你不答，它过一阵再问。
    - `start`：每次启动时调用。崩溃之后是一个新对象，要记得的事从 `context.disk()` 读回来。

    顺利的时候，一条消息最多走 2 毫秒，一来一回最多 4 毫秒。必须做到：

    - 只有人人的赞成票都到了（询问也可以算作赞成票），才说提交；说过的决定不改，崩溃之后也不改；
    - 没有故障、人人都能提交时，要提交，而且两个来回之内办完，每个事务最多同步两次磁盘；
    - 一切恢复正常之后，十秒之内没有参与者还在存疑。
  en: |
    Write the **coordinator** of two-phase commit: `MyCoordinator implements Coordinator`. The participants are given, and make no mistakes.

    - `onRequest`: a client wants a transaction committed. Send each participant a `Prepare` (the starter does).
    - `onVote`: somebody has voted. Commit only if all have voted yes; one no is enough to abort. Tell the participants with `Decided`.
    - `onTimer`: a timer that you set with `context.setTimer` has run out.
    - `onInquiry`: a participant has voted yes, does not know what came of it, and asks. If you are silent, it asks again later.
    - `start`: called at every start. After a crash you are a new object; read what you need from `context.disk()`.

    On a good day a message takes at most 2 ms, so there and back takes at most 4. What must hold:

    - You say commit only when the yes of every participant has arrived; an inquiry is as good as a yes. What you have said stands, also after a crash.
    - When nothing fails and everybody can commit, you commit, within two round trips, and with at most two syncs for each transaction.
    - Ten seconds after all is well again, no participant is in doubt.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 数清楚票, en: Count the votes }
    families:
      - { id: calm, visible: 3, hidden: 17, points: 10 }
      - { id: refusal, visible: 3, hidden: 27, points: 10 }
      - { id: crowd, visible: 2, hidden: 23, points: 5 }
  - title: { zh: 有人没有回音, en: Somebody does not answer }
    families:
      - { id: lost, visible: 3, hidden: 47, points: 5 }
      - { id: slow, visible: 2, hidden: 23, points: 5 }
      - { id: late, visible: 3, hidden: 47, points: 10 }
      - { id: lossy, visible: 3, hidden: 47, points: 10 }
      - { id: cut, visible: 2, hidden: 23, points: 5 }
  - title: { zh: 崩溃的是你, en: You crash }
    families:
      - { id: undecided, visible: 2, hidden: 48, points: 10 }
      - { id: unsent, visible: 2, hidden: 48, points: 10 }
  - title: { zh: 样样都来, en: Anything at once }
    families:
      - { id: in-doubt, visible: 2, hidden: 23, points: 5 }
      - { id: swarm, visible: 2, hidden: 48, points: 5 }
  - title: { zh: 一种次序也不漏, en: In every order there is }
    families:
      - { id: every-order, exhaustive: 2000, points: 5 }
      - { id: every-crash, exhaustive: 6000, points: 5 }
  - title: { zh: 什么都可能发生, en: Anything goes }
    families:
      - { id: storm, adversary: 300000, points: 25 }
hints:
  - zh: |
      为每个事务记两样东西：它的 `CommitRequest`，和投过赞成票的节点。后者用 `Set<NodeId>`，不要只数票：同一张票可能来两次。集合与参与者一样多了，才告诉**每个人** `COMMIT`；见到反对票，就告诉每个人 `ABORT`，并把这个事务从表里拿掉。
    en: |
      For each transaction keep two things: its `CommitRequest`, and the nodes that have voted yes. Make the latter a `Set<NodeId>` and do not just count: the same vote may come twice. When it is as large as the list of participants, tell **everybody** `COMMIT`. At the first no, tell everybody `ABORT`, and take the transaction out of your table.
  - zh: |
      有人不投票，也要有个了结：在 `onRequest` 里 `context.setTimer(50_000, …)`，到点还没决定就中止。中止之后才到的赞成票，不理它。通知也会丢，所以要答 `onInquiry`：提交过的答 `COMMIT`，还在等票的先不答，其余的答 `ABORT`。
    en: |
      A vote that never comes must not hold up everybody: call `context.setTimer(50_000, …)` in `onRequest`, and abort if nothing is decided by then. Ignore a yes that comes after that. What you tell may be lost, so answer in `onInquiry`: `COMMIT` for what is committed, nothing yet while you still count, and `ABORT` for all else.
  - zh: |
      崩溃会带走你的表。在告诉任何人 `COMMIT` 之前，先 `context.disk().append(…)` 再 `sync()`；`start` 里把日志读回来。中止不必写：日志里没有的，就是中止了。
    en: |
      A crash takes your tables. Before you tell anybody `COMMIT`, call `context.disk().append(…)` and `sync()`, and read the log back in `start`. Aborts need not be written: what is not in the log, was aborted.
wrong:
  DoesNothing: decides
  # Never gives up on a vote.
  WaitsForEver:
    breaks: decides
    edit: |
      - private static final long PATIENCE_MICROS = 50_000;

      - /** No vote on this transaction is waited for any longer. */
      - record TimeIsUp(int transaction) implements Payload {}

      - context.setTimer(PATIENCE_MICROS, new TimeIsUp(transaction));

      - public void onTimer(Payload tag, Context context) {
      -   if (tag instanceof TimeIsUp(int transaction) && open.containsKey(transaction)) {
      -     end(open.get(transaction), Decision.ABORT, context);
      -   }
      - }
      - @Override
  # Tells everybody once, and answers no questions.
  IgnoresInquiries:
    breaks: decides
    edit: |
      - int transaction = inquiry.transaction();
      - if (!open.containsKey(transaction)) {
      -   Decision decision = committed.contains(transaction) ? Decision.COMMIT : Decision.ABORT;
      -   context.send(participant, new Decided(transaction, decision));
      - }
      + // It has been told.
  # Says nothing to who asks for a transaction that it does not know.
  AnswersOnlyWhatItKnows:
    breaks: decides
    edit: |
      - if (!open.containsKey(transaction)) {
      -   Decision decision = committed.contains(transaction) ? Decision.COMMIT : Decision.ABORT;
      -   context.send(participant, new Decided(transaction, decision));
      + if (committed.contains(transaction)) {
      +   context.send(participant, new Decided(transaction, Decision.COMMIT));
  # Commits as soon as more than half have voted yes, as if this were Paxos.
  CommitsAtMajority:
    breaks: unanimity
    edit: |
      - if (voters.size() == request.participants().size()) {
      + if (voters.size() > request.participants().size() / 2) {
  # Counts votes, and not who has voted: the same yes may come twice.
  CountsVotes:
    breaks: unanimity
    edit: |
      - private final Map<Integer, Set<NodeId>> yes = new HashMap<>();
      + private final Map<Integer, Integer> yes = new HashMap<>();

      - yes.put(transaction, new HashSet<>());
      + yes.put(transaction, 0);

      - Set<NodeId> voters = yes.get(vote.transaction());
      - voters.add(participant);
      - if (voters.size() == request.participants().size()) {
      + if (yes.merge(vote.transaction(), 1, Integer::sum) == request.participants().size()) {
  # Waits for all to answer, and does not read what they say.
  TakesAnyAnswerForYes:
    breaks: unanimity
    edit: |
      - if (!vote.yes()) {
      -   end(request, Decision.ABORT, context);
      -   return;
      - }
  # Commits when time is up and nobody has voted no.
  TakesSilenceForYes:
    breaks: unanimity
    edit: |
      - end(open.get(transaction), Decision.ABORT, context);
      + context.disk().append(new Committed(transaction));
      + context.disk().sync();
      + committed.add(transaction);
      + end(open.get(transaction), Decision.COMMIT, context);
  # Keeps one set of voters for all transactions.
  MixesTransactions:
    breaks: unanimity
    edit: |
      - private final Map<Integer, Set<NodeId>> yes = new HashMap<>();
      + private final Set<NodeId> yes = new HashSet<>();

      - yes.put(transaction, new HashSet<>());

      - Set<NodeId> voters = yes.get(vote.transaction());
      - voters.add(participant);
      - if (voters.size() == request.participants().size()) {
      + yes.add(participant);
      + if (yes.size() == request.participants().size()) {
  GuessesCommit: unanimity
  LateYesTurnsTheTide: agreement
  AnswersWhileVoting: agreement
  # Forgets a transaction when one participant has acknowledged it.
  ForgetsAtTheFirstAck:
    breaks: agreement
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
  # Tells the participants to commit, and takes it down afterwards.
  SpeaksBeforeItSyncs:
    breaks: irrevocable
    edit: |
      if (voters.size() == request.participants().size()) {
      +   end(request, Decision.COMMIT, context);

      - end(request, Decision.COMMIT, context);
  # Writes down what it commits, and never syncs.
  ForgetsToSync:
    breaks: irrevocable
    edit: |
      - context.disk().sync();
  # Writes nothing down: its memory has to do.
  ForgetsWhatItDecided:
    breaks: irrevocable
    edit: |
      - /** A line of the log: this transaction is committed. */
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
  # Nothing can go wrong when nothing is ever committed.
  AlwaysAborts:
    breaks: commits
    edit: |
      - context.disk().append(new Committed(vote.transaction()));
      - context.disk().sync();
      - committed.add(vote.transaction());
      - end(request, Decision.COMMIT, context);
      + end(request, Decision.ABORT, context);
  # Waits for a millisecond.
  LosesPatienceAtOnce:
    breaks: commits
    edit: |
      - private static final long PATIENCE_MICROS = 50_000;
      + private static final long PATIENCE_MICROS = 1_000;
  # Asks the next participant when the one before has voted.
  AsksOneByOne:
    breaks: two-round-trips
    edit: |
      - for (NodeId participant : request.participants()) {
      -   context.send(participant, new Prepare(transaction, request.participants()));
      - }
      + context.send(request.participants().get(0), new Prepare(transaction, request.participants()));

      end(request, Decision.COMMIT, context);
      + } else {
      +   NodeId next = request.participants().get(voters.size());
      +   context.send(next, new Prepare(vote.transaction(), request.participants()));
  # Takes down every single vote, and syncs each time.
  SyncsEveryVote:
    breaks: few-syncs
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
