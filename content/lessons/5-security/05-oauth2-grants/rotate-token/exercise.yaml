engine: spring
interface: Tokens
class: MyTokens
difficulty: medium
title:
  zh: 轮换刷新令牌
  en: Rotate a refresh token
task:
  zh: |
    这次你来写授权服务器。`MyTokens` 用刷新令牌换一个新的；用过的令牌再次出现，就结束整个会话。它是一个普通的 Spring 服务，能通过单元测试，现在部署成两个实例。请把窃贼挡在门外，又不误伤别人。
  en: |
    You now write the authorization server's side. `MyTokens` exchanges a refresh token for a new one, and ends the session if a used token comes back. It is an ordinary Spring service that passes its unit test, and now runs on two instances. Lock a thief out, and nobody else.
steps: 1000000
reveal: trace
download: true
stages:
  - title: { zh: 一个令牌，两个后继, en: "One token, two successors" }
    task:
      zh: |
        Ann 和窃贼同时出示同一个令牌。

        | 步骤 | Ann | 窃贼 |
        | --- | --- | --- |
        | 两边都查到令牌还没用过 | | |
        | 两边都把它标为已用 | 新令牌 | 新令牌 ✗ |
      en: |
        Ann and a thief present the same token at the same time.

        | Step | Ann | The thief |
        | --- | --- | --- |
        | Both find the token unused | | |
        | Both mark it as used | a new token | a new token ✗ |
    goal:
      zh: |
        不管请求怎样交错，一个令牌只能用一次。
      en: |
        However requests overlap, a token works once.
    guide:
      zh: |
        **你要做的（一行）：** 第二个请求必须等第一个把令牌用掉之后再看。

        1. 在 `Rotation.java` 里，给查询 `find` 的末尾加上 `FOR UPDATE`。

        也可以给 `UPDATE` 加上条件 `NOT used`，再看它修改了几行。
      en: |
        **Your task (one line).** The second request must wait until the first has used the token up.

        1. In `Rotation.java`, end the query `find` with `FOR UPDATE`.

        An `UPDATE` with the condition `NOT used` works too, if you look at how many rows it changed.
    rules:
      - property: single
        zh: 一个令牌最多接受一次，而且只能用于它自己的会话。它的后继必须是新令牌。
        en: Accept a token at most once, and only in its own session. Its successor is new.
        limits:
          zh: |
            - 规则只看客户端收到了什么，所以表可以随你使用。
          en: |
            - The rules look only at what clients receive, so you may use the tables as you like.
      - property: works
        met: true
        zh: 只有会话里有令牌出现过两次，才能拒绝它的有效令牌。
        en: Refuse a valid token only after some token of its session has come twice.
        limits:
          zh: |
            - 重试也算第二次出现。猜出来的令牌和别的会话的令牌，都不能让会话结束。
            - 在没有故障的运行里，带着会话第一个令牌的请求中必须有一个成功。
          en: |
            - A retry counts as a second time. A guessed token, or one of another session, ends no session.
            - In a run without faults, one of the requests with a session's first token must succeed.
      - property: answers
        met: true
        zh: 每个请求最终都要得到响应。抛出 `InvalidGrantException` 以外的异常时，客户端会重试。
        en: Every request eventually gets a response. After an exception other than `InvalidGrantException`, the client retries.
        limits:
          zh: |
            - 遇到异常或崩溃，客户端换一个实例重试，依次等待 1、2、4……秒，总共最多尝试 9 次。其中必须有一次正常返回。
            - 最后一个请求、响应或故障之后 10 分钟，不得还有请求在等待。
          en: |
            - After an exception or a crash, the client retries on the other instance. It waits 1, 2, 4, … s, and makes at most 9 attempts. One of them must return.
            - No request may still be waiting 10 minutes after the last request, response or fault.
    limits:
      zh: |
        - 会话有两个。后继令牌最多 100 个字符。真实的服务器只保存令牌的哈希，这里省略了。
        - 请求到达任意一个实例。最多 3 次调用会被推迟，每次不超过 60 ms。
        - **Spring：** 服务有两个实例，各有各的 Bean、静态字段和锁。你可以添加 Bean，也可以注入 `JdbcTemplate`、`NamedParameterJdbcTemplate`、`JdbcClient`、`StringRedisTemplate`（支持 Lua）、`TransactionTemplate`、`PlatformTransactionManager` 和 `ApplicationEventPublisher`。`@Transactional`、事件监听器、`@Async` 和 `@Scheduled` 都能用。不提供 JPA、MyBatis、Redisson 和 `@Cacheable`，事务的超时设置不生效。
        - **`schema.sql`** 在给定的表填好数据之后执行一次，可以使用 `CREATE TABLE`、`CREATE INDEX`、`ALTER TABLE … ADD` 和 `INSERT`。给现有的表加列时，要带默认值。
        - **数据库** 是 MySQL 模式的 H2，隔离级别只有读已提交（READ COMMITTED）。语句失败后，事务仍可继续。等待行锁超过 50 秒或发生死锁时，语句失败。
        - **与其他数据库的差别：** MySQL 默认是可重复读（REPEATABLE READ），普通 `SELECT` 沿用事务里第一次快照读的快照，等到锁之后也不例外；加锁的语句还会锁住间隙，死锁因此更多。在 PostgreSQL 里，一条语句失败会中止整个事务，不能捕获唯一键冲突之后继续执行。
        - **线程只在外部调用处切换：** SQL 语句、提交、Redis 命令、加锁和休眠。两次外部调用之间对字段的数据竞争不在考查范围内，也检测不到。
        - 时间是模拟的。定时任务可能推迟：间隔可能拉长到 2 秒；如果连续 12 秒既没有请求修改数据，也没有故障结束，还会拉长到 20 秒。一次运行最多允许 5000 次外部调用。
      en: |
        - There are two sessions. A successor may have up to 100 characters. Real servers store only a hash of each token, which is left out here.
        - Requests arrive at either instance. Up to 3 calls are delayed, each by at most 60 ms.
        - **Spring.** Two instances run, each with its own beans, static fields and locks. You may add beans, and inject `JdbcTemplate`, `NamedParameterJdbcTemplate`, `JdbcClient`, `StringRedisTemplate` (with Lua), `TransactionTemplate`, `PlatformTransactionManager` and `ApplicationEventPublisher`. `@Transactional`, event listeners, `@Async` and `@Scheduled` work. JPA, MyBatis, Redisson and `@Cacheable` are not available, and transaction timeouts are ignored.
        - **`schema.sql`** runs once, after the given tables are filled. It may use `CREATE TABLE`, `CREATE INDEX`, `ALTER TABLE … ADD` and `INSERT`. A column that you add to a given table needs a default.
        - **The database** is H2 in MySQL's mode, at READ COMMITTED only. A failed statement leaves its transaction open. A wait for a row lock fails after 50 s, or in a deadlock.
        - **Other databases differ.** At MySQL's default, REPEATABLE READ, a plain `SELECT` keeps the snapshot of the transaction's first one, even after waiting for a lock. Locking statements also lock gaps there, which adds deadlocks. In PostgreSQL, a failed statement aborts its transaction, so you cannot catch a duplicate key and continue.
        - **Threads switch only at outside calls:** SQL statements, commits, Redis commands, locks and sleeps. Races on fields between two such calls are out of scope, and are not detected.
        - Time is simulated. A scheduled job can be late: its pause may grow to 2 s, and to 20 s once no request has changed anything and no fault has ended for 12 s. A run allows 5,000 outside calls.
    hints:
      - zh: 从读 `used` 到写入之间，有什么能阻止另一个请求也读到它？
        en: Between your read of `used` and your write, what stops another request from reading it?
      - zh: 在事务里，读的时候就锁住这一行。或者用一条 `UPDATE` 同时完成检查和标记。
        en: Lock the row as you read it, inside a transaction. Or let one `UPDATE` both check and mark.
    families:
      - { id: at-once, visible: 3, hidden: 297, points: 30 }
  - title: { zh: 窃贼留住了会话, en: The thief keeps the session }
    task:
      zh: |
        窃贼抢先了一步。Ann 出示用过的令牌时，代码先撤销会话，再抛出异常。

        | 步骤 | 会话 |
        | --- | --- |
        | Ann 的请求设置 `revoked` | 已撤销，未提交 |
        | 它抛出 `InvalidGrantException` | 仍然有效 |
        | 窃贼再次刷新 | 新令牌 ✗ |
      en: |
        The thief was faster. When Ann presents the used token, the code revokes the session, and then throws.

        | Step | Session |
        | --- | --- |
        | Ann's request sets `revoked` | revoked, uncommitted |
        | It throws `InvalidGrantException` | alive |
        | The thief refreshes again | a new token ✗ |
    goal:
      zh: |
        一旦拒绝了第二次使用，这个会话的所有令牌都不再有效。
      en: |
        Once a second use is refused, no token of that session works.
    guide:
      zh: |
        **你要做的（一行）：** 非受检异常抛出事务时，Spring 会回滚，撤销也就跟着没了。

        1. 给 `@Transactional` 加上 `noRollbackFor = InvalidGrantException.class`。

        也可以等事务结束之后，再撤销会话、抛出异常。
      en: |
        **Your task (one line).** Spring rolls a transaction back when an unchecked exception leaves it, and the revocation with it.

        1. Add `noRollbackFor = InvalidGrantException.class` to `@Transactional`.

        You can also revoke and throw after the transaction has ended.
    rules:
      - property: revoked
        zh: 令牌第二次被使用，它的会话就要结束。
        en: A second use of a token ends its session.
        limits:
          zh: |
            - 这次拒绝之后才发出的请求，都必须拒绝。已经在处理的请求可以成功。
          en: |
            - Every request of the session that is sent after that refusal must be refused. One that is already in progress may succeed.
    hints:
      - zh: 在失败的运行里找到对 `sessions` 的 `UPDATE`。它提交了吗？
        en: Follow the `UPDATE` of `sessions` in the failing run. Is it committed?
      - zh: 拒绝请求时不能把撤销也回滚掉。用过的令牌要留着，才能认出它们。
        en: The refusal must not roll the revocation back. Keep used tokens, so that you recognise them.
    families:
      - { id: stolen, visible: 3, hidden: 197, points: 30 }
  - title: { zh: 一次抖动，Ann 就被登出了, en: A hiccup signs Ann out }
    task:
      zh: |
        现在调用会失败，请求会停顿，实例会崩溃。

        | 步骤 | 现在 | 预期 |
        | --- | --- | --- |
        | Ann 刷新时，数据库连接断开 | “请重新登录” ✗ | 客户端重试 |
      en: |
        Now calls fail, requests pause, and instances crash.

        | Step | Now | Expected |
        | --- | --- | --- |
        | The connection breaks while Ann refreshes | "sign in again" ✗ | the client retries |
    goal:
      zh: |
        故障既不能被当成无效令牌，也不能让窃贼得逞。
      en: |
        A failure neither passes for a bad token, nor lets a thief in.
    guide:
      zh: |
        **你要做的（删掉 4 行）：** `InvalidGrantException` 是最终答复，客户端收到后会丢掉令牌。

        1. 删掉 `refresh` 里的 `try` 和 `catch`，让客户端在出错后重试。

        如果轮换已经提交，只是响应丢了，那么重试看起来就和盗用一样，会话会结束。这是严格轮换的代价。
      en: |
        **Your task (remove 4 lines).** `InvalidGrantException` is final, and a client discards its token.

        1. Remove the `try` and the `catch` from `refresh`, so that the client retries after an error.

        If the rotation had committed and only its response was lost, the retry looks like a theft, and ends the session. That is the price of strict rotation.
    rules:
      - property: works
        zh: 不能把故障说成令牌无效。
        en: Never report a failure as an invalid token.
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
      - zh: 数据库出故障时，你能确定令牌无效吗？
        en: When the database fails, do you know that the token is invalid?
      - zh: 只根据从数据库读到的结果抛出 `InvalidGrantException`，其他异常照常抛出。
        en: Throw `InvalidGrantException` only for what you have read from the database, and let other exceptions escape.
    families:
      - { id: outage, visible: 10, hidden: 390, points: 40 }
wrong:
  LocksOneInstance: { breaks: single, stage: 1 }
  LocksWithoutATransaction:
    breaks: single
    stage: 1
    edit: |
      - @Transactional(noRollbackFor = InvalidGrantException.class)
  EndsEverySession:
    breaks: works
    stage: 1
    edit: |
      - jdbc.update("UPDATE sessions SET revoked = TRUE WHERE id = ?", sessionId);
      + jdbc.update("UPDATE sessions SET revoked = TRUE");
  RevokesOnAGuess:
    breaks: works
    stage: 1
    edit: |
      if (used.isEmpty() || jdbc.queryForObject(revoked, Boolean.class, sessionId)) {
      + jdbc.update("UPDATE sessions SET revoked = TRUE WHERE id = ?", sessionId);
  FailsOnAGuess:
    breaks: answers
    stage: 1
    edit: |
      - if (used.isEmpty() || jdbc.queryForObject(revoked, Boolean.class, sessionId)) {
      + if (jdbc.queryForObject(revoked, Boolean.class, sessionId)) {
  RollsTheRevocationBack:
    breaks: revoked
    stage: 2
    edit: |
      - @Transactional(noRollbackFor = InvalidGrantException.class)
      + @Transactional
  OnlyRefuses:
    breaks: revoked
    stage: 2
    edit: |
      - jdbc.update("UPDATE sessions SET revoked = TRUE WHERE id = ?", sessionId);
  DeletesAUsedToken: { breaks: revoked, stage: 2 }
  SignsOutOnAnError: { breaks: [works, revoked], stage: 3 }
right: [ClaimsTheToken, NamesItsParent]
texts:
  family.at-once: { zh: 同时出示同一个令牌, en: The same token at once }
  family.at-once.about: { zh: 两个请求出示同一个令牌，还有些请求出示猜的令牌。, en: "Two requests present one token, and others present guesses." }
  family.stolen: { zh: 令牌被盗, en: A stolen token }
  family.stolen.about: { zh: 用过的令牌再次出现，之后又有人尝试最新的令牌。, en: "A used token comes back, and then the newest one is tried." }
  family.outage: { zh: 刷新时出故障, en: Failures during a refresh }
  family.outage.about: { zh: 调用会失败或丢失响应，请求会停顿，实例会崩溃。, en: "Calls fail or lose their replies, requests pause, and instances crash." }
  property.single: { zh: 只有一个后继, en: One successor }
  property.single.about: { zh: 只接受发放过的令牌，而且只接受一次。, en: "Only an issued token is accepted, and only once." }
  property.revoked: { zh: 重用就结束会话, en: Reuse ends the session }
  property.revoked.about: { zh: 令牌第二次被使用之后，它的会话里所有的令牌都不再有效。, en: "After a second use of a token, no token of its session works." }
  property.works: { zh: 正常的客户端不会被登出, en: Honest clients stay signed in }
  property.works.about: { zh: 只要会话里没有令牌出现过两次，有效的令牌就能用。, en: "A valid token works, unless a token of its session has come twice." }
comments:
  - en: |
      Your own tables and indexes, if you need any.
    zh: |
      需要的话，在这里添加自己的表和索引。
  - en: |
      Rotates refresh tokens. A session's tokens are one family, and each works once.

      The database has these tables, with one token for each session:

      ```sql
      CREATE TABLE sessions (id BIGINT PRIMARY KEY, revoked BOOLEAN NOT NULL DEFAULT FALSE);
      CREATE TABLE tokens (token VARCHAR(100) PRIMARY KEY,
        session_id BIGINT NOT NULL, used BOOLEAN NOT NULL DEFAULT FALSE);
      ```
    zh: |
      轮换刷新令牌。同一个会话的令牌属于一个家族，每个令牌只能用一次。

      数据库里有这些表，每个会话起初有一个令牌：

      ```sql
      CREATE TABLE sessions (id BIGINT PRIMARY KEY, revoked BOOLEAN NOT NULL DEFAULT FALSE);
      CREATE TABLE tokens (token VARCHAR(100) PRIMARY KEY,
        session_id BIGINT NOT NULL, used BOOLEAN NOT NULL DEFAULT FALSE);
      ```
  - en: |
      Uses up a token, and returns its successor. A token that comes a second time may be stolen, so
      it ends its session.

      @throws InvalidGrantException if the token is used or not of this session, or if the session
          has ended. After any other exception, the client tries again
    zh: |
      用掉一个令牌，返回它的后继。第二次出现的令牌可能是被盗的，
      所以要结束它的会话。

      @throws InvalidGrantException 令牌已用过、不属于这个会话，或者会话已经结束。
          遇到其他异常，客户端会重试
  - en: |
      The final answer to a client: its user must sign in again.
    zh: |
      给客户端的最终答复：用户必须重新登录。
  - en: |
      One conditional update decides who uses the token. The revocation is outside the transaction.
    zh: |
      一条带条件的更新决定令牌归谁使用。吊销放在事务之外。
  - en: |
      Needs no transaction: each token names its parent, and a unique key allows one child.
    zh: |
      不用事务：每个令牌记下它的前一个令牌，唯一键保证只有一个后继。
