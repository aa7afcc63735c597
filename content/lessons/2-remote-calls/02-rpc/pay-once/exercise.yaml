engine: spring
interface: Checkout
class: MyCheckout
difficulty: medium
title:
  zh: 只扣一次款
  en: Pay once
task:
  zh: |
    顾客点了“支付”，商城通过支付平台 `Gateway` 扣款，再把订单标为已支付。`MyCheckout` 是一个普通的 Spring 服务，能通过单元测试。现在它部署成两个实例，面对的是真实的顾客和网络。请让每个订单只扣一次款，而且一笔钱也不漏记。
  en: |
    A customer clicks *Pay*. The shop charges the card through a provider, `Gateway`, and marks the order as paid. `MyCheckout` is an ordinary Spring service that passes its unit test. Now it runs on two instances, with real customers and a real network. Charge each order once, and lose track of no payment.
steps: 1000000
reveal: trace
download: true
stages:
  - title: { zh: 点两次，扣了两次款, en: Two clicks make two charges }
    task:
      zh: |
        支付平台要半秒才有响应，顾客等不及，又点了一次。

        | 步骤 | 订单状态 | 扣款次数 |
        | --- | --- | --- |
        | 两个请求都看到订单还没支付 | `NEW` | 0 |
        | 第一个请求扣款 | `NEW` | 1 |
        | 第二个请求扣款 | `NEW` | 2 ✗ |
      en: |
        The provider takes half a second, and the customer clicks again.

        | Step | Status | Charges |
        | --- | --- | --- |
        | Both requests find the order unpaid | `NEW` | 0 |
        | The first request charges | `NEW` | 1 |
        | The second request charges | `NEW` | 2 ✗ |
    goal:
      zh: |
        不管来多少个请求，一个订单只扣一次款。看看 `Gateway` 有什么保证。
      en: |
        An order is charged once, however many requests ask for it. See what `Gateway` promises.
    guide:
      zh: |
        **你要做的（一行）：** 同一个 `key`，支付平台只扣一次款，这叫**幂等键**。起始代码却给每个请求都生成了新的键。

        1. 改用由订单决定的键，比如 `"order-" + orderId`。

        也可以生成一个随机的键，在扣款之前和订单一起存好。
      en: |
        **Your task (one line).** The provider charges once for each `key`, which is called an *idempotency key*. But the starter makes a new key for each request.

        1. Derive the key from the order instead, as in `"order-" + orderId`.

        A random key works too, if you store it with the order before you charge.
    rules:
      - property: once
        zh: 一个订单最多扣一次款，金额等于它的价格。
        en: Charge an order at most once, and at its price.
        limits:
          zh: |
            - 每次扣款之后都会检查。只能对顾客请求过支付的订单扣款。
          en: |
            - This is checked after every charge. Only an order that a customer has asked to pay may be charged.
      - property: honest
        met: true
        zh: 返回 `true` 表示已扣款且状态为 `PAID`，返回 `false` 表示卡被拒绝。
        en: Return `true` only if the order is charged and `PAID`, and `false` only if its card is declined.
        limits:
          zh: |
            - 每次提交和响应之后都会检查。扣款之前不能把状态设为 `PAID`；返回过 `true` 之后，状态不能再变。
            - 订单 3 的卡总是被拒绝，其他订单的卡不会。
          en: |
            - This is checked after every commit and response. An order is never `PAID` before its charge, and stays `PAID` after a `true`.
            - The card of order 3 is always declined, and no other is.
      - property: quick
        met: true
        zh: 不同订单的支付不能互相等待。
        en: Payments of different orders do not wait for each other.
        limits:
          zh: |
            - 最多 12 个订单几乎同时支付。只要没有故障，一个订单唯一的请求就要在 1400 ms 内得到响应。
            - 每个实例只有 2 个数据库连接。事务在结束之前一直占着一个。
          en: |
            - Up to 12 orders are paid at nearly the same time. In a run without faults, an order's only request must get its response within 1,400 ms.
            - Each instance has only 2 database connections. A transaction holds one until it ends.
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
        - 订单共 12 个。请求到达任意一个实例。最多 3 次调用会被推迟，每次不超过 50 ms。
        - **Spring：** 服务有两个实例，各有各的 Bean、静态字段和锁。你可以添加 Bean，也可以注入 `Gateway`、`JdbcTemplate`、`NamedParameterJdbcTemplate`、`JdbcClient`、`StringRedisTemplate`（支持 Lua）、`TransactionTemplate`、`PlatformTransactionManager` 和 `ApplicationEventPublisher`。`@Transactional`、事件监听器、`@Async` 和 `@Scheduled` 都能用。不提供 JPA、MyBatis、Redisson 和 `@Cacheable`，事务的超时设置不生效。
        - **`schema.sql`** 在给定的表填好数据之后执行一次，可以使用 `CREATE TABLE`、`CREATE INDEX`、`ALTER TABLE … ADD` 和 `INSERT`。给现有的表加列时，要带默认值。
        - **数据库** 是 MySQL 模式的 H2，隔离级别只有读已提交（READ COMMITTED）。语句失败后，事务仍可继续。等待行锁超过 50 秒或发生死锁时，语句失败。
        - **与其他数据库的差别：** MySQL 默认是可重复读（REPEATABLE READ），普通 `SELECT` 沿用事务里第一次快照读的快照，等到锁之后也不例外；加锁的语句还会锁住间隙，死锁因此更多。在 PostgreSQL 里，一条语句失败会中止整个事务，不能捕获唯一键冲突之后继续执行。
        - **线程只在外部调用处切换：** SQL 语句、提交、Redis 命令、远程调用、加锁和休眠。两次外部调用之间对字段的数据竞争不在考查范围内，也检测不到。
        - 时间是模拟的。定时任务可能推迟：间隔可能拉长到 2 秒；如果连续 12 秒既没有请求修改数据，也没有故障结束，还会拉长到 20 秒。一次运行最多允许 5000 次外部调用。
      en: |
        - There are 12 orders. Requests arrive at either instance. Up to 3 calls are delayed, each by at most 50 ms.
        - **Spring.** Two instances run, each with its own beans, static fields and locks. You may add beans, and inject `Gateway`, `JdbcTemplate`, `NamedParameterJdbcTemplate`, `JdbcClient`, `StringRedisTemplate` (with Lua), `TransactionTemplate`, `PlatformTransactionManager` and `ApplicationEventPublisher`. `@Transactional`, event listeners, `@Async` and `@Scheduled` work. JPA, MyBatis, Redisson and `@Cacheable` are not available, and transaction timeouts are ignored.
        - **`schema.sql`** runs once, after the given tables are filled. It may use `CREATE TABLE`, `CREATE INDEX`, `ALTER TABLE … ADD` and `INSERT`. A column that you add to a given table needs a default.
        - **The database** is H2 in MySQL's mode, at READ COMMITTED only. A failed statement leaves its transaction open. A wait for a row lock fails after 50 s, or in a deadlock.
        - **Other databases differ.** At MySQL's default, REPEATABLE READ, a plain `SELECT` keeps the snapshot of the transaction's first one, even after waiting for a lock. Locking statements also lock gaps there, which adds deadlocks. In PostgreSQL, a failed statement aborts its transaction, so you cannot catch a duplicate key and continue.
        - **Threads switch only at outside calls:** SQL statements, commits, Redis commands, remote calls, locks and sleeps. Races on fields between two such calls are out of scope, and are not detected.
        - Time is simulated. A scheduled job can be late: its pause may grow to 2 s, and to 20 s once no request has changed anything and no fault has ended for 12 s. A run allows 5,000 outside calls.
    hints:
      - zh: 支付平台怎么知道两次调用是同一笔支付？
        en: How could the provider tell that two calls are the same payment?
      - zh: 同一个订单的每个请求，都传同一个 `key`。
        en: Pass the same `key` in every request for the same order.
    families:
      - { id: double-click, visible: 3, hidden: 97, points: 20 }
      - { id: busy, visible: 1, hidden: 4, points: 10 }
  - title: { zh: 提示支付失败，钱却扣了, en: '"Payment failed", but the money is gone' }
    task:
      zh: |
        现在调用会超时，请求会停顿，实例会崩溃。

        | 步骤 | 现在 | 预期 |
        | --- | --- | --- |
        | 平台扣了款，响应却丢了 | “卡被拒绝” ✗ | 客户端重试 |
        | 最后 | 订单是 `NEW` ✗ | 订单是 `PAID` ✓ |
      en: |
        Now calls time out, requests pause, and instances crash.

        | Step | Now | Expected |
        | --- | --- | --- |
        | The provider charges, and its reply is lost | "declined" ✗ | the client retries |
        | In the end | the order is `NEW` ✗ | it is `PAID` ✓ |
    goal:
      zh: |
        不管哪一步出故障，告诉顾客的都是实情。
      en: |
        Whichever step fails, the customer is told the truth.
    guide:
      zh: |
        **你要做的（删掉 4 行）：** 超时只说明结果未知：钱可能没扣，可能扣了，也可能过一会儿才扣。

        1. 不要捕获 `GatewayTimeoutException`，让客户端重试。重试用的是同一个键，不会多扣款，还能得知结果。
      en: |
        **Your task (remove 4 lines).** A timeout leaves the result unknown: the card may be uncharged, charged, or about to be charged.

        1. Do not catch `GatewayTimeoutException`, so that the client retries. The retry has the same key, so it charges nothing more, and learns the result.
    rules:
      - property: honest
        zh: 不能把超时说成卡被拒绝。
        en: Never report a timeout as a declined card.
    limits:
      zh: |
        - 每次运行另有一两个故障。前面的规则依然适用。
        - 对 `Gateway` 的调用、SQL 语句、提交或 Redis 命令可能失败且不生效，也可能已经生效，调用方却收到错误。
        - 超时的远程调用或 Redis 命令，可能在最多 70 秒之后才生效。
        - 请求或定时任务可能在任何一次调用之前停顿，最长 70 秒。Redis 可能丢失所有的键。
        - 实例可能在任何一次调用之前或发出响应之前崩溃。它的字段丢失，未提交的事务回滚，2 秒后重启。
      en: |
        - Each run also has one or two faults. All earlier rules still apply.
        - A call of `Gateway`, a statement, a commit or a Redis command may fail without effect, or take effect while its caller gets an error.
        - A remote call or a Redis command that timed out may take effect up to 70 s later.
        - A request or a job may pause before any call, for up to 70 s. Redis may lose all keys.
        - An instance may crash before any call, or before its response leaves. It loses its fields, its open transactions roll back, and it restarts after 2 s.
    hints:
      - zh: 调用超时之后，你知道钱扣了没有吗？
        en: After a timeout, do you know whether the card was charged?
      - zh: 不知道结果就抛出异常。确认重试用的键和第一次相同。
        en: If you do not know the result, throw. Make sure that the retry has the same key as the first attempt.
    families:
      - { id: timeouts, visible: 25, hidden: 375, points: 30 }
  - title: { zh: 顾客走了，订单却没记上, en: The customer leaves and the order stays unpaid }
    task:
      zh: |
        现在顾客看到错误就关掉页面，不再重试。

        | 步骤 | 支付平台 | 商城 |
        | --- | --- | --- |
        | 扣款成功 | 已扣款 | `NEW` |
        | 实例崩溃，顾客离开 | 已扣款 | `NEW` |
        | 两分钟之后 | 已扣款 | `NEW` ✗ |
      en: |
        Now a customer who sees an error closes the page, and nobody retries.

        | Step | Provider | Shop |
        | --- | --- | --- |
        | The charge succeeds | charged | `NEW` |
        | The instance crashes, and the customer leaves | charged | `NEW` |
        | Two minutes later | charged | `NEW` ✗ |
    goal:
      zh: |
        即使再也没有请求到来，商城的记录最终也和支付平台一致。看看 `Gateway` 还提供了什么。
      en: |
        The shop's records come to agree with the provider's, even if no further request arrives. See what else `Gateway` offers.
    guide:
      zh: |
        **你要做的（约 6 行）：** 崩溃时，任何 `catch` 都不会执行，所以要有请求之外的东西来发现差异。定期拿对方的记录核对自己的记录，这叫**对账**。

        1. 添加一个方法，标上 `@Scheduled(fixedDelay = 30_000)`。
        2. 遍历 `gateway.statement()`，把其中的订单都设为 `PAID`。

        也可以在扣款之前先提交“支付中”状态，再由定时任务查询或重发。暂时查不到的扣款可能还在路上，不能就此结案。真实的账单很长，通常按天对账，并用这种查询来尽快补单。
      en: |
        **Your task (about 6 lines).** A crash runs no `catch`, so something outside the request must find the difference. Regularly comparing your records with the other side's is called *reconciliation*.

        1. Add a method with `@Scheduled(fixedDelay = 30_000)`.
        2. Set every order in `gateway.statement()` to `PAID`.

        You can also commit a status such as `PAYING` before you charge, and let a job ask or charge again. A charge that is not found yet may still be on its way. Real statements are long, so shops usually compare them daily, and use such a job to catch up sooner.
    rules:
      - property: recorded
        zh: 每个扣了款的订单，两分钟内都要变成 `PAID`。
        en: Every charged order becomes `PAID` within two minutes.
        limits:
          zh: |
            - 两分钟从最后一个响应和最后一次故障算起。这条规则在前几关也会检查。
            - 对没有得到响应的支付，你可以继续完成，也可以不扣款。
          en: |
            - The two minutes count from the last response and the last fault. Earlier stages check this too.
            - You may finish a payment that got no response, or leave it uncharged.
    hints:
      - zh: 实例在扣款之后立刻崩溃。还有谁知道这笔钱？
        en: The instance crashes right after the charge. Who else knows about the money?
      - zh: 用 `@Scheduled` 任务去问支付平台。要一直问下去：超时的扣款可能一分钟之后才生效。
        en: Ask the provider from a `@Scheduled` job. Keep asking, since a charge that timed out can take effect a minute later.
    families:
      - { id: walks-away, visible: 35, hidden: 565, points: 40 }
wrong:
  MakesANewKey:
    breaks: once
    stage: 1
    edit: |
      - if (!gateway.charge("order-" + orderId, orderId, cents)) {
      + if (!gateway.charge(orderId + "-" + System.currentTimeMillis(), orderId, cents)) {
  ChargesInATransaction:
    breaks: quick
    stage: 1
    edit: |
      + @org.springframework.transaction.annotation.Transactional
        public boolean pay(long orderId) {
  LocksEveryOrder:
    breaks: quick
    stage: 1
    edit: |
      - public boolean pay(long orderId) {
      + public synchronized boolean pay(long orderId) {
  RefusesToPay:
    breaks: answers
    stage: 1
    edit: |
      - return false;
      + throw new IllegalStateException("declined");
  ClaimsTheOrder: { breaks: [once, answers], stage: 2 }
  TakesATimeoutForADecline:
    breaks: honest
    stage: 2
    edit: |
      - if (!gateway.charge("order-" + orderId, orderId, cents)) {
      + boolean isCharged;
      + try {
      + isCharged = gateway.charge("order-" + orderId, orderId, cents);
      + } catch (api.GatewayTimeoutException e) {
      + isCharged = gateway.isCharged("order-" + orderId);
      + }
      + if (!isCharged) {
  RemembersOnlyTimeouts: { breaks: recorded, stage: 3 }
  ClosesAPaymentTooEarly: { breaks: recorded, stage: 3 }
right: [FinishesWhatItBegan, AsksAboutOpenPayments]
texts:
  family.double-click: { zh: 连点两次, en: A second click }
  family.double-click.about: { zh: 同一个订单的多个请求几乎同时到达任意一个实例。, en: Several requests for one order reach either instance at nearly the same time. }
  family.busy: { zh: 支付高峰, en: A busy moment }
  family.busy.about: { zh: 12 个订单同时支付，没有故障。, en: "Twelve orders are paid at once, without faults." }
  family.timeouts: { zh: 超时和崩溃, en: Timeouts and crashes }
  family.timeouts.about: { zh: 调用会失败、丢失响应或延迟生效，请求会停顿，实例会崩溃。客户端会重试。, en: "Calls fail, lose their replies or take effect late, requests pause, and instances crash. The client retries." }
  family.walks-away: { zh: 顾客离开, en: The customer leaves }
  family.walks-away.about: { zh: 故障和上一关相同，但客户端不再重试。, en: "The same faults, but the client does not retry." }
  property.once: { zh: 一单只扣一次款, en: One charge an order }
  property.once.about: { zh: 订单最多扣一次款，金额等于它的价格。, en: "An order is charged at most once, and at its price." }
  property.honest: { zh: 答复属实, en: Answers are true }
  property.honest.about: { zh: 已支付的订单确实扣了款，只有卡被拒绝才答复失败。, en: "A paid order has a charge, and only a declined card is reported as a failure." }
  property.recorded: { zh: 扣款都有记录, en: Every charge is recorded }
  property.recorded.about: { zh: 扣了款的订单最终都是已支付。, en: A charged order is paid in the end. }
  property.quick: { zh: 订单互不等待, en: Orders do not wait for each other }
  property.quick.about: { zh: 没有故障时，一个订单唯一的请求在 1400 ms 内得到响应。, en: "Without faults, an order's only request gets its response within 1,400 ms." }
comments:
  - en: |
      Your own tables and indexes, if you need any.
    zh: |
      需要的话，在这里添加自己的表和索引。
  - en: |
      The provider's records are the truth, whatever became of the request.
    zh: |
      不管请求后来怎样了，都以支付平台的记录为准。
  - en: |
      Takes the payment for an order.

      The database has this table, in which every order starts with the status `NEW`:

      ```sql
      CREATE TABLE orders (id BIGINT PRIMARY KEY, cents INT NOT NULL, status VARCHAR(20) NOT NULL);
      ```
    zh: |
      为订单收款。

      数据库里有下面这张表，每个订单的初始状态都是 `NEW`：

      ```sql
      CREATE TABLE orders (id BIGINT PRIMARY KEY, cents INT NOT NULL, status VARCHAR(20) NOT NULL);
      ```
  - en: |
      Charges the order's price, and sets its status to `PAID`. Other statuses are up to you.

      @return true if the order is paid, now or earlier; false if the card is declined
      @throws Exception for any other result
    zh: |
      按订单的价格扣款，并把状态设为 `PAID`。其他状态由你决定。

      @return 订单已经支付（包括之前支付的）则为 true；卡被拒绝则为 false
      @throws Exception 其他任何结果
  - en: |
      The payment provider. Each call takes 500 ms, and may throw [GatewayTimeoutException].
    zh: |
      支付平台。每次调用耗时 500 ms，并且可能抛出 [GatewayTimeoutException]。
  - en: |
      Charges the customer's card, unless there is a charge with this key already.

      @param key up to 100 characters
      @return true if there is a charge with this key; false if the card is declined
    zh: |
      从顾客的卡上扣款。如果这个键已经扣过款，就不再扣。

      @param key 最多 100 个字符
      @return 这个键已有扣款则为 true；卡被拒绝则为 false
  - en: |
      Whether there is a charge with this key at present.
    zh: |
      这个键目前是否已有扣款。
  - en: |
      The order id of every charge so far.
    zh: |
      到目前为止每一笔扣款的订单 ID。
  - en: |
      The provider did not answer in time.
    zh: |
      支付平台没有及时响应。
  - en: |
      Commits its intention first. A job repeats the charge of every payment that is unfinished.
    zh: |
      先提交付款意图。定时任务对每一笔没完成的支付重新发起扣款。
  - en: |
      Stores a random key with each payment. A job keeps asking about the open ones.
    zh: |
      每笔支付都保存一个随机的键。定时任务不断查询还没有结果的支付。
