kind: case
title: { zh: 没有寄出的包裹, en: The missing parcels }
difficulty: medium
task:
  zh: |
    几位顾客先后来投诉：钱付了，订单也确认了，包裹却一直没有寄出。网站看起来一切正常。今天轮到你值班，请查明原因，别再让新的订单遇到同样的问题。
  en: |
    Several customers have the same complaint: they paid, the order was confirmed, and no parcel has left. The website looks healthy. You are on call. Find out why, and keep it from affecting more orders.
given: { page-rate: 30, checkout-rate: 12, sign-in-rate: 4 }
choices:
  shipping: { publish: 0, outbox: 2, call: 3 }
  dead-letters: { 3: 0, 1: 0, 10: 0, 30: 0, none: 0 }
  deduplication: { "off": 0, "on": 1 }
  refunds: { "off": 0, "on": 1 }
  database-size: { 3: 1, 1: 0 }
  cache-ttl: { 10s: 0, 60s: 1 }
budget: 5
require: { unshipped: 0, shipped-twice: 0, stray-charges: 0 }
scenarios:
  complaints:
    faults:
      - poison at 3s
      - errors payment 10% at 4s for 3s
      - slow queue 20x at 5s for 6s
      - down warehouse at 7s for 1500ms
      - down warehouse at 22s for 1500ms
    visible: true
  restarts: { faults: [down queue at 6s for 2s, down servers at 15200ms for 1s, down server at 22300ms for 3s] }
  stocktaking: { faults: [errors warehouse 12% at 2s for 8s, slow warehouse 10x at 16s for 2s] }
  sale:
    faults: [rush 2x at 6s for 14s, reprice at 10s, down database at 24s for 2s]
reference: { shipping: outbox, dead-letters: 10, deduplication: "on", refunds: "on" }
alternative: { shipping: outbox, dead-letters: 10, deduplication: "on", refunds: "on", database-size: 1, cache-ttl: 60s }
teaches: [shipping, dead-letters, deduplication, refunds]
incident:
  scenario: complaints
  alert: 16s
  symptom: { unshipped: 0 }
  suspects: [slow queue, hang queue, down queue, down server, down warehouse, slow warehouse, errors payment, poison, dead-letters 10, shipping outbox]
  actions: [restart queue, restart servers, restart warehouse, payment-retries 2, deduplication on, dead-letters 1, dead-letters 10]
  explanation:
    zh: |
      从第 7 秒到第 8.5 秒，“发货”调用全部**被拒绝**：仓库宕机了。队列每 200 毫秒重投一次，但只投 3 次，不到半秒就把消息搁置为死信。仓库恢复之前，有 3 笔订单这样被放弃。未发货订单的调用链正是如此：“发送消息”成功，随后三次“发货”都被拒绝。

      队列确实从第 5 秒起慢了一阵，但没有一次调用失败，每条消息都存下了。第 3 秒的异常只涉及 43 号消息，它只堵了队列半秒，那时的订单都发出去了。三次扣款失败的结账根本没有产生订单。
    en: |
      From 7 s to 8.5 s, every “ship” call is **refused**: the warehouse is down. The queue redelivers every 200 ms, but stops after three attempts, so a message becomes a dead letter within half a second. Three orders are dropped that way before the warehouse returns. The trace of an unshipped order agrees: “send message” succeeds, and three “ship” calls are refused.

      The queue did slow down at 5 s, but none of its calls failed, so it stored every message. The exception at 3 s concerns only message 43. It blocked the queue for half a second, and the orders behind it were shipped. The three checkouts whose charge failed never became orders.
  design:
    zh: |
      每位付了款的顾客，要么恰好收到一个包裹，要么拿到退款。书店的服务器和消息队列都可能突然重启；仓库有时会暂停一两秒，有时会变慢或出错；偶尔还会出现仓库永远处理不了的消息。促销时客流翻倍，价格全部调整，数据库也可能重启。
    en: |
      Every customer who pays must get exactly one parcel, or a refund. The shop's servers and the queue can restart without warning. The warehouse sometimes pauses for a second or two, slows down or returns errors. Occasionally it gets a message that it can never process. A sale doubles the traffic and changes all prices, and the database can restart too.
hints:
  - zh: 沿着一笔订单走一遍：扣款、保存订单、发送消息、发货。如果某一步失败，或者刚做完就崩溃，由哪个组件补上后面的步骤？
    en: "Follow one order: charge, store, send the message, ship. If a step fails, or a crash follows it, which component completes the rest?"
  - zh: 把投递次数换算成时间。它要长于仓库的一次暂停，又要短于排在后面的订单能等的时间。
    en: Convert the number of attempts into time. It must be longer than a pause of the warehouse, and shorter than the orders behind the message can wait.
explanation:
  zh: |
    ### 四项措施，各补一个缺口

    - [本地消息表](lesson:reliable-event-queue#outbox)把消息和订单放在同一个事务里提交。如果只发一次消息，队列宕机 2 秒，就有二三十笔订单发不了货。
    - 去重让重新投递变得安全。仓库变慢时，投递已经超时，包裹却照样寄出，下一次投递就会再寄一个。
    - 退款任务处理扣款之后、保存订单之前的崩溃。这时还没有订单，本地消息表帮不上忙。
    - 投递 10 次大约需要 2 秒，足以等过仓库的暂停，又不会让后面的订单等满 5 秒。

    ### 放弃得太早或太晚

    只投递 3 次，不到半秒就会放弃，仓库暂停 1.5 秒便有 3 笔订单成为死信。投递 30 次，一条永远处理不了的毒消息会堵住队列 6 秒以上，约 30 笔订单因此延误。永不放弃，则它后面的订单全都发不出去。直接调用仓库也不行：调用失败后，没有组件会重试。

    在生产环境中，还要为死信配置告警，并在修复后重新投递。

    ### 取舍：大数据库，还是长缓存

    本地消息表的中继、退款任务和页面用的是同一个数据库。数据库一旦积压，消息和退款都会迟到：小数据库配 10 秒的缓存，促销那天有一百多笔订单未能按时发货。

    四项措施之后，剩下的预算只够买一样。保留大数据库，价格更新得快，但数据库宕机的那天约有 2% 的页面失败。改用 60 秒的缓存，失败的页面不到 1%，显示旧价格的页面却是原来的三倍。

    ### 真实事故：incident.io，2022 年

    根据 [incident.io 的报告](https://incident.io/blog/intermittent-downtime)，11 月 18 日，一个队列消费者在处理消息时触发了未被捕获的 panic，使同时提供网站服务的进程反复崩溃，32 分钟内累计停机 13 分钟。工程师清空了几个留有未确认消息的订阅，崩溃才停止。当天，他们就把网站和后台任务拆开部署。

    他们可以丢弃消息，因为那些事件本来就只要求尽力送达；已付款的订单却不能丢。另外，本案例中的毒消息只会堵住队列，不会让进程崩溃。
  en: |
    ### Four measures for four gaps

    - The [outbox](lesson:reliable-event-queue#outbox) commits the message with the order. Without it, a queue outage of 2 s leaves over 20 orders unshipped.
    - Deduplication makes redelivery safe. A slow warehouse ships the parcel even after the delivery has timed out, so the next attempt would ship another.
    - The refund job handles a crash between the charge and the commit. No order exists yet, so the outbox cannot help.
    - Ten attempts take about 2 s. That outlasts the warehouse's pause, and delays later orders by less than 5 s.

    ### Stopping too early or too late

    Three attempts end within half a second, so a pause of 1.5 s turns 3 orders into dead letters. With 30 attempts, one poison message, which can never be processed, blocks the queue for over 6 s, and about 30 orders are late. With no limit, nothing behind it ever ships. A direct call fails too, because no component retries it.

    In production, also alert on dead letters, and replay them after the fix.

    ### The choice: a larger database, or a longer TTL

    The outbox relay and the refund job share the database with the pages. If it falls behind, messages and refunds are late: with the small database and a TTL of 10 s, the sale leaves over a hundred orders unshipped.

    After the four measures, the budget buys only one remedy. The larger database keeps prices fresher, but about 2% of pages fail on the day that it restarts. With a TTL of 60 s, under 1% fail, but three times as many show an old price.

    ### The real incident: incident.io, 2022

    According to [incident.io's report](https://incident.io/blog/intermittent-downtime), a queue consumer hit an unhandled panic on 18 November. It repeatedly crashed the process that also served the website, which was down for 13 of 32 minutes. The crashes stopped when engineers purged several subscriptions with unacknowledged messages. They separated web and background work the same day.

    They could discard messages because those events were best-effort. A paid order is not. Our poison message also does less harm: it blocks the queue, but crashes nothing.
