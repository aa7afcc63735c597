kind: break
engine: store
role: locks
class: MyLocks
difficulty: hard
title:
  zh: 只锁范围的第一个键
  en: Locking only the first key of a range
task:
  zh: |
    遇到范围查询，这个锁管理器只锁范围里的第一个键。请用事务 T8 和 T9 构造一次不可串行化的执行。
  en: |
    For a range scan, this lock manager locks only the first key of the range. Use the transactions T8 and T9 to produce an execution that is not serializable.
preset: two-sessions
tools: [ask]
property: serializable
steps: 400000
hints:
  - zh: |
      让 T8 把同一个范围查两遍。两次之间 T9 可以写哪个键？
    en: |
      Have T8 scan the same range twice. Which key can T9 write in between?
explanation:
  zh: |
    范围里其余的键没有锁，查询与这些键上的写入互不阻塞。于是查询可能看到未提交的写入（脏读），再次查询也可能多出一个键（幻读）。

    **修复方法：** 两个范围只要重叠就算冲突，即 `a.from() <= b.to() && b.from() <= a.to()`。这样，还不存在的键也被锁住了。
  en: |
    The rest of the range was unlocked, so the scan did not conflict with writes to those keys. A scan can then see an uncommitted write (a dirty read), or a repeated scan can find a new key (a phantom read).

    **Fix:** compare whole ranges. Two ranges overlap if `a.from() <= b.to() && b.from() <= a.to()`. This also covers keys that do not exist yet.
flawed:
  of: locks
  edit: |
    -/** Everybody keeps what they have until they end; whoever would wait in a circle gives up. */
    +/** Takes the first key of a range for all of it. */

    -      boolean overlaps = other.from() <= lock.to() && lock.from() <= other.to();
    +      boolean overlaps = other.from() == lock.from();
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 0 ask.0 T8 search 0-5
  - 2 ask.0 T9 write 5
  - 4 ask.0 T8 search 0-5
  - 6 ask.0 T8 commit
  - 8 ask.0 T9 commit
