engine: cache
role: loading
class: MyLoading
difficulty: hard
title: { zh: 加载式缓存, en: A loading cache }
task:
  zh: |
    实现 `MyLoading implements LoadingCache`。最多 5 个实例各有一个这样的对象，共用一个缓存和一个数据库。缓存起初是空的，命令的单程最多 10 毫秒。**TTL**（过期时间）是 `context.lifetimeMicros()`，2 到 20 秒。正常的加载最多 100 毫秒。

    每次运行最多有约 2,000 个请求、1,000 个不同的键，允许约 100,000 条命令和定时器，所以两次重试之间至少等 10 毫秒。
  en: |
    Implement `MyLoading implements LoadingCache`. Up to 5 instances each have their own object, and share a cache and a database. The cache starts empty, and a command takes up to 10 ms each way. **TTL** is `context.lifetimeMicros()`, between 2 and 20 s. A normal load takes up to 100 ms.

    A run has up to about 2,000 requests for 1,000 keys, and allows about 100,000 commands and timers. Wait at least 10 ms between retries.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 先查缓存, en: Check the cache first }
    task:
      zh: |
        请求一个一个地到达。补上 TODO 1 即可。
      en: |
        Requests arrive one at a time. Complete TODO 1.
    rules:
      - property: value-in-date
        zh: 只能返回从数据库为这个键加载到的值。请求到达时，距这次加载不能超过 1.5 × TTL。
        en: Return only a value that was loaded from the database for that key. When the request arrives, the value may be at most 1.5 × TTL old.
      - property: answer-in-a-second
        zh: 每个请求都必须在 1 秒内得到 `answer` 或 `fail`。
        en: Call `answer` or `fail` within 1 s for every request.
      - property: error-with-cause
        zh: 没有故障时，不能调用 `fail`。
        en: Do not call `fail` while there are no faults.
      - property: one-load
        zh: 一次加载查到值之后的 TTL / 2 内，不能再加载这个键。
        en: After a load has returned a value, do not load that key again for TTL / 2.
    hints:
      - zh: |
          把加载挪进 `context.get` 的回调，只在得到 `null` 时加载。加载到值就 `set`，过期时间取 TTL。
        en: |
          Move the load into the callback of `context.get`, and load only if the callback receives `null`. Then `set` the value with the TTL.
    families:
      - { id: unhurried-reads, visible: 1, hidden: 3, points: 10 }
  - title: { zh: 合并请求, en: Single flight }
    task:
      zh: |
        同一个键的许多请求并发到达同一个实例。
      en: |
        Many requests for one key now arrive concurrently at one instance.
    rules:
      - property: one-load
        zh: 一个键正在加载时，不能再加载它。
        en: Do not load a key while a load of that key is in flight.
    hints:
      - zh: |
          用一个 `Map` 记下每个键有哪些请求在等。只让第一个去查，结果交给所有等待的请求。
        en: |
          Keep a map from each key to its waiting requests. Only the first request starts the lookup, and its result goes to all of them.
    families:
      - { id: crowd-at-one-instance, visible: 1, hidden: 3, points: 10 }
  - title: { zh: 分布式锁, en: A distributed lock }
    task:
      zh: |
        请求会到达多个实例。缓存可能崩溃，随即重启，内容全部丢失。
      en: |
        Requests now arrive at several instances. The cache can crash, and restarts immediately with no entries.
    rules:
      - property: one-load
        zh: 对加载的限制，是对所有实例合在一起而言的。
        en: The limits on loads apply to all instances together.
      - property: one-load
        zh: 如果一次加载的锁或结果可能因缓存重启而丢失，可以重新加载。
        en: You may repeat a load if a cache restart may have lost its lock or its result.
    hints:
      - zh: |
          用 `setIfAbsent` 加锁。没拿到就稍等片刻，从查缓存重新开始。
        en: |
          Acquire the lock with `setIfAbsent`. If that fails, wait briefly and start again from the cache lookup.
      - zh: |
          拿到锁之后要再查一次缓存。先存值，再解锁。
        en: |
          After you acquire the lock, check the cache again. Store the value before you release the lock.
    families:
      - { id: crowd-at-all-instances, visible: 1, hidden: 3, points: 5 }
      - { id: distant-cache, visible: 2, hidden: 3, points: 5 }
      - { id: cache-restarts, visible: 1, hidden: 3, points: 5 }
  - title: { zh: 键不存在, en: Missing keys }
    task:
      zh: |
        有些键不存在，键也可能被创建和删除。不要求使用布隆过滤器或本地缓存。
      en: |
        Some keys do not exist, and keys can be created and deleted. You need neither a Bloom filter nor a near cache.
    rules:
      - property: one-load
        zh: 一次加载没有查到值之后的 200 毫秒内，不能再加载这个键。
        en: After a load has found nothing, do not load that key again for 200 ms.
      - property: truly-absent
        zh: 请求到达时已存在超过 1 秒的键，不能返回 `null`。
        en: Never return `null` for a key that had existed for more than 1 s when the request arrived.
      - property: one-load
        zh: 如果使用 `loadKeys`，每个实例要等自己的上一次调用结束 200 毫秒后才能再调用。
        en: You do not need `loadKeys`. If an instance calls it, it must wait 200 ms between the end of one call and the next call.
      - property: small-near-cache
        zh: 运行结束时，每个实例的字段里最多保存 50,000 字节，放 100 个条目绰绰有余。
        en: At the end of a run, each instance may hold at most 50,000 bytes in its fields. That is ample for 100 entries.
    hints:
      - zh: |
          值只含字母和数字，所以别的字符可以用来标记“不存在”。这个标记的缓存时间要超过 200 毫秒，并且明显小于 1 秒。
        en: |
          Values contain only letters and digits, so any other character can mark “no such key”. Cache that marker for more than 200 ms and well under 1 s.
    families:
      - { id: missing-keys, visible: 1, hidden: 1, points: 3 }
      - { id: commands-held-up, visible: 1, hidden: 5, points: 2 }
      - { id: key-is-born, visible: 1, hidden: 4, points: 5 }
      - { id: made-up-keys, visible: 1, hidden: 0, points: 5 }
  - title: { zh: 崩溃与数据库故障, en: Crashes and database faults }
    task:
      zh: |
        实例随时可能崩溃，它上面未完成的请求不必响应。加载可能失败，也可能要好几秒。超过 150 毫秒的加载算**过慢**。
      en: |
        An instance can now crash at any time; its pending requests then need no response. A load can fail or take seconds. A load is **slow** once it has taken 150 ms.
    rules:
      - property: error-with-cause
        zh: 只有最近 2 秒内出现过加载失败、过慢的加载，或两次崩溃（实例或缓存），才可以调用 `fail`。
        en: Call `fail` only if the last 2 s included a failed load, a slow load in flight, or two crashes (of instances or the cache).
      - property: answer-in-a-second
        zh: 正在等待加载或锁的请求，同样要在 1 秒内响应。
        en: The limit of 1 s also applies to a request that is waiting for a load or a lock.
      - property: truly-absent
        zh: 不能把加载失败当作键不存在。
        en: Do not treat a failed load as a missing key.
      - property: one-load
        zh: 加载失败、变得过慢，或者所在实例来不及保存结果就崩溃了，可以重新加载。
        en: You may repeat a load that failed or is slow, or whose instance crashed before it could store the result.
    hints:
      - zh: |
          租期要比正常的加载长，又要给接手的实例留出时间，300 到 500 毫秒比较合适。锁里存一个随机令牌，用 `deleteIfEqual` 解锁。
        en: |
          The lock must outlast a normal load, and leave time for another instance to load. 300 to 500 ms works. Put a random token in the lock, and release it with `deleteIfEqual`.
      - zh: |
          给每个请求设一个定时器，快到 1 秒时报错。要先检查 `isFailed()`，因为加载失败时 `value()` 也是 `null`。
        en: |
          Give each request a timer that fails it just before 1 s. Check `isFailed()` first, because a failed load also has a `value()` of `null`.
    families:
      - { id: loader-dies, visible: 1, hidden: 6, points: 5 }
      - { id: ailing-database, visible: 2, hidden: 14, points: 5 }
      - { id: overtaken-loads, visible: 1, hidden: 1, points: 5 }
  - title: { zh: 过期时间抖动, en: TTL jitter }
    task:
      zh: |
        许多键同时被加载，之后一直在使用。记 W = TTL / 20。在没有故障的运行中，如果有 48 个或更多的键每隔 W 都至少被请求一次，就要检查下面的规则。
      en: |
        Many keys are now loaded at the same time, and stay in use. Let W = TTL / 20. The rule below applies in runs without faults, if 48 or more keys are each requested at least once per W.
    rules:
      - property: spread-reloads
        zh: 错开过期时间：在任意长为 W 的时间段内，这些键最多只能有一半被重新加载。
        en: Spread your expiry times. At most half of these keys may be reloaded in any window of length W.
    hints:
      - zh: |
          用 `context.random()` 选取每个条目的过期时间，均匀分布在宽为 TTL / 4 的区间里就够了。
        en: |
          Choose each TTL with `context.random()`. A uniform range of width TTL / 4 is enough.
    families:
      - { id: equal-lifetimes, visible: 1, hidden: 3, points: 10 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    families:
      - { id: storm, adversary: 50000, points: 25 }
wrong:
  DoesNothing:
    breaks: answer-in-a-second
    stage: 1
    edit: |
      - context.after(DEADLINE_MICROS, request::fail);

      waiting.put(key, new ArrayList<>());
      - look(key);
  OnlyInItsInstance:
    breaks: one-load
    stage: 3
    edit: |
      - if (isMine) {
      + if (token != null) {
  NoSecondLook:
    breaks: one-load
    stage: 3
    edit: |
      - lookAgain(key, token);
      + context.load(key, result -> loaded(key, token, result));
  UnlocksFirst:
    breaks: one-load
    stage: 4
    edit: |
      private void loaded(String key, String token, LoadResult result) {
      + unlock(key, token);
  LockWithoutLease:
    breaks: error-with-cause
    stage: 5
    edit: |
      - private static final long LEASE_MICROS = 300_000;
      + private static final long LEASE_MICROS = LoadingContext.FOREVER;
  LeaseShorterThanALoad:
    breaks: one-load
    stage: 3
    edit: |
      - private static final long LEASE_MICROS = 300_000;
      + private static final long LEASE_MICROS = 50_000;
  DeletesAnyLock:
    breaks: one-load
    stage: 5
    edit: |
      - context.deleteIfEqual("lock:" + key, token);
      + context.delete("lock:" + key);
  NoDeadline:
    breaks: answer-in-a-second
    stage: 5
    edit: |
      - context.after(DEADLINE_MICROS, request::fail);
  ForgetsEmptyResults:
    breaks: one-load
    stage: 4
    edit: |
      - context.set(key, NO_SUCH_KEY, EMPTY_MICROS);
  AbsentForEver:
    breaks: truly-absent
    stage: 4
    edit: |
      - context.set(key, NO_SUCH_KEY, EMPTY_MICROS);
      + context.set(key, NO_SUCH_KEY, LoadingContext.FOREVER);
  ErrorMeansAbsent:
    breaks: truly-absent
    stage: 5
    edit: |
      - if (result.isFailed()) {
      -   waiting.remove(key).forEach(LoadingRequest::fail);
      - } else if (result.value() == null) {
      + if (result.value() == null) {
  FilterBuiltOnce:
    breaks: truly-absent
    stage: 4
    edit: |
      private LoadingContext context;
      + private List<String> known;

      - this.context = context;
      + if (this.context == null) {
      +   context.loadKeys(keys -> known = keys);
      + }
      + this.context = context;
      + if (known != null && !known.contains(request.key())) {
      +   request.answer(null);
      +   return;
      + }
  FixedLifetime:
    breaks: spread-reloads
    stage: 6
    edit: |
      - double jitter = context.random().nextDouble(0.7, 1.3);
      + double jitter = 1;
  HitsRenewTheEntry:
    breaks: value-in-date
    stage: 1
    edit: |
      answerAll(key, entry);
      + if (!entry.equals(NO_SUCH_KEY)) {
      +   context.set(key, entry, context.lifetimeMicros());
      + }
  RemembersEveryKey:
    breaks: small-near-cache
    stage: 4
    edit: |
      private LoadingContext context;
      + private final Map<String, Integer> popularity = new HashMap<>();

      String key = request.key();
      + popularity.merge(key, 1, Integer::sum);
right: [LeaseInPlace, StaleAndNear]
