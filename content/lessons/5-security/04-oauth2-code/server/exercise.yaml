# yaml-language-server: $schema=../../../../../docs/exercise.schema.json
engine: security
role: server
class: MyServer
difficulty: hard
title:
  zh: 授权服务器
  en: The authorization server
task:
  zh: |
    实现授权服务器的策略：`MyServer implements AuthorizationServer`。每个方法处理一种 HTTP 请求。

    所有客户端都是公开客户端，`clientId` 不能证明身份，请求的任何字段都可能由攻击者控制。所有状态都放进 `context.store()`，这个数据库不会崩溃。一个授权码和由它得到的全部令牌，合称一次*授权*。
  en: |
    Implement the policy of an authorization server: `MyServer implements AuthorizationServer`. Each method handles one kind of HTTP request.

    All clients are public, so `clientId` proves nothing, and an attacker can control any field of a request. Keep all state in `context.store()`, a database that never crashes. A *grant* is one authorization code together with all tokens that derive from it.
steps: 20000000
reveal: trace
stages:
  - title: { zh: 校验重定向地址, en: Validate the redirect URI }
    task:
      zh: |
        实现 `authorize`。安已经登录并同意。返回 `Redirect` 把浏览器送回客户端，或者返回 `Refusal` 显示错误页。
      en: |
        Implement `authorize`. Ann has signed in and consented. Return a `Redirect` to send her browser to the client, or a `Refusal` to show an error page.
    rules:
      - property: exact-redirect
        zh: 只能重定向到请求中的地址，而且它必须与客户端登记的地址完全一致，报错时也一样。
        en: Redirect only to the requested URI, and only if it exactly matches one that the client registered. This also applies to errors.
      - property: honest-served
        zh: 地址已登记且带有 S256 challenge 的请求必须得到授权码，并原样带回 `state`。
        en: Issue a code for every request with a registered URI and an S256 challenge, and return its `state` unchanged.
      - property: clean-address
        zh: 重定向只能带 `code`、`state` 和 `iss`，或者错误信息。
        en: A redirect may contain only `code`, `state` and `iss`, or an error.
      - property: fresh-secrets
        zh: 每个授权码和令牌都必须包含各自的 `context.newSecret()`。
        en: Call `context.newSecret()` for each code and each token, and include the result in it.
    hints:
      - zh: |
          `context.client(request.clientId())` 返回客户端及其登记的地址（如果存在）。地址与其中任何一个都不完全一致，就返回 `Refusal`。
        en: |
          `context.client(request.clientId())` returns the client and its registered URIs, if it exists. If the URI is not exactly one of them, return a `Refusal`.
    families:
      - { id: links, visible: 3, hidden: 47, points: 10 }
  - title: { zh: 兑换授权码, en: Redeem a code }
    task:
      zh: |
        实现 `redeem` 和 `introspect`：前者用授权码换取 `Tokens`，后者告诉资源服务器访问令牌有哪些权限。服务器可能在两次请求之间崩溃，字段会丢失。
      en: |
        Implement `redeem`, which exchanges a code for `Tokens`, and `introspect`, which tells the resource server what an access token allows. Your server can crash between requests, and loses its fields.
    rules:
      - property: honest-served
        zh: 授权码必须至少在 30 秒内可以兑换。
        en: A code must be redeemable for at least 30 s.
      - property: honest-served
        zh: 一次授权最新的访问令牌必须至少在 30 秒内有效。
        en: The newest access token of a grant must be valid for at least 30 s.
      - property: validity
        zh: 只接受你自己发放的授权码和令牌，而且不能混用。
        en: Accept only codes and tokens that you issued, each only for its own purpose.
      - property: validity
        zh: "`introspect` 必须报告令牌实际所属的客户端。"
        en: "`introspect` must report the client to which the token was issued."
      - property: scope
        zh: 令牌的权限范围不能超过安同意的范围。
        en: A token must not have more scopes than Ann granted.
    hints:
      - zh: |
          发放授权码时，以它为键保存请求：

          ```java
          record Grant(AuthorizeRequest asked, long endsSeconds) implements Payload {}
          context.store().put(code, new Grant(request, …));
          ```

          用 `context.store().get(request.code()).orElse(null) instanceof Grant grant` 读取。访问令牌也要保存，供 `introspect` 查询。
        en: |
          When you issue a code, store the request under it:

          ```java
          record Grant(AuthorizeRequest asked, long endsSeconds) implements Payload {}
          context.store().put(code, new Grant(request, …));
          ```

          Read it with `context.store().get(request.code()).orElse(null) instanceof Grant grant`. Store the access token too, for `introspect`.
    families:
      - { id: calm, visible: 3, hidden: 17, points: 10 }
      - { id: restart, visible: 2, hidden: 18, points: 5 }
  - title: { zh: 被盗的授权码与 PKCE, en: Stolen codes and PKCE }
    task:
      zh: |
        攻击者会窃取授权码并构造请求。某次授权出现可疑请求（例如 verifier 错误）之后，可以提前撤销它。
      en: |
        An attacker now steals codes and crafts requests. After a suspicious request for a grant, such as one with a wrong verifier, you may revoke that grant early.
    rules:
      - property: bound-code
        zh: 客户端 ID 和重定向地址都与授权请求一致，才能兑换授权码。
        en: Redeem a code only with the client id and the redirect URI of its authorization request.
      - property: proof
        zh: verifier 与 S256 challenge 相符，才能兑换授权码。没有这种 challenge 的授权码不能换到令牌。
        en: Redeem a code only with the verifier of its S256 challenge. A code without such a challenge must never yield tokens.
      - property: short-lived
        zh: 授权码超过 600 秒就必须拒绝，以兑换它的服务器的时钟为准。
        en: Reject a code that is more than 600 s old, by the clock of the server that redeems it.
      - property: issuer-named
        zh: 带授权码的重定向必须包含 `iss`，值为 `context.issuer()`。
        en: A redirect with a code must contain `iss`, with the value `context.issuer()`.
    hints:
      - zh: |
          在 `redeem` 里检查客户端、地址、有效期，以及 `context.s256(request.verifier())` 是否等于 challenge。在 `authorize` 里，challenge 的方法不是 `S256` 就不发授权码。
        en: |
          In `redeem`, check the client, the URI, the age, and that `context.s256(request.verifier())` equals the challenge. In `authorize`, issue no code unless the challenge method is `S256`.
    families:
      - { id: injected, visible: 3, hidden: 27, points: 10 }
      - { id: downgrade, visible: 3, hidden: 47, points: 10 }
      - { id: late, visible: 2, hidden: 18, points: 5 }
      - { id: mix-up, visible: 1, hidden: 9, points: 5 }
  - title: { zh: 一次性的授权码, en: Single-use codes }
    task:
      zh: |
        授权码兑换之后可能再次出现。如果一个请求在授权码签发后 30 秒内到达，除了授权码已经用过之外都正确，就叫作*重放*。其他带着已用授权码的请求，拒绝即可。
      en: |
        A code can arrive again after it has been redeemed. A *replay* is a request that is valid except that its code was already used, and that arrives within 30 s after the code was issued. It is enough to reject any other request with a used code.
    rules:
      - property: code-once
        zh: 每个授权码最多兑换一次。
        en: Redeem each code at most once.
      - property: reuse-revokes
        zh: 发生重放后，必须撤销这次授权的所有令牌。
        en: After a replay, revoke all tokens of that grant.
    hints:
      - zh: |
          让每个令牌的记录指向授权码的记录。发生重放时在后者上标记“已撤销”，并在 `introspect` 里检查这个标记。
        en: |
          Let each token's record refer to the record of its code. Mark that record as revoked after a replay, and check the mark in `introspect`.
    families:
      - { id: replay, visible: 3, hidden: 37, points: 10 }
  - title: { zh: 刷新令牌, en: Refresh tokens }
    task:
      zh: |
        实现 `refresh`。攻击者可能窃取刷新令牌。要么轮换它们，要么把它们与 `context.senderKey()`（给请求签名的密钥）绑定。
      en: |
        Implement `refresh`. An attacker can steal refresh tokens. Either rotate them, or bind them to `context.senderKey()`, the key that signed the request.
    rules:
      - property: honest-served
        zh: 发放访问令牌时必须同时发放刷新令牌；`context.senderKey()` 为空时可以不发。
        en: Issue a refresh token with each access token. You may omit it if `context.senderKey()` is empty.
      - property: honest-served
        zh: 一次授权最新的刷新令牌必须至少在 30 秒内有效。
        en: The newest refresh token of a grant must be valid for at least 30 s.
      - property: refresh-once
        zh: 刷新令牌只能使用一次，除非它绑定了密钥，而且请求带有这把密钥。
        en: Accept a refresh token only once, unless it is bound to a key and the request has that key.
      - property: reuse-revokes
        zh: 用过的刷新令牌被重放后，必须像授权码一样撤销这次授权的所有令牌。
        en: After a replay of a used refresh token, revoke all tokens of that grant, as for a code.
      - property: scope
        zh: 刷新请求指定了权限范围时，必须恰好发放这些范围；安没有同意过的就拒绝。
        en: If a refresh requests scopes, issue exactly those scopes. Reject it if Ann did not grant them.
    hints:
      - zh: |
          在授权的记录里保存当前的刷新令牌。来的是更早的令牌，就撤销这次授权。
        en: |
          Store the current refresh token in the grant's record. If an older one arrives, revoke the grant.
    families:
      - { id: renew, visible: 3, hidden: 37, points: 10 }
      - { id: stolen-refresh, visible: 3, hidden: 27, points: 10 }
  - title: { zh: 两台服务器, en: Two servers }
    task:
      zh: |
        两台服务器共用数据库，时钟最多相差 20 秒。同一个授权码或刷新令牌可能同时到达两台。只能有一个请求成功，另一个拒绝即可。
      en: |
        Two servers share the database, and their clocks differ by up to 20 s. The same code or refresh token can reach both concurrently. Only one request may succeed, and it is enough to reject the other.
    rules:
      - property: one-transaction
        zh: 发放令牌的请求必须恰好用一个事务写入数据库。
        en: A request that issues tokens must write to the store in exactly one transaction.
    hints:
      - zh: |
          用一次 `store.putIfUnchanged(code, Map.of(…))` 写入全部内容。如果你读取之后另一台服务器写过 `code`，它什么也不写并返回 `false`，这时返回 `Refusal`。
        en: |
          Write everything with one `store.putIfUnchanged(code, Map.of(…))`. If the other server has written `code` since you read it, this writes nothing and returns `false`. Return a `Refusal` in that case.
    families:
      - { id: skew, visible: 2, hidden: 28, points: 5 }
      - { id: race, visible: 2, hidden: 18, points: 5 }
      - { id: refresh-race, visible: 2, hidden: 18, points: 5 }
  - title: { zh: 模糊测试, en: Fuzzing }
    task:
      zh: |
        模糊测试会组合前面各关的所有故障，没有新的规则。
      en: |
        A fuzzer combines all the faults of the earlier stages. There are no new rules.
    families:
      - { id: storm, adversary: 150000, points: 25 }
wrong:
  DoesNothing: { breaks: honest-served, stage: 1 }
  # Lets clients put something behind their address.
  MatchesThePrefix:
    breaks: exact-redirect
    stage: 1
    edit: |
      - if (client.isEmpty() || !client.get().redirectUris().contains(request.redirectUri())) {
      + if (client.isEmpty()
      +     || client.get().redirectUris().stream().noneMatch(request.redirectUri()::startsWith)) {
  # Takes addresses for names of hosts, where capitals do not matter.
  IgnoresTheCase:
    breaks: exact-redirect
    stage: 1
    edit: |
      - if (client.isEmpty() || !client.get().redirectUris().contains(request.redirectUri())) {
      + if (client.isEmpty()
      +     || client.get().redirectUris().stream()
      +         .noneMatch(request.redirectUri()::equalsIgnoreCase)) {
  # Looks at the address last, and has answered some requests by then.
  RedirectsItsErrors:
    breaks: exact-redirect
    stage: 1
    edit: |
      Optional<Client> client = context.client(request.clientId());
      + if (!request.challengeMethod().equals("S256")) {
      +   return answer(request, "error", "invalid_request", context);
      + }

      - }
      - if (!request.challengeMethod().equals("S256")) {
      -   return answer(request, "error", "invalid_request", context);
  # Saves the client a request, as the implicit grant did.
  PutsATokenIntoTheAddress:
    breaks: clean-address
    stage: 1
    edit: |
      - Map.of(name, value, "state", request.state(), "iss", context.issuer()));
      + Map.of(
      +     name,
      +     value,
      +     "state",
      +     request.state(),
      +     "iss",
      +     context.issuer(),
      +     "access_token",
      +     context.newSecret()));
  # Numbers its codes.
  CountsItsCodes:
    breaks: fresh-secrets
    stage: 1
    edit: |
      - String code = context.newSecret();
      + String code = "code-" + context.nowSeconds();
  # Leaves out state.
  LosesTheState:
    breaks: honest-served
    stage: 1
    edit: |
      - return new Redirect(
      -     request.redirectUri(),
      -     Map.of(name, value, "state", request.state(), "iss", context.issuer()));
      + return new Redirect(request.redirectUri(), Map.of(name, value, "iss", context.issuer()));
  # Keeps codes where they are quickest to find.
  KeepsCodesInAField:
    breaks: honest-served
    stage: 2
    edit: |
      import dev.faultline.api.Payload;
      + import java.util.HashMap;

      record Renews(String code) implements Payload {}
      + private final Map<String, Grant> codes = new HashMap<>();

      - context.store().put(code, new Grant(request, context.nowSeconds() + 60, "", false));
      + codes.put(code, new Grant(request, context.nowSeconds() + 60, "", false));

      - if (!(context.store().get(request.code()).orElse(null) instanceof Grant grant)
      + Optional<Payload> known = context.store().get(request.code());
      + if (!(known.orElse(codes.get(request.code())) instanceof Grant grant)
  # Takes a code from whichever client has it.
  ForgetsTheClient:
    breaks: bound-code
    stage: 3
    edit: |
      if (!(context.store().get(request.code()).orElse(null) instanceof Grant grant)
      -     || !grant.asked().clientId().equals(request.clientId())
  # Takes a code wherever the browser was sent with it.
  ForgetsTheAddress:
    breaks: bound-code
    stage: 3
    edit: |
      - || !grant.asked().redirectUri().equals(request.redirectUri())
  # Says that a code is good for what was agreed to.
  TakesACodeForAToken:
    breaks: validity
    stage: 3
    edit: |
      return Optional.of(new Access(grant.asked().clientId(), scopes));
      }
      + if (store.get(accessToken).orElse(null) instanceof Grant grant) {
      +   return Optional.of(new Access(grant.asked().clientId(), grant.asked().scopes()));
      + }
  # Looks at the verifier where there is one.
  SkipsAMissingVerifier:
    breaks: proof
    stage: 3
    edit: |
      - || !grant.asked().challenge().equals(context.s256(request.verifier()))
      + || (!request.verifier().isEmpty()
      +     && !grant.asked().challenge().equals(context.s256(request.verifier())))
  # Still takes the plain method, for old clients.
  TakesTheChallengeForAVerifier:
    breaks: proof
    stage: 3
    edit: |
      - || !grant.asked().challenge().equals(context.s256(request.verifier()))
      + || (!grant.asked().challenge().equals(request.verifier())
      +     && !grant.asked().challenge().equals(context.s256(request.verifier())))
  # Leaves it to the request whether there is to be a proof.
  AsksForNoChallenge:
    breaks: proof
    stage: 3
    edit: |
      - if (!request.challengeMethod().equals("S256")) {
      -   return answer(request, "error", "invalid_request", context);
      - }

      - || !grant.asked().challenge().equals(context.s256(request.verifier()))
      + || (!grant.asked().challenge().isEmpty()
      +     && !grant.asked().challenge().equals(context.s256(request.verifier())))
  # Gives slow people time.
  LivesForAnHour:
    breaks: short-lived
    stage: 3
    edit: |
      - context.store().put(code, new Grant(request, context.nowSeconds() + 60, "", false));
      + context.store().put(code, new Grant(request, context.nowSeconds() + 3_600, "", false));
  # Adds milliseconds to seconds.
  CountsInMillis:
    breaks: short-lived
    stage: 3
    edit: |
      - context.store().put(code, new Grant(request, context.nowSeconds() + 60, "", false));
      + context.store().put(code, new Grant(request, context.nowSeconds() + 60_000, "", false));
  # Leaves out iss.
  HidesItsName:
    breaks: issuer-named
    stage: 3
    edit: |
      - return new Redirect(
      -     request.redirectUri(),
      -     Map.of(name, value, "state", request.state(), "iss", context.issuer()));
      + return new Redirect(request.redirectUri(), Map.of(name, value, "state", request.state()));
  # Gives tokens for a code as long as it is young.
  TakesACodeAgain:
    breaks: code-once
    stage: 4
    edit: |
      - if (!grant.refresh().isEmpty()) {
      -   return revoke(request.code(), grant, context);
      - }
  # Refuses a code that comes again, and lets its tokens live.
  RefusesACodeAndNoMore:
    breaks: reuse-revokes
    stage: 4
    edit: |
      - return revoke(request.code(), grant, context);
      + return NO;
  # Ends what can be renewed, and not what was given.
  LetsAccessTokensLive:
    breaks: reuse-revokes
    stage: 4
    edit: |
      - && store.get(code).orElse(null) instanceof Grant grant
      - && !grant.isOver()) {
      + && store.get(code).orElse(null) instanceof Grant grant) {
  # Gives on refresh whatever is asked for.
  GrowsOnRefresh:
    breaks: scope
    stage: 5
    edit: |
      - || !grant.asked().clientId().equals(request.clientId())
      - || !grant.asked().scopes().containsAll(request.scopes())) {
      + || !grant.asked().clientId().equals(request.clientId())) {
  # Gives the same refresh token again and again.
  KeepsItsRefreshToken:
    breaks: refresh-once
    stage: 5
    edit: |
      - String refresh = context.newSecret();
      + String refresh = grant.refresh().isEmpty() ? context.newSecret() : grant.refresh();
  # Refuses a refresh token that comes again, and lets the others live.
  RefusesATokenAndNoMore:
    breaks: reuse-revokes
    stage: 5
    edit: |
      - return revoke(code, grant, context);
      + return NO;
  # Is in a hurry.
  LivesTenSeconds:
    breaks: honest-served
    stage: 6
    edit: |
      - context.store().put(code, new Grant(request, context.nowSeconds() + 60, "", false));
      + context.store().put(code, new Grant(request, context.nowSeconds() + 10, "", false));
  # Refuses what was made later than now.
  RefusesTheFuture:
    breaks: honest-served
    stage: 6
    edit: |
      - || context.nowSeconds() > grant.endsSeconds()) {
      + || context.nowSeconds() > grant.endsSeconds()
      + || context.nowSeconds() < grant.endsSeconds() - 60) {
  # Writes one thing after the other.
  WritesInThreeSteps:
    breaks: one-transaction
    stage: 6
    edit: |
      - boolean isWritten =
      -     context
      -         .store()
      -         .putIfUnchanged(
      -             code,
      -             Map.of(
      -                 code, new Grant(grant.asked(), grant.endsSeconds(), refresh, false),
      -                 access, new Opens(code, scopes),
      -                 refresh, new Renews(code)));
      - return isWritten ? new Tokens(access, refresh, scopes) : NO;
      + Store store = context.store();
      + store.put(access, new Opens(code, scopes));
      + store.put(refresh, new Renews(code));
      + store.put(code, new Grant(grant.asked(), grant.endsSeconds(), refresh, false));
      + return new Tokens(access, refresh, scopes);
  ChecksThenWrites: { breaks: code-once, stage: 6 }
  # Makes sure that nobody has written what it has just made up.
  WritesWithoutAGuard:
    breaks: code-once
    stage: 6
    edit: |
      String refresh = context.newSecret();
      + context.store().get(access);

      - code,
      + access,
right: [OnlyPages, BurnsTheCode, RevokesAfterARace, TokensNameTheirGrant, BindsToAKey]
same:
  "false → true": nobody asks whether a code that is new is over
  "context.nowSeconds() > grant.endsSeconds() → context.nowSeconds() >= grant.endsSeconds()": a code ends a second earlier
  "context.nowSeconds() - grant.madeSeconds() > 600 → context.nowSeconds() - grant.madeSeconds() >= 600": a code ends a second earlier
  "dot < 0 → dot <= 0": no name begins with a dot
