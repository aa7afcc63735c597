engine: store
role: locks
class: MyLocks
difficulty: hard
title:
  zh: 锁管理器
  en: A lock manager
task:
  zh: |
    实现数据库的**锁管理器**：`MyLocks implements Locking`。并发的事务会读、写、删除键，也会做范围查询。

    - 每条语句执行前，`onLock` 为 `from` 到 `to` 的键申请锁：写用排他锁（`isExclusive`），读用共享锁。返回 `GRANTED`、`WAIT` 或 `ABORT`。
    - 事务提交或中止后，`onEnd` 释放它的全部锁。用 `sessions.grant(transaction)` 唤醒等待的事务。
  en: |
    Implement the **lock manager** of a database: `MyLocks implements Locking`. Concurrent transactions read, write and delete keys, and scan key ranges.

    - Before each statement, `onLock` requests a lock on the keys `from` through `to`: exclusive (`isExclusive`) for a write, shared for a read. Return `GRANTED`, `WAIT` or `ABORT`.
    - After a transaction commits or aborts, `onEnd` releases all its locks. Resume a waiting transaction with `sessions.grant(transaction)`.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 共享锁与排他锁, en: Shared and exclusive locks }
    task:
      zh: |
        两把锁属于不同的事务、键范围重叠，并且至少一把是排他锁时，它们**冲突**。本关的事务都按键的升序加锁，不会死锁。
      en: |
        Two locks **conflict** if they belong to different transactions, their keys overlap, and at least one is exclusive. In this stage transactions lock keys in ascending order, so they cannot deadlock.
    rules:
      - property: serializable
        zh: 执行结果必须可串行化：读写的结果与事务按某个顺序逐个执行时相同。
        en: "The execution must be serializable: all reads and writes must match some serial order of the transactions."
      - property: concurrent
        zh: 只有另一个事务持有或正在等待冲突的锁时，事务才可以等待。
        en: A transaction may wait only while another transaction holds, or is waiting for, a conflicting lock.
      - property: ends
        zh: 每个等待的事务最终都必须继续执行。
        en: Every waiting transaction must eventually proceed.
    hints:
      - zh: |
          在 `onLock` 里，把新的锁和 `held` 中的每把锁比较。有冲突就把它加入 `waiting`，并返回 `WAIT`。
        en: |
          In `onLock`, compare the new lock with every lock in `held`. If one conflicts, add the new lock to `waiting` and return `WAIT`.
      - zh: |
          在 `onEnd` 里，从头遍历 `waiting`。把不再有冲突的锁移到 `held`，再调用 `sessions.grant`。
        en: |
          In `onEnd`, go through `waiting` from the start. Move each lock that no longer conflicts to `held`, and call `sessions.grant`.
    solution: Stage1
    families:
      - { id: orderly, visible: 43, hidden: 57, points: 30 }
  - title: { zh: 死锁检测, en: Deadlock detection }
    task:
      zh: |
        事务现在按任意顺序加锁，还会把共享锁升级为排他锁，因此可能死锁。
      en: |
        Transactions now lock keys in any order and upgrade shared locks to exclusive ones, so they can deadlock.
    rules:
      - property: ends
        zh: 发生死锁时，必须中止其中一个事务：返回 `ABORT`，或者调用 `sessions.abort`。
        en: Break every deadlock by aborting one of its transactions, with `ABORT` or `sessions.abort`.
      - property: patient
        zh: 只能中止处于死锁中的事务，或者一旦等待就会死锁的事务。
        en: Abort a transaction only if it is part of a deadlock, or would be if it waited.
    hints:
      - zh: |
          画出等待图：T1 要的锁与 T2 持有的锁冲突，就从 T1 向 T2 连一条边。死锁就是图中的环。
        en: |
          Think of the wait-for graph: it has an edge from T1 to T2 if T2 holds a lock that conflicts with the request of T1. A deadlock is a cycle in this graph.
      - zh: |
          返回 `WAIT` 之前，从申请锁的事务出发沿着边搜索。如果能回到它自己，就返回 `ABORT`。环里可能不止两个事务。
        en: |
          Before you return `WAIT`, follow the edges from the requesting transaction. If they lead back to it, return `ABORT`. A cycle can have more than two transactions.
    solution: Stage2
    families:
      - { id: circles, visible: 10, hidden: 85, points: 20 }
      - { id: long-cycle, visible: 2, hidden: 3, points: 5 }
  - title: { zh: 范围锁与幻读, en: Range locks and phantoms }
    task:
      zh: |
        一些事务做范围查询，另一些事务同时在范围内插入和删除键。
      en: |
        Some transactions now scan a range while others insert and delete keys in it.
    rules:
      - property: serializable
        zh: 不能出现幻读：可串行化也适用于范围内尚不存在的键。
        en: "Prevent phantoms: serializability also covers the keys in a scanned range that do not exist yet."
    hints:
      - zh: |
          比较整个范围，而不只是 `from`。`a.from() <= b.to() && b.from() <= a.to()` 时，两个范围重叠。
        en: |
          Compare whole ranges, not only `from`. Two ranges overlap if `a.from() <= b.to() && b.from() <= a.to()`.
    solution: Reference
    families:
      - { id: phantoms, visible: 22, hidden: 79, points: 20 }
  - title: { zh: 随机负载, en: Random workloads }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的各种事务。
      en: |
        There are no new rules. A fuzzer combines all the earlier kinds of transactions.
    hints:
      - zh: |
          一个事务可能同时等待多个持有共享锁的事务，死锁检测要沿每一条边搜索。一个事务结束后，也可能有多个事务可以继续。
        en: |
          A transaction can wait for several holders of a shared lock, so deadlock detection must follow every edge. One `onEnd` can also unblock several transactions.
    solution: Reference
    families:
      - { id: storm, adversary: 100000, points: 25 }
wrong:
  # Lets everybody do as they like.
  LetsAllGo:
    breaks: serializable
    stage: 1
    edit: |
      - if (blockers(lock).isEmpty()) {
      + if (!lock.isExclusive() || blockers(lock).isEmpty()) {
      held.add(lock);
      return Answer.GRANTED;
  # Thinks that whoever reads needs no lock.
  ReadsAreFree:
    breaks: serializable
    stage: 1
    edit: |
      public Answer onLock(Lock lock, Sessions sessions) {
      + if (!lock.isExclusive()) {
      +   return Answer.GRANTED;
      + }
  # Looks at the first key of a range alone.
  LocksTheFirstKey:
    breaks: serializable
    stage: 3
    edit: |
      - boolean overlaps = other.from() <= lock.to() && lock.from() <= other.to();
      + boolean overlaps = other.from() == lock.from();
  # Forgets that ranges can lie within others.
  ComparesTheEnds:
    breaks: serializable
    stage: 3
    edit: |
      - boolean overlaps = other.from() <= lock.to() && lock.from() <= other.to();
      + boolean overlaps =
      +     (other.from() <= lock.from() && lock.from() <= other.to())
      +         || (other.from() <= lock.to() && lock.to() <= other.to());
  # One lock for the whole table.
  LocksTheTable:
    breaks: concurrent
    stage: 1
    edit: |
      public Answer onLock(Lock lock, Sessions sessions) {
      + Lock table = new Lock(lock.transaction(), 0, Integer.MAX_VALUE, lock.isExclusive());
      + if (blockers(lock).isEmpty() && !blockers(table).isEmpty()) {
      +   waiting.add(lock);
      +   return Answer.WAIT;
      + }
  # Does not let two read the same.
  ReadersExclude:
    breaks: concurrent
    stage: 1
    edit: |
      - boolean excludes = other.isExclusive() || lock.isExclusive();
      + boolean excludes = true;
  # Waits for itself.
  WaitsForItself:
    breaks: patient
    stage: 2
    edit: |
      - if (other.transaction() != lock.transaction() && overlaps && excludes) {
      + if (overlaps && excludes) {
  # Never waits.
  GivesUpAtOnce:
    breaks: patient
    stage: 2
    edit: |
      - if (isInACircle(lock)) {
      -   return Answer.ABORT;
      - }
      - waiting.add(lock);
      - return Answer.WAIT;
      + return Answer.ABORT;
  # Takes everybody who waits for a circle.
  GivesUpWhenTheOtherWaits:
    breaks: patient
    stage: 2
    edit: |
      - return reached.contains(lock.transaction());
      + return waiting.stream().anyMatch(other -> reached.contains(other.transaction()));
  # Never gives up.
  WaitsForEver:
    breaks: ends
    stage: 2
    edit: |
      - if (isInACircle(lock)) {
      -   return Answer.ABORT;
      - }
  # Sees circles of two alone.
  SeesTwoAlone:
    breaks: ends
    stage: 2
    edit: |
      - int before;
      - do {
      -   before = reached.size();
      -   for (Lock other : waiting) {
      -     if (reached.contains(other.transaction())) {
      -       reached.addAll(blockers(other));
      -     }
      -   }
      - } while (reached.size() > before);
      + for (Lock other : waiting) {
      +   if (reached.contains(other.transaction()) && blockers(other).contains(lock.transaction())) {
      +     return true;
      +   }
      + }
  # Lets one go on, and forgets the others.
  WakesOne:
    breaks: ends
    stage: 1
    edit: |
      sessions.grant(lock.transaction());
      + return;
  # Grants, and does not note that it has.
  ForgetsWhatItGrants:
    breaks: serializable
    stage: 1
    edit: |
      waiting.remove(lock);
      - held.add(lock);
right: [InTurn, TheOtherGivesUp]
same:
  "waiting.removeIf(lock -> lock.transaction() == transaction); → nothing": nobody ends while it waits
  "queue.remove(lock.transaction()); → nothing": its end follows, and takes it out as well
  "queue.remove(transaction); → nothing": nobody ends while it waits, and who is refused is out already
  "other.transaction() == lock.transaction() → other.transaction() != lock.transaction()": then some overtake, which is allowed
  "ahead.add(other.transaction()); → nothing": then everybody overtakes, which is allowed
  "transaction != lock.transaction() → transaction == lock.transaction()": whoever closes a circle gives up itself, as in the reference
  "wants.remove(transaction); → nothing": whoever is sent away is out already, and nobody else ends while it waits
