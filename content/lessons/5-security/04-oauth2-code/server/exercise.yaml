# yaml-language-server: $schema=../../../../../docs/exercise.schema.json
engine: security
role: server
class: MyServer
title:
  zh: 授权服务器
  en: The authorization server
task:
  zh: |
    写出授权服务器的**策略**：`MyServer implements AuthorizationServer`。每个方法回答一种 HTTP 请求。

    - `authorize`：安的浏览器带着某个客户端的请求来了。她已经登录，也同意了。回 `Redirect`，把浏览器连同授权码送回去；或者回 `Refusal`，那是你自己的一个页面。
    - `redeem`：有人拿授权码来换令牌。回 `Tokens` 或 `Refusal`。
    - `refresh`：有人拿刷新令牌来换新的令牌。
    - `introspect`：相册收到一个访问令牌，来问它能做什么。

    客户端装在人们的手机上，守不住秘密：`clientId` 只是自称。请求里的每个字，都可能是攻击者写的。

    要记住的事放进 `context.store()`。服务器会崩溃，也可能不止一台；数据库不会崩溃，大家共用。有两台的时候，发令牌的请求只能写一次。授权码至少 30 秒有效，最多 600 秒，上限按兑换它的那台服务器的时钟算；有人拿它配着错误的证明来过之后，可以提前作废。用过的授权码或刷新令牌在签发后 30 秒内再次出现，这次登录的所有令牌都要作废；来得更晚、请求里别处就有错，或者头一个请求还没答完，拒绝它即可。

    以下规则同样计分：

    - 只重定向到该客户端登记过的地址，且必须完全一致；报错时也一样。
    - 地址已登记、且带有 S256 challenge 的请求必须得到授权码。重定向带上 `code`、原样的 `state` 和 `iss`（或者一个错误），不带其他参数。
    - 每个授权码和令牌都包含各自的 `context.newSecret()`。
    - 授权码只能兑换一次，且客户端、重定向地址和 S256 verifier 都必须匹配。
    - 必须发放刷新令牌，`context.senderKey()` 为空时可以不发。刷新令牌只能使用一次，除非它绑定了该密钥。
    - 令牌的权限范围不超过用户同意的范围；刷新时请求了哪些范围，就给哪些范围。
    - 只承认你自己发放的令牌。除非这次登录出现过可疑请求，最新的访问令牌和刷新令牌至少 30 秒内有效。
  en: |
    Write the **policy** of an authorization server: `MyServer implements AuthorizationServer`. Each method answers one kind of HTTP request.

    - `authorize`: Ann's browser is here with the request of some client. She is signed in and agrees. Answer with a `Redirect`, which takes the browser back with a code, or with a `Refusal`, which is a page of your own.
    - `redeem`: somebody wants tokens for a code. Answer with `Tokens` or a `Refusal`.
    - `refresh`: somebody wants new tokens for a refresh token.
    - `introspect`: the photo service was shown an access token, and asks what it is good for.

    Clients run on people's phones and keep no secret, so `clientId` is what they say, and no proof. Every word of a request can be an attacker's.

    What has to be remembered goes into `context.store()`. Servers crash, and there may be two of them; they share the database, which does not crash. Where there are two, a request that gives tokens writes once. A code is good for 30 seconds at least, and for 600 at most by the clock of the server that redeems it. You may end it early once somebody has shown it with a wrong proof. A code or refresh token that is used up and comes again within 30 seconds of its making ends all tokens of that sign-in; later it is enough to refuse it, and so it is where something else is wrong with the request, or while the first one is still being answered.

    These rules are graded as well:

    - Redirect only to an address that the client registered, compared exactly. This also applies to errors.
    - A request with a registered address and an S256 challenge gets a code. The redirect carries `code`, the unchanged `state` and `iss`, or an error, and no other parameter.
    - Each code and each token contains its own `context.newSecret()`.
    - A code can be redeemed once, and only with the matching client, redirect address and S256 verifier.
    - Issue a refresh token, except that you may omit it where `context.senderKey()` is empty. It can be used once, unless it is bound to that key.
    - A token never has more scopes than the user granted. A refresh that requests scopes gets exactly those.
    - Accept only tokens that you issued. The newest access token and refresh token are valid for at least 30 seconds, unless their sign-in has seen a suspicious request.
steps: 20000000
reveal: trace
stages:
  - title: { zh: 送到哪里去, en: Where to }
    families:
      - { id: links, visible: 3, hidden: 47, points: 10 }
  - title: { zh: 用授权码换令牌, en: A code for a token }
    families:
      - { id: calm, visible: 3, hidden: 17, points: 10 }
      - { id: restart, visible: 2, hidden: 18, points: 5 }
  - title: { zh: 来的是谁, en: Who is asking }
    families:
      - { id: injected, visible: 3, hidden: 27, points: 10 }
      - { id: downgrade, visible: 3, hidden: 47, points: 10 }
      - { id: late, visible: 2, hidden: 18, points: 5 }
      - { id: mix-up, visible: 1, hidden: 9, points: 5 }
  - title: { zh: 只此一次, en: Once }
    families:
      - { id: replay, visible: 3, hidden: 37, points: 10 }
  - title: { zh: 换新令牌, en: New tokens }
    families:
      - { id: renew, visible: 3, hidden: 37, points: 10 }
      - { id: stolen-refresh, visible: 3, hidden: 27, points: 10 }
  - title: { zh: 两台服务器, en: Two servers }
    families:
      - { id: skew, visible: 2, hidden: 28, points: 5 }
      - { id: race, visible: 2, hidden: 18, points: 5 }
      - { id: refresh-race, visible: 2, hidden: 18, points: 5 }
  - title: { zh: 什么都可能发生, en: Anything goes }
    families:
      - { id: storm, adversary: 150000, points: 25 }
hints:
  - zh: |
      第一步只在 `authorize` 里：`context.client(request.clientId())` 告诉你有没有这个客户端，以及它登记了哪些地址。地址要么一字不差，要么不行；不行的时候也不能把浏览器送过去报错，要回 `Refusal`。
    en: |
      The first step is in `authorize` alone: `context.client(request.clientId())` tells you whether there is such a client, and which addresses it has registered. An address is one of these, character by character, or it is not. If not, do not send the browser there with an error either: return a `Refusal`.
  - zh: |
      授权码回来的时候，你要知道它是怎么来的。写一个 record，在发授权码时连同请求一起存下：

      ```java
      record Grant(AuthorizeRequest asked, long endsSeconds) implements Payload {}
      context.store().put(code, new Grant(request, …));
      ```

      取出来：`if (context.store().get(request.code()).orElse(null) instanceof Grant grant) …`。访问令牌也要存，`introspect` 才认得它。
    en: |
      When a code comes back, you want to know how it came about. Write a record, and store it with the request when you make the code:

      ```java
      record Grant(AuthorizeRequest asked, long endsSeconds) implements Payload {}
      context.store().put(code, new Grant(request, …));
      ```

      To get it back: `if (context.store().get(request.code()).orElse(null) instanceof Grant grant) …`. Store the access token too, or `introspect` will not know it.
  - zh: |
      `redeem` 里有四样东西要和当初的请求对上：客户端、地址、时间，还有 `context.s256(request.verifier())` 等于 `challenge`。没有 S256 challenge 的请求，一开始就不要给授权码。另外，重定向里写上 `"iss", context.issuer()`。
    en: |
      Four things in `redeem` have to match the request of that time: the client, the address, the time, and `context.s256(request.verifier())` with the `challenge`. A request without an S256 challenge should get no code in the first place. And put `"iss", context.issuer()` into the redirect.
  - zh: |
      同一个授权码来了两次，两次里有一次是贼，你分不清是哪一次。所以光拒绝不够，之前发的令牌也要作废。让访问令牌的记录指向授权码的记录，在后者上记一笔“结束了”，`introspect` 就看得见。刷新令牌也一样：记住现在有效的是哪一个，来的是旧的，就全部结束。
    en: |
      When the same code comes twice, one of the two is a thief, and you can not tell which. So refusing is not enough: the tokens that it gave have to end. Let the record of an access token name that of the code, and write there that it is over, where `introspect` sees it. The same goes for refresh tokens: remember which one is good now, and when an old one comes, end it all.
  - zh: |
      两台服务器可能同时读到“还没用过”，然后都去写。用 `store.putIfUnchanged(code, Map.of(…))`，把要写的一次写完：从你读过 `code` 之后，要是有人改了它，就什么也不写，并返回 `false`。那就回 `Refusal`。
    en: |
      Two servers can both read “not used yet” and then both write. Write everything at once with `store.putIfUnchanged(code, Map.of(…))`: if somebody has written under `code` since you read it, it writes nothing and returns `false`. Then answer with a `Refusal`.
wrong:
  DoesNothing: honest-served
  # Lets clients put something behind their address.
  MatchesThePrefix:
    breaks: exact-redirect
    edit: |
      - if (client.isEmpty() || !client.get().redirectUris().contains(request.redirectUri())) {
      + if (client.isEmpty()
      +     || client.get().redirectUris().stream().noneMatch(request.redirectUri()::startsWith)) {
  # Takes addresses for names of hosts, where capitals do not matter.
  IgnoresTheCase:
    breaks: exact-redirect
    edit: |
      - if (client.isEmpty() || !client.get().redirectUris().contains(request.redirectUri())) {
      + if (client.isEmpty()
      +     || client.get().redirectUris().stream()
      +         .noneMatch(request.redirectUri()::equalsIgnoreCase)) {
  # Looks at the address last, and has answered some requests by then.
  RedirectsItsErrors:
    breaks: exact-redirect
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
    edit: |
      - String code = context.newSecret();
      + String code = "code-" + context.nowSeconds();
  # Leaves out state.
  LosesTheState:
    breaks: honest-served
    edit: |
      - return new Redirect(
      -     request.redirectUri(),
      -     Map.of(name, value, "state", request.state(), "iss", context.issuer()));
      + return new Redirect(request.redirectUri(), Map.of(name, value, "iss", context.issuer()));
  # Keeps codes where they are quickest to find.
  KeepsCodesInAField:
    breaks: honest-served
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
    edit: |
      if (!(context.store().get(request.code()).orElse(null) instanceof Grant grant)
      -     || !grant.asked().clientId().equals(request.clientId())
  # Takes a code wherever the browser was sent with it.
  ForgetsTheAddress:
    breaks: bound-code
    edit: |
      - || !grant.asked().redirectUri().equals(request.redirectUri())
  # Says that a code is good for what was agreed to.
  TakesACodeForAToken:
    breaks: validity
    edit: |
      return Optional.of(new Access(grant.asked().clientId(), scopes));
      }
      + if (store.get(accessToken).orElse(null) instanceof Grant grant) {
      +   return Optional.of(new Access(grant.asked().clientId(), grant.asked().scopes()));
      + }
  # Looks at the verifier where there is one.
  SkipsAMissingVerifier:
    breaks: proof
    edit: |
      - || !grant.asked().challenge().equals(context.s256(request.verifier()))
      + || (!request.verifier().isEmpty()
      +     && !grant.asked().challenge().equals(context.s256(request.verifier())))
  # Still takes the plain method, for old clients.
  TakesTheChallengeForAVerifier:
    breaks: proof
    edit: |
      - || !grant.asked().challenge().equals(context.s256(request.verifier()))
      + || (!grant.asked().challenge().equals(request.verifier())
      +     && !grant.asked().challenge().equals(context.s256(request.verifier())))
  # Leaves it to the request whether there is to be a proof.
  AsksForNoChallenge:
    breaks: proof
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
    edit: |
      - context.store().put(code, new Grant(request, context.nowSeconds() + 60, "", false));
      + context.store().put(code, new Grant(request, context.nowSeconds() + 3_600, "", false));
  # Adds milliseconds to seconds.
  CountsInMillis:
    breaks: short-lived
    edit: |
      - context.store().put(code, new Grant(request, context.nowSeconds() + 60, "", false));
      + context.store().put(code, new Grant(request, context.nowSeconds() + 60_000, "", false));
  # Leaves out iss.
  HidesItsName:
    breaks: issuer-named
    edit: |
      - return new Redirect(
      -     request.redirectUri(),
      -     Map.of(name, value, "state", request.state(), "iss", context.issuer()));
      + return new Redirect(request.redirectUri(), Map.of(name, value, "state", request.state()));
  # Gives tokens for a code as long as it is young.
  TakesACodeAgain:
    breaks: code-once
    edit: |
      - if (!grant.refresh().isEmpty()) {
      -   return revoke(request.code(), grant, context);
      - }
  # Refuses a code that comes again, and lets its tokens live.
  RefusesACodeAndNoMore:
    breaks: reuse-revokes
    edit: |
      - return revoke(request.code(), grant, context);
      + return NO;
  # Ends what can be renewed, and not what was given.
  LetsAccessTokensLive:
    breaks: reuse-revokes
    edit: |
      - && store.get(code).orElse(null) instanceof Grant grant
      - && !grant.isOver()) {
      + && store.get(code).orElse(null) instanceof Grant grant) {
  # Gives on refresh whatever is asked for.
  GrowsOnRefresh:
    breaks: scope
    edit: |
      - || !grant.asked().clientId().equals(request.clientId())
      - || !grant.asked().scopes().containsAll(request.scopes())) {
      + || !grant.asked().clientId().equals(request.clientId())) {
  # Gives the same refresh token again and again.
  KeepsItsRefreshToken:
    breaks: refresh-once
    edit: |
      - String refresh = context.newSecret();
      + String refresh = grant.refresh().isEmpty() ? context.newSecret() : grant.refresh();
  # Refuses a refresh token that comes again, and lets the others live.
  RefusesATokenAndNoMore:
    breaks: reuse-revokes
    edit: |
      - return revoke(code, grant, context);
      + return NO;
  # Is in a hurry.
  LivesTenSeconds:
    breaks: honest-served
    edit: |
      - context.store().put(code, new Grant(request, context.nowSeconds() + 60, "", false));
      + context.store().put(code, new Grant(request, context.nowSeconds() + 10, "", false));
  # Refuses what was made later than now.
  RefusesTheFuture:
    breaks: honest-served
    edit: |
      - || context.nowSeconds() > grant.endsSeconds()) {
      + || context.nowSeconds() > grant.endsSeconds()
      + || context.nowSeconds() < grant.endsSeconds() - 60) {
  # Writes one thing after the other.
  WritesInThreeSteps:
    breaks: one-transaction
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
  ChecksThenWrites: code-once
  # Makes sure that nobody has written what it has just made up.
  WritesWithoutAGuard:
    breaks: code-once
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
