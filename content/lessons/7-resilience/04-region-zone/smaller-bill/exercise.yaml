kind: case
difficulty: hard
title:
  zh: 少花三分之一，还要扛住可用区故障
  en: Cut the bill, and survive a zone outage
task:
  zh: |
    书店现在的开销是 24。老板要求砍掉三分之一，还要求第一个可用区整个消失时，书店照常卖书、照常发货。

    *运行*只包括一次促销和团队例行的演练：关掉主库。*提交*还会关掉整个可用区，再加上一个普通的工作日：各个组件轮流停机维护，图书也会调价。
  en: |
    The shop's bill is 24. The owner wants it cut by a third, and wants the shop to keep selling and shipping if the whole first zone disappears.

    *Run* covers a sale and the team's usual drill, which switches off the primary database. *Submit* adds the loss of the zone, and an ordinary working day on which components stop for maintenance and prices change.
given: { servers: 4, retries: budgeted, single-flight: "on", deduplication: "on", failover: 1s }
choices:
  zones: { 1: 0, 2: 2 }
  sessions: { sticky: 0, token: 0 }
  cache-ttl: { none: 0, 3s: 1, 60s: 2 }
  refunds: { "on": 1, "off": 0 }
  shipping: { outbox: 1, publish: 0 }
  queue-zones: { 1: 0, 2: 1 }
  database-size: { 16: 20, 8: 7, 4: 5 }
  replication: { async: 2, sync: 2, quorum: 4 }
budget: 16
require: { pages: 90%, checkouts: 85%, lost-orders: 0, stray-charges: 0, unshipped: 0, old-prices: 0 }
scenarios:
  drill: { faults: [down database at 10s], visible: true }
  sale: { faults: [rush 2x at 8s for 12s], visible: true }
  zone: { faults: [down zone at 10s] }
  maintenance: { faults: [down queue at 4s for 2s, reprice at 8s, down replica at 15s for 10s] }
reference: { zones: 2, sessions: token, cache-ttl: 3s, queue-zones: 2, database-size: 4, replication: quorum }
alternative: { zones: 2, sessions: token, queue-zones: 2, database-size: 8, replication: quorum }
teaches: [zones, sessions, queue-zones, database-size, replication]
hints:
  - zh: 先看账单上最大的一项。它在做的事情里，哪些可以交给更便宜的组件？
    en: Start with the largest item on the bill. Which part of its work could a cheaper component do?
  - zh: 跟着一次结账走一遍，从识别顾客一直到仓库发货。每一步需要的状态存在哪里？那个地方没了会怎样？
    en: Follow one checkout, from recognizing the customer to shipping the book. Where does each step keep its state, and what happens if that place is gone?
  - zh: 平时毫无动静的机制，未必可以省掉。做到一半的结账，由谁来收尾？
    en: A mechanism that is idle on a good day may still be needed. What finishes or undoes a checkout that stops halfway?
explanation:
  zh: |
    ### 钱从哪里省，往哪里花

    大数据库主要是在反复读同样的书。加上 3 秒的[缓存](lesson:cache-aside)，四分之一的规格就够了。省下的钱用来让结账的每个依赖都不再只靠一个可用区：服务器和队列部署到两个可用区，订单复制到[多数派](lesson:multi-paxos-raft)，会话放进[签名令牌](lesson:jwt)。[本地消息表](lesson:reliable-event-queue)和[退款任务](lesson:saga)要留着，做到一半的结账靠它们收尾。总开销是 15。

    多数派还需要第三个可用区：三个数据库节点各在一个可用区。如果只有两个可用区，必有一个放着两个节点，它一出故障，就无法下单了。

    ### 通过了演练，却仍然失败的设计

    - **队列只在一个可用区。** 可用区故障后，页面和结账看起来都正常，却有 260 多个订单发不出货。本地消息表保住了消息，但没有队列可以投递。
    - **会话存在服务器内存里。** 一半顾客的会话随服务器一起消失，结账成功率只有 60% 出头。
    - **同步复制。** 它不丢订单，但唯一的副本停机维护时，所有提交都会失败。
    - **去掉本地消息表。** 队列停机 2 秒，就有三四十个订单永远不会发货。
    - **缓存 60 秒。** 调价之后，一千多个页面显示旧价格。

    ### 取舍：缓存，还是中等规格的数据库

    不用缓存、把数据库减半，账单正好是 16，也能通过。故障转移的那天，95% 的结账在约 320 毫秒内完成，用小数据库则是约 440 毫秒。但切换期间没有缓存顶着，能显示的页面从约 96% 降到 93%。两样都要，账单就是 17。

    ### 真实事故：Cloudflare，2023 年

    2023 年 11 月 2 日，Cloudflare 的一个核心数据中心断电。它的控制平面本应经得起这种故障，但高可用集群里的一些服务依赖 Kafka 和 ClickHouse，而这两者只部署在那个数据中心。Cloudflare 从未测试过让整个设施下线。控制平面的大部分功能约六小时后恢复，事故到 11 月 4 日才结束；经过其网络的流量没有受到影响。详见 [Cloudflare 的事故报告](https://blog.cloudflare.com/post-mortem-on-cloudflare-control-plane-and-analytics-outage/)。

    我们的书店只有十个组件，全都画在图上。真实系统的依赖很难列全，所以演练时要关掉整个可用区。
  en: |
    ### Where to save, and where to spend

    The large database mostly rereads the same books. With a 3 s [cache](lesson:cache-aside), a quarter of its size is enough. The savings free every dependency of a checkout from the first zone: servers and queue in two zones, orders on a [majority](lesson:multi-paxos-raft), and sessions in [signed tokens](lesson:jwt). The [outbox](lesson:reliable-event-queue) and the [refund job](lesson:saga) stay, because they finish or undo interrupted checkouts. The bill is 15.

    The majority needs a third zone: each of the three database nodes is in a zone of its own. With only two zones, one of them would hold two nodes, and its loss would stop all orders.

    ### Designs that pass the drill, and still fail

    - **A queue in one zone.** After the zone fails, pages and checkouts look healthy, but over 260 orders are not shipped. The outbox keeps their messages, and has nowhere to send them.
    - **Sessions in a server's memory.** Half of them vanish with their servers, and just over 60% of checkouts succeed.
    - **Synchronous replication.** It loses no order, but every commit fails while its only replica is down for maintenance.
    - **No outbox.** A 2 s outage of the queue leaves 30 or more orders unshipped forever.
    - **A 60 s cache.** Over 1,500 pages show an old price.

    ### The choice: a cache, or a medium database

    Half of the database with no cache passes too, for exactly 16. On the day of a failover, 95% of checkouts finish within about 320 ms, against 440 ms with the small database. But no cache covers the switch, so about 93% of pages are shown instead of 96%. Having both would cost 17.

    ### The real incident: Cloudflare, 2023

    On 2 November 2023, one of Cloudflare's core data centers lost power. Its control plane was meant to survive that. But some services in the high-availability cluster depended on Kafka and ClickHouse, which ran only in that facility. Cloudflare had never tested taking the whole facility offline. Most of the control plane returned after about six hours, and the incident ended on 4 November. Traffic through its network was unaffected. See [Cloudflare's report](https://blog.cloudflare.com/post-mortem-on-cloudflare-control-plane-and-analytics-outage/).

    Our shop has only ten components. A real system's dependencies are much harder to list, so a drill should switch off the whole zone.
