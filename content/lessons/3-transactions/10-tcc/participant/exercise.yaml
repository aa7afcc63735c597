engine: commit
role: tcc
class: MyParticipant
difficulty: medium
title:
  zh: TCC 参与者
  en: A TCC participant
task:
  zh: |
    实现 `MyParticipant implements TccParticipant`。账户服务、库存服务和商家服务各运行一个实例，各有自己的数据库。协调者是现成的。

    `db.reserve`、`db.consume` 和 `db.release` 只改总数，不做任何检查。它们和你写的记录一起，在 `db.commit()` 时生效；方法返回时还没提交的一律回滚。

    一次运行最多有 70 笔订单。订单号不重复，但没有先后顺序。
  en: |
    Implement `MyParticipant implements TccParticipant`. Account, Stock and Merchant each run an instance with its own database. The coordinator is provided.

    `db.reserve`, `db.consume` and `db.release` only change totals, and check nothing. They take effect together with your own records at `db.commit()`. Anything uncommitted is rolled back when a method returns.

    A run has at most 70 orders. Their ids are unique, but not ordered.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 冻结与扣减, en: Reserve and consume }
    task:
      zh: |
        没有故障。Confirm 只会在 Try 成功之后到达，同一个分支不会既有 Confirm 又有 Cancel。
      en: |
        There are no faults. Confirm arrives only after you have granted a Try, and no branch gets both Confirm and Cancel.
    rules:
      - property: conserved
        zh: 冻结的数量不能超过可用的数量。
        en: Never reserve more than is available.
      - property: tcc-true-answer
        zh: 只有这个分支的冻结已经提交且没有释放，或者已被扣减，`onTry` 才能返回 `true`。
        en: Return `true` from `onTry` only if the branch has a committed reservation or has consumed it.
      - property: tcc-grants
        zh: 资源够用时，Try 必须成功，除非已到 `deadlineMicros`，或者它的 Confirm 或 Cancel 已经到达。
        en: Grant a Try if enough is available. You may refuse it once its `deadlineMicros` is reached, or after its Confirm or Cancel.
      - property: tcc-true-answer
        message: broken.tcc.not-consumed
        zh: "`onConfirm` 返回时，冻结的资源必须已经扣减。"
        en: When `onConfirm` returns, the reservation must be consumed.
      - property: tcc-awaits-decision
        zh: Confirm 到达之后才能扣减。
        en: Consume a reservation only after its Confirm has arrived.
    hints:
      - zh: |
          在 `onConfirm` 里调用 `db.consume` 和 `db.commit`。不要再检查 `available()`，资源早已冻结。
        en: |
          In `onConfirm`, call `db.consume` and `db.commit`. Do not check `available()` again: the quantity is already reserved.
    families:
      - { id: tcc-plenty, visible: 2, hidden: 2, points: 10 }
  - title: { zh: 空回滚, en: Empty rollback }
    task:
      zh: |
        Try 可能丢失或被拒绝，这时协调者会向每个服务发送 Cancel。
      en: |
        A Try can be lost or refused. The coordinator then sends Cancel to every service.
    rules:
      - property: tcc-true-answer
        zh: "`onCancel` 返回时，这个分支不能还有冻结的资源。"
        en: When `onCancel` returns, the branch must have no reservation.
      - property: tcc-own-reservation
        zh: 分支没有冻结的资源时，不能为它释放或扣减。
        en: Neither release nor consume for a branch that has no reservation.
      - property: tcc-awaits-decision
        zh: Cancel 到达之后才能释放，等多久都一样（最长测到 10 天）。
        en: Release a reservation only after its Cancel has arrived, however long that takes (tested up to 10 days).
    hints:
      - zh: |
          `db.reserved()` 是所有订单的总数。让 Try 以订单号为键写一条记录，Cancel 先查它。
        en: |
          `db.reserved()` is the total for all orders. Let Try store a record under the order's id, and let Cancel look for it.
    families:
      - { id: tcc-empty-rollback, visible: 4, hidden: 17, points: 15 }
  - title: { zh: 幂等, en: Idempotence }
    task:
      zh: |
        响应可能丢失，所以任何调用都可能到达多次。因资源不足被拒绝过的 Try，它的副本也可以拒绝。
      en: |
        Replies can be lost, so any call may arrive several times. If a Try was refused for lack of resources, you may also refuse its duplicates.
    rules:
      - property: one-effect
        zh: 每个分支最多冻结、扣减、释放各一次。
        en: Reserve, consume and release at most once per branch.
      - property: tcc-grants
        zh: 分支已有冻结的资源时，重复的 Try 必须成功，除非已到截止时间，或者它的 Confirm 或 Cancel 已经到达。
        en: Grant a duplicate Try if the branch has its reservation. You may refuse it once its deadline is reached, or after its Confirm or Cancel.
    hints:
      - zh: |
          在记录里保存分支的状态，三个方法都先读它。重复的 Try 不再冻结，但仍要返回 `true`。
        en: |
          Store the branch's state in its record, and read it at the start of all three methods. A duplicate Try reserves nothing, but still returns `true`.
    families:
      - { id: tcc-idempotence, visible: 10, hidden: 20, points: 15 }
  - title: { zh: 防悬挂, en: Suspension }
    task:
      zh: |
        调用可能乱序，延迟多久都有可能。
      en: |
        Calls can be reordered and delayed by any amount of time.
    rules:
      - property: no-late-freeze
        zh: "`onCancel` 返回之后，或者资源扣减之后，不能再为这个分支冻结。"
        en: Never reserve for a branch after its `onCancel` has returned or its reservation was consumed.
    hints:
      - zh: |
          没有记录，可能是“还没开始”，也可能是“已经结束”。分支结束时要保留记录，空回滚也要写一条。
        en: |
          A missing record could mean “not started” or “finished”. Keep the record when a branch ends, and write one for an empty rollback too.
    families:
      - { id: tcc-suspension, visible: 12, hidden: 28, points: 5 }
      - { id: tcc-crowd, visible: 1, hidden: 1, points: 5 }
      - { id: bad-network, visible: 3, hidden: 17, points: 5 }
  - title: { zh: 崩溃, en: Crashes }
    task:
      zh: |
        没有新规则。任何节点都可能崩溃，服务还可能在调用中途崩溃：字段全部丢失，已提交的数据都在。
      en: |
        There are no new rules. Any node can crash, and a service can crash during a call. It loses its fields and keeps what it has committed.
    hints:
      - zh: |
          数一数每个方法里有几次 `commit()`。在两次之间崩溃，会留下什么？有没有状态存在字段里？
        en: |
          Count the calls to `commit()` in each method. What would a crash between two of them leave? Do you keep any state in fields?
    families:
      - { id: tcc-crashes, visible: 12, hidden: 38, points: 15 }
  - title: { zh: 清理旧记录, en: Purge old records }
    task:
      zh: |
        没有定时器，请在调用中删除旧记录。从 `branch.deadlineMicros()` 起，你可以拒绝任何 Try；截止时间最晚在下单后 10 分钟。`db.nowMicros()` 从不倒退，崩溃后也不会。不同调用的到达时间或截止时间可能相同。

        每个分支只存一条小记录，分支结束且过了截止时间就删除，就不会超过下面的上限。

        分支还冻结着资源，或者截止时间、最近一次调用过去还不超过 1 秒，就算**活跃**。数字、布尔值和枚举各算 8 字节；键、文本和 `byte[]` 按长度算。
      en: |
        Delete old records during calls; there are no timers. You may refuse a Try once `branch.deadlineMicros()` is reached, at most 10 minutes after the order. `db.nowMicros()` never goes backwards, even across a crash. Different calls can have equal times or deadlines.

        Keep one small record per branch, and delete it when the branch has ended and its deadline has passed. That meets the limit below.

        A branch counts as **live** if it has a reservation, or if its deadline or latest call is not more than 1 s in the past. Numbers, booleans and enums count 8 bytes; keys, text and `byte[]` count their length.
    rules:
      - property: tcc-fence-expires
        zh: "`onTry` 新冻结了资源并返回时，数据库里的内容不能超过 100 字节加每个活跃分支 200 字节。"
        en: When `onTry` returns after making a reservation, the database may hold at most 100 bytes plus 200 per live branch.
    hints:
      - zh: |
          把截止时间存进记录。在 `onTry` 里遍历 `db.keys`，删除已经结束且过了截止时间的记录。
        en: |
          Store the deadline in the record. In `onTry`, go through `db.keys` and delete the records that are finished and past their deadline.
      - zh: |
          逐个检查：记录删除之后，迟到的 Try、Confirm 和 Cancel 各会怎样？
        en: |
          Check what a late Try, Confirm and Cancel each do when the record has been deleted.
    families:
      - { id: tcc-long-day, visible: 2, hidden: 6, points: 10 }
      - { id: tcc-past-deadline, visible: 20, hidden: 81, points: 5 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    families:
      - { id: storm, adversary: 50000, points: 15 }
wrong:
  DoesNothing: { breaks: tcc-grants, stage: 1 }
  SpendsAtOnce:
    breaks: tcc-awaits-decision
    stage: 1
    edit: |
      db.reserve(branch);
      + db.consume(branch);
  Oversells:
    breaks: conserved
    stage: 2
    edit: |
      - if (db.available() < branch.quantity()) {
      + if (db.available() + db.reserved() < branch.quantity()) {
  KeepsTheLastOne:
    breaks: tcc-grants
    stage: 2
    edit: |
      - if (db.available() < branch.quantity()) {
      + if (db.available() <= branch.quantity()) {
  ConfirmChecksAgain:
    breaks: tcc-true-answer
    stage: 2
    edit: |
      - if (state(branch, db) == State.TRIED) {
      + if (state(branch, db) == State.TRIED && db.available() >= branch.quantity()) {
  CancelWithoutTryReleases:
    breaks: tcc-own-reservation
    stage: 2
    edit: |
      - if (state == State.TRIED) {
      + if (state != State.CANCELLED) {
  ConfirmsTwice:
    breaks: one-effect
    stage: 3
    edit: |
      - if (state(branch, db) == State.TRIED) {
      + if (state(branch, db) != State.NONE) {
  RefusesARepeatedTry:
    breaks: tcc-grants
    stage: 3
    edit: |
      - return state != State.CANCELLED;
      + return false;
  EmptyRollbackLeavesNoRow:
    breaks: no-late-freeze
    stage: 4
    edit: |
      - if (state != State.CANCELLED) {
      + if (state == State.TRIED) {
  YesToACancelledTry:
    breaks: tcc-true-answer
    stage: 4
    edit: |
      - return state != State.CANCELLED;
      + return true;
  FenceInAnotherTransaction:
    breaks: one-effect
    stage: 5
    edit: |
      db.consume(branch);
      + db.commit();
  KeepsSixtyFourRows:
    breaks: no-late-freeze
    stage: 4
    edit: |
      private static void commit(State state, TccBranch branch, TccDb db) {
      + if (db.keys("fence/").size() > 64) {
      +   db.keys("fence/").stream()
      +       .filter(key -> ((Fence) db.get(key).orElseThrow()).state() != State.TRIED)
      +       .forEach(db::delete);
      + }
  KeepsEveryRow:
    breaks: tcc-fence-expires
    stage: 6
    edit: |
      - sweep(db);
  SweepsWithoutRefusing:
    breaks: no-late-freeze
    stage: 6
    edit: |
      - if (db.nowMicros() >= branch.deadlineMicros()) {
      -   return false;
      - }
  SweepsReservations:
    breaks: tcc-true-answer
    stage: 6
    edit: |
      - if (fence.state() != State.TRIED && db.nowMicros() >= fence.deadlineMicros()) {
      + if (db.nowMicros() >= fence.deadlineMicros()) {
  RowsLastASecond:
    breaks: no-late-freeze
    stage: 4
    edit: |
      - db.put(key(branch), new Fence(state, branch.deadlineMicros()));
      + db.put(key(branch), new Fence(state, Math.min(branch.deadlineMicros(), db.nowMicros() + 1_000_000)));
  ReleasesAtTheDeadline:
    breaks: tcc-awaits-decision
    stage: 6
    edit: |
      - if (state(branch, db) == State.TRIED) {
      + if (state(branch, db) == State.TRIED && db.nowMicros() >= branch.deadlineMicros()) {
      +   db.release(branch);
      +   commit(State.CANCELLED, branch, db);
      + } else if (state(branch, db) == State.TRIED) {
right: [ReservationRows, Watermark]
