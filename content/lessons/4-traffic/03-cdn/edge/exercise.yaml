engine: cache
role: edge
class: MyEdge
difficulty: hard
title: { zh: 边缘缓存, en: An edge cache }
task:
  zh: |
    实现 `MyEdge implements EdgeCache`。响应头已经由 `EdgeResponse` 解析好了，格式错误的和 `CDN-Cache-Control` 也不例外。为一个请求取来的响应，交给别的请求使用时，就叫**副本**。

    用户都带 `Cookie`，不发 `HEAD`，也不带条件请求头和缓存指令。源站随时可能改变内容和响应头。一次运行最多 150 个请求，有效期可以长达数年。
  en: |
    Implement `MyEdge implements EdgeCache`. `EdgeResponse` parses the headers for you, including malformed ones and `CDN-Cache-Control`. Each response is fetched for one request. If you reuse it for any other request, it is a **copy**.

    Users always send a `Cookie`, but never `HEAD`, conditional headers or cache directives. The origin can change content and headers at any time. A run has up to 150 requests, and a lifetime can be years.
steps: 20000000
reveal: trace
stages:
  - title: { zh: 新鲜的副本, en: Fresh copies }
    task:
      zh: |
        补上 TODO 1 即可。年龄小于有效期，副本就是**新鲜**的；本关的有效期就是 `max-age`。**年龄**是 `ageSeconds()` 加上回源*发出*以来的秒数。
      en: |
        Complete TODO 1. A copy is **fresh** while its age is less than its lifetime, which is `max-age` in this stage. Its **age** is `ageSeconds()` plus the seconds since its fetch was *sent*.
    rules:
      - property: edge-answered
        zh: 每个请求恰好响应一次。请求等待期间，它的 URL 必须有回源在进行。
        en: Respond to each request exactly once. While a request waits, a fetch for its URL must be in flight.
      - property: edge-fits
        zh: 副本只能来自 `GET`，也只能用于 URL 完全相同的 `GET`。
        en: Reuse only responses to a `GET`, and only for another `GET` of exactly the same URL.
      - property: edge-fresh
        zh: 只能返回新鲜的副本。
        en: Serve a copy only while it is fresh.
      - property: edge-age
        zh: 返回副本时，必须用 `withAge` 写明它此刻的年龄。
        en: Serve every copy with its current age, using `withAge`.
      - property: edge-hit
        zh: 保存每个 200 响应。存有新鲜的副本时，必须立即响应，不能回源。
        en: Store every 200 response. If a stored copy is fresh, respond immediately and do not fetch.
    hints:
      - zh: |
          起始代码已经把响应存进 `copies`，只是从不去查。本关还没有上游缓存，年龄就是 `now - sentSeconds`。
        en: |
          The starter already stores responses in `copies`, but never looks them up. There is no upstream cache yet, so the age is `now - sentSeconds`.
    families:
      - { id: edge-max-age, visible: 4, hidden: 9, points: 10 }
  - title: { zh: 有效期和年龄, en: Lifetime and age }
    task:
      zh: |
        响应可能来自上游缓存，带有 `Age`，有效期也会有别的写法。带 `Expires` 的响应都有 `Date`。
      en: |
        Responses can now come from an upstream cache with an `Age`, and specify their lifetime in other ways. Every response with `Expires` has a `Date`.
    rules:
      - property: edge-fresh
        zh: 有效期依次取 `s-maxage`、`max-age`、`Expires` 减 `Date`（不小于 0），都没有就是 0。
        en: "The lifetime is the first of these that is present: `s-maxage`, `max-age`, or `Expires` minus `Date` (at least 0). Otherwise it is 0."
      - property: edge-fresh
        zh: 带 `no-cache` 的副本从不新鲜。
        en: A copy with `no-cache` is never fresh.
    hints:
      - zh: |
          给 `Copy` 加两个小方法，分别计算年龄和有效期。
        en: |
          Give `Copy` one method for its age and one for its lifetime.
    families:
      - { id: edge-lifetimes, visible: 30, hidden: 60, points: 10 }
  - title: { zh: 私有的响应, en: Private responses }
    task:
      zh: |
        有些响应不能共享。这样的响应不再要求保存。

        200 以外的状态码、带 `Set-Cookie` 的响应、带 `Authorization` 的请求，缓存与否都可以。
      en: |
        Some responses must not be shared. You no longer have to store those.

        Caching is optional for statuses other than 200, responses with `Set-Cookie`, and requests with `Authorization`.
    rules:
      - property: edge-private
        zh: 带 `private` 或 `no-store` 的响应不能当副本，用来验证也不行。
        en: Never use a response with `private` or `no-store` as a copy, not even for validation.
      - property: edge-private
        zh: 请求带 `Authorization` 时，它的响应同样不能当副本，除非带有 `public`、`s-maxage` 或 `must-revalidate`。
        en: The same applies to the response to a request with `Authorization`, unless it has `public`, `s-maxage` or `must-revalidate`.
    hints:
      - zh: |
          保存之前先判断能不能共享。这既取决于响应，也取决于它的请求。
        en: |
          Decide whether a response may be shared before you store it. That depends on both the response and its request.
    families:
      - { id: edge-whose, visible: 20, hidden: 40, points: 10 }
  - title: { zh: Vary, en: Vary }
    task:
      zh: |
        同一个 URL 可能有多个变体。`Vary` 列出的每个请求头在两个请求里都完全相同，或者都没有，副本才与请求**匹配**。`Vary: *` 与任何请求都不匹配。
      en: |
        One URL can now have several variants. A copy **matches** a request if each header in its `Vary` has exactly the same value in both requests, or is absent from both. `Vary: *` never matches.
    rules:
      - property: edge-fits
        zh: 副本只能交给与它匹配的请求。
        en: Serve a copy only to a request that it matches.
      - property: edge-hit
        zh: 每个变体各保存一份副本，直到被取代。
        en: Keep one copy for each variant until it is replaced.
      - property: edge-hit
        zh: 错误以外的响应，可以取代与它的请求匹配的副本；如果 `Vary` 变了，也可以取代这个 URL 的全部副本。
        en: Any response except an error may replace the copies that match its request. If its `Vary` differs, it may replace all copies of the URL.
    hints:
      - zh: |
          每个 URL 改存一组副本，新的放在最前面。
        en: |
          Keep a list of copies for each URL, newest first.
    families:
      - { id: edge-vary, visible: 12, hidden: 28, points: 10 }
  - title: { zh: 验证, en: Validation }
    task:
      zh: |
        响应可能带有 `ETag`。304 会带着你发去的 `ETag`，其他响应头可能有改动、有增加，也可能不全。
      en: |
        Responses can now have an `ETag`. A 304 repeats the `ETag` that you sent, but can change, add or omit other headers.
    rules:
      - property: edge-validates
        zh: 过期的副本也要留着。它与请求匹配且带有 `ETag` 时，回源要把它放进 `If-None-Match`。
        en: Keep stale copies. If a stale copy matches and has an `ETag`, send that in `If-None-Match`.
      - property: edge-fits
        zh: 不能把 304 交给用户。把 `copy.updatedBy(the304)` 当作这次回源的响应，前面的规则对它全部适用。
        en: Never send a 304 to a user. Treat `copy.updatedBy(the304)` as the response of this fetch, and apply all earlier rules to it.
      - property: edge-fits
        zh: 304 只能用来更新 `ETag` 相同的副本。
        en: Use a 304 only to update a copy with the same `ETag`.
    hints:
      - zh: |
          发出回源时就记下要验证的是哪份副本，等 304 回来，表里的可能已经换了。
        en: |
          When you send the fetch, remember which copy you are validating. The stored copy may have changed by the time the 304 arrives.
      - zh: |
          更新后的响应要重新检查一遍：它可能变成了 `private`。
        en: |
          Check the updated response like any new one. It may have become `private`.
    families:
      - { id: edge-tags, visible: 10, hidden: 25, points: 5 }
      - { id: edge-new-headers, visible: 12, hidden: 38, points: 5 }
  - title: { zh: 清除, en: Purge }
    task:
      zh: |
        源站可能清除某个 URL。用户可能发来**写请求**，即 `GET` 以外的请求。写请求经过时，可以随时丢掉这个 URL 的副本。
      en: |
        The origin can now purge a URL. Users can send a **write**: any method other than `GET`. You may drop a URL's copies whenever a write to it passes through.
    rules:
      - property: edge-purged
        zh: "`onPurge` 之后到达的请求，不能得到清除之前*发出*的回源取来的副本。"
        en: A request that arrives after `onPurge` must not get a copy whose fetch was *sent* before the purge.
      - property: edge-one-fetch
        zh: 每个写请求恰好转发一次。
        en: Forward each write exactly once.
      - property: edge-purged
        zh: 写请求的响应到达且状态码小于 400，就等于清除了这个 URL。
        en: When a write's response arrives with a status below 400, treat that as a purge of its URL.
    hints:
      - zh: |
          回源的回调需要知道中间有没有清除，而时钟只精确到秒。可以数清除的次数，也可以每个 URL 一个对象，清除时整个换掉。
        en: |
          A fetch's callback must know whether a purge came in between. The clock is too coarse for that. Count the purges, or keep one object per URL and replace it on a purge.
    families:
      - { id: edge-purges, visible: 6, hidden: 14, points: 5 }
      - { id: edge-purge-race, visible: 8, hidden: 22, points: 5 }
  - title: { zh: 合并回源, en: Request collapsing }
    task:
      zh: |
        一个 URL 正在回源时，会有许多请求到达。两次回源时间上有重叠时，保留哪个响应都行。以下情况不要求合并：

        - 两个请求中有一个带 `Authorization`；
        - 两个请求之间有过清除或写请求；
        - 这个 URL 最近一次的响应不新鲜，或者不要求保存。
      en: |
        Many requests for a URL now arrive while it is being fetched. If two fetches overlap, you may keep either response. Collapsing is optional if:

        - either request has `Authorization`;
        - a purge or a write came between the requests;
        - the URL's latest response was stale, or you did not have to store it.
    rules:
      - property: edge-one-fetch
        zh: 同一 URL 有回源在进行时，让新请求等它，除非先前的 `Vary` 表明它需要别的变体。
        en: If a fetch for the URL is in flight, a new request must wait for it. The exception is a request that needs another variant, according to an earlier `Vary`.
      - property: edge-no-queue
        zh: 等来的响应不能共享时，等待的请求必须并发地各自回源。出错或清除之后不作要求。
        en: If the awaited response cannot be shared, send the waiting requests' fetches concurrently. This is optional after an error or a purge.
      - property: edge-one-fetch
        zh: 每个 URL 的回源次数不能超过请求数的 5 倍。
        en: For each URL, send at most 5 fetches per request on average.
    hints:
      - zh: |
          不要把响应直接发给等待的请求。先存下来，再让每个请求重新查一遍缓存；如果这个响应不能共享，就别让它们再等一次。
        en: |
          Do not pass the response directly to the waiting requests. Store it, and let each of them look up the cache again. If it cannot be shared, do not let them wait a second time.
    families:
      - { id: edge-crowd, visible: 3, hidden: 7, points: 5 }
      - { id: edge-mixed-crowd, visible: 12, hidden: 38, points: 5 }
  - title: { zh: 使用过期副本, en: Serving stale copies }
    task:
      zh: |
        源站可能允许使用过期副本。**错误**指 500、502、503、504。错误响应没有有效期，所以不会是新鲜的副本。
      en: |
        The origin can now allow stale copies. An **error** is a 500, 502, 503 or 504. It has no lifetime, so it is never a fresh copy.
    rules:
      - property: edge-bridges
        zh: 年龄 < 有效期 + `stale-while-revalidate` 时，立即返回过期副本，并保证这个 URL 有回源在进行。
        en: While age < lifetime + `stale-while-revalidate`, serve the stale copy immediately. A fetch for its URL must then be in flight.
      - property: edge-bridges
        zh: 年龄 < 有效期 + `stale-if-error` 时，用过期副本代替错误。
        en: While age < lifetime + `stale-if-error`, serve the stale copy instead of an error.
      - property: edge-fresh
        zh: 只有这个请求等待期间该 URL 确有回源出错，才能使用 `stale-if-error`。
        en: Use `stale-if-error` only if a fetch for the URL failed while this request was waiting.
      - property: edge-fresh
        zh: 带 `no-cache`、`must-revalidate`、`proxy-revalidate` 或 `s-maxage` 的副本，过期后不能返回。
        en: Never serve a stale copy that has `no-cache`, `must-revalidate`, `proxy-revalidate` or `s-maxage`.
    hints:
      - zh: |
          后台更新也是一次回源，只是它的请求已经响应过了。错误不能覆盖副本；跟着等的那些请求，同样适用 `stale-if-error`。
        en: |
          A background refresh is a fetch whose request already has its response. An error must not replace the copy, and `stale-if-error` also applies to the collapsed requests.
    families:
      - { id: edge-stale, visible: 12, hidden: 33, points: 4 }
      - { id: edge-origin-down, visible: 12, hidden: 33, points: 3 }
      - { id: edge-windows, visible: 8, hidden: 22, points: 3 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的响应头和故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier headers and faults.
    families:
      - { id: storm, adversary: 50000, points: 20 }
wrong:
  DoesNothing:
    breaks: edge-answered
    stage: 1
    edit: |
      - get(request, /* mayWait= */ true, context);
  KeepsNothing:
    breaks: edge-hit
    stage: 1
    edit: |
      - page.copies.addFirst(copy);
  HidesTheAge:
    breaks: edge-age
    stage: 2
    edit: |
      - context.respond(request, copy.response().withAge(copy.age(context.nowSeconds())));
      + context.respond(request, copy.response());
  OneSecondMore:
    breaks: edge-fresh
    stage: 1
    edit: |
      - return !response.has("no-cache") && age(now) < lifetime();
      + return !response.has("no-cache") && age(now) <= lifetime();
  IgnoresTheQuery:
    breaks: edge-fits
    stage: 1
    edit: |
      - Page page = pages.computeIfAbsent(request.url(), _ -> new Page());
      + int query = (request.url() + "?").indexOf('?');
      + Page page = pages.computeIfAbsent(request.url().substring(0, query), url -> new Page());
  LongerOfTwoLifetimes:
    breaks: edge-fresh
    stage: 2
    edit: |
      - return response.seconds("s-maxage").orElse(response.seconds("max-age").orElse(0));
      + return Math.max(response.seconds("s-maxage").orElse(0), response.seconds("max-age").orElse(0));
  IgnoresUpstreamAge:
    breaks: edge-fresh
    stage: 2
    edit: |
      - return !response.has("no-cache") && age(now) < lifetime();
      + return !response.has("no-cache") && now - sentSeconds < lifetime();
  SharesWhatWasAuthorized:
    breaks: edge-private
    stage: 3
    edit: |
      - && (isOpen || request.header("Authorization").isEmpty());
      + && (isOpen || response.status() > 0);
  PublicBeatsPrivate:
    breaks: edge-private
    stage: 3
    edit: |
      - && !response.has("private")
      + && (!response.has("private") || response.has("public"))
  IgnoresVary:
    breaks: edge-fits
    stage: 4
    edit: |
      - .allMatch(name -> request.header(name).equals(other.header(name)));
      + .allMatch(name -> true);
  OneVariantAtATime:
    breaks: edge-hit
    stage: 4
    edit: |
      - page.copies.removeIf(old -> old.fits(copy.request()));
      + page.copies.clear();
  NeverValidates:
    breaks: edge-validates
    stage: 5
    edit: |
      - tag.isPresent() ? dated.with("If-None-Match", tag.get()) : dated,
      + request,
  PassesThe304On:
    breaks: edge-fits
    stage: 5
    edit: |
      if (isAwaited && !bridge(page, request, response, context)) {
      - context.respond(request, response);
      + context.respond(request, answer);
  PurgeMissesTheFetch:
    breaks: edge-purged
    stage: 6
    edit: |
      - pages.remove(url);
      + pages.getOrDefault(url, new Page()).copies.clear();
  ChangesPurgeNothing:
    breaks: edge-purged
    stage: 6
    edit: |
      - onPurge(request.url(), context);
  Stampede:
    breaks: edge-one-fetch
    stage: 7
    edit: |
      - get(request, /* mayWait= */ true, context);
      + get(request, false, context);
  OneAfterTheOther:
    breaks: edge-no-queue
    stage: 7
    edit: |
      - get(other, isShared, context);
      + get(other, true, context);
  NeverRefreshes:
    breaks: edge-bridges
    stage: 8
    edit: |
      - fetch(page, request, /* isAwaited= */ false, context);
  PassesTheErrorOn:
    breaks: edge-bridges
    stage: 8
    edit: |
      - if (isAwaited && !bridge(page, request, response, context)) {
      + if (isAwaited) {
  StaleForEver:
    breaks: edge-fresh
    stage: 8
    edit: |
      - if (copy.isEmpty() || !copy.get().mayBeStale("stale-if-error", context.nowSeconds())) {
      + if (copy.isEmpty()) {
  StaleDespiteSharedMaxAge:
    breaks: edge-fresh
    stage: 8
    edit: |
      - || response.has("proxy-revalidate")
      - || response.has("s-maxage");
      + || response.has("proxy-revalidate");
right: [SoftPurge, Journal]
