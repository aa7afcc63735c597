kind: break
engine: web
role: jwt-verifier
class: MyJwtVerifier
difficulty: easy
title:
  zh: 只有一项的黑名单
  en: A blocklist with one entry
task:
  zh: |
    这家商店拒绝 `"alg":"none"`，其他算法名则原样交给 JWT 库。你是 Mallory。请编辑请求 2，让商店接受一个不是签发方签名的令牌。可以用 `<base64url>…</base64url>` 编码你写的 JSON。
  en: |
    This shop rejects `"alg":"none"`, and passes any other algorithm name to its JWT library. You are Mallory. Edit request 2, and make the shop accept a token that the issuer did not sign. Use `<base64url>…</base64url>` to encode your JSON.
preset: jwt-own-token
tools: [ask]
property: jwt-authentic
steps: 400000
hints:
  - zh: |
      这个库查找算法时不区分大小写。商店的检查呢？
    en: |
      The library ignores case when it looks up an algorithm. Does the shop's check?
  - zh: |
      保留 `"kid":"k1"`。没有签名的令牌以第二个点结尾。
    en: |
      Keep `"kid":"k1"`. An unsigned token ends with its second dot.
explanation:
  zh: |
    `None` 这样的写法不等于 `none`，所以通过了商店的检查。JWT 库却把两者当成同一个算法，接受了空签名。

    **修复方法：** 不要列举禁止的算法。只允许密钥本身对应的那一个算法。
  en: |
    A spelling such as `None` is not equal to `none`, so it passed the shop's check. The library treats both as the same algorithm, and accepted the empty signature.

    **Fix:** do not list forbidden algorithms. Allow only the one algorithm that belongs to the key.
flawed:
  of: verifier
  edit: |
    - if (!algorithm.equals(key.algorithm())) {
    + if (algorithm.equals("none")) {
shortest:
  - '13 ask.0 raw GET https://shop.example/account\nAuthorization: Bearer <base64url>{"alg":"None","kid":"k1"}</base64url>.<base64url>{"iss":"https://id.example","sub":"alice","aud":"shop","exp":1800000600}</base64url>.'
