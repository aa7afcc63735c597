engine: spring
interface: Orders
class: MyOrders
difficulty: medium
title:
  zh: 取消还是支付
  en: Cancel or pay
task:
  zh: |
    未支付的订单可以由顾客取消，也会超时取消，而付款通知可能恰好同时到达。`MyOrders` 是一个普通的 Spring 服务，能通过单元测试，现在部署成两个实例。请让每个订单只有一个结局，库存和钱都不出错。
  en: |
    An unpaid order can be cancelled, by its customer or by a timer. Its payment can arrive at the same moment. `MyOrders` is an ordinary Spring service that passes its unit test, and now runs on two instances. Give each order one outcome, and keep the stock and the money right.
steps: 1000000
reveal: trace
download: true
stages:
  - title: { zh: 一件库存退了两次, en: One item comes back twice }
    task:
      zh: |
        顾客点取消的同时，订单也正好超时。

        | 步骤 | 订单 1 | 库存 |
        | --- | --- | --- |
        | 两个请求都读到 `NEW` | `NEW` | 0 |
        | 第一个请求取消 | `CANCELLED` | 1 |
        | 第二个请求取消 | `CANCELLED` | 2 ✗ |
      en: |
        The customer cancels just as the timer does.

        | Step | Order 1 | Stock |
        | --- | --- | --- |
        | Both requests read `NEW` | `NEW` | 0 |
        | The first cancels | `CANCELLED` | 1 |
        | The second cancels | `CANCELLED` | 2 ✗ |
    goal:
      zh: |
        取消一个订单，恰好退回一件库存。
      en: |
        A cancelled order returns exactly one item.
    guide:
      zh: |
        **你要做的（两行）：** 检查之后、写入之前，状态可能已经变了，所以要用一条语句完成这两件事。

        1. 在 `cancel` 里去掉第一次 `statusOf`，改为给订单的 `UPDATE` 加上条件 `AND status = 'NEW'`。
        2. 只有它修改了一行，才退回库存。
      en: |
        **Your task (two lines).** The status can change between the check and the write, so do both in one statement.

        1. In `cancel`, add `AND status = 'NEW'` to the `UPDATE` of the order, in place of the first `statusOf`.
        2. Return the item only if that changed a row.
    rules:
      - property: stock
        zh: 每取消一个订单，库存加一。
        en: The stock grows by one for each cancelled order.
        limits:
          zh: |
            - 每次提交之后，库存都不能超过 `CANCELLED` 订单的数量。运行结束时两者相等。
            - 最后一个响应和最后一次故障之后一分钟，运行结束。
          en: |
            - After every commit, the stock is at most the number of `CANCELLED` orders. At the end the two are equal.
            - A run ends a minute after its last response and its last fault.
      - property: decided
        met: true
        zh: "`cancel` 的答复就是最终结局：返回 `true` 后订单一直是 `CANCELLED`，返回 `false` 后一直是 `PAID`。"
        en: "The answer of `cancel` is final: the order stays `CANCELLED` after `true`, and `PAID` after `false`."
        limits:
          zh: |
            - 每次提交和响应之后都会检查。订单要收到相应的请求，才能变成这两种状态。
          en: |
            - This is checked after every commit and response. Each of the two statuses needs a request that asks for it.
      - property: money
        met: true
        zh: 付了款的订单，要么是 `PAID`，要么是 `CANCELLED` 并且退款一次。
        en: A payment ends in a `PAID` order, or in one refund for a `CANCELLED` one.
        limits:
          zh: |
            - 收到付款通知、取消也已提交之后，才能退款。退款要在运行结束之前完成。
          en: |
            - A refund needs a reported payment and a committed cancellation. It must be made by the end of the run.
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
        - 订单 1 和 2 买的都是商品 7，它的初始库存是 0。
        - 请求到达任意一个实例。最多 3 次调用会被推迟，每次不超过 60 ms。
        - **Spring：** 服务有两个实例，各有各的 Bean、静态字段和锁。你可以添加 Bean，也可以注入 `Refunds`、`JdbcTemplate`、`NamedParameterJdbcTemplate`、`JdbcClient`、`StringRedisTemplate`（支持 Lua）、`TransactionTemplate`、`PlatformTransactionManager` 和 `ApplicationEventPublisher`。`@Transactional`、事件监听器、`@Async` 和 `@Scheduled` 都能用。不提供 JPA、MyBatis、Redisson 和 `@Cacheable`，事务的超时设置不生效。
        - **`schema.sql`** 在给定的表填好数据之后执行一次，可以使用 `CREATE TABLE`、`CREATE INDEX`、`ALTER TABLE … ADD` 和 `INSERT`。给现有的表加列时，要带默认值。
        - **数据库** 是 MySQL 模式的 H2，隔离级别只有读已提交（READ COMMITTED）。语句失败后，事务仍可继续。等待行锁超过 50 秒或发生死锁时，语句失败。
        - **与其他数据库的差别：** MySQL 默认是可重复读（REPEATABLE READ），普通 `SELECT` 沿用事务里第一次快照读的快照，等到锁之后也不例外；加锁的语句还会锁住间隙，死锁因此更多。在 PostgreSQL 里，一条语句失败会中止整个事务，不能捕获唯一键冲突之后继续执行。
        - **线程只在外部调用处切换：** SQL 语句、提交、Redis 命令、远程调用、加锁和休眠。两次外部调用之间对字段的数据竞争不在考查范围内，也检测不到。
        - 时间是模拟的。定时任务可能推迟：间隔可能拉长到 2 秒；如果连续 12 秒既没有请求修改数据，也没有故障结束，还会拉长到 20 秒。一次运行最多允许 5000 次外部调用。
      en: |
        - Orders 1 and 2 are for item 7, whose stock starts at 0.
        - Requests arrive at either instance. Up to 3 calls are delayed, each by at most 60 ms.
        - **Spring.** Two instances run, each with its own beans, static fields and locks. You may add beans, and inject `Refunds`, `JdbcTemplate`, `NamedParameterJdbcTemplate`, `JdbcClient`, `StringRedisTemplate` (with Lua), `TransactionTemplate`, `PlatformTransactionManager` and `ApplicationEventPublisher`. `@Transactional`, event listeners, `@Async` and `@Scheduled` work. JPA, MyBatis, Redisson and `@Cacheable` are not available, and transaction timeouts are ignored.
        - **`schema.sql`** runs once, after the given tables are filled. It may use `CREATE TABLE`, `CREATE INDEX`, `ALTER TABLE … ADD` and `INSERT`. A column that you add to a given table needs a default.
        - **The database** is H2 in MySQL's mode, at READ COMMITTED only. A failed statement leaves its transaction open. A wait for a row lock fails after 50 s, or in a deadlock.
        - **Other databases differ.** At MySQL's default, REPEATABLE READ, a plain `SELECT` keeps the snapshot of the transaction's first one, even after waiting for a lock. Locking statements also lock gaps there, which adds deadlocks. In PostgreSQL, a failed statement aborts its transaction, so you cannot catch a duplicate key and continue.
        - **Threads switch only at outside calls:** SQL statements, commits, Redis commands, remote calls, locks and sleeps. Races on fields between two such calls are out of scope, and are not detected.
        - Time is simulated. A scheduled job can be late: its pause may grow to 2 s, and to 20 s once no request has changed anything and no fault has ended for 12 s. A run allows 5,000 outside calls.
    hints:
      - zh: 两个请求都看到了 `NEW`。后到的那个怎样才能知道自己晚了？
        en: Both requests see `NEW`. How can one of them learn that it came second?
      - zh: 把旧状态写进 `UPDATE` 的条件，再看它修改了几行。
        en: Put the old status into the condition of the `UPDATE`, and look at how many rows it changed.
    families:
      - { id: two-cancels, visible: 3, hidden: 197, points: 30 }
  - title: { zh: 既取消了，又支付了, en: Cancelled and paid }
    task:
      zh: |
        现在付款通知会在取消的过程中到达。

        | 步骤 | 订单 1 | 库存 |
        | --- | --- | --- |
        | `paid` 读到 `NEW` | `NEW` | 0 |
        | `cancel` 返回 `true` | `CANCELLED` | 1 |
        | `paid` 写入 | `PAID` ✗ | 1 |
      en: |
        Now the payment arrives during the cancellation.

        | Step | Order 1 | Stock |
        | --- | --- | --- |
        | `paid` reads `NEW` | `NEW` | 0 |
        | `cancel` returns `true` | `CANCELLED` | 1 |
        | `paid` writes | `PAID` ✗ | 1 |
    goal:
      zh: |
        要么支付成功，要么取消成功并且退款。
      en: |
        Either the payment wins, or the cancellation wins and the money goes back.
    guide:
      zh: |
        **你要做的（约 3 行）：** 退回的库存可能已经卖给别人，所以取消不能反悔，只能补偿这笔付款。

        1. 在 `paid` 里，先带着条件 `status = 'NEW'` 把状态设为 `PAID`。
        2. 再读状态，这时它已经不会再变。如果是 `CANCELLED`，就退款。
      en: |
        **Your task (about 3 lines).** A cancellation cannot be undone, since its item may be sold again. So compensate the payment.

        1. In `paid`, first set `PAID` with the condition `status = 'NEW'`.
        2. Then read the status, which is now final. Refund if it is `CANCELLED`.
    rules:
      - property: decided
        zh: 迟到的付款不能让已取消的订单复活。
        en: A late payment does not revive a cancelled order.
    hints:
      - zh: "`paid` 刚读完，订单就被取消了，它会覆盖掉什么？"
        en: What does `paid` overwrite if the order is cancelled just after its read?
      - zh: 先执行带条件的更新，再根据更新之后的状态决定要不要退款。
        en: Try the conditional update first. Decide about the refund from the status after it.
    families:
      - { id: last-second, visible: 35, hidden: 265, points: 30 }
  - title: { zh: 付了一次，退了两次, en: "One payment, two refunds" }
    task:
      zh: |
        现在调用会超时，实例会崩溃，支付平台也可能重复通知。

        | 步骤 | 订单 1 的退款次数 |
        | --- | --- |
        | 退款成功，响应却丢了 | 1 |
        | 支付平台再次通知 | 2 ✗ |
      en: |
        Now calls time out and instances crash, and the provider may report a payment twice.

        | Step | Refunds of order 1 |
        | --- | --- |
        | The refund is made, but its reply is lost | 1 |
        | The provider reports the payment again | 2 ✗ |
    goal:
      zh: |
        不管哪一步出故障，顾客都恰好收到一次退款。看看 `Refunds` 有什么保证。
      en: |
        Whichever step fails, the customer gets the money back exactly once. See what `Refunds` promises.
    guide:
      zh: |
        **你要做的（一行）：** 补偿操作会一直重试到成功为止，所以它必须幂等。

        1. 改用由订单决定的键，比如 `"refund-" + orderId`。

        超时的异常照常抛出，支付平台就会再通知。也可以把欠下的退款存起来，交给定时任务去退。
      en: |
        **Your task (one line).** A compensation is retried until it succeeds, so it must be idempotent.

        1. Derive the key from the order, as in `"refund-" + orderId`.

        Let a timeout escape, so that the provider reports again. Or store the refund that you owe, and let a job pay it.
    rules:
      - property: money
        zh: 重复通知和超时都不能导致多退或漏退。
        en: Neither a repeated report nor a timeout may add or lose a refund.
    limits:
      zh: |
        - 每次运行另有一两个故障。前面的规则依然适用。
        - 对 `Refunds` 的调用、SQL 语句、提交或 Redis 命令可能失败且不生效，也可能已经生效，调用方却收到错误。连接断开时，未提交的事务回滚。
        - 超时的远程调用或 Redis 命令，可能在最多 70 秒之后才生效。
        - 任何线程都可能在任何一次调用之前停顿，最长 70 秒。Redis 可能丢失所有的键。
        - 实例可能在任何一次调用之前或发出响应之前崩溃。它的字段丢失，未提交的事务回滚，2 秒后重启。
      en: |
        - Each run also has one or two faults. All earlier rules still apply.
        - A call of `Refunds`, a statement, a commit or a Redis command may fail without effect, or take effect while its caller gets an error. A broken connection rolls back its open transaction.
        - A remote call or a Redis command that timed out may take effect up to 70 s later.
        - Any thread may pause before any call, for up to 70 s. Redis may lose all keys.
        - An instance may crash before any call, or before its response leaves. It loses its fields, its open transactions roll back, and it restarts after 2 s.
    hints:
      - zh: 支付平台怎么知道两次调用是同一笔退款？
        en: How could the provider tell that two calls are the same refund?
      - zh: 一个订单只用一个键。更新没有修改任何行，也可能是因为订单已经支付过了。
        en: Use one key for each order. An update that changes no row can also mean that the order is paid already.
    families:
      - { id: outage, visible: 25, hidden: 575, points: 40 }
wrong:
  CancelsAgain:
    breaks: stock
    stage: 1
    edit: |
      - String cancel = "UPDATE orders SET status = 'CANCELLED' WHERE id = ? AND status = 'NEW'";
      + String cancel = "UPDATE orders SET status = 'CANCELLED' WHERE id = ? AND status <> 'PAID'";
  KeepsTheMoney:
    breaks: money
    stage: 1
    edit: |
      - refunds.refund("refund-" + orderId, orderId);
  ThrowsForAPaidOrder:
    breaks: answers
    stage: 1
    edit: |
      - return statusOf(orderId).equals("CANCELLED");
      + if (statusOf(orderId).equals("PAID")) {
      + throw new IllegalStateException("the order is paid");
      + }
      + return true;
  AlwaysSaysCancelled:
    breaks: decided
    stage: 1
    edit: |
      - return statusOf(orderId).equals("CANCELLED");
      + return true;
  ChecksThenPays: { breaks: [decided, stock], stage: 2 }
  IgnoresALostRace: { breaks: money, stage: 2 }
  RefundsARepeatedReport: { breaks: money, stage: 3 }
  SwallowsATimeout:
    breaks: money
    stage: 3
    edit: |
      - refunds.refund("refund-" + orderId, orderId);
      + try {
      + refunds.refund("refund-" + orderId, orderId);
      + } catch (api.RefundTimeoutException e) {
      + return;
      + }
  HasNoTransaction:
    breaks: stock
    stage: 3
    edit: |
      - @Transactional
right: [LocksTheOrder, RecordsTheOutcome]
texts:
  family.two-cancels: { zh: 两次取消, en: Two cancellations }
  family.two-cancels.about: { zh: 顾客和定时器几乎同时取消一个订单。, en: The customer and the timer cancel an order at nearly the same time. }
  family.last-second: { zh: 最后一秒付款, en: A payment at the last second }
  family.last-second.about: { zh: 付款通知和取消同时发生。, en: A payment and a cancellation overlap. }
  family.outage: { zh: 超时和重复通知, en: Timeouts and repeated reports }
  family.outage.about: { zh: 调用会失败、丢失响应或延迟生效，实例会崩溃，付款可能重复通知。, en: "Calls fail, lose their replies or take effect late, instances crash, and a payment may be reported twice." }
  property.stock: { zh: 库存对得上, en: The stock adds up }
  property.stock.about: { zh: 每个取消的订单退回一件库存。, en: Each cancelled order returns one item. }
  property.decided: { zh: 一个订单一个结局, en: One outcome an order }
  property.decided.about: { zh: 订单要么已支付，要么已取消，之后不再改变。, en: "An order is paid or cancelled, and stays so." }
  property.money: { zh: 钱不出错, en: The money is right }
  property.money.about: { zh: 已取消订单的付款退回一次，其他付款不退。, en: "A payment for a cancelled order is refunded once, and no other is." }
comments:
  - en: |
      Your own tables and indexes, if you need any.
    zh: |
      需要的话，在这里添加自己的表和索引。
  - en: |
      Settles orders. Each is `NEW` and holds one of its item, until it is `PAID` or `CANCELLED`.

      The database has these tables:

      ```sql
      CREATE TABLE items (id BIGINT PRIMARY KEY, stock INT NOT NULL);
      CREATE TABLE orders (
        id BIGINT PRIMARY KEY, item_id BIGINT NOT NULL, status VARCHAR(20) NOT NULL);
      ```
    zh: |
      决定订单的结局。订单起初是 `NEW`，占着一件库存，最后变成 `PAID` 或 `CANCELLED`。

      数据库里有这些表：

      ```sql
      CREATE TABLE items (id BIGINT PRIMARY KEY, stock INT NOT NULL);
      CREATE TABLE orders (
        id BIGINT PRIMARY KEY, item_id BIGINT NOT NULL, status VARCHAR(20) NOT NULL);
      ```
  - en: |
      Cancels an order that is not paid, and returns its item to the stock.

      @return true if the order is cancelled, now or earlier; false if it is paid
      @throws Exception for any other result
    zh: |
      取消尚未支付的订单，并退回库存。

      @return 订单已取消（包括之前取消的）则为 true；订单已支付则为 false
      @throws Exception 其他任何结果
  - en: |
      The payment provider reports that it has the customer's money. The order becomes paid or, if it
      is cancelled, the money goes back.

      @throws Exception to have the provider report it again
    zh: |
      支付平台通知：已经收到顾客的钱。订单变成已支付；
      如果订单已经取消，就把钱退回去。

      @throws Exception 让支付平台再通知一次
  - en: |
      The payment provider. Each call takes 200 ms.
    zh: |
      支付平台。每次调用耗时 200 ms。
  - en: |
      Pays the order's price back, unless there is a refund with this key already.

      @param key up to 100 characters
      @throws RefundTimeoutException if the result is unknown
    zh: |
      按订单的价格退款。如果这个键已经退过款，就不再退。

      @param key 最多 100 个字符
      @throws RefundTimeoutException 结果未知
  - en: |
      The provider did not answer in time.
    zh: |
      支付平台没有及时响应。
  - en: |
      The first row for an order decides its outcome. A job pays the refunds that are owed.
    zh: |
      订单的第一条记录决定它的结局。定时任务补上该退的款。
  - en: |
      Each method locks the order before it looks at the status.
    zh: |
      每个方法都先锁住订单，再看状态。
