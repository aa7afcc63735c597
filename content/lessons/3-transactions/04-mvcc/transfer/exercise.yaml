engine: spring
interface: Bank
class: MyBank
difficulty: medium
title:
  zh: 转账
  en: Transfer
task:
  zh: |
    顾客在钱包之间转账。`MyBank` 是一个普通的 Spring 服务，用了事务，也能通过单元测试。现在它部署成两个实例，多笔转账会同时进行。请让钱不多也不少，每笔转账都能完成。
  en: |
    Customers move money between their wallets. `MyBank` is an ordinary Spring service with a transaction, and passes its unit test. Now it runs on two instances, and transfers overlap. Let no money appear or vanish, and let every transfer finish.
steps: 1000000
reveal: trace
download: true
stages:
  - title: { zh: 同一笔钱花了两次, en: The same money is spent twice }
    task:
      zh: |
        普通的 `SELECT` 读的是最新提交的版本，不加任何锁。

        | 步骤 | 账户 1 | 已转出 |
        | --- | --- | --- |
        | 转账 11 和 12 都读到 100 | 100 | 0 |
        | 转账 11 转出 70 | 30 | 70 |
        | 转账 12 转出 60 | 40 ✗ | 130 ✗ |
      en: |
        A plain `SELECT` reads the latest committed version, and locks nothing.

        | Step | Account 1 | Paid out |
        | --- | --- | --- |
        | Transfers 11 and 12 both read 100 | 100 | 0 |
        | Transfer 11 moves 70 | 30 | 70 |
        | Transfer 12 moves 60 | 40 ✗ | 130 ✗ |
    goal:
      zh: |
        不管转账怎样交错，每个账户的余额都和它的转账记录对得上。
      en: |
        However transfers overlap, each balance matches its transfers.
    guide:
      zh: |
        **你要做的（一行）：** 从读余额到写余额，余额不能变。

        1. 在 `balanceOf` 的查询末尾加上 `FOR UPDATE`，它会锁住这一行，直到事务结束。

        也可以用 `SET balance = balance - ?`，并加上条件 `balance >= ?`。
      en: |
        **Your task (one line).** The balance must not change between your read and your write.

        1. In `balanceOf`, end the query with `FOR UPDATE`. It then locks the row until the transaction ends.

        `SET balance = balance - ?` with the condition `balance >= ?` works too.
    rules:
      - property: conserved
        zh: 余额不能为负，并且始终和 `transfers` 里的记录对得上。
        en: A balance is never negative, and always matches the rows of `transfers`.
        limits:
          zh: |
            - 每次提交之后，余额都等于 100 加上转入、减去转出。
          en: |
            - After every commit, a balance is 100, plus what the account has received, minus what it has sent.
      - property: honest
        met: true
        zh: 转账已完成才返回 `true`，余额不足才返回 `false`。
        en: Return `true` only if the transfer is made, and `false` only if the balance is too low.
        limits:
          zh: |
            - 这条规则在运行结束时检查。如果账户最初的 100 足够支付这笔转账和它转出的其他所有转账，返回 `false` 就是错的。
          en: |
            - This is checked at the end of the run. A `false` is wrong if the account's initial 100 cover this transfer and all others that it has sent.
      - property: smooth
        met: true
        zh: 只要没有故障，顾客就不会看到错误，也不会等很久。
        en: While nothing fails, no customer sees an error or a long wait.
        limits:
          zh: |
            - 在没有故障的运行里，每个请求都要在第一次尝试时返回，用时不超过 5 秒。
            - 每个实例只有 2 个数据库连接。等待连接超过 30 秒会失败。
          en: |
            - In a run without faults, each request returns at its first attempt, within 5 s.
            - Each instance has only 2 database connections. A wait for one fails after 30 s.
      - property: answers
        met: true
        zh: 每个请求最终都要得到响应。抛出异常时，客户端会重试。
        en: Every request eventually gets a response. If you throw, the client retries.
        limits:
          zh: |
            - 遇到异常或崩溃，客户端换一个实例重试，依次等待 1、2、4……秒，总共最多尝试 9 次。其中必须有一次正常返回。
            - 最后一个请求、响应或故障之后 10 分钟，不得还有请求在等待。
          en: |
            - After an exception or a crash, the client retries on the other instance. It waits 1, 2, 4, … s, and makes at most 9 attempts. One of them must return.
            - No request may still be waiting 10 minutes after the last request, response or fault.
    limits:
      zh: |
        - 账户 1、2、3 的初始余额都是 100。一次运行最多有 4 个请求，间隔 10 ms 到达。
        - 请求到达任意一个实例。最多 3 次调用会被推迟，每次不超过 60 ms。
        - **Spring：** 服务有两个实例，各有各的 Bean、静态字段和锁。你可以添加 Bean，也可以注入 `JdbcTemplate`、`NamedParameterJdbcTemplate`、`JdbcClient`、`StringRedisTemplate`（支持 Lua）、`TransactionTemplate`、`PlatformTransactionManager` 和 `ApplicationEventPublisher`。`@Transactional`、事件监听器、`@Async` 和 `@Scheduled` 都能用。不提供 JPA、MyBatis、Redisson 和 `@Cacheable`，事务的超时设置不生效。
        - **`schema.sql`** 在给定的表填好数据之后执行一次，可以使用 `CREATE TABLE`、`CREATE INDEX`、`ALTER TABLE … ADD` 和 `INSERT`。给现有的表加列时，要带默认值。
        - **数据库** 是 MySQL 模式的 H2，隔离级别只有读已提交（READ COMMITTED）。语句失败后，事务仍可继续。等待行锁超过 50 秒或发生死锁时，语句失败。
        - **与其他数据库的差别：** MySQL 默认是可重复读（REPEATABLE READ），普通 `SELECT` 沿用事务里第一次快照读的快照，等到锁之后也不例外；加锁的语句还会锁住间隙，死锁因此更多。在 PostgreSQL 里，一条语句失败会中止整个事务，不能捕获唯一键冲突之后继续执行。
        - **线程只在外部调用处切换：** SQL 语句、提交、Redis 命令、加锁和休眠。两次外部调用之间对字段的数据竞争不在考查范围内，也检测不到。
        - 时间是模拟的。定时任务可能推迟：间隔可能拉长到 2 秒；如果连续 12 秒既没有请求修改数据，也没有故障结束，还会拉长到 20 秒。一次运行最多允许 5000 次外部调用。
      en: |
        - Accounts 1, 2 and 3 each start with 100. A run has up to 4 requests, which arrive 10 ms apart.
        - Requests arrive at either instance. Up to 3 calls are delayed, each by at most 60 ms.
        - **Spring.** Two instances run, each with its own beans, static fields and locks. You may add beans, and inject `JdbcTemplate`, `NamedParameterJdbcTemplate`, `JdbcClient`, `StringRedisTemplate` (with Lua), `TransactionTemplate`, `PlatformTransactionManager` and `ApplicationEventPublisher`. `@Transactional`, event listeners, `@Async` and `@Scheduled` work. JPA, MyBatis, Redisson and `@Cacheable` are not available, and transaction timeouts are ignored.
        - **`schema.sql`** runs once, after the given tables are filled. It may use `CREATE TABLE`, `CREATE INDEX`, `ALTER TABLE … ADD` and `INSERT`. A column that you add to a given table needs a default.
        - **The database** is H2 in MySQL's mode, at READ COMMITTED only. A failed statement leaves its transaction open. A wait for a row lock fails after 50 s, or in a deadlock.
        - **Other databases differ.** At MySQL's default, REPEATABLE READ, a plain `SELECT` keeps the snapshot of the transaction's first one, even after waiting for a lock. Locking statements also lock gaps there, which adds deadlocks. In PostgreSQL, a failed statement aborts its transaction, so you cannot catch a duplicate key and continue.
        - **Threads switch only at outside calls:** SQL statements, commits, Redis commands, locks and sleeps. Races on fields between two such calls are out of scope, and are not detected.
        - Time is simulated. A scheduled job can be late: its pause may grow to 2 s, and to 20 s once no request has changed anything and no fault has ended for 12 s. A run allows 5,000 outside calls.
    hints:
      - zh: 从读余额到写余额之间，有什么能阻止另一笔转账修改它？
        en: Between your read and your write, what stops another transfer from changing the balance?
      - zh: 读的时候就锁住这一行，或者让 `UPDATE` 自己计算和检查余额。
        en: Lock each row when you read it, or let the `UPDATE` compute and check the balance.
    families:
      - { id: same-account, visible: 3, hidden: 297, points: 30 }
  - title: { zh: 两笔转账互相等待, en: Two transfers wait for each other }
    task:
      zh: |
        现在两个方向的转账会同时发生。

        | 步骤 | 转账 11（1 → 2） | 转账 12（2 → 1） |
        | --- | --- | --- |
        | 各自锁住转出账户 | 持有 1 | 持有 2 |
        | 各自去锁转入账户 | 等待 2 | 等待 1 |
        | 数据库选一个回滚 | 完成 | 报错 ✗ |
      en: |
        Now money also moves in both directions at once.

        | Step | Transfer 11 (1 → 2) | Transfer 12 (2 → 1) |
        | --- | --- | --- |
        | Each locks its sender | holds 1 | holds 2 |
        | Each asks for its receiver | waits for 2 | waits for 1 |
        | The database picks a victim | finishes | an error ✗ |
    goal:
      zh: |
        方向相反的转账都能完成，不会报错。
      en: |
        Transfers in opposite directions both finish, without an error.
    guide:
      zh: |
        **你要做的（两行）：** 两个事务加锁的顺序不同，才会死锁。

        1. 在 `transfer` 的开头，先锁 ID 较小的账户，再锁另一个。

        也可以在事务之外捕获 `ConcurrencyFailureException`，把整个事务重做一遍。不要只重试失败的那条语句：它之前的语句也已经回滚了。
      en: |
        **Your task (two lines).** A deadlock needs two transactions that take locks in different orders.

        1. At the start of `transfer`, lock the account with the smaller id, and then the other.

        You can also catch `ConcurrencyFailureException` outside the transaction, and repeat all of it. Do not repeat just the failed statement: the earlier ones were rolled back too.
    rules:
      - property: smooth
        zh: 不能让顾客看到死锁错误。
        en: A deadlock must not reach the customer.
    hints:
      - zh: 这两笔转账分别按什么顺序给账户加锁？
        en: In which order does each of the two transfers lock the accounts?
      - zh: 加锁的顺序不要取决于转账的方向，比如按 ID 排序。
        en: Lock in an order that does not depend on the direction, such as by id.
    families:
      - { id: both-ways, visible: 20, hidden: 380, points: 30 }
  - title: { zh: 重试又转了一次, en: A retry pays again }
    task:
      zh: |
        现在调用会失败，实例会崩溃，顾客也可能连点两次。

        | 步骤 | 账户 1 |
        | --- | --- |
        | 转账 11（金额 30）已经提交，响应却丢了 | 70 |
        | 客户端重试 | 40 ✗ |
      en: |
        Now calls fail and instances crash, and a customer may click twice.

        | Step | Account 1 |
        | --- | --- |
        | Transfer 11 of 30 commits, but the reply is lost | 70 |
        | The client retries | 40 ✗ |
    goal:
      zh: |
        不管请求多少次，一笔转账只执行一次。
      en: |
        A transfer is made once, however often it is requested.
    guide:
      zh: |
        **你要做的（4 行）：** `transfers` 和余额是一起提交的，所以它能说明这笔转账做过没有。

        1. 拿到两把锁之后，在这张表里查 `transferId`。查到了就返回 `true`。

        要在检查余额之前查，因为第一次尝试已经扣过余额了。也可以给 `transfer_id` 建唯一索引。
      en: |
        **Your task (4 lines).** `transfers` commits together with the money, so it tells whether this transfer is made.

        1. After you have both locks, look for the `transferId` there. If you find it, return `true`.

        Look before you check the balance, which the first attempt has lowered. A unique index on `transfer_id` works too.
    rules:
      - property: once
        zh: 每笔转账最多执行一次。已完成的转账再次请求时返回 `true`。
        en: Make each transfer at most once. A repeated request for one that is made returns `true`.
        limits:
          zh: |
            - 每次提交之后，一个 `transfer_id` 最多只有一行。
          en: |
            - After every commit, a `transfer_id` has at most one row.
    limits:
      zh: |
        - 每次运行另有一两个故障。前面的规则依然适用。
        - SQL 语句、提交或 Redis 命令可能失败且不生效，也可能已经生效，调用方却收到错误。连接断开时，未提交的事务回滚。
        - 任何线程都可能在任何一次调用之前停顿，最长 70 秒。Redis 可能丢失所有的键。
        - 实例可能在任何一次调用之前或发出响应之前崩溃。它的字段丢失，未提交的事务回滚，2 秒后重启。
      en: |
        - Each run also has one or two faults. All earlier rules still apply.
        - A statement, a commit or a Redis command may fail without effect, or take effect while its caller gets an error. A broken connection rolls back its open transaction.
        - Any thread may pause before any call, for up to 70 s. Redis may lose all keys.
        - An instance may crash before any call, or before its response leaves. It loses its fields, its open transactions roll back, and it restarts after 2 s.
    hints:
      - zh: 第二个请求怎样知道第一个已经提交了？
        en: How can a second request tell that the first one has committed?
      - zh: 持有锁的时候再查转账记录。Redis 里的键不会和余额一起提交。
        en: Look for the transfer while you hold the locks. A key in Redis does not commit with the money.
    families:
      - { id: retries, visible: 3, hidden: 497, points: 40 }
wrong:
  LocksOneInstance: { breaks: conserved, stage: 1 }
  ChecksThenSubtracts: { breaks: conserved, stage: 1 }
  KeepsACent:
    breaks: honest
    stage: 1
    edit: |
      - if (balance < amount) {
      + if (balance <= amount) {
  ThrowsOnALowBalance:
    breaks: answers
    stage: 1
    edit: |
      - return false;
      + throw new IllegalStateException("the balance is too low");
  NeedsASecondConnection: { breaks: [smooth, answers], stage: 1 }
  LocksTheSenderFirst:
    breaks: smooth
    stage: 2
    edit: |
      - balanceOf(Math.min(fromId, toId));
      - balanceOf(Math.max(fromId, toId));
      + balanceOf(fromId);
      + balanceOf(toId);
  RetriesInsideTheTransaction: { breaks: conserved, stage: 2 }
  ChecksBeforeLocking: { breaks: [once, honest], stage: 3 }
  RemembersInRedis: { breaks: [once, honest], stage: 3 }
right: [RetriesTheVictim, UpdatesBothAtOnce]
texts:
  family.same-account: { zh: 同一个账户的多笔转账, en: "One account, several transfers" }
  family.same-account.about: { zh: 多笔转账的转出或转入账户相同，可以在任何一次调用之前互相超过。, en: "Transfers share a sender or a receiver, and can overtake each other before any call." }
  family.both-ways: { zh: 双向转账, en: Both directions }
  family.both-ways.about: { zh: 转账方向相反，或者连成一个环。, en: "Transfers go in opposite directions, or in a circle." }
  family.retries: { zh: 故障和重试, en: Failures and retries }
  family.retries.about: { zh: 调用会失败或丢失响应，请求会停顿，实例会崩溃，顾客会连点两次。, en: "Calls fail or lose their replies, requests pause, instances crash, and customers click twice." }
  property.conserved: { zh: 钱不多也不少, en: Money is conserved }
  property.conserved.about: { zh: 余额和转账记录对得上，也不会为负。, en: "Each balance matches its transfers, and none is negative." }
  property.once: { zh: 一笔转账只执行一次, en: A transfer is made once }
  property.once.about: { zh: 同一笔转账不会转两次钱。, en: No transfer moves its money twice. }
  property.honest: { zh: 答复属实, en: Answers are true }
  property.honest.about: { zh: 确认过的转账都已完成，只有余额不足才会拒绝。, en: "A confirmed transfer is made, and only a low balance refuses one." }
  property.smooth: { zh: 转账都能完成, en: Transfers finish }
  property.smooth.about: { zh: 没有故障时，每个请求都在第一次尝试时很快返回。, en: "Without faults, each request returns promptly, at its first attempt." }
comments:
  - en: |
      Your own tables and indexes, if you need any.
    zh: |
      需要的话，在这里添加自己的表和索引。
  - en: |
      Moves money between accounts.

      The database has these tables:

      ```sql
      CREATE TABLE accounts (id BIGINT PRIMARY KEY, balance INT NOT NULL);
      CREATE TABLE transfers (transfer_id BIGINT NOT NULL,
        from_id BIGINT NOT NULL, to_id BIGINT NOT NULL, amount INT NOT NULL);
      ```
    zh: |
      在账户之间转账。

      数据库里有这些表：

      ```sql
      CREATE TABLE accounts (id BIGINT PRIMARY KEY, balance INT NOT NULL);
      CREATE TABLE transfers (transfer_id BIGINT NOT NULL,
        from_id BIGINT NOT NULL, to_id BIGINT NOT NULL, amount INT NOT NULL);
      ```
  - en: |
      Moves a positive amount to another account, and adds a row to `transfers`.

      @param transferId the same in every request for this transfer
      @return true if the transfer is made, now or earlier; false if the balance is too low
      @throws Exception for any other result
    zh: |
      把一笔正数金额转到另一个账户，并在 `transfers` 里添加一行。

      @param transferId 同一笔转账的每个请求都相同
      @return 转账已完成（包括之前完成的）则为 true；余额不足则为 false
      @throws Exception 其他任何结果
  - en: |
      Every transfer takes its first lock on the smaller id.
    zh: |
      每笔转账都先锁 ID 较小的账户。
  - en: |
      Lets deadlocks happen, and repeats the whole transaction. A unique key stops a repeated request.
    zh: |
      允许死锁发生，然后重做整个事务。唯一键挡住重复的请求。
  - en: |
      The database has rolled the victim of a deadlock back, so it can start again.
    zh: |
      数据库已经回滚了死锁的牺牲者，所以可以从头再来。
  - en: |
      One statement changes both accounts, in the order of the primary key. An overdraft rolls back.
    zh: |
      一条语句按主键顺序修改两个账户。透支就回滚。
