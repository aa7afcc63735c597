engine: store
role: versions
class: MyVersions
difficulty: hard
title:
  zh: 版本管理
  en: A version manager
task:
  zh: |
    实现 MVCC 数据库的**版本管理**：`MyVersions implements Versioning`。每次写入或删除都给一行添加一个版本，事务从不等待。

    - 事务 ID 按 `onBegin` 的先后递增。初始数据由事务 0 写入。
    - 版本列表最新的在前，其中也有活跃的和已中止的事务写的版本。
    - `onWrite` 或 `onCommit` 返回 `false`，事务就中止。
  en: |
    Implement the **version manager** of an MVCC database: `MyVersions implements Versioning`. Each write or delete adds a version to a row, and no transaction ever waits.

    - Transaction IDs increase in the order of `onBegin`. Transaction 0 wrote the initial rows.
    - Lists of versions are newest first. They include the versions of active and aborted transactions.
    - Returning `false` from `onWrite` or `onCommit` aborts the transaction.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 快照读, en: Snapshot reads }
    task:
      zh: |
        `onRead` 返回可见版本的下标，没有就返回 `NOTHING`。本关的事务都使用 `SNAPSHOT`，同一时刻只有一个在写。
      en: |
        `onRead` returns the index of the visible version, or `NOTHING` if there is none. In this stage all transactions use `SNAPSHOT`, and only one writes at a time.
    rules:
      - property: snapshot
        message: broken.snapshot.own
        zh: 事务写过某一行，就必须读到自己最近写的版本。
        en: A transaction that has written a row must read its own latest version of it.
      - property: snapshot
        message: broken.snapshot.open
        zh: 事务没有写过某一行，就必须读到它开始之前已提交的最新版本。
        en: A transaction that has not written a row must read the newest version that was committed before it began.
      - property: snapshot
        zh: 这个版本如果是删除，就返回它的下标或 `NOTHING`，不能返回更旧的版本。
        en: If that version is a deletion, return its index or `NOTHING`, never an older version.
    hints:
      - zh: |
          在 `onBegin` 里用 `new HashSet<>(committed)` 复制已提交事务的集合，按事务 ID 存进一个 `Map`。
        en: |
          In `onBegin`, copy the set of committed transactions with `new HashSet<>(committed)`. Store the copy in a `Map`, under the transaction ID.
      - zh: |
          在 `onRead` 里先找自己写的版本。没有，就返回第一个写入者在快照里的版本。
        en: |
          In `onRead`, look for the transaction's own version first. Otherwise return the first version whose writer is in its snapshot.
    solution: Stage1
    families:
      - { id: snapshots, visible: 3, hidden: 57, points: 30 }
  - title: { zh: 写写冲突, en: Write-write conflicts }
    task:
      zh: |
        两个事务都在对方结束之前开始，就是**并发**的。并发的两个事务写同一行，就是**写写冲突**。
      en: |
        Two transactions are *concurrent* if each began before the other ended. They have a **write-write conflict** if they are concurrent and write the same row.
    rules:
      - property: one-writer
        zh: 有写写冲突的两个事务，最多一个能提交。
        en: Of two transactions with a write-write conflict, at most one may commit.
      - property: reason
        zh: 只有与某个未中止的事务有写写冲突时，才可以中止事务。
        en: Abort a transaction only if it has a write-write conflict with one that has not aborted.
    hints:
      - zh: |
          在 `onWrite` 里找这样的版本：写它的是别的事务，不在你的快照里，也没有中止。已中止的事务要在 `onAbort` 里记下来。
        en: |
          In `onWrite`, look for a version by another transaction that is not in your snapshot and has not aborted. Record aborted transactions in `onAbort`.
    solution: Stage2
    families:
      - { id: writers, visible: 10, hidden: 57, points: 15 }
  - title: { zh: 读已提交, en: Read committed }
    task:
      zh: |
        一些事务现在使用 `READ_COMMITTED`。这样的事务可以覆盖任何已提交的版本，只与写入那一刻尚未提交的版本冲突。

        写同一行的两个事务级别不同时，按较晚提交的那个事务的级别判断。
      en: |
        Some transactions now use `READ_COMMITTED`. Such a transaction may overwrite any committed version. Its write conflicts only with a version that is uncommitted at that moment.

        If two writers of a row use different levels, apply the rule for the one that commits later.
    rules:
      - property: snapshot
        zh: "`READ_COMMITTED` 事务必须读到自己最近写的版本；没有写过，就读到此刻已提交的最新版本。"
        en: A `READ_COMMITTED` transaction must read its own latest version, or else the newest version committed before the read.
      - property: reason
        zh: 不能因为在它写入之前就已提交的版本而中止 `READ_COMMITTED` 事务。
        en: Do not abort a `READ_COMMITTED` transaction because of a version that was committed before its write.
    hints:
      - zh: |
          对 `READ_COMMITTED`，在 `onRead` 和 `onWrite` 里都用当前的 `committed` 代替快照。
        en: |
          For `READ_COMMITTED`, use the current `committed` set in place of the snapshot, in both `onRead` and `onWrite`.
    solution: Stage3
    families:
      - { id: levels, visible: 8, hidden: 57, points: 10 }
  - title: { zh: 清理旧版本, en: Purging old versions }
    task:
      zh: |
        `onTidy` 返回一行要保留最新的几个版本。最新的已提交版本，以及活跃的事务会读到的版本，都是**必需**的。

        例如，某一行有 T9、T5、T2 写的三个已提交版本，唯一的活跃事务读的是 T5 的。这时返回 2，T2 的版本就被清理。

        评测也接受只比较 ID、更保守的清理（见提示 2）。
      en: |
        `onTidy` returns how many of a row's newest versions to keep. A version is **needed** if it is the newest committed one, or if an active transaction would read it.

        For example, a row has committed versions by T9, T5 and T2, and the only active transaction reads T5's. Return 2, which purges T2's version.

        The grader also accepts a more cautious purge that compares IDs (hint 2).
    rules:
      - property: needed
        zh: 必需的版本都要保留。
        en: Keep every needed version.
      - property: tidy
        zh: 比最旧的必需版本还旧的，都要清理。
        en: Purge the versions that are older than the oldest needed one.
    hints:
      - zh: |
          找出所有活跃事务都看得见的、最新的已提交版本，保留它和比它新的。`READ_COMMITTED` 事务不会一直占着快照。
        en: |
          Find the newest committed version whose writer every active transaction can see. Keep it and everything newer. A `READ_COMMITTED` transaction does not hold on to a snapshot.
      - zh: |
          也可以只比较 ID。取快照时，记下当时活跃的事务（包括自己）里最小的 ID。清理时，在仍在使用的快照里取这个数的最小值 H。找出写入者 ID 小于 H 的最新的已提交版本，保留它和比它新的。
        en: |
          Alternatively, compare IDs. With each snapshot, store the lowest ID that is active, counting its own transaction. Let H be the minimum over the snapshots still in use. Find the newest committed version whose writer's ID is below H, and keep it and everything newer.
    solution: Stage4
    families:
      - { id: old-versions, visible: 12, hidden: 57, points: 10 }
  - title: { zh: 可串行化, en: Serializability }
    task:
      zh: |
        所有事务现在都使用 `SERIALIZABLE`，读的规则与 `SNAPSHOT` 相同。并发的两个事务，一个读了另一个写的行，就是**读写冲突**。查找不存在的行也算读。
      en: |
        All transactions now use `SERIALIZABLE`, which reads like `SNAPSHOT`. Two concurrent transactions have a **read-write conflict** if one reads a row that the other writes. Looking for a row that does not exist also counts as a read.
    rules:
      - property: serializable
        zh: 已提交的事务（包括只读事务）必须等价于某个串行顺序。
        en: The committed transactions, including read-only ones, must be equivalent to some serial order.
      - property: reason
        zh: 只有发生写写冲突或读写冲突时，才可以中止 `SERIALIZABLE` 事务。
        en: Abort a `SERIALIZABLE` transaction only for a write-write or read-write conflict.
    hints:
      - zh: |
          记下每个事务的读集和写集。在 `onCommit` 里检查：取快照之后提交的事务写过你读的行，就中止。
        en: |
          Record each transaction's read set and write set. In `onCommit`, abort if a transaction that committed after your snapshot wrote a row that you read.
    solution: Reference
    families:
      - { id: skew, visible: 20, hidden: 57, points: 15 }
  - title: { zh: 随机负载, en: Random workloads }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的各种负载。每次运行里，事务要么全是 `SERIALIZABLE`，要么全都不是。
      en: |
        There are no new rules. A fuzzer combines the earlier workloads. In each run, either all transactions are `SERIALIZABLE` or none is.
    solution: Reference
    families:
      - { id: storm, adversary: 125000, points: 20 }
right: [FirstCommitterWins, DangerousStructures]
wrong:
  # Always reads the newest version.
  SeesTheNewest:
    breaks: snapshot
    stage: 1
    edit: |
      - if (sees(transaction, versions.get(i).writer())) {
      + if (i == 0) {
  # Compares IDs, as if all lower ones had committed.
  ComparesNumbers:
    breaks: snapshot
    stage: 1
    edit: |
      - return seen.contains(writer);
      + return writer <= transaction && !aborted.contains(writer);
  # Compares IDs, and checks the commit status at the time of the read.
  LowerAndCommitted:
    breaks: snapshot
    stage: 1
    edit: |
      - return seen.contains(writer);
      + return writer <= transaction && committed.contains(writer);
  # Reads the versions of aborted transactions.
  SeesWhatWasTakenBack:
    breaks: snapshot
    stage: 2
    edit: |
      aborted.add(transaction);
      + committed.add(transaction);
  # Takes a new snapshot for every read.
  LooksAnew:
    breaks: snapshot
    stage: 1
    edit: |
      - Set<Integer> seen = work.level() == Level.READ_COMMITTED ? committed : work.snapshot();
      + Set<Integer> seen = committed;
  # Uses one snapshot even at read committed.
  AlwaysASnapshot:
    breaks: snapshot
    stage: 3
    edit: |
      - Set<Integer> seen = work.level() == Level.READ_COMMITTED ? committed : work.snapshot();
      + Set<Integer> seen = work.snapshot();
  # Does not see what it wrote itself.
  BlindToItself:
    breaks: snapshot
    stage: 1
    edit: |
      - if (versions.get(i).writer() == transaction) {
      + if (false) {
  # Skips tombstones.
  IgnoresDeletes:
    breaks: snapshot
    stage: 1
    edit: |
      - if (sees(transaction, versions.get(i).writer())) {
      + if (sees(transaction, versions.get(i).writer()) && !versions.get(i).isDeleted()) {
  # The last one to commit wins.
  LastOneWins:
    breaks: one-writer
    stage: 2
    edit: |
      if (writer != transaction && !aborted.contains(writer) && !sees(transaction, writer)) {
      - return false;
      + return true;
  # Treats only uncommitted versions as conflicts.
  LooksAtTheNewestAlone:
    breaks: one-writer
    stage: 2
    edit: |
      - if (writer != transaction && !aborted.contains(writer) && !sees(transaction, writer)) {
      + if (!committed.contains(writer) && writer != transaction && !aborted.contains(writer)) {
  # Treats aborted writers as conflicts.
  AfraidOfGhosts:
    breaks: reason
    stage: 2
    edit: |
      - if (writer != transaction && !aborted.contains(writer) && !sees(transaction, writer)) {
      + if (writer != transaction && !sees(transaction, writer)) {
  # Provides only snapshot isolation, even for SERIALIZABLE.
  SnapshotIsEnough:
    breaks: serializable
    stage: 5
    edit: |
      - if (works.get(transaction).level() == Level.SERIALIZABLE && hasMissedSomething(transaction)) {
      -   return false;
      - }
  # Aborts on read-write conflicts at every level.
  AlwaysSerializable:
    breaks: reason
    stage: 2
    edit: |
      - if (works.get(transaction).level() == Level.SERIALIZABLE && hasMissedSomething(transaction)) {
      + if (hasMissedSomething(transaction)) {
  # Never commits.
  NeverCommits:
    breaks: reason
    stage: 2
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
    stage: 4
    edit: |
      - if (isSeenByAll(versions.get(i).writer())) {
      + if (committed.contains(versions.get(i).writer())) {
  # Considers only the newest snapshot when it purges.
  AsksTheLastAlone:
    breaks: needed
    stage: 4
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
  # Keeps old versions for READ_COMMITTED transactions, which do not need them.
  KeepsForReadCommitted:
    breaks: tidy
    stage: 4
    edit: |
      - if (isOpen && !sees(transaction, writer)) {
      + if (isOpen && !works.get(transaction).snapshot().contains(writer)) {
  # Keeps everything.
  KeepsAll:
    breaks: tidy
    stage: 4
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
