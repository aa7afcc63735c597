kind: break
engine: store
role: recovery
class: MyRecovery
difficulty: hard
title:
  zh: 提交时才写日志
  en: Logging only at commit
task:
  zh: |
    这个恢复管理把事务的日志记录攒在内存里，提交时才和提交记录一起追加并刷盘。请让一处未提交的修改在崩溃后留下来。
  en: |
    This recovery manager keeps a transaction's log records in memory. At the commit it appends them with the commit record, and syncs. Make an uncommitted change survive a crash.
preset: stolen
tools: [crash, ask]
property: balances
steps: 400000
hints:
  - zh: |
      缓冲池只放得下一页。让带着未提交修改的页被换出，在下一次刷盘之后崩溃。
    en: |
      The buffer pool holds one page. Get a page with an uncommitted change evicted, and crash after the next fsync.
explanation:
  zh: |
    页已经修改，记录却还没有追加，日志和页就对不上了。这样的页一旦写到磁盘上，恢复时就没有日志可以用来撤销未提交的修改。重做也可能出错：晚追加的记录，LSN 可能大于页的 LSN；事务中止时，日志里只有撤销，没有原来的修改。

    **修复方法：** 遵守预写规则。在 `onChange` 里追加记录，写页之前先把日志刷盘。
  en: |
    Pages changed before their records were appended, so the log did not match them. If such a page reaches the disk, recovery has no record from which to undo an uncommitted change. Redo can go wrong too: a late record can get an LSN above the page LSN, and an abort logs the undo of a change that was never logged.

    **Fix:** follow the write-ahead rule. Append the record in `onChange`, and sync the log before the page is written.
flawed:
  of: recovery
  edit: |
    +import java.util.List;
     import java.util.Map;

    -/** Write-ahead logging. Recovery repeats history, and then undoes unfinished transactions. */
    +/** Buffers a transaction's log records in memory, and appends them when it ends. */

       private final Map<Integer, Long> begun = new TreeMap<>();
    +
    +  /** Changes that are not in the log yet. */
    +  private final List<Change> saved = new ArrayList<>();

    -    long lsn = store.append(change);
    -    remember(change, lsn);
    -    return lsn;
    +    saved.add(change);
    +    remember(change, store.nextLsn());
    +    return store.nextLsn();

       public void onCommit(int transaction, Store store) {
    +    for (Change change : saved) {
    +      if (change.transaction() == transaction) {
    +        store.append(change);
    +      }
    +    }
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 1 ask.0 T8 p1 -5
  - 7 crash-after-sync.0
  - 13 restart.0
