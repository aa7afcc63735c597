engine: web
role: order-resource
class: MyOrderResource
difficulty: easy
title:
  zh: 订单资源
  en: The order resource
task:
  zh: |
    实现商店的**订单 API**：`MyOrderResource implements OrderResource`。`handle` 会收到 `POST /orders`，以及对 `/orders/ID` 的 `GET`、`PUT` 和 `DELETE`。每次调用是一个事务。参数 `orders` 是订单表。请求体和响应体是订单的商品，格式为文本。

    请保留初始代码的两个行为：订单不存在时返回 404；创建订单后返回 201 和 `Location`。
  en: |
    Implement the shop's **orders API**: `MyOrderResource implements OrderResource`. Its method `handle` receives `POST /orders`, and `GET`, `PUT` and `DELETE` for `/orders/ID`. Each call is one transaction. The parameter `orders` is the database table. A request or response body holds an order's items as text.

    Keep two behaviours of the starter: a missing order gets 404, and a new order gets 201 with its `Location`.
steps: 4000000
reveal: trace
stages:
  - title: { zh: 条件 GET, en: Conditional GET }
    task:
      zh: |
        客户端会缓存订单，并用 `If-None-Match` 验证副本。在本练习中，一个请求头只带一个 ETag。
      en: |
        Clients cache orders, and revalidate them with `If-None-Match`. In this exercise, a header contains only one ETag.
    rules:
      - property: rest-etag
        message: broken.rest.no-etag
        zh: '`GET` 返回 200、商品和带双引号的 `ETag`。同一个订单的内容不同，ETag 必须不同；订单没有被写过，ETag 就不能变。'
        en: For a `GET`, return 200 with the items and an `ETag` in double quotes. Different contents of an order need different ETags. The ETag must stay the same until the order is written.
      - property: rest-etag
        zh: 如果 `If-None-Match` 是当前 ETag（带不带前缀 `W/` 都算），改为返回 304，带 `ETag`，不带响应体。
        en: If `If-None-Match` is the current ETag, with or without the prefix `W/`, return 304 instead, with the `ETag` and no body.
    hints:
      - zh: 每次更新都会改变 `order.version()`。双引号是 ETag 的一部分，比较时也要带上。不要用 `hashCode()`，不同的字符串可能得到相同的值。
        en: '`order.version()` changes with each update. The double quotes are part of the ETag, also when you compare it. `hashCode()` is not enough, because different strings can have the same value.'
    solution: Stage1
    families:
      - { id: rest-revalidation, visible: 3, hidden: 37, points: 20 }
  - title: { zh: 防止丢失更新, en: Prevent lost updates }
    task:
      zh: |
        现在有两个客户端同时编辑一个订单。以下规则适用于对已有订单的 `PUT` 和 `DELETE`。
      en: |
        Two clients now edit an order at the same time. These rules apply to `PUT` and `DELETE` on an existing order.
    rules:
      - property: rest-no-lost-update
        zh: 没有 `If-Match` 时返回 428。它不是当前 ETag 时返回 412；弱 ETag 永远不匹配。
        en: Return 428 if `If-Match` is missing, and 412 if it is not the current ETag. A weak ETag never matches.
      - property: rest-effect
        zh: 如果 `If-Match` 是当前 ETag，执行修改并返回 204。读请求和被拒绝的请求不能修改 `orders`。
        en: If `If-Match` is the current ETag, apply the change and return 204. Reads and rejected requests must not change `orders`.
    hints:
      - zh: 用与 `GET` 相同的方法算出 ETag，在写入之前比较。
        en: Compute the ETag as you do for `GET`, and compare it before you write.
    solution: Stage2
    families:
      - { id: rest-two-editors, visible: 3, hidden: 37, points: 15 }
      - { id: rest-preconditions, visible: 3, hidden: 37, points: 15 }
  - title: { zh: 幂等键, en: Idempotency keys }
    task:
      zh: |
        响应可能丢失，客户端会重试 `POST`。`Idempotency-Key` 是新的，或者没有这个请求头时，总是创建订单。键区分大小写，永不过期。
      en: |
        Responses can be lost, and clients retry a `POST`. A request with a new `Idempotency-Key`, or without one, always creates an order. Keys are case-sensitive and never expire.
    rules:
      - property: rest-idempotent-post
        zh: 键和请求体都与之前的请求相同时，返回 201 和第一次的 `Location`，不创建订单。即使订单已被修改或删除，也是如此。
        en: For a known key with the same body, return 201 with the first `Location`, and create nothing. This also applies if the order has since been changed or deleted.
      - property: rest-idempotent-post
        zh: 键已存在而请求体不同时，返回 422。
        en: For a known key with a different body, return 422.
    hints:
      - zh: 为每个键保存第一次的请求体和订单 ID。`context.store()` 可以保存实现了 `dev.faultline.api.Payload` 的 record。
        en: For each key, store the first body and the order's ID. `context.store()` holds records that implement `dev.faultline.api.Payload`.
    solution: Stage3
    families:
      - { id: rest-retried-post, visible: 3, hidden: 37, points: 15 }
      - { id: rest-reused-key, visible: 3, hidden: 37, points: 15 }
  - title: { zh: 无状态的服务端, en: Stateless servers }
    task:
      zh: |
        现在有两台服务器，各有一个你的对象，并且都可能崩溃。只有 `orders` 和 `context.store()` 是共享的，崩溃后也不会丢失。网络还可能丢失、重复或延迟消息。前面的规则仍然适用。
      en: |
        There are now two servers, each with its own instance of your class, and either can crash. Only `orders` and `context.store()` are shared and survive a crash. The network can also lose, duplicate or delay messages. The same rules apply.
    hints:
      - zh: 重试可能到达另一台服务器，所以不要把键或 ETag 保存在字段里。
        en: A retry can reach the other server, so do not keep keys or ETags in fields.
    solution: Reference
    families:
      - { id: rest-two-servers, visible: 3, hidden: 27, points: 10 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  MinuteAsEtag:
    breaks: rest-etag
    stage: 1
    edit: |
      - String etag = "\"" + order.version() + "\"";
      + String etag = "\"" + context.nowSeconds() / 60 + "\"";
  StrongComparisonForGet:
    breaks: rest-etag
    stage: 1
    edit: |
      - String cached = request.header("If-None-Match").orElse("").replace("W/", "");
      + String cached = request.header("If-None-Match").orElse("");
  LastWriteWins:
    breaks: rest-no-lost-update
    stage: 2
    edit: |
      - if (!matches(expected, etag)) {
      + if (expected.startsWith("W/")) {
  WeakComparisonForWrites:
    breaks: rest-no-lost-update
    stage: 2
    edit: |
      - if (!matches(expected, etag)) {
      + if (!expected.endsWith(etag)) {
  UnconditionalDelete:
    breaks: rest-no-lost-update
    stage: 2
    edit: |
      - if (!matches(expected, etag)) {
      + if (request.method().equals("PUT") && !matches(expected, etag)) {
  KeepsDeletedOrder:
    breaks: rest-effect
    stage: 2
    edit: |
      - orders.delete(id);
      + orders.update(id, "");
  BodyAsKey:
    breaks: rest-effect
    stage: 3
    edit: |
      - String key = context.crypto().sha256Hex(sent);
      + String key = context.crypto().sha256Hex(request.body());
  KeyIgnoresBody:
    breaks: rest-idempotent-post
    stage: 3
    edit: |
      - String bodyHash = context.crypto().sha256Hex(request.body());
      + String bodyHash = "";
  ComparesWithCurrentItems:
    breaks: rest-idempotent-post
    stage: 3
    edit: |
      - return receipt.bodyHash().equals(bodyHash)
      + return orders.find(receipt.id()).filter(it -> it.items().equals(request.body())).isPresent()
  KeysInMemory:
    breaks: rest-idempotent-post
    stage: 4
    edit: |
      private record Receipt(String bodyHash, String id) implements Payload {}
      + private final java.util.Map<String, Payload> receipts = new java.util.TreeMap<>();

      - if (context.store().get(key).orElse(null) instanceof Receipt receipt) {
      + if (receipts.get(key) instanceof Receipt receipt) {

      - context.store().put(key, new Receipt(bodyHash, id));
      + receipts.put(key, new Receipt(bodyHash, id));
  HashCodeAsEtag:
    breaks: rest-etag
    stage: 1
    edit: |
      - String etag = "\"" + order.version() + "\"";
      + String etag = "\"" + order.items().hashCode() + "\"";
  HashCodeAsFingerprint:
    breaks: rest-idempotent-post
    stage: 3
    edit: |
      - String bodyHash = context.crypto().sha256Hex(request.body());
      + String bodyHash = "" + request.body().hashCode();
  TruncatesKeys:
    breaks: rest-effect
    stage: 3
    edit: |
      - String key = context.crypto().sha256Hex(sent);
      + String key = sent.substring(0, Math.min(sent.length(), 36));
right: [HashEtags]
