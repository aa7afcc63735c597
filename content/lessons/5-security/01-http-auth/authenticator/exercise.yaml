engine: web
role: authenticator
class: MyAuthenticator
difficulty: easy
title:
  zh: 认证器
  en: The authenticator
task:
  zh: |
    实现商店的**认证器**：`MyAuthenticator implements Authenticator`。每个请求都会调用一次 `authenticate`，由它返回状态码。`users` 提供密码和权限，`context` 提供时钟和密码学函数。

    服务端不会崩溃，状态可以保存在字段里。
  en: |
    Implement the shop's **authenticator**: `MyAuthenticator implements Authenticator`. Its method `authenticate` is called for each request, and returns the status. `users` provides passwords and permissions, and `context` provides the clock and cryptography.

    The server never crashes, so you can keep state in fields.
steps: 4000000
reveal: trace
stages:
  - title: { zh: Basic 认证, en: Basic authentication }
    task:
      zh: |
        请求通过 `https` 到达。有效凭证是 `Authorization: Basic` 加上 `用户名:密码` 的 Base64，且用户存在、密码正确。
      en: |
        Requests arrive over `https`. Valid credentials are `Authorization: Basic` followed by the Base64 of `user:password`, for an existing user and the correct password.
    rules:
      - property: auth-status
        zh: 凭证有效时，`users.mayAccess(user, path)` 为真就返回 200，否则返回 403。
        en: For valid credentials, return 200 if `users.mayAccess(user, path)`, and 403 otherwise.
      - property: auth-credentials
        zh: '请求没有有效凭证时返回 401，并带上 `WWW-Authenticate: Basic realm="shop"`。'
        en: 'For a request without valid credentials, return 401 with `WWW-Authenticate: Basic realm="shop"`.'
    hints:
      - zh: 去掉开头的 `Basic` 和空格，解码，再按冒号拆开。路径是 `request.url().path()`。
        en: Remove `Basic` and the space, decode the rest, and split it at the colon. The path is `request.url().path()`.
    solution: Stage1
    families:
      - { id: auth-basic, visible: 3, hidden: 27, points: 20 }
  - title: { zh: 解析请求头, en: Parse the header }
    task:
      zh: |
        请求头现在可能是任意文本。方案名不区分大小写，后面跟一个或多个空格。凭证使用 UTF-8 编码，密码可以含有冒号，首尾也可以是空格。
      en: |
        The header can now contain any text. The scheme is case-insensitive, and is followed by one or more spaces. Credentials are UTF-8. A password may contain colons, and may start or end with a space.
    rules:
      - property: auth-credentials
        zh: 遇到其他方案、无效的 Base64 或缺少冒号时，返回 401 和质询，不能抛出异常。
        en: For another scheme, invalid Base64 or a missing colon, return 401 with the challenge. Do not throw.
    hints:
      - zh: '`split(":", 2)` 只在第一个冒号处拆分。Base64 无效时，`decode` 抛出 `IllegalArgumentException`。'
        en: '`split(":", 2)` splits only at the first colon. `decode` throws `IllegalArgumentException` for invalid Base64.'
    solution: Stage2
    families:
      - { id: auth-basic-syntax, visible: 4, hidden: 76, points: 20 }
  - title: { zh: Digest 认证, en: Digest authentication }
    task:
      zh: |
        请求也会通过 `http` 到达（`!request.url().isSecure()`），这时只有 Digest 凭证有效。用 `DigestCredentials.parse` 解析，再把 `response` 与下式比较。H 是 `sha256Hex`，方法和目标取自请求本身，而不是请求头里的参数：

        ```text
        H(H(user:shop:password):nonce:nc:cnonce:auth:H(method:target))
        ```

        如果 nonce 还没有被任何请求用过，且签发不超过 60 秒，就必须接受计数为 1 的正确哈希值。其他情况下可以重新质询。
      en: |
        Requests also arrive over `http` (`!request.url().isSecure()`). There, only Digest credentials are valid. Read them with `DigestCredentials.parse`, and compare `response` with this hash. H is `sha256Hex`. Take the method and target from the request, not from the header.

        ```text
        H(H(user:shop:password):nonce:nc:cnonce:auth:H(method:target))
        ```

        You must accept a correct hash with count 1 if its nonce is unused and at most 60 s old. Otherwise you may challenge again.
    rules:
      - property: auth-challenge
        zh: '`http` 上的 401 只带质询 `Digest realm="shop", qop="auth", algorithm=SHA-256, nonce="…"`，每次使用新的 nonce。'
        en: 'Over `http`, a 401 has only the challenge `Digest realm="shop", qop="auth", algorithm=SHA-256, nonce="…"`, with a new nonce each time.'
    hints:
      - zh: 用 `context.crypto().randomToken()` 生成 nonce。请求目标是 `request.url().target()`，包含查询串。
        en: Get a nonce from `context.crypto().randomToken()`. The target is `request.url().target()`, which includes the query.
    solution: Stage3
    families:
      - { id: auth-digest, visible: 3, hidden: 47, points: 15 }
      - { id: auth-tampering, visible: 2, hidden: 18, points: 10 }
  - title: { zh: 防止重放, en: Prevent replays }
    task:
      zh: |
        Mallory 会重发她读到的请求，网络也可能丢失、重复或延迟请求。多个用户的 nonce 可能同时有效。
      en: |
        Mallory resends the requests that she reads, and the network can lose, duplicate or delay requests. Several users may have valid nonces at the same time.
    rules:
      - property: auth-no-replay
        zh: 同一对 nonce 和计数最多接受一次。返回 403 也算接受了凭证。
        en: Accept each pair of nonce and count at most once. Status 403 also counts as accepting the credentials.
      - property: auth-fresh-nonce
        zh: 只接受你在最近 300 秒内签发的 nonce。
        en: Accept only a nonce that you issued in the last 300 s.
    hints:
      - zh: 为每个 nonce 记录签发时间和已接受的最大计数。哈希值校验通过之后再更新计数。
        en: For each nonce, store when you issued it and the highest count that you accepted. Update the count only after the hash has matched.
    solution: Reference
    families:
      - { id: auth-replay, visible: 3, hidden: 57, points: 15 }
      - { id: auth-old-nonce, visible: 2, hidden: 18, points: 10 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  ForbidsWrongPassword:
    breaks: auth-status
    stage: 1
    edit: |
      - return challenge.because("wrong-password");
      + return HttpResponse.of(403);
  SplitsAtEveryColon:
    breaks: auth-status
    stage: 2
    edit: |
      - String[] pair = decoded.split(":", 2);
      + String[] pair = decoded.split(":");
  CaseSensitiveScheme:
    breaks: auth-status
    stage: 2
    edit: |
      - if (header.length < 2 || !header[0].equalsIgnoreCase("Basic")) {
      + if (header.length < 2 || !header[0].equals("Basic")) {
  EmptyPasswordForUnknownUser:
    breaks: auth-status
    stage: 2
    edit: |
      - String password = users.password(pair[0]).orElse(null);
      + String password = users.password(pair[0]).orElse("");
  TrustsUriParameter:
    breaks: auth-credentials
    stage: 3
    edit: |
      - String ha2 = crypto.sha256Hex(request.method() + ":" + request.url().target());
      + String ha2 = crypto.sha256Hex(request.method() + ":" + sent.uri());
  ConstantNonce:
    breaks: auth-challenge
    stage: 3
    edit: |
      - String nonce = context.crypto().randomToken();
      + String nonce = "dcd98b7102dd";
  ForgetsTheCount:
    breaks: auth-no-replay
    stage: 4
    edit: |
      - nonces.put(sent.nonce(), new Nonce(nonce.issuedAt(), sent.count()));
  RenewsNonceOnUse:
    breaks: auth-fresh-nonce
    stage: 4
    edit: |
      - nonces.put(sent.nonce(), new Nonce(nonce.issuedAt(), sent.count()));
      + nonces.put(sent.nonce(), new Nonce(now, sent.count()));
  KeepsOnlyLatestNonce:
    breaks: auth-status
    stage: 3
    edit: |
      String nonce = context.crypto().randomToken();
      + nonces.clear();
  NonceExpiresEarly:
    breaks: auth-status
    stage: 3
    edit: |
      - private static final long NONCE_TTL_SECONDS = 120;
      + private static final long NONCE_TTL_SECONDS = 30;
  KeepsNoncesTooLong:
    breaks: auth-fresh-nonce
    stage: 4
    edit: |
      - private static final long NONCE_TTL_SECONDS = 120;
      + private static final long NONCE_TTL_SECONDS = 330;
right: [SignedOneTimeNonces]
