engine: web
role: jwt-verifier
class: MyJwtVerifier
difficulty: medium
title:
  zh: JWT 校验器
  en: The JWT verifier
task:
  zh: |
    实现商店的 **JWT 校验器**：`MyJwtVerifier implements JwtVerifier`。商店解析令牌之后调用 `verify`，返回 200 表示接受，返回 401 表示拒绝。解析和签名算法已经提供，由你决定检查什么。

    服务端不会崩溃，状态可以保存在字段里。
  en: |
    Implement the shop's **JWT verifier**: `MyJwtVerifier implements JwtVerifier`. The shop parses each token and calls `verify`. Return 200 to accept the token, or 401 to reject it. Parsing and the signature algorithms are provided; you decide what to check.

    The server never crashes, so you can keep state in fields.
steps: 4000000
reveal: trace
stages:
  - title: { zh: 校验签名, en: Verify the signature }
    task:
      zh: |
        `keySource.fetch(KEYS_URL)` 返回签发方的公钥。令牌头的 `kid` 指明用的是哪一个。
      en: |
        `keySource.fetch(KEYS_URL)` returns the issuer's public keys. The header parameter `kid` names the key that signed the token.
    rules:
      - property: jwt-accepted
        zh: 签名正确、声明有效的令牌返回 200。本关的声明都是有效的。
        en: Return 200 for a token with a correct signature and valid claims. In this stage, all claims are valid.
      - property: jwt-authentic
        zh: 不是用签发方已发布的密钥签名的令牌，返回 401。
        en: Return 401 for a token that is not signed with one of the issuer's published keys.
    hints:
      - zh: 找到 `id()` 等于 `token.header("kid")` 的密钥，再调用 `token.hasValidSignature`。
        en: Find the key whose `id()` equals `token.header("kid")`, and call `token.hasValidSignature`.
    solution: Stage1
    families:
      - { id: jwt-tampering, visible: 3, hidden: 12, points: 20 }
  - title: { zh: 不要相信令牌头, en: Distrust the header }
    task:
      zh: |
        Mallory 现在会自己编写令牌头，`alg` 和 `jku` 可以是任意值，`kid` 可能未知或缺失。她也知道签发方的公钥。
      en: |
        Mallory now writes her own headers, with any `alg` and `jku`. Her `kid` can be unknown or missing. She also knows the issuer's public keys.
    rules:
      - property: jwt-authentic
        zh: 只使用来自 `KEYS_URL` 的密钥，每个密钥只配合它自己的算法使用。没有密钥能验证签名时，返回 401。
        en: Use only keys from `KEYS_URL`, each with its own algorithm. Return 401 if none of them verifies the token.
    hints:
      - zh: 传给 `hasValidSignature` 的算法是谁决定的？看看 `key.algorithm()`。
        en: Who chose the algorithm that you pass to `hasValidSignature`? Look at `key.algorithm()`.
    solution: Stage2
    families:
      - { id: jwt-header, visible: 8, hidden: 32, points: 20 }
  - title: { zh: 检查声明, en: Check the claims }
    task:
      zh: |
        签名正确的令牌现在也可能无效。有效期从 `nbf` 开始（如果有），到 `exp` 之前结束，单位都是秒。两端各可以留出最多 60 秒的容差。
      en: |
        A correctly signed token can now be invalid. Its validity period starts at `nbf`, if present, and ends just before `exp`. Both are in seconds. You may allow up to 60 s of leeway at each end.
    rules:
      - property: jwt-intended
        zh: 除非 `iss` 等于 `ISSUER` 且 `aud` 包含 `AUDIENCE`，否则返回 401。
        en: Return 401 unless `iss` equals `ISSUER` and `aud` includes `AUDIENCE`.
      - property: jwt-unexpired
        zh: 令牌没有 `exp`，或不在有效期内时，返回 401。
        en: Return 401 if the token has no `exp`, or is outside its validity period.
    hints:
      - zh: 把 `token.time("exp")` 与 `context.nowSeconds()` 比较。对每个声明都想一想：它缺失时会怎样？
        en: Compare `token.time("exp")` with `context.nowSeconds()`. For each claim, consider what happens if it is missing.
    solution: Stage3
    families:
      - { id: jwt-claims, visible: 5, hidden: 25, points: 15 }
      - { id: jwt-lifetime, visible: 2, hidden: 13, points: 15 }
  - title: { zh: 缓存与轮换密钥, en: Cache and rotate keys }
    task:
      zh: |
        签发方现在会新增和撤下密钥。变更之后的 60 秒内，你可以继续使用旧的密钥集。Mallory 还会发送大量带有虚构 `kid` 的令牌。
      en: |
        The issuer now adds and removes keys. You may use the old key set for 60 s after a change. Mallory also sends many tokens with an invented `kid`.
    rules:
      - property: jwt-authentic
        zh: 变更 60 秒之后，必须接受新密钥，并拒绝已撤下的密钥。
        en: From 60 s after a change, accept the new key and reject the removed one.
      - property: jwt-downloads
        zh: 任意 60 秒内最多调用 `fetch` 10 次。
        en: Call `fetch` at most 10 times in any 60 s.
    hints:
      - zh: 保存密钥列表和下载时间。列表过旧时整个替换。
        en: Store the list of keys and when you fetched it. Replace the whole list when it is too old.
    solution: Reference
    families:
      - { id: jwt-rotation, visible: 3, hidden: 17, points: 10 }
      - { id: jwt-flood, visible: 2, hidden: 8, points: 10 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  RefusesEverything:
    breaks: jwt-accepted
    stage: 1
    edit: |
      - return HttpResponse.of(200).because("valid");
      + return reject("signature");
  AlsoAllowsHmac:
    breaks: jwt-authentic
    stage: 2
    edit: |
      - if (!algorithm.equals(key.algorithm())) {
      + if (!List.of("RS256", "HS256").contains(algorithm)) {
  FollowsJku:
    breaks: jwt-authentic
    stage: 2
    edit: |
      String keyId = token.header("kid");
      + List<JwtKey> keys = token.header("jku").isEmpty() ? this.keys : keySource.fetch(token.header("jku"));
  FollowsJkuThatStartsLikeTheIssuer:
    breaks: jwt-authentic
    stage: 2
    edit: |
      - if (key == null) {
      + if (key == null && token.header("jku").startsWith(ISSUER)) {
      +   key = keySource.fetch(token.header("jku")).getLast();
      + }
      + if (key == null) {
  MatchesAudienceSubstring:
    breaks: jwt-intended
    stage: 3
    edit: |
      - if (!token.audience().contains(AUDIENCE)) {
      + if (!token.audience().toString().contains(AUDIENCE)) {
  ExpiryIsOptional:
    breaks: jwt-unexpired
    stage: 3
    edit: |
      - if (now >= token.time("exp").orElse(0L) + LEEWAY_SECONDS) {
      + if (now >= token.time("exp").orElse(now) + LEEWAY_SECONDS) {
  KeepsRemovedKeys:
    breaks: jwt-authentic
    stage: 4
    edit: |
      - keys = keySource.fetch(KEYS_URL);
      + keys = java.util.stream.Stream.concat(keys.stream(), keySource.fetch(KEYS_URL).stream()).distinct().toList();
  FetchesForEveryUnknownKey:
    breaks: jwt-downloads
    stage: 4
    edit: |
      - if (now - fetchedAt >= KEYS_TTL_SECONDS) {
      + if (now - fetchedAt >= KEYS_TTL_SECONDS || keys.stream().noneMatch(it -> it.id().equals(token.header("kid")))) {
  AcceptsPartOfTheIssuer:
    breaks: jwt-intended
    stage: 3
    edit: |
      - if (!token.claim("iss").equals(ISSUER)) {
      + if (token.claim("iss").isEmpty() || !ISSUER.contains(token.claim("iss"))) {
  ExpiryAsInt:
    breaks: jwt-accepted
    stage: 3
    edit: |
      - if (now >= token.time("exp").orElse(0L) + LEEWAY_SECONDS) {
      + if (now >= token.time("exp").orElse(0L).intValue() + LEEWAY_SECONDS) {
right: [RefreshesOnUnknownKey]
