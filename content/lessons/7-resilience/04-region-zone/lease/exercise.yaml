engine: fleet
role: failover
class: MyFailover
difficulty: medium
title:
  zh: 基于租约的故障转移
  en: Failover with a lease
task:
  zh: |
    实现 `MyFailover implements FailoverPolicy`。仲裁节点和每个站点各自运行一个对象，不共享字段。仲裁节点用 `grantLease` 答复申请；站点通过 `onLease` 收到租约，用 `mayWrite` 决定是否接受订单。在代码中，站点 1 是 `"s1"`。

    **主站点**指仲裁节点最近一次授予租约的站点。记 L 为租期 `leaseMicros`，每个站点每隔 L / 3 申请一次。
  en: |
    Implement `MyFailover implements FailoverPolicy`. The witness and each site run their own object, and share no fields. The witness answers requests in `grantLease`. A site receives grants in `onLease`, and decides in `mayWrite` whether to accept an order. In code, Site 1 is `"s1"`.

    The **primary** is the site that the witness granted the lease to last. Let L be the lease duration, `leaseMicros`. Every site asks for the lease three times per L.
steps: 4000000
reveal: trace
stages:
  - title: { zh: 只有一个主站点, en: One primary }
    task:
      zh: |
        没有故障。所有站点都会申请租约，也都会收到订单。
      en: |
        There are no faults. All sites ask for the lease, and all receive orders.
    rules:
      - property: failover-one-primary
        zh: 只有主站点可以接受订单。
        en: Only the primary may accept an order.
      - property: failover-renews
        zh: 批准第一个申请，以及主站点的每个申请。
        en: Grant the first request, and every request of the primary.
      - property: failover-accepts
        zh: 主站点每次通过 `onLease` 收到授予消息后，都必须接受订单，至少持续到 `requestedMicros` + 0.75 L。
        en: When `onLease` delivers a grant, the primary must accept orders from then until at least `requestedMicros` + 0.75 L.
    hints:
      - zh: 在仲裁节点上用一个字段记住主站点的名字，用 `equals` 比较。
        en: On the witness, keep the primary's name in a field, and compare it with `equals`.
    solution: Stage1
    families:
      - { id: failover-calm, visible: 3, hidden: 7, points: 15 }
  - title: { zh: 故障转移, en: Failover }
    task:
      zh: |
        站点现在会崩溃，也会遇到网络分区。分区中的主站点仍会收到订单，却无从得知自己已被取代。授予消息可能迟到或乱序。
      en: |
        Sites now crash or are partitioned. A partitioned primary still receives orders, and is not told that it has been replaced. Grants can arrive late or out of order.
    rules:
      - property: failover-rto
        zh: 距上次授予超过 1.5 L 之后，仲裁节点必须提升下一个提出申请的站点。如果旧的主站点已经停止写入，也可以更早提升。
        en: If the witness has granted nothing for more than 1.5 L, it must promote the next site that asks. It may promote earlier, once the old primary has stopped writing.
    hints:
      - zh: 两边都要计时：站点在租约到期时停止写入，仲裁节点从最近一次续期起等满租期。
        en: Both sides need a deadline. The site stops when its lease ends, and the witness waits a whole lease from the latest renewal.
      - zh: 站点应当从哪个时刻起算租期？迟到的旧消息不应缩短较新的租约。
        en: From which moment should a site count? An old grant that arrives late must not shorten a newer lease.
    solution: Stage2
    families:
      - { id: failover-outage, visible: 7, hidden: 23, points: 20 }
      - { id: failover-late, visible: 3, hidden: 37, points: 15 }
  - title: { zh: 时钟漂移, en: Clock drift }
    task:
      zh: |
        各个时钟的读数现在互不相同，走速最多快或慢 10%，但不会跳变。规则不变，其中的时间都按所在节点自己的时钟计算。
      en: |
        Clocks now show different times, and each runs up to 10% fast or slow. They never jump. The rules stay the same, and each node's times are measured by its own clock.
    hints:
      - zh: 慢 10% 的时钟走完 L 时，快 10% 的时钟已经走了多久？
        en: While a clock that is 10% slow counts to L, how far does a clock that is 10% fast get?
    solution: Stage3
    families:
      - { id: failover-drift, visible: 3, hidden: 57, points: 20 }
  - title: { zh: 落后的站点, en: Lagging sites }
    task:
      zh: |
        备用站点现在会漏掉订单。记 H 为仲裁节点在所有申请中见过的最大 `lastOrder`。如果申请中的 `lastOrder` < H − `maxLag`，该站点就是**落后**的。仲裁节点可以拒绝这样的申请，不受前面规则的约束。
      en: |
        Standbys now miss orders. Let H be the highest `lastOrder` that the witness has seen in any request. A site is **behind** if its request has `lastOrder` < H − `maxLag`. The witness may refuse such a request despite the earlier rules.
    rules:
      - property: failover-rpo
        zh: 不得提升落后的站点，即使因此没有站点可以写入。
        en: Never promote a site that is behind, even if no site can write as a result.
    hints:
      - zh: 每个申请都要用来更新 H，包括被拒绝的申请。
        en: Update H for every request, including those that you refuse.
    solution: Reference
    families:
      - { id: failover-lag, visible: 39, hidden: 41, points: 20 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  NeverRenews:
    breaks: failover-renews
    stage: 1
    edit: |
      - if (site.equals(primary) || (isFree && isCaughtUp)) {
      + if (isFree && isCaughtUp) {
  WritesForever:
    breaks: failover-one-primary
    stage: 2
    edit: |
      - return nowMicros < leaseEndMicros;
      + return leaseEndMicros > 0;
  WaitsTwoLeases:
    breaks: failover-rto
    stage: 2
    edit: |
      - long waitMicros = leaseMicros * 5 / 4;
      + long waitMicros = leaseMicros * 2;
  LateGrantShortensLease:
    breaks: failover-accepts
    stage: 2
    edit: |
      - leaseEndMicros = Math.max(leaseEndMicros, endMicros);
      + leaseEndMicros = endMicros;
  AddsTheTwoDrifts:
    breaks: failover-one-primary
    stage: 3
    edit: |
      - long waitMicros = leaseMicros * 5 / 4;
      + long waitMicros = leaseMicros * 12 / 10;
  AllowsForOneClockOnly:
    breaks: failover-one-primary
    stage: 3
    edit: |
      - long waitMicros = leaseMicros * 5 / 4;
      + long waitMicros = leaseMicros * 11 / 10;
  IgnoresLag:
    breaks: failover-rpo
    stage: 4
    edit: |
      - boolean isCaughtUp = highestOrder - lastOrder <= maxLag;
      + boolean isCaughtUp = true;
  IgnoresLagInALongOutage:
    breaks: failover-rpo
    stage: 4
    edit: |
      - boolean isCaughtUp = highestOrder - lastOrder <= maxLag;
      + boolean isCaughtUp = highestOrder - lastOrder <= maxLag || nowMicros - grantedMicros > 10 * leaseMicros;
  HearsOnlyThePrimary:
    breaks: failover-rpo
    stage: 4
    edit: |
      - highestOrder = Math.max(highestOrder, lastOrder);
      + highestOrder = site.equals(primary) ? lastOrder : highestOrder;
  CountsTheWaitInAnInt:
    breaks: failover-rto
    stage: 2
    edit: |
      - boolean isFree = primary.isEmpty() || nowMicros - grantedMicros >= waitMicros;
      + boolean isFree = primary.isEmpty() || (int) (nowMicros - grantedMicros) >= waitMicros;
right: [SiteStopsEarly]
