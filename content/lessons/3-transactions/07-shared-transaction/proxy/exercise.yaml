engine: commit
role: proxy
class: MyProxy
difficulty: medium
title:
  zh: 事务代理
  en: The transaction proxy
task:
  zh: |
    实现服务与数据库之间的**事务代理**：`MyProxy implements TransactionProxy`。每笔订单有一个 XID 和三条语句，编号 1 到 3，最后书店请求提交或回滚。

    你决定何时、在哪个连接上对每条语句调用 `pool.execute`。等锁和响应服务由数据库负责。不用考虑代理自己崩溃的情况。
  en: |
    Implement the **transaction proxy** between the services and the database: `MyProxy implements TransactionProxy`. Each order has an XID and three statements, numbered 1 to 3. After them, the shop requests a commit or a rollback.

    You choose when to call `pool.execute` for each statement, and on which connection. The database waits for locks and replies to the services. Your proxy need not survive its own crash.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 绑定连接, en: Pin a connection }
    task:
      zh: |
        连接足够用，语句按顺序到达，不会重复。没有开着事务的连接是**空闲**的。
      en: |
        There are enough connections, and statements arrive once and in order. A connection is **free** if no transaction is open on it.
    rules:
      - property: pinned
        message: broken.proxy.moved
        zh: 同一个 XID 的语句必须在同一个连接上执行。
        en: Execute all statements of an XID on one connection.
      - property: pinned
        zh: 事务结束之前，这个连接不能给别的 XID 使用。
        en: Do not use that connection for another XID until the transaction has ended.
      - property: no-needless-wait
        zh: XID 已有连接，而且它的下一条语句已经到达，就必须在回调返回之前执行。
        en: If an XID has a connection and its next statement has arrived, execute it before the callback returns.
      - property: commit-on-request
        zh: "书店请求之后才能提交。"
        en: Commit a transaction only when the shop has requested it.
      - property: true-ending
        zh: "`onCommit` 或 `onRollback` 返回之前，必须结束事务。"
        en: End the transaction before `onCommit` or `onRollback` returns.
      - property: clean-session
        zh: 连接交给下一个 XID 之前要 `reset`，但事务还开着时不能 `reset`。
        en: Call `reset` on a connection before the next XID uses it, but never while a transaction is open on it.
    hints:
      - zh: |
          用一张表记下每个 XID 绑定的连接，给新的 XID 分配一个不在表里的连接。提交或回滚时：结束事务，调用 `reset`，从表里删除。
        en: |
          Keep a map from XID to connection. Give a new XID a connection that is not in the map. On commit or rollback, end the transaction, call `reset` and remove the entry.
    families:
      - { id: proxy-room-for-all, visible: 3, hidden: 9, points: 20 }
  - title: { zh: 排队等连接, en: Queue for connections }
    task:
      zh: |
        XID 比连接多。等待的 XID 数量不限，先后顺序也不限。
      en: |
        There are now more XIDs than connections. Any number of XIDs may wait, and you may serve them in any order.
    rules:
      - property: no-needless-wait
        zh: 回调返回时如果有空闲连接，1 号语句已到的 XID 就不能还在等待。
        en: If a connection is free and statement 1 of a waiting XID has arrived, start a waiting XID before the callback returns.
    hints:
      - zh: |
          把“接收”和“执行”分开。收到的语句先按 XID 和编号存起来；另写一个方法，分配空闲连接，并执行所有已经轮到的语句。每当语句到达或者连接空出来，就调用它。
        en: |
          Separate receiving from executing. Store each statement under its XID and number. Write one method that assigns free connections and executes every statement that is next in order. Call it when a statement arrives or a connection becomes free.
    families:
      - { id: proxy-crowd, visible: 3, hidden: 15, points: 15 }
  - title: { zh: 重复、乱序与延迟, en: "Duplicates, reordering and delays" }
    task:
      zh: |
        所有请求都可能重复、乱序，延迟多久都有可能。XID 已提交、已回滚，或者书店已请求回滚，就算**结束**。回滚请求可能比 1 号语句还早到。
      en: |
        All requests can be duplicated, reordered or delayed by any amount. An XID has **ended** once it is committed or rolled back, or the shop has requested its rollback. That request can arrive before statement 1.
    rules:
      - property: statements-in-turn
        zh: 收到的语句必须按编号执行，每条最多一次。
        en: Execute the statements that you received in the order of their numbers, and each at most once.
      - property: no-needless-wait
        zh: 不能为 1 号语句还没到的 XID 占用连接。
        en: Do not reserve a connection for an XID whose statement 1 has not arrived.
      - property: nothing-reopened
        zh: 不能执行已结束的 XID 的语句。
        en: Never execute a statement of an XID that has ended.
      - property: true-ending
        zh: 每次调用 `onCommit`，都必须如实返回这个 XID 是否已提交。
        en: Every call to `onCommit` must return whether that XID is committed.
    hints:
      - zh: |
          表里没有的 XID，可能是新的，也可能已经结束。再用一张表记下每个已结束的 XID 和它的结果。
        en: |
          An XID that is not in your map may be new or may have ended. Keep a second map with the outcome of every ended XID.
    families:
      - { id: proxy-jumble, visible: 3, hidden: 12, points: 10 }
      - { id: proxy-stragglers, visible: 3, hidden: 12, points: 10 }
  - title: { zh: 空闲超时, en: Idle timeout }
    task:
      zh: |
        书店可能崩溃，留下孤儿事务。定时器是准时的，每条语句设一个也可以。

        还在等连接的 XID 也可能成为孤儿，连续 100 毫秒没有语句到达就可以放弃它。如果它一条语句都没执行过，算它已经结束或者允许它重新开始都可以。
      en: |
        The shop can crash and leave orphaned transactions. Timers are exact, and you may set one per statement.

        An XID can also be orphaned while it waits for a connection. You may drop it after 100 ms without a statement. If none of its statements was executed, you may then reject its later statements or let it start again.
    rules:
      - property: rollback-for-cause
        zh: "书店没有请求时，这个 XID 连续 100 毫秒没有语句到达，才能回滚。重复的语句也算到达。"
        en: Without a request from the shop, roll back only after no statement of the XID has arrived for 100 ms. Duplicates count as arrivals.
      - property: idle-limit
        zh: 从最近一次有语句到达或被执行算起，开着的事务最迟 200 毫秒必须回滚。
        en: Roll back an open transaction once it has been idle, at the latest after 200 ms. It is idle while none of its statements arrives or is executed.
    hints:
      - zh: |
          定时器不能取消。记下每个 XID 最近一条语句的到达时间，定时器到期时再比较。
        en: |
          Timers cannot be cancelled. Store the time of each XID's last statement, and compare it when the timer expires.
      - zh: |
          还在排队的 XID 也可能是孤儿。它拿到连接以后，仍然要有定时器检查它。
        en: |
          A queued XID can be orphaned too. Make sure that a timer still checks it after it gets a connection.
    families:
      - { id: proxy-orphans, visible: 3, hidden: 12, points: 10 }
      - { id: proxy-slow, visible: 2, hidden: 10, points: 5 }
  - title: { zh: 数据库重启, en: Database restart }
    task:
      zh: |
        数据库重启会回滚所有开着的事务，然后 `onDatabaseRestart` 被调用。你的定时器不受影响。
      en: |
        A database restart rolls back all open transactions and calls `onDatabaseRestart`. Your timers keep running.
    rules:
      - property: nothing-reopened
        zh: 当时开着事务的 XID 就此结束，不能继续，也不能重放。
        en: The XIDs that had an open transaction have ended. Do not continue or replay them.
      - property: no-needless-wait
        zh: 还没执行过语句的 XID 必须照常处理。
        en: Keep serving the XIDs that had not executed any statement.
    hints:
      - zh: |
          把所有持有连接的 XID 记为已回滚。现在连接都空闲了，把它们分配给排队的 XID。
        en: |
          Record every XID that had a connection as rolled back. All connections are now free, so assign them to the queued XIDs.
    families:
      - { id: proxy-database-restart, visible: 3, hidden: 22, points: 10 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    families:
      - { id: bad-network, visible: 2, hidden: 8, points: 5 }
      - { id: storm, adversary: 75000, points: 15 }
wrong:
  DoesNothing: { breaks: no-needless-wait, stage: 1 }
  # Runs every XID on the first connection.
  OneConnectionForAll:
    breaks: pinned
    stage: 1
    edit: |
      - if (pinned.add(connection)) {
      + if (pinned.add(connection) || connection == 0) {
  # Reuses a connection without resetting it.
  NeverResets:
    breaks: clean-session
    stage: 1
    edit: |
      - pool.reset(transaction.connection);
  # Does not reset a connection after a rollback.
  ResetsOnlyAfterCommit:
    breaks: clean-session
    stage: 1
    edit: |
      - pool.reset(transaction.connection);
      + if (commit) {
      +   pool.reset(transaction.connection);
      + }
  # Frees a connection, but serves the queue only when the next statement arrives.
  WakesNobody:
    breaks: no-needless-wait
    stage: 2
    edit: |
      pinned.remove(transaction.connection);
      - advance(pool);
  # Gives a connection to an XID that cannot begin yet.
  PinsTooSoon:
    breaks: no-needless-wait
    stage: 3
    edit: |
      - if (each.connection == NONE && each.statements.containsKey(1)) {
      + if (each.connection == NONE) {
  # Executes statements in the order of arrival.
  IgnoresNumbers:
    breaks: statements-in-turn
    stage: 3
    edit: |
      - transaction.statements.put(statement.number(), statement);
      + if (!transaction.statements.containsValue(statement)) {
      +   transaction.statements.put(transaction.statements.size() + 1, statement);
      + }
  # Opens a new transaction for a late statement.
  Reopens:
    breaks: nothing-reopened
    stage: 3
    edit: |
      - if (ended.containsKey(xid)) {
      -   return;
      - }
  # Does not remember the rollback of an unknown XID.
  IgnoresEarlyRollback:
    breaks: nothing-reopened
    stage: 3
    edit: |
      public void onRollback(int xid, Pool pool) {
      + if (!live.containsKey(xid)) {
      +   return;
      + }
  # Reports every XID as committed, even after a rollback.
  AlwaysSaysCommitted:
    breaks: true-ending
    stage: 4
    edit: |
      - return ended.getOrDefault(xid, false);
      + return true;
  # Returns false for a retried commit.
  SaysCommittedOnce:
    breaks: true-ending
    stage: 3
    edit: |
      + boolean isLive = live.containsKey(xid);
      end(xid, true, pool);
      - return ended.getOrDefault(xid, false);
      + return isLive;
  # Waits for the shop forever.
  NoIdleLimit:
    breaks: idle-limit
    stage: 4
    edit: |
      - pool.setTimer(IDLE_MICROS, xid);
  # Sets no new timer when the timer of a queued XID expires.
  OverlooksWaitingOrphans:
    breaks: idle-limit
    stage: 4
    edit: |
      - if (transaction != null) {
      + if (transaction != null && transaction.connection != NONE) {
      long leftMicros = transaction.heardMicros + IDLE_MICROS - pool.nowMicros();
  # Commits an orphaned transaction.
  CommitsOrphans:
    breaks: commit-on-request
    stage: 4
    edit: |
      pool.setTimer(leftMicros, xid);
      } else {
      - end(xid, false, pool);
      + end(xid, true, pool);
  # Limits the age of a transaction instead of its idle time.
  LimitsAge:
    breaks: rollback-for-cause
    stage: 4
    edit: |
      - transaction.heardMicros = pool.nowMicros();
      + if (transaction.statements.isEmpty()) {
      +   transaction.heardMicros = pool.nowMicros() + IDLE_MICROS;
      + }
  # Goes on with the next statement on a connection that has lost the earlier ones.
  # It also breaks nothing-reopened; the visible runs decide which comes first.
  CarriesOnAfterRestart:
    breaks: no-needless-wait
    stage: 5
    edit: |
      - live.remove(xid);
      - ended.put(xid, false);
      + live.get(xid).connection = NONE;
  # Drops the queued XIDs too when the database restarts.
  RestartEndsAll:
    breaks: no-needless-wait
    stage: 5
    edit: |
      - if (each != null && each.connection != NONE) {
      + if (each != null) {
right: [QueueAndSweeper, OneSlotEach]
