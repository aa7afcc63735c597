engine: store
role: recovery
class: MyRecovery
difficulty: hard
title:
  zh: 恢复管理
  en: A recovery manager
task:
  zh: |
    实现数据库的**恢复管理**：`MyRecovery implements Recovery`。每一页存一个余额，事务对它做加减。缓冲池和磁盘是现成的，日志里记什么由你决定。

    崩溃会丢掉缓冲池和你的字段。上次 `store.sync()` 以后的写入里，任何页都可能丢，日志则可能丢掉末尾的一段。写一页是原子的。
  en: |
    Implement the **recovery manager** of a database: `MyRecovery implements Recovery`. Each page holds a balance, and transactions add to it or subtract from it. The buffer pool and the disk are provided; you decide what to log.

    A crash loses the buffer pool and your fields. It can also lose writes made since the last `store.sync()`. Any of those page writes can be lost, but the log loses records only from its end. Page writes are atomic.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 提交与重做, en: Commit and redo }
    task:
      zh: |
        每次修改之前会调用 `onChange`：记日志，并返回它的 LSN。`onCommit` 返回即确认提交。`onStart` 负责崩溃后的恢复。本关的缓冲池放得下所有的页。
      en: |
        `onChange` is called before each change: log it, and return its LSN. Returning from `onCommit` acknowledges a commit. `onStart` recovers after a crash. In this stage all pages fit in the buffer pool.
    rules:
      - property: balances
        message: broken.lost
        zh: "`onStart` 返回时，已确认的事务的每处修改都必须在页上。"
        en: When `onStart` returns, the pages must contain every change of every acknowledged transaction.
      - property: balances
        zh: 在 `onStart` 返回时，页上不能有未提交事务的修改。
        en: When `onStart` returns, the pages must contain no change of an uncommitted transaction.
    hints:
      - zh: |
          在 `onCommit` 里，追加 `Committed` 之后调用 `store.sync()`。
        en: |
          In `onCommit`, call `store.sync()` after you append the `Committed` record.
      - zh: |
          在 `onStart` 里把 `store.log()` 读两遍。先找出有 `Committed` 记录的事务，再用 `store.change(…)` 重做它们的修改。
        en: |
          In `onStart`, read `store.log()` twice. First collect the transactions that have a `Committed` record. Then redo their changes with `store.change(…)`.
    solution: Stage1
    families:
      - { id: power-cut, visible: 3, hidden: 47, points: 15 }
  - title: { zh: 中止与被打断的提交, en: Aborts and interrupted commits }
    task:
      zh: |
        现在同时有多个活跃的事务，其中一些会中止。任何一次写入或刷盘时也都可能断电。
      en: |
        Several transactions are now active at a time, and some abort. The power can also fail at any write or fsync.
    rules:
      - property: balances
        zh: "`onAbort` 返回时，该事务的修改必须全部撤销。"
        en: When `onAbort` returns, all changes of that transaction must be undone.
      - property: balances
        zh: 被崩溃打断的提交，要么全部生效，要么完全不生效。
        en: A commit that a crash interrupts must take effect completely or not at all.
    hints:
      - zh: |
          撤销时加上相反的金额。直接恢复旧余额，会抹掉别的事务的修改。
        en: |
          Undo a change by adding the opposite amount. Restoring the old balance would erase the changes of other transactions.
    solution: Stage2
    families:
      - { id: abort, visible: 2, hidden: 28, points: 5 }
      - { id: crash-at-io, visible: 2, hidden: 48, points: 10 }
  - title: { zh: STEAL 与撤销, en: STEAL and undo }
    task:
      zh: |
        缓冲池现在只放得下一两页。把脏页换出到磁盘之前，它会调用 `mayWrite`，这一页可能带着未提交的修改。
      en: |
        The buffer pool now holds only one or two pages. Before it evicts a dirty page to disk it calls `mayWrite`, even if the page has uncommitted changes.
    rules:
      - property: room
        zh: 缓冲池满时，`mayWrite` 至少要对一页返回 `true`。
        en: When the buffer pool is full, `mayWrite` must return `true` for at least one page.
      - property: balances
        zh: 页上已有的修改，恢复时不能再做一遍。
        en: Recovery must not apply a change that a page already contains.
      - property: balances
        zh: 已经写到磁盘上的未提交修改，恢复时必须撤销。
        en: Recovery must undo the uncommitted changes that reached the disk.
    hints:
      - zh: |
          遵守预写规则：在 `mayWrite` 里先调用 `store.sync()`，再返回 `true`。
        en: |
          Follow the write-ahead rule: call `store.sync()` in `mayWrite`, and then return `true`.
      - zh: |
          LSN 大于页 LSN 的修改**全部**重做，不管提交没有。然后撤销没有结束的事务。
        en: |
          Redo **every** change whose LSN is greater than the page LSN, committed or not. Then undo the transactions that have not ended.
    solution: Stage3
    families:
      - { id: stolen, visible: 23, hidden: 77, points: 20 }
  - title: { zh: 恢复途中崩溃, en: Crashes during recovery }
    task:
      zh: |
        现在会反复断电，`onStart` 执行到一半也会。
      en: |
        The power now fails repeatedly, including during `onStart`.
    rules:
      - property: balances
        zh: 不管恢复被打断多少次，任何修改都不能做两遍，也不能撤销两遍。
        en: No change may be applied twice or undone twice, however often recovery is interrupted.
    hints:
      - zh: |
          每次撤销都记一条补偿日志记录：追加一条金额相反的 `Change`，用它的 LSN 作页 LSN。回滚完毕，再追加一条结束记录。
        en: |
          Log each undo as a compensation log record: append a `Change` with the opposite amount, and use its LSN as the page LSN. When the rollback is complete, append an end record.
    solution: Stage4
    families:
      - { id: again, visible: 2, hidden: 98, points: 10 }
  - title: { zh: 检查点, en: Checkpoints }
    task:
      zh: |
        `onCheckpoint` 要用 `store.forget` 截断日志。一条记录既早于上一个检查点，又早于最老的活跃事务的第一处修改，就算**过时**。
      en: |
        `onCheckpoint` must truncate the log with `store.forget`. A record is **obsolete** if it was appended before the previous checkpoint, and also before the first change of the oldest active transaction.
    rules:
      - property: short-log
        zh: "`onCheckpoint` 返回时，过时的记录最多只能剩八条。"
        en: When `onCheckpoint` returns, at most eight obsolete records may remain.
      - property: balances
        zh: 日志截断之后，恢复仍然必须正确。
        en: Recovery must still be correct after the log has been truncated.
    hints:
      - zh: |
          先把日志刷盘，写回全部 `store.changedPages()`，再刷盘。然后丢弃最老的活跃事务的第一处修改之前的记录。
        en: |
          Sync the log, write all `store.changedPages()`, and sync again. Then discard the records before the first change of the oldest active transaction.
    solution: Reference
    families:
      - { id: checkpoint, visible: 2, hidden: 98, points: 10 }
      - { id: mid-checkpoint, visible: 4, hidden: 8, points: 5 }
  - title: { zh: 随机故障, en: Random faults }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的各种故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    hints:
      - zh: |
          `store.change` 内部也可能调用 `mayWrite`，恢复期间也一样。事务 ID 不代表开始的先后。
        en: |
          `mayWrite` can be called from inside `store.change`, even during recovery. Transaction IDs do not tell you which transaction began first.
    solution: Reference
    families:
      - { id: storm, adversary: 150000, points: 25 }
wrong:
  # Acknowledges the commit before the log is synced.
  SyncsLater:
    breaks: balances
    stage: 1
    edit: |
      store.append(new Ended(transaction));
      - store.sync();
      end(transaction);
  # Has a log, and never reads it.
  NeverLooksBack:
    breaks: balances
    stage: 1
    edit: |
      - if (store.page(change.page()).lsn() < line.lsn()) {
      -   store.change(change.page(), change.amount(), line.lsn());
      - }
  # Redoes every change without checking the page LSN.
  RepeatsBlindly:
    breaks: balances
    stage: 3
    edit: |
      - if (store.page(change.page()).lsn() < line.lsn()) {
      -   store.change(change.page(), change.amount(), line.lsn());
      - }
      + store.change(change.page(), change.amount(), line.lsn());
  # Off by one: redoes the last change of each page a second time.
  RepeatsTheLast:
    breaks: balances
    stage: 3
    edit: |
      - if (store.page(change.page()).lsn() < line.lsn()) {
      + if (store.page(change.page()).lsn() <= line.lsn()) {
  # Does not set the page LSN.
  LeavesNoMark:
    breaks: balances
    stage: 3
    edit: |
      remember(change, lsn);
      - return lsn;
      + return 0;
  # Never undoes active transactions.
  RepeatsOnly:
    breaks: balances
    stage: 3
    edit: |
      - for (int transaction : new ArrayList<>(open.keySet())) {
      -   onAbort(transaction, store);
      - }
      - }
      + }
  # Lets a page be written before its log records are synced.
  PageBeforeLog:
    breaks: balances
    stage: 3
    edit: |
      - store.sync();
      return true;
  # Violates the write-ahead rule only during checkpoints.
  PageBeforeLogAtCheckpoints:
    breaks: balances
    stage: 5
    edit: |
      public void onCheckpoint(Store store) {
      - store.sync();
  # Never allows a dirty page to be evicted.
  KeepsAllInMemory:
    breaks: room
    stage: 3
    edit: |
      - store.sync();
      - return true;
      + return false;
  # NO-STEAL: never evicts a page with uncommitted changes.
  KeepsWhatIsOpen:
    breaks: room
    stage: 3
    edit: |
      store.sync();
      - return true;
      + return open.values().stream().noneMatch(pages -> pages.containsKey(page));
  # Undoes changes in memory, but logs no CLRs.
  TakesBackInSilence:
    breaks: balances
    stage: 4
    edit: |
      - store.change(page, back.amount(), store.append(back));
      + store.change(page, back.amount(), store.page(page).lsn());
  # Logs the end of a rollback without undoing anything.
  OnlySaysSo:
    breaks: balances
    stage: 2
    edit: |
      - for (int page : added.keySet()) {
      -   Change back = new Change(transaction, page, -added.get(page));
      -   store.change(page, back.amount(), store.append(back));
      - }
  # Logs no end record after a rollback.
  NeverSaysItIsOver:
    breaks: balances
    stage: 5
    edit: |
      store.change(page, back.amount(), store.append(back));
      }
      - store.append(new Ended(transaction));
  # Truncates the log before the pages are written.
  ForgetsFirst:
    breaks: balances
    stage: 5
    edit: |
      - for (int page : store.changedPages()) {
      -   store.write(page);
      - }
      - store.sync();
      long oldest = store.nextLsn();
  # Truncates the log before the written pages are synced.
  ForgetsBeforeItSyncs:
    breaks: balances
    stage: 5
    edit: |
      store.write(page);
      }
      - store.sync();
  # Truncates the records of active transactions.
  ForgetsWhatIsOpen:
    breaks: balances
    stage: 5
    edit: |
      - for (long lsn : begun.values()) {
      -   oldest = Math.min(oldest, lsn);
      - }
  # Never truncates the log.
  NeverForgets:
    breaks: short-log
    stage: 5
    edit: |
      - store.forget(oldest);
right: [WritesPagesAtCommit, PointsBack, BeginsAnew]
same:
  "store.append(new Over(transaction)); → nothing": compensations say by themselves what is taken back
  "onCheckpoint(store); → nothing": it only clears the log sooner
