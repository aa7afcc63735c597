engine: web
role: device-client
class: MyClient
difficulty: medium
title:
  zh: 电视的 OAuth2 客户端
  en: The TV's OAuth2 client
task:
  zh: |
    实现电视的 **OAuth2 客户端**：`MyClient implements OAuthDeviceClient`。电视显示用户码之后调用 `signIn`；取得令牌之后，每加载一张图片调用一次 `load`。

    电视不会崩溃，状态可以保存在字段里。不需要处理超时：如果有请求没有得到响应，就不要求登录和加载完成。
  en: |
    Implement the TV's **OAuth2 client**: `MyClient implements OAuthDeviceClient`. The TV calls `signIn` when it has shown the user code. Once you have tokens, it calls `load` for each image.

    The TV never crashes, so you can keep state in fields. You need no timeouts: if a request gets no response, the sign-in and the loads need not complete.
steps: 1000000
reveal: trace
stages:
  - title: { zh: 轮询令牌, en: Poll for tokens }
    task:
      zh: |
        用 `context.poll` 询问 Alice 是否已做出决定。间隔的初始值是 `intervalSeconds`，每收到一次 `slow_down` 就永久增加 5 秒。
      en: |
        Call `context.poll` to ask whether Alice has decided. The interval starts at `intervalSeconds`, and each `slow_down` adds 5 s permanently.
    rules:
      - property: grants-polling
        message: broken.grants.poll-early
        zh: 两次轮询之间至少等待一个间隔，最多再多等 30 秒。
        en: Between polls, wait at least the interval and at most 30 s longer.
      - property: grants-polling
        zh: 收到 `authorization_pending` 或 `slow_down` 后继续轮询，收到其他任何结果后停止。
        en: Poll again after `authorization_pending` and `slow_down`. Stop after any other result.
    hints:
      - zh: 起始代码总是只等 1 秒，应改为等待 `intervalSeconds`。收到 `slow_down` 后，把新的间隔传给下一次 `signIn` 调用，这样增加的时间不会丢失。
        en: The starter always waits 1 s. Wait `intervalSeconds` instead. After a `slow_down`, pass the new interval to the next call of `signIn`, so that the increase is kept.
    solution: Stage1
    families:
      - { id: grants-approval, visible: 2, hidden: 8, points: 10 }
      - { id: grants-slow-down, visible: 3, hidden: 27, points: 15 }
  - title: { zh: 保护令牌, en: Protect the token }
    task:
      zh: |
        图片现在可能来自任何服务器。每个 URL 都要请求，但只有 API 需要令牌。
      en: |
        Images can now be on any server. Request every URL, but only the API needs the token.
    rules:
      - property: grants-audience
        zh: 访问令牌只发给源恰好是 `https://photos.example` 的 URL。
        en: Send the access token only to URLs whose origin is exactly `https://photos.example`.
    hints:
      - zh: 比较 `url.origin()` 和 `API_ORIGIN`。只比较主机名会漏掉 `http`。
        en: Compare `url.origin()` with `API_ORIGIN`. Comparing only the host would allow `http`.
    solution: Stage2
    families:
      - { id: grants-links, visible: 3, hidden: 47, points: 20 }
  - title: { zh: 刷新并重试, en: Refresh and retry }
    task:
      zh: |
        访问令牌会过期，有时早于声明的时间。`context.refresh` 返回新的访问令牌和新的刷新令牌，旧的刷新令牌随即作废。有的 URL 始终返回 401。
      en: |
        Access tokens expire, sometimes earlier than announced. `context.refresh` returns a new access token and a new refresh token, and uses up the old refresh token. Some URLs always return 401.
    rules:
      - property: grants-progress
        zh: 每次加载都要发送请求。如果 API 返回 401，换用新的访问令牌重试，除非刷新失败。
        en: Send a request for every load. If the API returns 401, retry with a newer access token, unless the refresh fails.
      - property: grants-retry-limit
        zh: 一次加载最多向它的 URL 发送三个请求。
        en: For one load, send at most three requests to its URL.
    hints:
      - zh: 登录和每次刷新之后，两个令牌都要保存。重试一次就够了。
        en: Store both tokens after the sign-in and after each refresh. One retry is enough.
    solution: Stage3
    families:
      - { id: grants-expiry, visible: 3, hidden: 27, points: 15 }
      - { id: grants-broken-api, visible: 1, hidden: 2, points: 10 }
  - title: { zh: 并发加载, en: Concurrent loads }
    task:
      zh: |
        多个加载会同时进行，响应可能丢失或迟到。Alice 也可能撤销授权，此后刷新会失败。
      en: |
        Loads now overlap, and responses can be lost or late. Alice can also revoke the grant, which makes the refresh fail.
    rules:
      - property: grants-refresh-once
        zh: 每个刷新令牌最多发送一次，即使那次刷新失败或尚未得到响应。
        en: Send each refresh token at most once, even if that refresh has failed or has no response yet.
    hints:
      - zh: 刷新进行期间，把要重试的请求放进列表。刷新成功后全部重试；刷新失败则丢弃刷新令牌。
        en: While a refresh is in flight, put the retries in a list. Run them all when it succeeds, and discard the refresh token when it fails.
    solution: Reference
    families:
      - { id: grants-concurrent, visible: 3, hidden: 47, points: 15 }
      - { id: grants-revoked, visible: 2, hidden: 8, points: 5 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  IgnoresSlowDown:
    breaks: grants-polling
    stage: 1
    edit: |
      - case "slow_down" -> signIn(deviceCode, interval + 5, context);
      + case "slow_down" -> signIn(deviceCode, interval, context);
  PollsAfterDenial:
    breaks: grants-polling
    stage: 1
    edit: |
      - case "authorization_pending" -> signIn(deviceCode, interval, context);
      + case "authorization_pending", "access_denied" -> signIn(deviceCode, interval, context);
  StopsAtSlowDown:
    breaks: grants-progress
    stage: 1
    edit: |
      - case "slow_down" -> signIn(deviceCode, interval + 5, context);
  IgnoresScheme:
    breaks: grants-audience
    stage: 2
    edit: |
      - if (!url.origin().equals(API_ORIGIN)) {
      + if (!url.host().equals("photos.example")) {
  MatchesHostSuffix:
    breaks: grants-audience
    stage: 2
    edit: |
      - if (!url.origin().equals(API_ORIGIN)) {
      + if (!url.isSecure() || !url.host().endsWith("photos.example")) {
  RetriesForever:
    breaks: grants-retry-limit
    stage: 3
    edit: |
      - Runnable retry = () -> context.send(authorized(request), response -> {});
      + Runnable retry = () -> load(url, context);
  KeepsOldRefreshToken:
    breaks: grants-refresh-once
    stage: 3
    edit: |
      - refreshToken = result.refreshToken();
      + refreshToken = refreshToken.isEmpty() ? result.refreshToken() : refreshToken;
  RefreshesForEveryRequest:
    breaks: grants-refresh-once
    stage: 4
    edit: |
      - if (waiting.size() == 1) {
      + if (!waiting.isEmpty()) {
  RetriesOnlyFirstRequest:
    breaks: grants-progress
    stage: 4
    edit: |
      - waiting.forEach(Runnable::run);
      + waiting.getFirst().run();
  DropsTheQuery:
    breaks: grants-progress
    stage: 2
    edit: |
      - HttpRequest request = HttpRequest.of("GET", url.toString());
      + HttpRequest request = HttpRequest.of("GET", url.origin() + url.path());
right: [QueuesAndRefreshesEarly]
