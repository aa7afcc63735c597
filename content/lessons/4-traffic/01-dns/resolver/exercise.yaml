engine: network
role: resolver
class: MyResolver
difficulty: medium
title:
  zh: 带缓存的解析器
  en: A caching resolver
task:
  zh: |
    实现一个**递归解析器**：`MyResolver implements DnsResolver`。客户端的查询到达 `onQuery`，域名服务器的响应到达 `onResponse`。用 `context.send` 查询服务器，用 `context.reply` 应答客户端。

    解析器不会崩溃，状态可以保存在字段里。没有故障时，一次往返最多 40 毫秒。
  en: |
    Implement a **recursive resolver**: `MyResolver implements DnsResolver`. Clients' queries arrive in `onQuery`, and name servers' responses in `onResponse`. Use `context.send` to query a server, and `context.reply` to answer a client.

    The resolver never crashes, so you can keep state in fields. Without faults, a round trip takes at most 40 ms.
steps: 20000000
reveal: trace
stages:
  - title: { zh: 逐级查询, en: Follow referrals }
    task:
      zh: |
        每次查询都从 `DnsContext.ROOT` 开始。响应里的记录要么是结果（`A` 或 `NXDOMAIN`），要么是 `NS` 记录，其 `value()` 就是下一台要查询的服务器。多个查询可能同时进行，域名也可能相同。
      en: |
        Start each lookup at `DnsContext.ROOT`. A response has either an answer (`A` or `NXDOMAIN`), or an `NS` record whose `value()` is the next server to query. Several queries can be in flight, also for the same name.
    rules:
      - property: dns-answered
        zh: 用该域名的 `A` 或 `NXDOMAIN` 记录应答每个查询，期限是 10 秒。如果有故障，从故障停止时算起。
        en: Reply to every query with the `A` or `NXDOMAIN` record for its name. You have 10 s, counted from the end of any faults.
    hints:
      - zh: 如果 `record.type()` 是 `DnsRecord.Type.NS`，就把针对 `response.name()` 的新 `DnsQuery` 发给 `record.value()`，让客户端继续等待。
        en: If `record.type()` is `DnsRecord.Type.NS`, send a new `DnsQuery` for `response.name()` to `record.value()`, and keep the clients waiting.
    solution: Stage1
    families:
      - { id: dns-referrals, visible: 3, hidden: 17, points: 15 }
  - title: { zh: 缓存结果, en: Cache answers }
    task:
      zh: |
        客户端会重复查询，所有者会修改记录。记录的*过期时刻*等于收到它时的 `context.nowSeconds()` 加上它的 TTL。TTL 可能是 0。恰好在过期时刻的那一秒，可以使用记录，也可以重新查询。这一阶段不必缓存 `NS` 记录。
      en: |
        Clients repeat their queries, and owners change their records. A record's *expiry* is `context.nowSeconds()` at its arrival, plus its TTL. A TTL can be 0. In the second of its expiry, you may either use a record or fetch it again. You need not cache `NS` records yet.
    rules:
      - property: dns-cached
        zh: 在 `A` 或 `NXDOMAIN` 记录的过期时刻之前，直接在 `onQuery` 里应答。
        en: Before the expiry of an `A` or `NXDOMAIN` record, reply within `onQuery`.
      - property: dns-ttl
        zh: 不得返回已过期的记录。应答的 TTL 至少为 0，至多为 `expiry - now`。
        en: Never return an expired record. A reply's TTL must be at least 0, and at most `expiry - now`.
    hints:
      - zh: 把过期时刻和记录存在一起。命中时返回 `record.withTtl(expiry - now)`。
        en: Store the expiry with each record. On a hit, reply with `record.withTtl(expiry - now)`.
    solution: Stage2
    families:
      - { id: dns-expiry, visible: 8, hidden: 42, points: 25 }
  - title: { zh: 缓存委派, en: Cache delegations }
    task:
      zh: |
        现在也要缓存 `NS` 记录，让后续的查询跳过上级服务器。区域包含它自己的名字和它下面的所有域名：`shop.example` 包含 `www.shop.example`，但不包含 `myshop.example`。同一个域名可以既有 `NS` 记录又有 `A` 记录。
      en: |
        Now cache `NS` records too, so that later lookups can skip servers. A zone contains its own name and all names below it: `shop.example` contains `www.shop.example`, but not `myshop.example`. One name can have both an `NS` and an `A` record.
    rules:
      - property: dns-delegation
        zh: 在包含该域名且 `NS` 记录未过期的区域中，从最长的那个开始查询；没有这样的区域就从根开始。
        en: Start a lookup at the longest zone that contains the name and has an unexpired `NS` record. If there is none, start at the root.
    hints:
      - zh: 用另一个 Map 保存委派。先查完整的域名，再每次去掉最左边的一个标签。
        en: Keep delegations in a second map. Look up the whole name, then remove one label at a time from the left.
    solution: Stage3
    families:
      - { id: dns-delegations, visible: 3, hidden: 57, points: 15 }
  - title: { zh: 超时重试, en: Retry after a timeout }
    task:
      zh: |
        消息可能丢失、重复或延迟，服务器也可能长时间不可达。请不断重试，直到收到响应。故障停止后的 10 秒期限依然适用。
      en: |
        Messages can be lost, duplicated or delayed, and a server can be unreachable for a long time. Keep retrying until you get a response. The deadline of 10 s after the faults stop still applies.
    hints:
      - zh: 每次发送后调用 `context.after(1000, …)`。如果届时这个查询仍未得到响应，就再发一次。
        en: After each send, call `context.after(1000, …)`. If that query is still pending then, send it again.
    solution: Stage4
    families:
      - { id: dns-lossy, visible: 2, hidden: 38, points: 15 }
  - title: { zh: 防止缓存投毒, en: Prevent cache poisoning }
    task:
      zh: |
        Mallory 会伪造响应，还能猜中不随机的 ID。她也运行着一台真正的域名服务器，会在响应里夹带其他区域的记录。如果响应里没有可用的记录，就当它丢失了。
      en: |
        Mallory forges responses, and can predict IDs that are not random. She also runs a real name server, which adds records for other zones to its responses. Treat a response without a usable record as lost.
    rules:
      - property: dns-matching
        zh: 每个查询 ID 都必须来自 `context.randomId()`，而且只用于一个域名。只有响应的 ID、域名和服务器都与你的查询一致，才能采用它。
        en: Take every query ID from `context.randomId()`, and use it for only one name. Use a response only if its ID, name and server all match a query of yours.
      - property: dns-bailiwick
        zh: 记录的域名不在所查服务器的区域内时，忽略这条记录。
        en: Ignore a record whose name is outside the zone of the server that you queried.
    hints:
      - zh: 为每个未完成的查询记下 ID、服务器和区域。区域就是把你引向这台服务器的那条 `NS` 记录的域名。
        en: For each pending query, remember its ID, server and zone. The zone is the name of the `NS` record that led you to the server.
    solution: Reference
    families:
      - { id: dns-spoofing, visible: 3, hidden: 27, points: 10 }
      - { id: dns-planting, visible: 3, hidden: 57, points: 10 }
      - { id: storm, adversary: 50000, points: 10 }
wrong:
  ReturnsTheFullTtl:
    breaks: dns-ttl
    stage: 2
    edit: |
      - context.reply(query, answer.record().withTtl(answer.expiry() - now));
      + context.reply(query, answer.record());
  NoNegativeCache:
    breaks: dns-cached
    stage: 2
    edit: |
      - answers.put(record.name(), entry);
      + if (record.type() == DnsRecord.Type.A) answers.put(record.name(), entry);
  AlwaysStartsAtTheRoot:
    breaks: dns-delegation
    stage: 3
    edit: |
      - delegations.put(record.name(), entry);
  DelegationsNeverExpire:
    breaks: dns-delegation
    stage: 3
    edit: |
      - if (delegation != null && delegation.expiry() > context.nowSeconds()) {
      + if (delegation != null) {
  NeverRetries:
    breaks: dns-answered
    stage: 4
    edit: |
      - context.after(RETRY_MILLIS, () -> retry(name, sent, context));
  SequentialIds:
    breaks: dns-matching
    stage: 5
    edit: |
      private static final int RETRY_MILLIS = 1_000;
      + private int lastId;

      - Pending sent = new Pending(context.randomId(), server, zone);
      + Pending sent = new Pending(++lastId % 65_536, server, zone);
  IgnoresTheSource:
    breaks: dns-matching
    stage: 5
    edit: |
      - if (sent == null || sent.id() != response.id() || !sent.server().equals(server)) {
      + if (sent == null || sent.id() != response.id()) {
  CachesEveryRecord:
    breaks: dns-bailiwick
    stage: 5
    edit: |
      - if (!isWithin(record.name(), sent.zone())) {
      + if (record.name().isEmpty()) {
  CachesForADayAtMost:
    breaks: dns-cached
    stage: 2
    edit: |
      - Entry entry = new Entry(record, context.nowSeconds() + record.ttlSeconds());
      + Entry entry = new Entry(record, context.nowSeconds() + Math.min(record.ttlSeconds(), 86_400));
right: [RefreshesAhead]
