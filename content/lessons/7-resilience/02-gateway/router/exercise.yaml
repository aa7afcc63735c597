engine: fleet
role: gateway
class: MyGateway
difficulty: medium
title:
  zh: API 网关
  en: An API gateway
task:
  zh: |
    实现书店的网关：`MyGateway implements ApiGateway`。每个请求都会调用一次 `handle`，请返回 `GatewayDecision.forward(backend, path, headers)` 或 `GatewayDecision.reject(status)`。在代码中，租户 1 是 `"c1"`，服务 1 是 `"b1"`。

    调用方已经通过认证，`request.tenant()` 是可信的；路径和请求头则不可信。转发时要保留原有的请求头，并加上 `X-Auth-Tenant`，初始代码已经这样做了。
  en: |
    Implement the bookshop's gateway: `MyGateway implements ApiGateway`. For each request, `handle` returns `GatewayDecision.forward(backend, path, headers)` or `GatewayDecision.reject(status)`. In code, Tenant 1 is `"c1"` and Service 1 is `"b1"`.

    The caller is already authenticated, so you can trust `request.tenant()`. You cannot trust the path or the headers. A forwarded request keeps its headers and gains `X-Auth-Tenant`. The starter already does that.
steps: 4000000
reveal: trace
stages:
  - title: { zh: 匹配路由, en: Match routes }
    task:
      zh: |
        精确路由只匹配它自己的路径。前缀路由还匹配其下的路径：`/books` 匹配 `/books/7`，但不匹配 `/bookshelf`；`/` 匹配所有路径。路径区分大小写。两个请求之间，路由可能被添加、替换或删除。
      en: |
        An exact route matches only its own path. A prefix route also matches the paths below it: `/books` matches `/books/7` but not `/bookshelf`, and `/` matches everything. Paths are case-sensitive. Between requests, routes can be added, replaced or removed.
    rules:
      - property: gateway-route
        zh: 优先使用匹配的精确路由，其次是最长的前缀路由。选中的是内部路由则返回 403，没有路由则返回 404。
        en: Use the matching exact route, or else the longest matching prefix route. Respond with 403 if that route is internal, and with 404 if there is none.
    hints:
      - zh: 先筛选出匹配的路由，再取优先级最高的。检查前缀时在它后面加一个 `/`，根路径除外。
        en: Keep the routes that match, and take the one with the highest rank. To test a prefix, append `/` to it, unless it is the root.
    solution: Stage1
    families:
      - { id: gateway-routes, visible: 3, hidden: 57, points: 25 }
  - title: { zh: 规范化路径, en: Normalize paths }
    task:
      zh: |
        路径现在可能不规范。**规范化**的步骤是：解码每个 `%XX`；去掉空段和 `.` 段；每个 `..` 抵消它前面的一段（如果有）。结果以 `/` 开头，除根路径外不以 `/` 结尾。
      en: |
        Paths can now be awkward. To **normalize** one, decode each `%XX`, drop empty segments and `.` segments, and let each `..` remove the segment before it, if there is one. The result starts with `/`, and only the root ends with `/`.
    rules:
      - property: gateway-path
        message: broken.gateway.ambiguous
        zh: 原始路径含有 `;`、`%3B`、`%2F` 或 `%25`（不分大小写）时，返回 400。
        en: Respond with 400 if the original path contains `;`, `%3B`, `%2F` or `%25`, in upper or lower case.
      - property: gateway-path
        zh: 其余的路径，用规范化的结果匹配并转发。
        en: Match and forward the normalized form of any other path.
    hints:
      - zh: '`(char) Integer.parseInt("2e", 16)` 可以解码一个字符。解码之后按 `/` 切分，用一个栈保存各段。'
        en: '`(char) Integer.parseInt("2e", 16)` decodes one escape. After decoding, split at `/` and keep the segments on a stack.'
    solution: Stage2
    families:
      - { id: gateway-paths, visible: 3, hidden: 57, points: 25 }
  - title: { zh: 伪造的请求头, en: Forged headers }
    task:
      zh: |
        服务信任所有名字以 `X-Auth-` 开头的请求头，而客户端现在会自己带上它们。请求头的名字不区分大小写。
      en: |
        Services trust every header whose name starts with `X-Auth-`, and clients now send such headers themselves. Header names are case-insensitive.
    rules:
      - property: gateway-identity
        zh: 删除客户端的所有 `X-Auth-` 请求头，只添加值为租户名的 `X-Auth-Tenant`。其他请求头保持不变。
        en: Replace all of the client's `X-Auth-` headers with one `X-Auth-Tenant` that holds the tenant. Keep the other headers unchanged.
    hints:
      - zh: 先把名字转成小写再比较。`X-Author` 不是身份请求头。
        en: Convert each name to lower case before you compare it. `X-Author` is not an identity header.
    solution: Stage3
    families:
      - { id: gateway-headers, visible: 2, hidden: 18, points: 15 }
  - title: { zh: 限流, en: Rate limiting }
    task:
      zh: |
        每个租户有一个令牌桶，容量为 `config.burst()`，开始时是满的，每 `config.refillMicros()` 补充一个令牌。只有被转发的请求才消耗令牌。令牌可以连续补充，也可以按固定节拍整个补充。先检查限额还是先匹配路由都可以。
      en: |
        Each tenant has a token bucket. It holds `config.burst()` tokens, starts full, and gains one every `config.refillMicros()`. Only a forwarded request takes a token. You may refill continuously, or add whole tokens on a fixed schedule. You may check the limit before or after the route.
    rules:
      - property: gateway-limit
        zh: 没有令牌时返回 429。在任意长为 T 的时间内，一个租户最多有 burst + T / refillMicros（向上取整）个请求被转发。
        en: Without a token, respond with 429. In any period T, forward at most burst + T / refillMicros requests of one tenant, rounded up.
      - property: gateway-admits
        zh: 租户还有一整个令牌时，不得返回 429。
        en: Never respond with 429 while the tenant has a whole token.
    hints:
      - zh: 为每个租户记下余额和上次更新的时间。整数除法会丢掉不足一个的令牌，可以改用微秒来记余额。
        en: Store each tenant's balance and the time of its last update. Integer division loses parts of tokens, so consider counting the balance in microseconds.
    solution: Reference
    families:
      - { id: gateway-bursts, visible: 3, hidden: 37, points: 25 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  IgnoresSegments:
    breaks: gateway-route
    stage: 1
    edit: |
      - String parent = route.path().equals("/") ? "/" : route.path() + "/";
      + String parent = route.path();
  ExactHasNoPriority:
    breaks: gateway-route
    stage: 1
    edit: |
      - return route.isExact() ? Integer.MAX_VALUE : route.path().length();
      + return route.path().length();
  ForwardsRawPath:
    breaks: gateway-path
    stage: 2
    edit: |
      - return GatewayDecision.forward(route.backend(), path, headers);
      + return GatewayDecision.forward(route.backend(), request.path(), headers);
  MissesLowerCaseSlash:
    breaks: gateway-path
    stage: 2
    edit: |
      - String upper = request.path().toUpperCase(Locale.ROOT);
      + String upper = request.path();
  DecodesSemicolon:
    breaks: gateway-path
    stage: 2
    edit: |
      - if (Stream.of(";", "%3B", "%2F", "%25").anyMatch(upper::contains)) {
      + if (Stream.of(";", "%2F", "%25").anyMatch(upper::contains)) {
  CaseSensitiveHeaders:
    breaks: gateway-identity
    stage: 3
    edit: |
      - headers.keySet().removeIf(name -> name.toLowerCase(Locale.ROOT).startsWith("x-auth-"));
      + headers.keySet().removeIf(name -> name.startsWith("X-Auth-"));
  BucketNeverFills:
    breaks: gateway-limit
    stage: 4
    edit: |
      - long credit = Math.min(capacity, last.creditMicros() + nowMicros - last.atMicros());
      + long credit = last.creditMicros() + nowMicros - last.atMicros();
  SharedBucket:
    breaks: gateway-admits
    stage: 4
    edit: |
      - if (!takeToken(request.tenant(), config, nowMicros)) {
      + if (!takeToken("all", config, nowMicros)) {
  LosesPartsOfTokens:
    breaks: gateway-admits
    stage: 4
    edit: |
      if (credit < config.refillMicros()) {
      + buckets.put(tenant, new Balance(0, nowMicros));
  KeepsRemovedRoutes:
    breaks: gateway-route
    stage: 1
    edit: |
      private final Map<String, Balance> buckets = new TreeMap<>();
      + private final Map<String, GatewayRoute> index = new TreeMap<>();

      - String path = normalize(request.path());
      + config.routes().forEach(it -> index.put(it.isExact() + it.path(), it));
      + String path = normalize(request.path());

      - config.routes().stream()
      + index.values().stream()
  ForgetsTenants:
    breaks: gateway-limit
    stage: 4
    edit: |
      - long capacity = config.burst() * config.refillMicros();
      + if (buckets.size() > 256) {
      +   buckets.clear();
      + }
      + long capacity = config.burst() * config.refillMicros();
right: [WalksUpAndTicks]
