engine: store
role: versions
class: MyVersions
title:
  zh: 看见哪个版本
  en: Which version
task:
  zh: |
    写数据库的**版本管理**：`MyVersions implements Versioning`。谁写一行，就给它添一个版本，旧的还留着，所以谁都不用等。事务中止了，它写的版本也还在。

    - `onBegin`：事务开始。先开始的编号小。
    - `onRead`：它看见这一行的哪个版本？最新的在前；返回下标，或者 `NOTHING`。
    - `onWrite`、`onCommit`：它要写一行，要提交。返回 `false`，它就中止。
    - `onTidy`：数据库清理旧版本。每一行要留下最新的几个版本？

    级别有三种：`READ_COMMITTED` 看见读的那一刻已经提交的，`SNAPSHOT` 看见自己开始时已经提交的，`SERIALIZABLE` 和 `SNAPSHOT` 一样看。自己写的，总能看见。必须做到：

    - 看见的版本对；删掉的行就是没有了；
    - 两个事务同时改同一行，只有一个能提交。*同时*是说，每一个都在另一个结束之前就开始了；对 `READ_COMMITTED` 来说，只有别人写了还没提交、它就接着写，才算同时。两个事务级别不同，就看后提交的那个；
    - 全是 `SERIALIZABLE` 时，结果要像一个接一个跑出来的，只读的事务也算在内。去读一行，发现没有这一行，也是读；
    - 不无故中止：要么有人同时改同一行，而且那个人没有中止；要么事务是 `SERIALIZABLE`，而且一方读了另一方同时在改的；
    - 清理时，每个未结束的事务读到的版本都要留下，最新的已提交版本也要留下。各事务读到的版本不同，就留到其中最旧的那个；没有未结束的事务，就留到最新的已提交版本；
    - 更旧的要清掉。也允许按编号估计，多留一些：还在用的各份快照，取的时候有哪些事务没结束（包括取快照的事务）？编号比它们都小的事务提交的版本里，可以留到最新的那个。
  en: |
    Write the part of a database that manages **versions**: `MyVersions implements Versioning`. Whoever writes a row adds a version to it, and the old ones stay. So nobody waits. What a transaction wrote stays even if it gives up, so make sure that nobody sees it.

    - `onBegin`: a transaction begins. Whoever begins first has the lower number.
    - `onRead`: which version of this row does it see? The newest comes first; return an index, or `NOTHING`.
    - `onWrite`, `onCommit`: it wants to write a row, or to commit. If you return `false`, it gives up.
    - `onTidy`: the database throws away old versions. How many stay, counted from the newest?

    There are three levels. `READ_COMMITTED` sees what is committed by the time it reads. `SNAPSHOT` sees what had been committed when it began, and so does `SERIALIZABLE`. All see what they wrote themselves. What must hold:

    - Everybody sees the right version. A row that is deleted is not there.
    - Of two who change the same row at the same time, only one commits. *At the same time* means that each began before the other had ended. For `READ_COMMITTED`, it means only that one writes over what the other has not committed yet. Where levels meet, that of the later one to commit counts.
    - Where all are `SERIALIZABLE`, they come out as if one had run after the other, also those that only read. Who looks for a row and finds none, has read, too.
    - Nobody gives up for nothing. Either another one changes the same row at the same time, and has not given up; or it is `SERIALIZABLE`, and one of them has read what the other changes.
    - Tidying keeps the version that each transaction under way would read, and the newest committed one. Where they would read different ones, keep all down to the oldest of these; where nobody is under way, down to the newest committed one.
    - What is older must go. You may go by numbers instead, which keeps more: down to the newest committed version whose writer began before all who were under way when a snapshot still in use was taken, its owner included.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 快照, en: A snapshot }
    families:
      - { id: snapshots, visible: 3, hidden: 57, points: 30 }
  - title: { zh: 两个事务写同一行, en: Two who write }
    families:
      - { id: writers, visible: 10, hidden: 57, points: 15 }
  - title: { zh: 两种级别, en: Two levels }
    families:
      - { id: levels, visible: 8, hidden: 57, points: 10 }
  - title: { zh: 旧版本, en: Old versions }
    families:
      - { id: old-versions, visible: 12, hidden: 57, points: 10 }
  - title: { zh: 像是一个接一个, en: As if alone }
    families:
      - { id: skew, visible: 20, hidden: 57, points: 15 }
  - title: { zh: 什么都可能发生, en: Anything goes }
    families:
      - { id: storm, adversary: 125000, points: 20 }
hints:
  - zh: |
      `committed` 里已经记着有谁提交了。在 `onBegin` 里给它拍一份快照：`new HashSet<>(committed)`，按事务的编号存进一个 `Map`。`onRead` 里先找自己写的版本，没有，就找第一个写它的人在快照里的。
    en: |
      `committed` already has who has committed. Take a copy of it in `onBegin`, `new HashSet<>(committed)`, and keep it in a `Map` by the number of the transaction. In `onRead`, look for a version of its own first. If there is none, take the first whose writer is in the copy.
  - zh: |
      要写的这一行，有没有哪个版本是别人写的、我看不见、写它的人又没有中止？有，就是冲突。所以还得在 `onAbort` 里记下谁中止了。
    en: |
      Does the row have a version that somebody else wrote, that I do not see, and whose writer has not given up? Then we are in each other's way. So write down in `onAbort` who has given up.
  - zh: |
      清理：在已提交的版本里，找出每个未结束事务的快照都包含的、最新的那个。它和比它新的都要留；更旧的，谁也不会再看。
    en: |
      Old versions: find the newest committed one that is in the snapshot of everybody who is still under way. It stays, and so does what is newer. Nobody will look at what is older.
  - zh: |
      可串行化：提交之前看一看，我开始之后提交的那些人，有没有写过我读的东西？所以得记下每个事务读过什么、写过什么。
    en: |
      Serializable: look back before you let it commit. Has anybody who committed since it began written what it has read? So keep what each transaction reads and writes.
right: [FirstCommitterWins, DangerousStructures]
wrong:
  # The newest version, whoever wrote it.
  SeesTheNewest:
    breaks: snapshot
    edit: |
      - if (sees(transaction, versions.get(i).writer())) {
      + if (i == 0) {
  # Compares numbers, as if lower ones had all committed.
  ComparesNumbers:
    breaks: snapshot
    edit: |
      - return seen.contains(writer);
      + return writer <= transaction && !aborted.contains(writer);
  # The same, without those that are under way.
  LowerAndCommitted:
    breaks: snapshot
    edit: |
      - return seen.contains(writer);
      + return writer <= transaction && committed.contains(writer);
  # Sees what others took back.
  SeesWhatWasTakenBack:
    breaks: snapshot
    edit: |
      aborted.add(transaction);
      + committed.add(transaction);
  # Looks anew each time.
  LooksAnew:
    breaks: snapshot
    edit: |
      - Set<Integer> seen = work.level() == Level.READ_COMMITTED ? committed : work.snapshot();
      + Set<Integer> seen = committed;
  # Keeps its snapshot at each level.
  AlwaysASnapshot:
    breaks: snapshot
    edit: |
      - Set<Integer> seen = work.level() == Level.READ_COMMITTED ? committed : work.snapshot();
      + Set<Integer> seen = work.snapshot();
  # Does not see what it wrote itself.
  BlindToItself:
    breaks: snapshot
    edit: |
      - if (versions.get(i).writer() == transaction) {
      + if (false) {
  # Skips the version that says that a row is gone.
  IgnoresDeletes:
    breaks: snapshot
    edit: |
      - if (sees(transaction, versions.get(i).writer())) {
      + if (sees(transaction, versions.get(i).writer()) && !versions.get(i).isDeleted()) {
  # The last one to commit wins.
  LastOneWins:
    breaks: one-writer
    edit: |
      if (writer != transaction && !aborted.contains(writer) && !sees(transaction, writer)) {
      - return false;
      + return true;
  # Asks only whether the newest version is committed.
  LooksAtTheNewestAlone:
    breaks: one-writer
    edit: |
      - if (writer != transaction && !aborted.contains(writer) && !sees(transaction, writer)) {
      + if (!committed.contains(writer) && writer != transaction && !aborted.contains(writer)) {
  # Takes those who gave up for those who are under way.
  AfraidOfGhosts:
    breaks: reason
    edit: |
      - if (writer != transaction && !aborted.contains(writer) && !sees(transaction, writer)) {
      + if (writer != transaction && !sees(transaction, writer)) {
  # A snapshot is enough for it at every level.
  SnapshotIsEnough:
    breaks: serializable
    edit: |
      - if (works.get(transaction).level() == Level.SERIALIZABLE && hasMissedSomething(transaction)) {
      -   return false;
      - }
  # Asks everybody to have been alone.
  AlwaysSerializable:
    breaks: reason
    edit: |
      - if (works.get(transaction).level() == Level.SERIALIZABLE && hasMissedSomething(transaction)) {
      + if (hasMissedSomething(transaction)) {
  # Never commits.
  NeverCommits:
    breaks: reason
    edit: |
      - if (works.get(transaction).level() == Level.SERIALIZABLE && hasMissedSomething(transaction)) {
      -   return false;
      - }
      - committed.add(transaction);
      - return true;
      + return false;
  # Keeps nothing but the newest committed version.
  ForgetsReaders:
    breaks: needed
    edit: |
      - if (isSeenByAll(versions.get(i).writer())) {
      + if (committed.contains(versions.get(i).writer())) {
  # Throws away whatever only the newest snapshot does not need.
  AsksTheLastAlone:
    breaks: needed
    edit: |
      private boolean isSeenByAll(int writer) {
      + boolean isSeen = true;

      - if (isOpen && !sees(transaction, writer)) {
      -   return false;
      - }
      - }
      - return committed.contains(writer);
      + if (isOpen) {
      +   isSeen = sees(transaction, writer);
      + }
      + }
      + return isSeen && committed.contains(writer);
  # Keeps what nobody looks at who has no snapshot.
  KeepsForReadCommitted:
    breaks: tidy
    edit: |
      - if (isOpen && !sees(transaction, writer)) {
      + if (isOpen && !works.get(transaction).snapshot().contains(writer)) {
  # Keeps everything.
  KeepsAll:
    breaks: tidy
    edit: |
      - return i + 1;
      + return versions.size();
same:
  "committed(versions.get(i).writer()) < until → committed(versions.get(i).writer()) <= until": no two things happen at one moment
  "other.committed < me.begun → other.committed <= me.begun": no two things happen at one moment
  "other.committed > since → other.committed >= since": no two things happen at one moment
  "committed(writer) < oldest → committed(writer) <= oldest": no two things happen at one moment
  "writer < reader.next → writer <= reader.next": that is the reader itself, which has not committed
  "index++; → nothing": nobody may write over an open transaction, so its own version is the first
  "other.state == State.COMMITTED && other.hasMissed && other.isMissed → other.state == State.COMMITTED && other.hasMissed || other.isMissed": more give up, each where one has read what the other changes, as the task allows
  "other.state == State.COMMITTED && other.hasMissed → other.state == State.COMMITTED || other.hasMissed": more give up, each where one has read what the other changes, as the task allows
  "me.isMissed && me.hasMissed → me.isMissed || me.hasMissed": more give up, each where one has read what the other changes, as the task allows
