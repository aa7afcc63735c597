kind: break
engine: store
role: recovery
class: MyRecovery
difficulty: hard
title:
  zh: 重做时不看页 LSN
  en: Redo without checking the page LSN
task:
  zh: |
    崩溃之后，这个恢复管理重做日志里的每一处修改，再撤销未提交的。请让它把一处修改做两遍。
  en: |
    After a crash, this recovery manager redoes every change in the log, and then undoes the uncommitted ones. Make it apply a change twice.
preset: stolen
tools: [crash, ask]
property: balances
steps: 400000
hints:
  - zh: |
      已经换出并刷盘的页，上面早就有日志里的一部分修改。
    en: |
      A page that was evicted and synced already contains some of the logged changes.
explanation:
  zh: |
    磁盘上的页已经有这处修改。加一笔金额不是幂等的，重做就算了两遍。如果这处修改没有提交，随后的撤销也只减去一遍。

    **修复方法：** 记录的 LSN 大于页 LSN 时才重做。
  en: |
    The page on disk already contained the change. Adding an amount is not idempotent, so redo counted it twice. If the change was uncommitted, undo then subtracted it only once.

    **Fix:** redo a record only if its LSN is greater than the page LSN.
flawed:
  of: recovery
  edit: |
    -/** Write-ahead logging. Recovery repeats history, and then undoes unfinished transactions. */
    +/** Redoes every change in the log without checking the page LSN. */

    -        if (store.page(change.page()).lsn() < line.lsn()) {
    -          store.change(change.page(), change.amount(), line.lsn());
    -        }
    +        store.change(change.page(), change.amount(), line.lsn());
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 1 ask.0 T8 p1 -5
  - 9 crash-after-sync.0
  - 14 restart.0
