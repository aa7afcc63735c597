engine: commit
role: at-resource
class: MyResource
difficulty: hard
title:
  zh: AT 模式的资源端
  en: An AT resource
task:
  zh: |
    实现 `MyResource implements AtResource`。账户服务、库存服务和商家服务各运行一个实例。书店上管理全局锁的协调者是现成的。

    `onBranch` 收到订单的更新。用 `context.lock()` 申请全局锁，响应在 `onLock` 中收到；先更新还是先加锁都可以。二阶段会调用 `onCommit` 或 `onRollback`。用 `context.report` 向协调者报告状态。
  en: |
    Implement `MyResource implements AtResource`. Account, Stock and Merchant each run an instance. The coordinator on Shop, which keeps the global locks, is provided.

    `onBranch` receives an order's updates. Request the global lock with `context.lock()`; the reply arrives in `onLock`. You may apply the updates before or after you get the lock. Phase two calls `onCommit` or `onRollback`. Send each status to the coordinator with `context.report`.
steps: 20000000
reveal: trace
stages:
  - title: { zh: 先加锁，再提交, en: "Lock, then commit" }
    task:
      zh: |
        订单串行执行，而且都能成功。
      en: |
        Orders run one at a time and succeed.
    rules:
      - property: global-lock-first
        zh: 只有订单持有全局锁（收到 `GRANTED`）时，才能提交分支。
        en: Commit a branch only while its order holds the global lock, which starts with `GRANTED`.
      - property: whole-branch
        zh: 一个分支的所有更新必须在同一次本地提交里生效。
        en: Apply all updates of a branch in one local commit.
      - property: honest-branch
        zh: 更新提交之后，才能报告 `DONE`。
        en: Report `DONE` only after the updates are committed.
      - property: no-needless-rollback
        zh: 没有故障时，每个分支都必须报告 `DONE`，除非后面的关卡允许它失败。
        en: Without faults, report `DONE` for every branch. Later stages list the cases in which you report `FAILED` instead.
      - property: branches-end
        zh: 收到 `onCommit` 必须报告 `COMMITTED`。
        en: Reply to `onCommit` with `COMMITTED`.
    hints:
      - zh: |
          在 `onBranch` 末尾调用 `context.lock()`。把提交和报告挪到 `onLock` 里，响应是 `GRANTED` 时才执行。
        en: |
          End `onBranch` with `context.lock()`. Move the commit and the report to `onLock`, and run them when the reply is `GRANTED`.
    families:
      - { id: at-one-by-one, visible: 2, hidden: 4, points: 10 }
  - title: { zh: 按镜像回滚, en: Roll back from images }
    task:
      zh: |
        订单可能失败或被取消，外部写入会绕过全局锁修改数据。一个分支可能更新好几行，也可能把同一行更新两次。
      en: |
        Orders can now fail or be cancelled, and external writers change rows without the global lock. A branch may update several rows, or one row twice.
    rules:
      - property: conserved
        zh: 某个更新会使一行变成负数时，什么也不改，报告 `FAILED`。
        en: If an update would make a row negative, change nothing and report `FAILED`.
      - property: clean-restore
        zh: 只有订单正在回滚，才能撤销已提交的分支。
        en: Undo a committed branch only when its order is being rolled back.
      - property: clean-restore
        zh: 只要有一行不等于后镜像（哪怕恰好等于前镜像），就一行也不恢复，报告 `DIRTY`。
        en: If any row differs from its after image, restore nothing and report `DIRTY`, even if it equals its before image.
      - property: whole-branch
        zh: 每一行都等于后镜像时，在同一次本地提交里恢复所有的行，并报告 `ROLLED_BACK`。
        en: If every row equals its after image, restore all the rows in one local commit, and report `ROLLED_BACK`.
      - property: honest-branch
        zh: 分支没有留下任何已提交的更新时，才能报告 `ROLLED_BACK`。
        en: Report `ROLLED_BACK` only when no committed update of the branch remains.
      - property: honest-branch
        zh: 只有分支已提交，而且回滚时发现有行被改过，才能报告 `DIRTY`。
        en: Report `DIRTY` only for a committed branch whose rollback found a changed row.
      - property: honest-branch
        zh: 订单还没有结论时，不能报告 `COMMITTED`、`ROLLED_BACK` 或 `DIRTY`。
        en: Do not report `COMMITTED`, `ROLLED_BACK` or `DIRTY` before the order is decided.
      - property: undo-purged
        zh: 回滚日志用完要删除。所有订单结束后，只允许为每笔回滚的订单留一行标记。有 `DIRTY` 的订单时不检查这一条。
        en: Delete your undo records. When all orders have ended, you may keep one row per rolled-back order, as a marker. This is not checked if an order is `DIRTY`.
    hints:
      - zh: |
          为每个更新记下键、改之前的值和改之后的值。把它们装进实现了 `Payload` 的 record，以订单号为键，和更新一起提交；在 `onCommit` 里删除。
        en: |
          For each update, keep the key and the values before and after. Store the list in a record that implements `Payload`, under a key with the order's id, and commit it with the updates. Delete it in `onCommit`.
      - zh: |
          同一行可能更新两次，所以要按相反的顺序比对和撤销。
        en: |
          A row may be updated twice, so check and undo the updates in reverse order.
    families:
      - { id: at-called-off, visible: 3, hidden: 13, points: 15 }
      - { id: at-foreign-write, visible: 4, hidden: 26, points: 15 }
  - title: { zh: 避免死锁, en: Avoid deadlock }
    task:
      zh: |
        订单会争用全局锁。`BUSY` 表示锁在别的订单手里，可以重试；`TOO_LATE` 表示你的订单已有结论。

        回调返回时还有未提交的修改，这笔订单就持有本地锁，其他订单的调用（包括回滚）都得等待。
      en: |
        Orders now compete for the global lock. `BUSY` means that another order holds it, and you may retry. `TOO_LATE` means that your order is already decided.

        If a callback returns with uncommitted changes, that order holds the local lock. Calls for other orders wait, including rollbacks.
    rules:
      - property: no-lock-cycle
        zh: 有回滚在等待时，最多收到 50 次 `BUSY` 就必须释放本地锁。
        en: While a rollback is waiting, release the local lock after at most 50 `BUSY` replies.
      - property: no-needless-rollback
        zh: 一笔订单至少收到 3 次 `BUSY` 之后，才能因锁冲突报告 `FAILED`。
        en: Report `FAILED` because of a lock conflict only after at least 3 `BUSY` replies for that order.
    hints:
      - zh: |
          统计这笔订单收到的 `BUSY`。到了上限就调用 `db.rollBack()` 并报告 `FAILED`，因为全局锁的持有者也许正等着你的本地锁。
        en: |
          Count the order's `BUSY` replies. At your limit, call `db.rollBack()` and report `FAILED`, because the holder of the global lock may be waiting for your local lock.
    families:
      - { id: at-two-locks, visible: 3, hidden: 9, points: 15 }
  - title: { zh: 重复与乱序, en: Duplicates and reordering }
    task:
      zh: |
        消息可能丢失、重复、延迟和乱序，回滚请求可能比 `GRANTED` 先到。对已有结论的订单可以报告 `FAILED`。
      en: |
        Messages can be lost, duplicated, delayed and reordered. A rollback can arrive before `GRANTED`. You may report `FAILED` for an order that is already decided.
    rules:
      - property: one-effect
        zh: 一个分支最多生效一次，最多撤销一次。
        en: Apply a branch at most once, and undo it at most once.
      - property: one-effect
        zh: 报告 `ROLLED_BACK` 之后，不能再提交这个分支。
        en: Never commit a branch after you have reported `ROLLED_BACK` for it.
      - property: thawed
        zh: 重复的请求也要响应，协调者才能释放全局锁。
        en: Reply to duplicate requests too, so that the coordinator can release the global locks.
      - property: branches-end
        zh: 故障停止后 60 秒内，每笔订单都必须结束，不能有未结束的本地事务。
        en: Within 60 s after the faults stop, every order must have ended and no local transaction may be open.
    hints:
      - zh: |
          `db.get` 读得到尚未提交的行，`db.commit()` 会把它们一并提交。每个回调都要考虑：这笔订单的本地事务会不会还开着？
        en: |
          `db.get` sees uncommitted rows, and `db.commit()` commits all of them. In each callback, consider whether this order's local transaction may still be open.
      - zh: |
          回滚之后，重复的分支请求和旧的 `GRANTED` 都可能到达。每次回滚都要留下标记，哪怕没有修改可以撤销。
        en: |
          A duplicate branch or an old `GRANTED` may arrive after the rollback. Store a marker in every rollback, even if there is nothing to undo.
    families:
      - { id: at-once-more, visible: 13, hidden: 17, points: 10 }
      - { id: at-rollback-first, visible: 2, hidden: 10, points: 10 }
      - { id: bad-network, visible: 2, hidden: 8, points: 5 }
  - title: { zh: 崩溃, en: Crashes }
    task:
      zh: |
        没有新规则。任何节点都可能随时、反复崩溃，服务只保留已提交的数据。对本服务崩溃之前就已开始的订单，可以报告 `FAILED`。
      en: |
        There are no new rules. Any node can crash at any time, and repeatedly. A service keeps only what it has committed. You may report `FAILED` for an order that began before your service crashed.
    hints:
      - zh: |
          回滚日志要和更新在同一个事务里提交，标记要和恢复在同一个事务里提交。
        en: |
          Commit the undo record in the same transaction as the updates, and the marker in the same transaction as the restore.
    families:
      - { id: at-crash-between, visible: 3, hidden: 47, points: 10 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    families:
      - { id: storm, adversary: 75000, points: 10 }
wrong:
  DoesNothing: { breaks: no-needless-rollback, stage: 1 }
  # Commits, and asks for the global lock afterwards.
  CommitsBeforeTheLock:
    breaks: global-lock-first
    stage: 1
    edit: |
      refusals = 0;
      + db.commit();
  # Lets a row become negative.
  NeverLooksAtTheLevel:
    breaks: conserved
    stage: 2
    edit: |
      - if (after < 0) {
      -   giveUp(context);
      -   return;
      - }
  # Of two images of one row, it compares the older one first.
  UndoesForwards:
    breaks: honest-branch
    stage: 2
    edit: |
      - for (Image image : images.reversed()) {
      + for (Image image : images) {
  # Each row is restored in a transaction of its own.
  RestoresRowByRow:
    breaks: whole-branch
    stage: 2
    edit: |
      db.put(image.key(), new AtRow(image.before()));
      + db.commit();
  # Restores the before image without checking the after image.
  RestoresBlindly:
    breaks: clean-restore
    stage: 2
    edit: |
      - if (read(image.key(), db) != image.after()) {
      -   db.rollBack();
      -   context.report(AtStatus.DIRTY);
      -   return;
      - }
  # Reports ROLLED_BACK, which releases the global lock, before it restores the rows.
  ReportsBeforeItRestores:
    breaks: honest-branch
    stage: 2
    edit: |
      - db.commit();
      - context.report(AtStatus.ROLLED_BACK);
      + context.report(AtStatus.ROLLED_BACK);
      + db.commit();
  # Restores the rows, but sends no report.
  KeepsTheGlobalLock:
    breaks: thawed
    stage: 4
    edit: |
      - context.report(AtStatus.ROLLED_BACK);
  # Holds the local lock until it gets the global one.
  WaitsForEver:
    breaks: no-lock-cycle
    stage: 3
    edit: |
      - } else if (answer == AtLock.BUSY && ++refusals < MAX_REFUSALS) {
      + } else if (answer == AtLock.BUSY) {
  GivesUpAtOnce:
    breaks: no-needless-rollback
    stage: 3
    edit: |
      - private static final int MAX_REFUSALS = 4;
      + private static final int MAX_REFUSALS = 1;
  KeepsItsUndoRecords:
    breaks: undo-purged
    stage: 2
    edit: |
      - context.db().delete(undoKey(order));
  # Does not reply to a duplicate commit.
  AnswersACommitOnce:
    breaks: branches-end
    stage: 4
    edit: |
      + if (context.db().get(undoKey(order)).isEmpty()) {
      +   return;
      + }
      context.db().delete(undoKey(order));
  # Takes its own uncommitted undo record for proof that the branch is done.
  BelievesItsOpenTransaction:
    breaks: honest-branch
    stage: 4
    edit: |
      - if (waiting == branch.order()) {
      -   return;
      - }
  # A duplicate commit also commits the changes of a late duplicate of the branch.
  CommitsWhatIsOpen:
    breaks: one-effect
    stage: 4
    edit: |
      // A late copy of the branch may have opened a transaction.
      - abandon(context.db());
  # Stores no marker for a rollback that arrives first.
  LeavesNoMark:
    breaks: one-effect
    stage: 4
    edit: |
      - db.put(undoKey(order), new Finished());
      + db.delete(undoKey(order));
  # The images are committed after the rows.
  UndoInASecondCommit:
    breaks: one-effect
    stage: 5
    edit: |
      private int refusals;
      + private Undo undo;

      - db.put(undoKey(branch.order()), new Undo(images));
      + undo = new Undo(images);

      context.db().commit();
      + context.db().put(undoKey(order), undo);
      + context.db().commit();
      context.report(AtStatus.DONE);
right: [LocksFirst, LetsGoAtOnce, RowForEachImage]
