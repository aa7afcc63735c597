engine: web
role: session-handler
class: MySessionHandler
difficulty: easy
title:
  zh: 会话处理器
  en: The session handler
task:
  zh: |
    实现商店的**会话处理器**：`MySessionHandler implements SessionHandler`。商店校验密码之后调用 `login`，对其他每个请求调用 `currentUser`。

    请求轮流到达两台服务器。每台服务器有自己的对象，崩溃时对象会丢失。`context.store()` 由两台服务器共用，崩溃后仍然保留。
  en: |
    Implement the shop's **session handler**: `MySessionHandler implements SessionHandler`. The shop calls `login` after it has checked a password, and `currentUser` for every other request.

    Requests alternate between two servers. Each has its own object, and loses it in a crash. Both share `context.store()`, which survives crashes.
steps: 4000000
reveal: trace
stages:
  - title: { zh: 建立会话, en: Start a session }
    task:
      zh: |
        `login` 返回 `Set-Cookie` 的值。Cookie 的名字由你决定。它必须适用于商店的所有路径，并且 3600 秒内不能在浏览器里过期。
      en: |
        `login` returns a `Set-Cookie` value. Choose any cookie name. The cookie must apply to every path of the shop, and must not expire in the browser within 3,600 s.
    rules:
      - property: session-identity
        zh: 请求带有某次登录设置的 Cookie 时，`currentUser` 返回那次登录的用户，否则返回空。后面的阶段会增加例外。
        en: If a request has a cookie that a login set, `currentUser` returns that login's user. Otherwise it returns empty. Later stages add exceptions.
      - property: session-fresh-id
        zh: 每次登录都用 `context.crypto().randomToken()` 生成新的 ID，即使请求已经带有 Cookie。
        en: Give every login a new ID from `context.crypto().randomToken()`, even if the request already has a cookie.
    hints:
      - zh: 以 ID 为键保存一个 `Session`。`context.store().get` 返回 `Optional<Payload>`，需要把值强制转换为 `Session`。
        en: Store a `Session` with the ID as its key. `context.store().get` returns an `Optional<Payload>`, so cast the value to `Session`.
    solution: Stage1
    families:
      - { id: session-two-servers, visible: 3, hidden: 17, points: 15 }
      - { id: session-fixation, visible: 1, hidden: 4, points: 10 }
  - title: { zh: 退出登录, en: Log out }
    task:
      zh: |
        Mallory 现在持有 Alice 的 Cookie 的副本。其他会话必须继续有效，包括之后新建的会话。
      en: |
        Mallory now has copies of Alice's cookies. Other sessions must stay valid, including those that start later.
    rules:
      - property: session-logout
        zh: '`logout` 结束该请求的会话，`logoutEverywhere` 结束该用户现有的全部会话。此后任何服务器都不能接受它们。'
        en: "`logout` ends the request's session, and `logoutEverywhere` ends all current sessions of the user. No server may accept them afterwards."
    hints:
      - zh: 从存储中删除会话。`context.store().keys(prefix)` 可以列出所有会话。
        en: Remove the session from the store. `context.store().keys(prefix)` lists all sessions.
    solution: Stage2
    families:
      - { id: session-sign-out, visible: 2, hidden: 13, points: 10 }
      - { id: session-sign-out-everywhere, visible: 2, hidden: 28, points: 10 }
  - title: { zh: 会话超时, en: Expire sessions }
    task:
      zh: |
        会话现在会过期。两台服务器的时钟都是准确的。距离时限 2 秒以内的请求，接受或拒绝都可以。
      en: |
        Sessions now expire. Both servers have exact clocks. Within 2 s of a limit, you may accept or refuse a request.
    rules:
      - property: session-timeout
        zh: 会话在连续 900 秒没有请求后结束，最迟在登录 3600 秒后结束。
        en: End a session after 900 s without a request, and at the latest 3,600 s after its login.
    hints:
      - zh: 保存两个时间：登录时间和最近一次请求的时间。只更新后者。
        en: Store the time of the login and the time of the last request. Update only the second.
    solution: Stage3
    families:
      - { id: session-idle, visible: 2, hidden: 28, points: 10 }
      - { id: session-long, visible: 2, hidden: 28, points: 10 }
  - title: { zh: 防御借助浏览器的攻击, en: Defend the browser }
    task:
      zh: |
        Mallory 控制着 `evil.example`、`blog.shop.example` 及其子域名，能读取 `http` 流量，还能向商店的页面注入脚本。浏览器发送的每个 POST 都带有 `Origin`。网络可能丢失、重复或延迟消息。
      en: |
        Mallory controls `evil.example`, `blog.shop.example` and their subdomains. She can read `http` traffic, and inject a script into the shop's pages. Browsers send `Origin` with every POST. The network can lose, duplicate or delay messages.
    rules:
      - property: session-cookie
        zh: 选择 Cookie 的名字和属性，使脚本、子域名和 `http` 请求都得不到它，子域名也不能写入它。
        en: Choose the cookie's name and attributes so that scripts, subdomains and `http` requests do not get it, and a subdomain cannot set it.
      - property: session-csrf
        zh: POST 的 `Origin` 不是 `https://shop.example` 时，`currentUser` 返回空。
        en: Return empty from `currentUser` for a POST whose `Origin` is not `https://shop.example`.
    hints:
      - zh: 参看课文中的 Cookie 属性表。`SameSite` 挡不住子域名，所以要比较完整的 `Origin`。
        en: See the lesson's table of cookie attributes. `SameSite` does not stop a subdomain, so compare the whole `Origin`.
    solution: Reference
    families:
      - { id: session-cookie-attacks, visible: 1, hidden: 4, points: 15 }
      - { id: session-forged-form, visible: 1, hidden: 4, points: 10 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  CookieExpiresEarly:
    breaks: session-identity
    stage: 3
    edit: |
      - return COOKIE + "=" + id + ATTRIBUTES;
      + return COOKIE + "=" + id + "; Max-Age=900" + ATTRIBUTES;
  LogsOutEveryUser:
    breaks: session-identity
    stage: 2
    edit: |
      - if (session.user().equals(user)) {
      + if (session != null) {
  KeepsTheOldId:
    breaks: session-fresh-id
    stage: 1
    edit: |
      - String id = context.crypto().randomToken();
      + String id = request.cookie(COOKIE).orElse(context.crypto().randomToken());
  SequentialIds:
    breaks: session-fresh-id
    stage: 1
    edit: |
      - String id = context.crypto().randomToken();
      + String id = "" + (1000 + context.store().keys(PREFIX).size());
  OnlyDeletesTheCookie:
    breaks: session-logout
    stage: 2
    edit: |
      - context.store().remove(key(request));
  CachesSessions:
    breaks: session-logout
    stage: 2
    edit: |
      private static final long ABSOLUTE_SECONDS = 3_600;
      + private final java.util.Map<String, Session> cache = new java.util.TreeMap<>();

      - Session session = (Session) context.store().get(key).orElse(null);
      + Session session = (Session) context.store().get(key).orElse(cache.get(key));
      + cache.put(key, session);
  RestartsAbsoluteTimeout:
    breaks: session-timeout
    stage: 3
    edit: |
      - context.store().put(key, new Session(session.user(), session.createdAt(), now));
      + context.store().put(key, new Session(session.user(), now, now));
  NoIdleTimeout:
    breaks: session-timeout
    stage: 3
    edit: |
      - private static final long IDLE_SECONDS = 900;
      + private static final long IDLE_SECONDS = 3_600;
  NoHostPrefix:
    breaks: session-cookie
    stage: 4
    edit: |
      - private static final String COOKIE = "__Host-sid";
      + private static final String COOKIE = "sid";
  TrustsSubdomains:
    breaks: session-csrf
    stage: 4
    edit: |
      - if (!request.method().equals("GET") && !origin.equals(ORIGIN)) {
      + if (!request.method().equals("GET") && !origin.endsWith("shop.example")) {
  OriginPrefix:
    breaks: session-csrf
    stage: 4
    edit: |
      - if (!request.method().equals("GET") && !origin.equals(ORIGIN)) {
      + if (!request.method().equals("GET") && !origin.startsWith(ORIGIN)) {
  LogsOutSimilarNames:
    breaks: session-identity
    stage: 2
    edit: |
      - if (session.user().equals(user)) {
      + if (session.user().startsWith(user)) {
  TrustsNullOrigin:
    breaks: session-csrf
    stage: 4
    edit: |
      - if (!request.method().equals("GET") && !origin.equals(ORIGIN)) {
      + if (!request.method().equals("GET") && !origin.equals(ORIGIN) && !origin.equals("null")) {
right: [HashedIdsAndGenerations]
