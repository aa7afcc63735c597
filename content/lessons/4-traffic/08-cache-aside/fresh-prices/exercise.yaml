engine: spring
role: prices
class: MyPrices
difficulty: hard
title:
  zh: 价格不过时
  en: Fresh prices
task:
  zh: |
    价格读得多、改得少，所以商城把它缓存在 Redis 里。`MyPrices` 是一个普通的 Spring 服务，部署了两个实例，有时改价之后好几分钟还显示旧价格。请让顾客尽快看到新价格，又不能每次都查数据库。表结构见 `Prices`，你可以在 `schema.sql` 里补充。
  en: |
    Prices are read far more often than they change, so the shop caches them in Redis. `MyPrices` is an ordinary Spring service on two instances. Sometimes it shows an old price for minutes. Make new prices appear promptly, without querying the database for every read. `Prices` shows the table, and you may add to it in `schema.sql`.
steps: 1000000
reveal: trace
stages:
  - title: { zh: 改价之后还是旧价格, en: The old price outlasts a change }
    task:
      zh: |
        改价的同时，有顾客在查价格。

        | 步骤 | 数据库（已提交） | Redis |
        | --- | --- | --- |
        | `change` 写入 1500，删除缓存 | 1000 | 空 |
        | `price` 未命中，读库并回填 | 1000 | 1000 |
        | `change` 提交 | 1500 | 1000 ✗ |
      en: |
        Customers read a price while it changes.

        | Step | Database (committed) | Redis |
        | --- | --- | --- |
        | `change` writes 1500, and deletes the key | 1000 | empty |
        | `price` misses, loads and fills | 1000 | 1000 |
        | `change` commits | 1500 | 1000 ✗ |
    goal:
      zh: |
        即使读写并发，改价 10 秒之后，所有顾客也都能看到新价格。
      en: |
        Even when reads overlap a change, every customer sees the new price 10 seconds later.
    guide:
      zh: |
        **你要做的（约 3 行）：** 旧价格有两条路回到缓存：提交之前读到它的请求，可能在提交之前回填，也可能在提交之后才回填。

        1. 提交之后再删除缓存。`change` 只有一条 SQL，去掉 `@Transactional`，它就会立即提交。
        2. 等 1 秒，再删一次，清掉迟到的回填。

        这叫**延迟双删**。它假定读请求不会太慢，下一关会打破这个假定。
      en: |
        **Your task (about 3 lines).** A reader that loads the old price can fill the cache before the commit, or after it.

        1. Delete the key after the commit. `change` has one statement, which commits immediately if you remove `@Transactional`.
        2. Sleep for a second and delete again, to remove a late fill.

        This is the *delayed double delete*. It assumes that readers are fast, which the next stage does not grant.
    rules:
      - property: fresh
        zh: 只能返回提交过的价格。旧价格被替换 10 秒之后，不得再返回。
        en: Return only committed prices, and never one that was replaced 10 seconds ago or more.
        limits:
          zh: |
            - 以读请求这一次尝试的开始时间为准。
            - 10 秒从旧价格被替换时算起；如果此后还有延迟或故障，就从最后一次结束时算起。
          en: |
            - The time of a read is the start of its attempt.
            - The 10 s count from the commit that replaced the price, or from the end of the latest delay or fault if that is later.
      - property: spares
        met: true
        zh: 没有改价和故障时，每 30 秒最多从数据库读一次价格。
        en: While nothing changes or fails, load a price from the database at most once in 30 seconds.
        limits:
          zh: |
            - 最近一次改价、延迟或故障结束 10 秒之后开始计数。
            - 一个请求只要有查询返回了行，就算一次，不论查的是哪张表、查了几次。定时任务的查询，提到 `prices` 表并且返回了行才算。两个实例合并计算。
          en: |
            - Counting starts 10 s after the latest change, delay or fault.
            - A request counts once if any of its queries returns a row, from whatever table. A job's query counts if it names `prices` and returns a row. Both instances count together.
      - property: saved
        met: true
        zh: "`change` 返回时，新价格必须已经提交到数据库。"
        en: When `change` returns, its price has been committed to the database.
      - property: answers
        met: true
        zh: 每个请求最终都要得到响应。
        en: Every request eventually gets a response.
        limits:
          zh: |
            - `price` 抛出异常或遇到崩溃时，客户端换一个实例重试，依次等待 1、2、4……秒，总共最多尝试 9 次。其中必须有一次正常返回。
            - `change` 不会重试。只有本次运行已经出现过延迟或故障，它才可以抛出异常；这时改价可以生效，也可以不生效。
            - 最后一个请求、响应或故障之后 10 分钟，不得还有请求在等待。
          en: |
            - After an exception or a crash in `price`, the client retries on the other instance. It waits 1, 2, 4, … s, and makes at most 9 attempts. One of them must return.
            - `change` is not retried. It may throw only after the run has had a delay or a fault, and its price may then be committed or not.
            - No request may still be waiting 10 minutes after the last request, response or fault.
    limits:
      zh: |
        - 商品 1、2、3 的初始价格都是 1000 分，Redis 起初是空的。价格有涨有跌，而且只通过 `change` 修改。
        - 一次运行先有 2 至 4 个针对同一件商品的请求，间隔 10 ms 到达任意一个实例。最多 5 次调用会被推迟，每次不超过 50 ms。至少 15 秒之后再读 3 次，每次间隔 10 秒。
        - **Spring：** 服务有两个实例，各有各的 Bean、静态字段和锁。你可以添加 Bean，也可以注入 `JdbcTemplate`、`NamedParameterJdbcTemplate`、`JdbcClient`、`StringRedisTemplate`（支持 Lua）、`TransactionTemplate`、`PlatformTransactionManager` 和 `ApplicationEventPublisher`。`@Transactional`、事件监听器、`@Async` 和 `@Scheduled` 都能用。不提供 JPA、MyBatis、Redisson 和 `@Cacheable`，事务的超时设置不生效。
        - **`schema.sql`** 在给定的表填好数据之后执行一次，可以使用 `CREATE TABLE`、`CREATE INDEX`、`ALTER TABLE … ADD` 和 `INSERT`。给现有的表加列时，要带默认值。
        - **数据库** 是 MySQL 模式的 H2，隔离级别只有读已提交（READ COMMITTED）。语句失败后，事务仍可继续。等待行锁超过 50 秒或发生死锁时，语句失败。
        - **与其他数据库的差别：** MySQL 默认是可重复读（REPEATABLE READ），普通 `SELECT` 沿用事务里第一次快照读的快照，等到锁之后也不例外；加锁的语句还会锁住间隙，死锁因此更多。在 PostgreSQL 里，一条语句失败会中止整个事务，不能捕获唯一键冲突之后继续执行。
        - **线程只在外部调用处切换：** SQL 语句、提交、Redis 命令、加锁和休眠。两次外部调用之间对字段的数据竞争不在考查范围内，也检测不到。
        - 时间是模拟的。定时任务可能推迟：间隔可能拉长到 2 秒；如果连续 12 秒既没有请求修改数据，也没有故障结束，还会拉长到 20 秒。一次运行最多允许 5000 次外部调用。
      en: |
        - Items 1, 2 and 3 start at 1000 cents, and Redis starts empty. Prices go both up and down, and only through `change`.
        - A run starts with 2 to 4 requests for one item, which arrive 10 ms apart at either instance. Up to 5 calls are delayed, each by at most 50 ms. At least 15 s later come 3 more reads, 10 s apart.
        - **Spring.** Two instances run, each with its own beans, static fields and locks. You may add beans, and inject `JdbcTemplate`, `NamedParameterJdbcTemplate`, `JdbcClient`, `StringRedisTemplate` (with Lua), `TransactionTemplate`, `PlatformTransactionManager` and `ApplicationEventPublisher`. `@Transactional`, event listeners, `@Async` and `@Scheduled` work. JPA, MyBatis, Redisson and `@Cacheable` are not available, and transaction timeouts are ignored.
        - **`schema.sql`** runs once, after the given tables are filled. It may use `CREATE TABLE`, `CREATE INDEX`, `ALTER TABLE … ADD` and `INSERT`. A column that you add to a given table needs a default.
        - **The database** is H2 in MySQL's mode, at READ COMMITTED only. A failed statement leaves its transaction open. A wait for a row lock fails after 50 s, or in a deadlock.
        - **Other databases differ.** At MySQL's default, REPEATABLE READ, a plain `SELECT` keeps the snapshot of the transaction's first one, even after waiting for a lock. Locking statements also lock gaps there, which adds deadlocks. In PostgreSQL, a failed statement aborts its transaction, so you cannot catch a duplicate key and continue.
        - **Threads switch only at outside calls:** SQL statements, commits, Redis commands, locks and sleeps. Races on fields between two such calls are out of scope, and are not detected.
        - Time is simulated. A scheduled job can be late: its pause may grow to 2 s, and to 20 s once no request has changed anything and no fault has ended for 12 s. A run allows 5,000 outside calls.
    hints:
      - zh: "`@Transactional` 的方法返回之后，事务才提交。在那之前，别的请求读到的是哪个价格？"
        en: A `@Transactional` method commits only after it returns. Which price do other requests load until then?
      - zh: 即使提交之后才删除，已经读到旧价格的请求仍可能随后回填。要么事后再清理一次，要么阻止这次回填。
        en: Even if you delete after the commit, a reader that has loaded the old price can fill the cache afterwards. Either clean up again later, or prevent that fill.
    families:
      - { id: overlap, visible: 25, hidden: 275, points: 30 }
  - title: { zh: 慢请求把旧价格写了回去, en: A slow reader brings the old price back }
    task:
      zh: |
        请求现在可能在任何一步停顿，最长 70 秒。

        | 步骤 | 数据库 | Redis |
        | --- | --- | --- |
        | `price` 读到 1000，然后停顿 | 1000 | 空 |
        | `change` 写入 1500，执行完毕 | 1500 | 空 |
        | `price` 恢复，回填 | 1500 | 1000 ✗ |
      en: |
        A request can now pause at any step, for up to 70 seconds.

        | Step | Database | Redis |
        | --- | --- | --- |
        | `price` loads 1000, and pauses | 1000 | empty |
        | `change` writes 1500, and finishes | 1500 | empty |
        | `price` resumes, and fills the cache | 1500 | 1000 ✗ |
    goal:
      zh: |
        不管读请求有多慢，都不能让旧价格留在缓存里。
      en: |
        However slow a reader is, it cannot leave an old price in the cache.
    guide:
      zh: |
        **你要做的（约 12 行）：** 用占位值实现**租约**，删除缓存时会连它一起删掉。

        1. 未命中时，先用 `setIfAbsent` 存入 `"lease:" + UUID.randomUUID()`，5 秒过期，然后才读数据库。
        2. 读到别人的占位值，也算未命中。
        3. 用 `redis.execute(script, keys, args)` 执行 Lua 脚本来回填：只有 `GET` 到的仍是自己的占位值，才 `SET`。脚本用 `RedisScript.of(text, Long.class)` 创建。
        4. 第二次删除可以去掉了。

        也可以给价格加上版本号，让 Redis 只接受更新的版本。
      en: |
        **Your task (about 12 lines).** Build a *lease* from a placeholder, which a delete removes like any other value.

        1. On a miss, store `"lease:" + UUID.randomUUID()` with `setIfAbsent` and a TTL of 5 s. Only then query the database.
        2. Treat another reader's placeholder as a miss.
        3. Fill with a Lua script that calls `SET` only if `GET` still returns your placeholder. Create it with `RedisScript.of(text, Long.class)`, and run it with `redis.execute(script, keys, args)`.
        4. You can remove the second delete.

        Giving each price a version, and letting Redis accept only newer ones, works too.
    limits:
      zh: |
        - 每次运行中，请求或定时任务另有一次调用会被推迟，最长 70 秒。前面的规则依然适用。
      en: |
        - In each run, one more call of a request or a job is delayed, by up to 70 s. All earlier rules still apply.
    hints:
      - zh: 等多久都不保险。回填时，怎样才能知道读库之后有没有人改过价格？
        en: No delay is long enough. When a reader fills the cache, how can it tell that the price has changed since its query?
      - zh: 读库之前，先在这个键上留一个只属于自己的标记。检查标记和写入价格必须是一个原子操作，所以要用 Lua 脚本。
        en: Before the query, leave a mark of your own in the key. Checking the mark and storing the price must be one atomic step, so use a Lua script.
    families:
      - { id: slow-reader, visible: 45, hidden: 555, points: 30 }
  - title: { zh: 改价的消息没传到缓存, en: The cache misses a change }
    task:
      zh: |
        现在调用会失败，实例也会崩溃。

        | 步骤 | 数据库 | Redis |
        | --- | --- | --- |
        | `change` 提交 1500 | 1500 | 1000 |
        | 实例还没调用 Redis 就崩溃了 | 1500 | 1000 |
        | 一分钟之后 | 1500 | 1000 ✗ |
      en: |
        Now calls fail, and instances crash.

        | Step | Database | Redis |
        | --- | --- | --- |
        | `change` commits 1500 | 1500 | 1000 |
        | The instance crashes before it calls Redis | 1500 | 1000 |
        | A minute later | 1500 | 1000 ✗ |
    goal:
      zh: |
        只要改价已经提交，不管随后哪一步出故障，顾客都会看到新价格。
      en: |
        Once a change has committed, customers see it, whichever step fails next.
    guide:
      zh: |
        **你要做的（约 10 行）：** 把“还要删除缓存”这件事和价格一起提交。这就是**本地消息表**（transactional outbox）。

        1. 在 `schema.sql` 里建一张 `evictions` 表，包含自增的 `id` 和 `item_id`。
        2. 给 `change` 加上 `@Transactional`，把删除缓存改成向这张表插入一行。
        3. 写一个 `@Scheduled(fixedDelay = 1000)` 方法，逐行处理：先删除缓存，再按 `id` 删除这一行。
      en: |
        **Your task (about 10 lines).** Commit a reminder to delete the key along with the price. This is a *transactional outbox*.

        1. In `schema.sql`, create a table `evictions` with a generated `id` and an `item_id`.
        2. Make `change` `@Transactional`. Instead of deleting the key, insert a row into that table.
        3. Add a `@Scheduled(fixedDelay = 1000)` method. For each row, delete the key, and then delete the row by its `id`.
    rules:
      - property: fresh
        zh: 故障结束 10 秒之后，必须返回最新的价格，即使 `change` 抛出了异常。
        en: Return the current price from 10 seconds after a fault, even if `change` threw.
    limits:
      zh: |
        - 多数运行另有 1 至 3 个故障，请求和定时任务都可能遇到。最长 70 秒的停顿也仍会出现。前面的规则依然适用。
        - 其余的运行在几秒之后再来两个请求，请求和定时任务最多有 5 次调用会一直等到那时。
        - SQL 语句、提交或 Redis 命令可能失败且不生效，也可能已经生效，调用方却收到错误。连接断开时，未提交的事务回滚。
        - 超时的 Redis 命令可能在最多 70 秒之后才生效。Redis 里的键不会在过期之前丢失。
        - 实例可能在任何一次调用之前或发出响应之前崩溃。它的字段和 `@Async` 任务丢失，未提交的事务回滚，2 秒后重启。重启之后，这次故障才算结束。
      en: |
        - Most runs also have one to three faults, in requests or in jobs. Pauses of up to 70 s still occur. All earlier rules still apply.
        - In the others, two more requests arrive a few seconds later, and up to 5 calls of requests or jobs wait until then.
        - A statement, commit or Redis command may fail without effect, or take effect while its caller gets an error. A broken connection rolls back its open transaction.
        - A Redis command that timed out may take effect up to 70 s later. Redis loses no key before it expires.
        - An instance may crash before any call, or before its response leaves. It loses its fields and its `@Async` work, and its open transactions roll back. The fault ends when it restarts, after 2 s.
    hints:
      - zh: 内存里的重试会随崩溃一起消失。什么东西能和新价格一起提交，又能在崩溃后留下来？
        en: A retry in memory dies with its instance. What can commit together with the new price, and survive a crash?
      - zh: 在同一个事务里记下哪件商品改过价，交给定时任务处理。Redis 确认之后，才能删掉这条记录。
        en: In the same transaction, record which item has changed, and let a scheduled job act on it. Remove the record only after Redis has confirmed.
    families:
      - { id: lost-calls, visible: 45, hidden: 1755, points: 40 }
wrong:
  DeletesOnceAfterTheCommit: { breaks: fresh, stage: 1 }
  ExpiresInFiveSeconds:
    breaks: spares
    stage: 1
    edit: |
      - redis.call('SET', KEYS[1], ARGV[2], 'EX', 600)
      + redis.call('SET', KEYS[1], ARGV[2], 'EX', 5)
  SavesInTheBackground:
    breaks: saved
    stage: 1
    edit: |
      - @Transactional
      + @Transactional
      + @org.springframework.scheduling.annotation.Async
  WaitsForAnAbandonedLease:
    breaks: answers
    stage: 3
    edit: |
      String cached = redis.opsForValue().get(key);
      + if (cached != null && cached.startsWith("lease:")) {
      + throw new IllegalStateException("another request is loading the price");
      + }

      - redis.opsForValue().setIfAbsent(key, lease, Duration.ofSeconds(5));
      + redis.opsForValue().setIfAbsent(key, lease);
  DeletesAgainLater: { breaks: fresh, stage: 2 }
  DeletesWithoutAReminder:
    breaks: fresh
    stage: 3
    edit: |
      - @Transactional

      - jdbc.update("INSERT INTO evictions (item_id) VALUES (?)", itemId);
      + redis.delete("price:" + itemId);
  RemindsOutsideTheTransaction:
    breaks: fresh
    stage: 3
    edit: |
      - @Transactional
right: [KeepsTheNewerVersion, MovesToANewKey]
comments:
  - en: |
      Your own tables and indexes, if you need any.
    zh: |
      需要的话，在这里添加自己的表和索引。
  - en: |
      A bet that every reader of the old price is done within a second.
    zh: |
      赌读到旧价格的请求都能在一秒之内结束。
  - en: |
      A delete removes the lease, and so cancels this fill.
    zh: |
      删除缓存会把租约一起删掉，这次回填也就作废了。
  - en: |
      The row stays until Redis has confirmed the delete.
    zh: |
      Redis 确认删除之后，才删掉这一行。
  - en: |
      Needs no script. Each change starts a new generation of the key, which every instance learns by
      polling. A late fill goes to a key that is no longer read.
    zh: |
      不用脚本。每次改价都换用新一代的键，各实例通过轮询得知。
      迟到的回填只会写进没人再读的键。
  - en: |
      Deletes nothing. Redis accepts only a newer version, and a job sends it each changed row.
    zh: |
      不删除缓存。Redis 只接受更新的版本，定时任务把改过的行推送给它。
