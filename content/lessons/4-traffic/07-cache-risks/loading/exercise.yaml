engine: cache
role: loading
class: MyLoading
title:
  zh: 自己的加载式缓存
  en: A loading cache of your own
task:
  zh: |
    写 `MyLoading implements LoadingCache`。最多 5 个实例各有一个这样的对象，共用一个缓存和一个数据库。缓存起初是空的，到它的单程最多 10 毫秒。`context.lifetimeMicros()` 是**生存期**，2 到 20 秒。

    正常的加载最多 100 毫秒，超过 150 毫秒算**过慢**。加载可能要好几秒，也可能失败；键会被创建和删除。实例随时可能**崩溃**，缓存也会（随即重启，内容全丢）。

    1. **值没有过时：**答复的值是数据库为这个键给出的，距请求到达不超过 1.5 个生存期。
    2. **确实不存在：**请求到达时已存在超过 1 秒的键，不能答复 `null`。
    3. **一秒内答复：**每个请求在 1 秒内得到 `answer` 或 `fail`，除非它所在的实例崩溃。
    4. **不无故报错：**只有最近 2 秒内出现过下列情况之一，才可以 `fail`：有加载失败、有过慢的加载在进行、发生两次崩溃。
    5. **只加载一次：**一个键正在加载时，任何实例都不再加载它；查到值后的半个生存期内、查不到后的 200 毫秒内也一样。一次加载一旦失败、变得过慢，或者它的锁或结果可能随崩溃丢失，就不再算数。`loadKeys` 按实例分别计，间隔也是 200 毫秒。
    6. **错开重新加载：**若有 48 个或更多的键，每二十分之一个生存期都被请求一遍，且没有故障，那么任意这么长的时间里，重新加载的不超过一半。把过期时间均匀分散在四分之一个生存期里就够了。
    7. **本地缓存有上限：**运行结束时，每个实例的字段里最多保存 50,000 字节，放 100 个条目绰绰有余。不用本地缓存也可以。

    每次运行最多有约 2,000 个请求、1,000 个不同的键，容得下约 100,000 条命令和定时器，所以两次重试之间至少等 10 毫秒。
  en: |
    Write `MyLoading implements LoadingCache`. Up to 5 instances each have such an object, and share a cache and a database. The cache begins empty, and a command takes up to 10 ms each way. `context.lifetimeMicros()` is the **lifetime**, from 2 to 20 s.

    A healthy load takes up to 100 ms; after 150 ms it is **overdue**. Loads can take seconds, and can fail. Keys are created and deleted. An instance can **crash** at any moment, and so can the cache, which is back at once, empty.

    1. **A value in date:** answer what the database gave for that key, at most 1.5 lifetimes before the request came.
    2. **Truly absent:** never answer `null` for a key that had been there for over 1 s when the request came.
    3. **An answer in a second:** every request gets `answer` or `fail` within 1 s, unless its instance crashes.
    4. **No error without cause:** `fail` only if the last 2 s have seen a load fail, an overdue load under way, or two crashes.
    5. **One load does for all:** no instance loads a key while a load of it is under way, nor for half a lifetime after one has found a value, nor for 200 ms after one has found nothing. A load stops counting once it fails, becomes overdue, or may have lost its lock or result in a crash. For `loadKeys` it is 200 ms too, for each instance by itself.
    6. **Reloads are spread:** where 48 keys or more are each asked for in every twentieth of a lifetime, and nothing goes wrong, at most half are loaded again within any such time. It is enough to spread expiry evenly over a quarter of a lifetime.
    7. **A small near cache:** at the end of a run, an instance keeps at most 50,000 bytes in its fields, which is ample for 100 entries. You need no near cache at all.

    A run has up to some 2,000 requests for 1,000 keys, and room for some 100,000 commands and timers, so pause for 10 ms or more between two tries.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 先查缓存, en: Ask the cache first }
    families:
      - { id: unhurried-reads, visible: 1, hidden: 3, points: 10 }
  - title: { zh: 合并请求, en: Single flight }
    families:
      - { id: crowd-at-one-instance, visible: 1, hidden: 3, points: 10 }
  - title: { zh: 所有实例共用一把锁, en: One lock for all instances }
    families:
      - { id: crowd-at-all-instances, visible: 1, hidden: 3, points: 5 }
      - { id: distant-cache, visible: 2, hidden: 3, points: 5 }
      - { id: cache-restarts, visible: 1, hidden: 3, points: 5 }
  - title: { zh: 键不存在, en: Keys that are not there }
    families:
      - { id: missing-keys, visible: 1, hidden: 1, points: 3 }
      - { id: commands-held-up, visible: 1, hidden: 5, points: 2 }
      - { id: key-is-born, visible: 1, hidden: 4, points: 5 }
      - { id: made-up-keys, visible: 1, hidden: 0, points: 5 }
  - title: { zh: 崩溃与故障, en: Crashes and errors }
    families:
      - { id: loader-dies, visible: 1, hidden: 6, points: 5 }
      - { id: ailing-database, visible: 2, hidden: 14, points: 5 }
      - { id: overtaken-loads, visible: 1, hidden: 1, points: 5 }
  - title: { zh: 别一起过期, en: Not all at once }
    families:
      - { id: equal-lifetimes, visible: 1, hidden: 3, points: 10 }
  - title: { zh: 什么都可能发生, en: Anything goes }
    families:
      - { id: storm, adversary: 50000, points: 25 }
hints:
  - zh: 第一关：把加载挪进 `context.get` 的回调，只在得到 `null` 时加载；加载到值就 `set`，存活时间取一个生存期。第二关：用一个 `Map` 记下每个键有哪些请求在等，只让第一个去查。
    en: For the first stage, move the load into the callback of `context.get`, load only where that is given `null`, and `set` the value for one lifetime. For the second, keep a map of the requests that wait for each key, and let only the first go looking.
  - zh: 用 `setIfAbsent` 抢锁。没抢到就稍等片刻，从查缓存重新开始；抢到了也要再查一次缓存。先存值，再解锁。
    en: Take the lock with `setIfAbsent`. Whoever does not get it pauses, and begins again with the cache. Whoever gets it looks into the cache once more. Store the value before you unlock.
  - zh: 值只含字母和数字，所以别的字符可以用来标记“不存在”。加载失败时 `value()` 也是 `null`，别把它当成不存在。
    en: Values are letters and digits, so any other sign can stand for “no such key”. A failed load has a `value()` of `null` too, and says nothing of the key.
  - zh: 租期要比正常的加载长，又要给接手的实例留出时间，300 到 500 毫秒比较合适。锁里存一个随机数，只删自己的锁。再给每个请求设一个定时器，快到一秒时报错。
    en: A lease must outlast a healthy load and leave time for a successor, as 300 to 500 ms do. Put a random token into the lock, and delete only your own. Give each request a timer that fails it just before its second is over.
wrong:
  DoesNothing:
    breaks: answer-in-a-second
    edit: |
      - context.after(DEADLINE_MICROS, request::fail);

      waiting.put(key, new ArrayList<>());
      - look(key);
  OnlyInItsInstance:
    breaks: one-load
    edit: |
      - if (isMine) {
      + if (token != null) {
  NoSecondLook:
    breaks: one-load
    edit: |
      - lookAgain(key, token);
      + context.load(key, result -> loaded(key, token, result));
  UnlocksFirst:
    breaks: one-load
    edit: |
      private void loaded(String key, String token, LoadResult result) {
      + unlock(key, token);
  LockWithoutLease:
    breaks: error-with-cause
    edit: |
      - private static final long LEASE_MICROS = 300_000;
      + private static final long LEASE_MICROS = LoadingContext.FOREVER;
  LeaseShorterThanALoad:
    breaks: one-load
    edit: |
      - private static final long LEASE_MICROS = 300_000;
      + private static final long LEASE_MICROS = 50_000;
  DeletesAnyLock:
    breaks: one-load
    edit: |
      - context.deleteIfEqual("lock:" + key, token);
      + context.delete("lock:" + key);
  NoDeadline:
    breaks: answer-in-a-second
    edit: |
      - context.after(DEADLINE_MICROS, request::fail);
  ForgetsEmptyResults:
    breaks: one-load
    edit: |
      - context.set(key, NO_SUCH_KEY, EMPTY_MICROS);
  AbsentForEver:
    breaks: truly-absent
    edit: |
      - context.set(key, NO_SUCH_KEY, EMPTY_MICROS);
      + context.set(key, NO_SUCH_KEY, LoadingContext.FOREVER);
  ErrorMeansAbsent:
    breaks: truly-absent
    edit: |
      - if (result.isFailed()) {
      -   waiting.remove(key).forEach(LoadingRequest::fail);
      - } else if (result.value() == null) {
      + if (result.value() == null) {
  FilterBuiltOnce:
    breaks: truly-absent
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
    edit: |
      - double jitter = context.random().nextDouble(0.7, 1.3);
      + double jitter = 1;
  HitsRenewTheEntry:
    breaks: value-in-date
    edit: |
      answerAll(key, entry);
      + if (!entry.equals(NO_SUCH_KEY)) {
      +   context.set(key, entry, context.lifetimeMicros());
      + }
  RemembersEveryKey:
    breaks: small-near-cache
    edit: |
      private LoadingContext context;
      + private final Map<String, Integer> popularity = new HashMap<>();

      String key = request.key();
      + popularity.merge(key, 1, Integer::sum);
right: [LeaseInPlace, StaleAndNear]
