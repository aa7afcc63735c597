engine: spring
interface: Shop
class: MyShop
difficulty: medium
title:
  zh: 下单、扣库存、发消息
  en: Order, stock and message
task:
  zh: |
    下单时要扣库存，还要发消息通知仓库发货。`MyShop` 是一个普通的 Spring 服务，收发两端都在里面，能通过单元测试。现在它部署成两个实例，连着真实的消息队列。请让每个订单都发一次货，没有订单就不发货。
  en: |
    An order takes an item from the stock, and a message tells the warehouse to ship it. `MyShop` is an ordinary Spring service with both sides, and passes its unit test. Now it runs on two instances, with a real broker. Ship every order once, and nothing else.
steps: 1000000
reveal: trace
download: true
stages:
  - title: { zh: 订单不存在，货却发了, en: A parcel for an order that does not exist }
    task:
      zh: |
        起始代码在事务里发消息，可是消息发出去就收不回来了。

        | 步骤 | 订单 12 | 包裹数 |
        | --- | --- | --- |
        | 插入订单，发出消息 | 未提交 | 0 |
        | 发现商品售罄 | 不存在 | 0 |
        | 仓库收到消息 | 不存在 | 1 ✗ |
      en: |
        The starter publishes inside its transaction. The broker cannot take a message back.

        | Step | Order 12 | Parcels |
        | --- | --- | --- |
        | The order is inserted, and the message is sent | uncommitted | 0 |
        | The item is sold out | none | 0 |
        | The warehouse gets the message | none | 1 ✗ |
    goal:
      zh: |
        仓库只为确实存在的订单发货。
      en: |
        The warehouse ships only orders that exist.
    guide:
      zh: |
        **你要做的（约 5 行）：** 监听方法可能在事务结束之前就运行，而事务还可能失败。

        1. 从 `store` 里删掉 `events.placed`。
        2. 在 `place` 里，等 `transaction.execute` 返回 `true` 之后再发消息。
      en: |
        **Your task (about 5 lines).** The listener can run before your transaction ends, and the transaction can still fail.

        1. Remove `events.placed` from `store`.
        2. In `place`, publish after `transaction.execute` has returned `true`.
    rules:
      - property: real
        zh: 只为已提交的订单发货，而且要在它的消息到达之后。
        en: Ship only a committed order, and only after its message has arrived.
        limits:
          zh: |
            - 每次提交之后都会检查。仓库代表另一个服务，所以只能通过消息队列得知订单。
          en: |
            - This is checked after every commit. The warehouse stands for another service, so it learns of orders only through the broker.
      - property: stock
        met: true
        zh: 库存要和订单对得上。订单已保存就返回 `true`，只有商品售罄才返回 `false`。
        en: Keep the stock in line with the orders. Return `true` for a stored order, and `false` only if the item sells out.
        limits:
          zh: |
            - 每次提交之后，库存都不能为负，加上订单数要等于初始库存。
            - 响应在运行结束时检查。
          en: |
            - After every commit, the stock is not negative, and adds up with the orders to the initial stock.
            - The responses are checked at the end of the run.
      - property: ships
        met: true
        zh: 每个已保存的订单都要在一分钟内发货。
        en: Every stored order is shipped within a minute.
        limits:
          zh: |
            - 一分钟从最后一个响应、最后一次投递和最后一次故障算起。
          en: |
            - The minute counts from the last response, delivery and fault.
      - property: answers
        met: true
        zh: 每个请求和每条消息最终都要处理完。抛出异常时，客户端和消息队列会重试。
        en: Every request and every message is eventually handled. If you throw, the client or the broker retries.
        limits:
          zh: |
            - 遇到异常或崩溃，客户端换一个实例重试，依次等待 1、2、4……秒，总共最多尝试 9 次。其中必须有一次正常返回。
            - 最后一个请求、响应或故障之后 10 分钟，不得还有请求在等待。
          en: |
            - After an exception or a crash, the client retries on the other instance. It waits 1, 2, 4, … s, and makes at most 9 attempts. One of them must return.
            - No request may still be waiting 10 minutes after the last request, response or fault.
    limits:
      zh: |
        - 商品 1、2、3 的初始库存分别是 1、2、3。消息可能乱序。一次运行最多允许 300 次投递。
        - 请求到达任意一个实例。最多 3 次调用会被推迟，每次不超过 60 ms。
        - **Spring：** 服务有两个实例，各有各的 Bean、静态字段和锁。你可以添加 Bean，也可以注入 `OrderEvents`、`JdbcTemplate`、`NamedParameterJdbcTemplate`、`JdbcClient`、`StringRedisTemplate`（支持 Lua）、`TransactionTemplate`、`PlatformTransactionManager` 和 `ApplicationEventPublisher`。`@Transactional`、事件监听器、`@Async` 和 `@Scheduled` 都能用。不提供 JPA、MyBatis、Redisson 和 `@Cacheable`，事务的超时设置不生效。
        - **`schema.sql`** 在给定的表填好数据之后执行一次，可以使用 `CREATE TABLE`、`CREATE INDEX`、`ALTER TABLE … ADD` 和 `INSERT`。给现有的表加列时，要带默认值。
        - **数据库** 是 MySQL 模式的 H2，隔离级别只有读已提交（READ COMMITTED）。语句失败后，事务仍可继续。等待行锁超过 50 秒或发生死锁时，语句失败。
        - **与其他数据库的差别：** MySQL 默认是可重复读（REPEATABLE READ），普通 `SELECT` 沿用事务里第一次快照读的快照，等到锁之后也不例外；加锁的语句还会锁住间隙，死锁因此更多。在 PostgreSQL 里，一条语句失败会中止整个事务，不能捕获唯一键冲突之后继续执行。
        - **线程只在外部调用处切换：** SQL 语句、提交、Redis 命令、远程调用、加锁和休眠。两次外部调用之间对字段的数据竞争不在考查范围内，也检测不到。
        - 时间是模拟的。定时任务可能推迟：间隔可能拉长到 2 秒；如果连续 12 秒既没有请求修改数据，也没有故障结束，还会拉长到 20 秒。一次运行最多允许 5000 次外部调用。
      en: |
        - Items 1, 2 and 3 start with a stock of 1, 2 and 3. Messages can overtake each other. A run allows 300 deliveries.
        - Requests arrive at either instance. Up to 3 calls are delayed, each by at most 60 ms.
        - **Spring.** Two instances run, each with its own beans, static fields and locks. You may add beans, and inject `OrderEvents`, `JdbcTemplate`, `NamedParameterJdbcTemplate`, `JdbcClient`, `StringRedisTemplate` (with Lua), `TransactionTemplate`, `PlatformTransactionManager` and `ApplicationEventPublisher`. `@Transactional`, event listeners, `@Async` and `@Scheduled` work. JPA, MyBatis, Redisson and `@Cacheable` are not available, and transaction timeouts are ignored.
        - **`schema.sql`** runs once, after the given tables are filled. It may use `CREATE TABLE`, `CREATE INDEX`, `ALTER TABLE … ADD` and `INSERT`. A column that you add to a given table needs a default.
        - **The database** is H2 in MySQL's mode, at READ COMMITTED only. A failed statement leaves its transaction open. A wait for a row lock fails after 50 s, or in a deadlock.
        - **Other databases differ.** At MySQL's default, REPEATABLE READ, a plain `SELECT` keeps the snapshot of the transaction's first one, even after waiting for a lock. Locking statements also lock gaps there, which adds deadlocks. In PostgreSQL, a failed statement aborts its transaction, so you cannot catch a duplicate key and continue.
        - **Threads switch only at outside calls:** SQL statements, commits, Redis commands, remote calls, locks and sleeps. Races on fields between two such calls are out of scope, and are not detected.
        - Time is simulated. A scheduled job can be late: its pause may grow to 2 s, and to 20 s once no request has changed anything and no fault has ended for 12 s. A run allows 5,000 outside calls.
    hints:
      - zh: 消息发出的那一刻，你能确定订单会提交吗？
        en: When the message leaves, do you know that the order will be committed?
      - zh: 事务的最后一行仍然在提交之前。要等提交之后再发。
        en: The last line of a transaction is still before its commit. Publish after it.
    families:
      - { id: sold-out, visible: 3, hidden: 97, points: 30 }
  - title: { zh: 一个订单，两个包裹, en: "One order, two parcels" }
    task:
      zh: |
        现在消息队列会把一些消息投递两次，顾客也会连点两次。

        | 步骤 | 订单 11 的包裹数 |
        | --- | --- |
        | 实例 1 收到消息 | 1 |
        | 实例 2 也收到了 | 2 ✗ |
      en: |
        Now the broker delivers some messages twice, and customers click twice.

        | Step | Parcels of order 11 |
        | --- | --- |
        | Instance 1 gets the message | 1 |
        | Instance 2 gets it too | 2 ✗ |
    goal:
      zh: |
        不管消息到达几次，一个订单只发一次货。
      en: |
        An order is shipped once, however often its message arrives.
    guide:
      zh: |
        **你要做的（两行）：** 让消费者幂等。两条消息可能同时在处理，所以先查询再插入是不够的。

        1. 在 `schema.sql` 里，给 `parcels (order_id)` 建唯一索引。
        2. 改用 `INSERT IGNORE`。如果抛出异常，消息队列会再投递一次。
      en: |
        **Your task (two lines).** Make the consumer idempotent. Both copies can be in progress together, so a query before the insert is not enough.

        1. In `schema.sql`, create a unique index on `parcels (order_id)`.
        2. Use `INSERT IGNORE`. An exception would make the broker deliver the message again.
    rules:
      - property: once
        zh: 一个订单最多有一个包裹。
        en: An order has at most one parcel.
        limits:
          zh: |
            - 每次提交之后都会检查。
          en: |
            - This is checked after every commit.
    hints:
      - zh: 两个监听方法同时处理同一条消息，什么能拦住第二个？
        en: Two listeners handle the same message at the same time. What stops the second?
      - zh: 用唯一键拒绝第二个包裹，然后正常返回。
        en: Let a unique key refuse the second parcel, and then return normally.
    families:
      - { id: repeats, visible: 3, hidden: 397, points: 30 }
  - title: { zh: 订单存下了，消息却丢了, en: "The order is stored, and its message is lost" }
    task:
      zh: |
        现在调用会失败，实例会崩溃，看到错误的顾客也不一定重试。

        | 步骤 | 订单 11 | 包裹数 |
        | --- | --- | --- |
        | 事务提交 | 已保存 | 0 |
        | 实例还没发消息就崩溃了 | 已保存 | 0 |
        | 一分钟之后 | 已保存 | 0 ✗ |
      en: |
        Now calls fail and instances crash, and a customer who sees an error may not retry.

        | Step | Order 11 | Parcels |
        | --- | --- | --- |
        | The transaction commits | stored | 0 |
        | The instance crashes before it publishes | stored | 0 |
        | A minute later | stored | 0 ✗ |
    goal:
      zh: |
        不管哪一步出故障，已保存的订单都会发货。
      en: |
        Whichever step fails, a stored order is shipped.
    guide:
      zh: |
        **你要做的（约 10 行）：** 把“要发消息”这件事和订单一起提交，这就是本地消息表（outbox）。

        1. 在 `schema.sql` 里建一张 `outbox` 表，存订单的 ID。
        2. 在 `store` 里向它插入一行。`place` 不再发消息。
        3. 在一个 `@Scheduled` 方法里，逐行发消息，发完再删除。

        也可以让定时任务为所有还没有包裹的订单重发消息。
      en: |
        **Your task (about 10 lines).** Commit the duty to send together with the order. This is the transactional outbox.

        1. In `schema.sql`, create a table `outbox` with the order's id.
        2. In `store`, insert into it. `place` no longer publishes.
        3. In a `@Scheduled` method, publish each row, and then delete it.

        A job that announces every order without a parcel works too.
    rules:
      - property: ships
        zh: 任何故障都不能让已保存的订单漏发。
        en: No failure may leave a stored order unshipped.
    limits:
      zh: |
        - 每次运行另有一两个故障。前面的规则依然适用。
        - 对 `OrderEvents` 的调用、SQL 语句、提交或 Redis 命令可能失败且不生效，也可能已经生效，调用方却收到错误。连接断开时，未提交的事务回滚。
        - 超时的远程调用或 Redis 命令，可能在最多 70 秒之后才生效。
        - 任何线程都可能在任何一次调用之前停顿，最长 70 秒。Redis 可能丢失所有的键。
        - 实例可能在任何一次调用之前或发出响应之前崩溃。它的字段丢失，未提交的事务回滚，2 秒后重启。
      en: |
        - Each run also has one or two faults. All earlier rules still apply.
        - A call of `OrderEvents`, a statement, a commit or a Redis command may fail without effect, or take effect while its caller gets an error. A broken connection rolls back its open transaction.
        - A remote call or a Redis command that timed out may take effect up to 70 s later.
        - Any thread may pause before any call, for up to 70 s. Redis may lose all keys.
        - An instance may crash before any call, or before its response leaves. It loses its fields, its open transactions roll back, and it restarts after 2 s.
    hints:
      - zh: 崩溃之后，数据库里有什么能说明还欠着一条消息？
        en: After a crash, what in the database shows that a message is still owed?
      - zh: 消息发出之后才能删除；“已处理”的标记要和发货在同一个事务里。ID 不是按顺序提交的，所以不要按 ID 翻页。
        en: Forget a message only after it is published, and mark one as handled only in the transaction that ships. Ids do not commit in order, so do not page by id.
    families:
      - { id: slow, visible: 3, hidden: 297, points: 10 }
      - { id: outage, visible: 45, hidden: 955, points: 30 }
wrong:
  ShipsWithoutAMessage:
    breaks: real
    stage: 1
    edit: |
      - jdbc.update("INSERT INTO outbox (order_id) VALUES (?)", orderId);
      + onPlaced(orderId);
  IgnoresTheStock:
    breaks: stock
    stage: 1
    edit: |
      - String take = "UPDATE items SET stock = stock - 1 WHERE id = ? AND stock > 0";
      + String take = "UPDATE items SET stock = stock - 1 WHERE id = ?";
  ChecksThenShips:
    breaks: once
    stage: 2
    edit: |
      - jdbc.update("INSERT IGNORE INTO parcels (order_id) VALUES (?)", orderId);
      + String count = "SELECT COUNT(*) FROM parcels WHERE order_id = ?";
      + if (jdbc.queryForObject(count, Integer.class, orderId) == 0) {
      + jdbc.update("INSERT INTO parcels (order_id) VALUES (?)", orderId);
      + }

      - CREATE UNIQUE INDEX one_parcel_each ON parcels (order_id);
      + CREATE INDEX by_order ON parcels (order_id);
  RejectsARepeatForever: { breaks: answers, stage: 2 }
  SendsBeforeTheCommit: { breaks: real, stage: 1 }
  DeletesBeforeSending:
    breaks: ships
    stage: 3
    edit: |
      - events.placed(orderId);

      - jdbc.update("DELETE FROM outbox WHERE order_id = ?", orderId);
      + jdbc.update("DELETE FROM outbox WHERE order_id = ?", orderId);
      + events.placed(orderId);
  MarksBeforeShipping:
    breaks: ships
    stage: 3
    edit: |
      - jdbc.update("INSERT IGNORE INTO parcels (order_id) VALUES (?)", orderId);
      + if (jdbc.update("INSERT IGNORE INTO inbox (order_id) VALUES (?)", orderId) == 1) {
      + jdbc.update("INSERT INTO parcels (order_id) VALUES (?)", orderId);
      + }

      - CREATE UNIQUE INDEX one_parcel_each ON parcels (order_id);
      + CREATE TABLE inbox (order_id BIGINT PRIMARY KEY);
  PagesPastAnUncommittedRow: { breaks: ships, stage: 3 }
right: [ResendsUntilShipped, SendsAndSweeps]
texts:
  family.sold-out: { zh: 商品售罄, en: The item sells out }
  family.sold-out.about: { zh: 订单比库存多。, en: More orders arrive than there is stock. }
  family.repeats: { zh: 重复的消息, en: Repeated messages }
  family.repeats.about: { zh: 消息或请求可能到达两次，也可能同时到达。, en: "A message or a request may arrive twice, also at the same time." }
  family.slow: { zh: 很慢的一步, en: A very slow step }
  family.slow.about: { zh: 请求、监听方法或定时任务停顿，最长 70 秒。, en: "A request, a listener or a job stands still for up to 70 seconds." }
  family.outage: { zh: 超时和崩溃, en: Timeouts and crashes }
  family.outage.about: { zh: 调用会失败、丢失响应或延迟生效，实例会崩溃。有些客户端不重试。, en: "Calls fail, lose their replies or take effect late, and instances crash. Some clients do not retry." }
  property.real: { zh: 有订单才发货, en: No parcel without an order }
  property.real.about: { zh: 包裹都有已提交的订单，并且在消息到达之后才发出。, en: "A parcel has a committed order, and follows its message." }
  property.once: { zh: 一单只发一次货, en: One parcel an order }
  property.once.about: { zh: 订单不会重复发货。, en: No order is shipped twice. }
  property.ships: { zh: 订单都会发货, en: Every order ships }
  property.ships.about: { zh: 已保存的订单最终都有包裹。, en: A stored order gets its parcel in the end. }
  property.stock: { zh: 库存和答复正确, en: Stock and answers are right }
  property.stock.about: { zh: 订单和库存对得上，响应也都属实。, en: "Orders and stock add up, and each response tells the truth." }
comments:
  - en: |
      Your own tables and indexes, if you need any.
    zh: |
      需要的话，在这里添加自己的表和索引。
  - en: |
      Takes orders, and ships them.

      The database has these tables:

      ```sql
      CREATE TABLE items (id BIGINT PRIMARY KEY, stock INT NOT NULL);
      CREATE TABLE orders (id BIGINT PRIMARY KEY, item_id BIGINT NOT NULL);
      CREATE TABLE parcels (order_id BIGINT NOT NULL);
      ```
    zh: |
      接收订单并发货。

      数据库里有这些表：

      ```sql
      CREATE TABLE items (id BIGINT PRIMARY KEY, stock INT NOT NULL);
      CREATE TABLE orders (id BIGINT PRIMARY KEY, item_id BIGINT NOT NULL);
      CREATE TABLE parcels (order_id BIGINT NOT NULL);
      ```
  - en: |
      Stores the order, and takes one of the item from the stock.

      @return true if the order is stored, now or earlier; false if the item is sold out
      @throws Exception for any other result
    zh: |
      保存订单，并扣减一件库存。

      @return 订单已保存（包括之前保存的）则为 true；商品售罄则为 false
      @throws Exception 其他任何结果
  - en: |
      The warehouse's listener, which ships an order by adding its parcel. The broker calls it for
      each [OrderEvents#placed], on either instance.

      @throws Exception to have the message delivered again
    zh: |
      仓库的监听方法：添加一个包裹，就算发了货。每发布一条 [OrderEvents#placed]，
      消息队列就会在任意一个实例上调用它。

      @throws Exception 让消息重新投递
  - en: |
      The message broker. It does not take part in the database's transactions.
    zh: |
      消息队列。它不参与数据库的事务。
  - en: |
      Publishes a message. Once this returns, the broker never loses it.

      @throws BrokerTimeoutException if it is unknown whether the broker has the message
    zh: |
      发布一条消息。只要正常返回，消息就不会丢失。

      @throws BrokerTimeoutException 不知道消息队列有没有收到这条消息
  - en: |
      The broker did not answer in time.
    zh: |
      消息队列没有及时响应。
  - en: |
      After a crash here, the message is sent again.
    zh: |
      如果在这里崩溃，消息会再发一次。
  - en: |
      Needs no table: a job announces each order that has no parcel, and the listener locks the order.
    zh: |
      不用加表：定时任务为每个还没有包裹的订单发消息，消费者锁住订单。
  - en: |
      Sends right after the commit, and a job sends what that missed. The listener has an inbox.
    zh: |
      提交之后立即发送，漏掉的由定时任务补发。消费者用收件箱表去重。
