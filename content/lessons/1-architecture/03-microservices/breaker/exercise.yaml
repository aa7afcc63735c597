engine: traffic
role: breaker
class: MyBreaker
difficulty: medium
title:
  zh: 断路器
  en: A circuit breaker
task:
  zh: |
    实现断路器：`MyBreaker implements CircuitBreaker`。商品页每次调用评论服务之前先调用 `allow`，结束后通过 `onResult` 报告结果。

    `ERROR`、`TIMEOUT`，以及耗时超过 200 毫秒的结果是**坏结果**，其余是**好结果**。从第一次拒绝到关闭为止，断路器都算**打开**，半开也包括在内。这期间放行的调用叫**试探**。
  en: |
    Implement `MyBreaker implements CircuitBreaker`. The product service calls `allow` before each call to the reviews service, and reports the result to `onResult`.

    A result is **bad** if it is `ERROR` or `TIMEOUT`, or took more than 200 ms. All other results are **good**. The breaker counts as **open** from its first rejection until it closes, including while it is half-open. The calls that it allows during that time are **probes**.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 故障时打开, en: Open in an outage }
    task:
      zh: |
        服务宕机，所有调用都立即失败。每秒有 2 到 400 次调用，一次运行最长两分钟。一秒内至少有 10 次调用和 10 个结果，且至少 90% 是坏结果，就称为*故障秒*。
      en: |
        The service goes down, and every call fails immediately. A run has 2 to 400 calls per second, and lasts up to two minutes. A second is a *bad second* if it has at least 10 calls and 10 results, and at least 90% of those results are bad.
    rules:
      - property: opens
        zh: 任意连续 3 个故障秒内，至少要拒绝一次调用。
        en: If 3 consecutive seconds are bad, you must reject at least one call during them.
      - property: probes-again
        zh: 拒绝调用期间，至少每 3 秒放行一次试探。
        en: While you reject calls, allow a probe at least every 3 s.
    hints:
      - zh: |
          `badInARow` 达到或超过 5 时，把 `openUntilMicros` 设为 `nowMicros + PAUSE_MICROS`。
        en: |
          When `badInARow` is 5 or more, set `openUntilMicros` to `nowMicros + PAUSE_MICROS`.
    families:
      - { id: hard-down, visible: 2, hidden: 4, points: 15 }
  - title: { zh: 什么才算故障, en: What counts as a failure }
    task:
      zh: |
        正常的服务在 200 毫秒内响应，但可能有零星的错误和大量的 `CLIENT_ERROR`。及时返回的 `CLIENT_ERROR` 是好结果。*窗口*是上次关闭以来最近的若干个结果，大小由你决定。
      en: |
        A healthy service responds within 200 ms, but can return isolated errors and many `CLIENT_ERROR`s. A fast `CLIENT_ERROR` is a good result. Your *window* holds the latest results since the breaker last closed. You choose its size.
    rules:
      - property: refuses-for-cause
        zh: 窗口里至少有 5 个坏结果，并且至少占三分之一，才能打开。
        en: Open only if your window has at least 5 bad results, and they make up at least a third of it.
      - property: refuses-for-cause
        zh: 另外，有 5 次调用同时在途且都已超过 200 毫秒时，也可以打开。
        en: As an alternative, you may open when 5 calls have each been in flight for more than 200 ms.
    hints:
      - zh: |
          能响应“没有这件商品”，说明服务是正常的。半秒才返回的 `OK` 却是坏结果，下一关会遇到。
        en: |
          A service that responds "no such product" is working. An `OK` after half a second is a bad result, as the next stage shows.
    families:
      - { id: stray-errors, visible: 2, hidden: 16, points: 10 }
      - { id: client-errors, visible: 2, hidden: 4, points: 10 }
  - title: { zh: 限制试探, en: Limit the probes }
    task:
      zh: |
        服务可能变慢或卡死，流量可能突增。调用在 1 秒后超时。
      en: |
        The service can be slow or hang, and traffic can spike. A call times out after 1 s.
    rules:
      - property: few-probes
        zh: 在途的试探最多 3 个。
        en: At most 3 probes may be in flight.
      - property: few-probes
        zh: 任意一秒内最多发出 6 个试探。
        en: At most 6 probes may start within any second.
      - property: few-probes
        zh: 至少有一次试探得到好结果，才能关闭。
        en: Close only after a good probe.
      - property: refuses-for-cause
        zh: 连续 5 次试探得到好结果后，必须关闭。
        en: After 5 consecutive good probes, the breaker must be closed.
    hints:
      - zh: |
          试探可能一秒后才有结果，这期间 `allow` 还会被调用很多次。放行试探时就定好下一次试探的时间，这样即使结果丢失也不会卡住。
        en: |
          A probe can take a second, and `allow` is called many times meanwhile. When you allow a probe, set the time of the next one. A lost result then cannot block you either.
    families:
      - { id: gray-failure, visible: 2, hidden: 8, points: 10 }
      - { id: no-answer, visible: 2, hidden: 6, points: 10 }
  - title: { zh: 丢失和过时的结果, en: Lost and stale results }
    task:
      zh: |
        故障可能反复出现，时长不限。结果不按顺序到达，**也可能永远不来**。放行满 1 秒仍无结果的调用不再算在途，也不算坏结果。

        *正常期*从故障结束 4 秒后开始，到下一次故障为止；结果丢失也算故障。理想断路器直接知道服务是否正常，设它在正常期内返回 N 个带评论的页面。
      en: |
        Faults can recur and last for any time. Results arrive in any order, **or never**. After 1 s, a call without a result is no longer in flight, and is not a bad result.

        A *healthy period* starts 4 s after a fault ends, and lasts until the next one. Lost results count as a fault. An ideal breaker always knows the service's health. Let N be the number of pages with reviews that it serves in a healthy period.
    rules:
      - property: few-probes
        zh: 打开之前放行的调用不是试探，不能凭它的结果关闭。
        en: A call that started before the breaker opened is not a probe, so its result must not close the breaker.
      - property: reconnects
        zh: 每个正常期内，至少返回 0.95 × N − 10 个带评论的页面。每秒不足 20 次调用时不检查。
        en: In each healthy period, serve at least 0.95 × N − 10 pages with reviews. This is checked only at 20 or more calls per second.
    hints:
      - zh: |
          `nowMicros - tookMicros` 是调用开始的时间。如果早于打开的时刻，就忽略它的结果。
        en: |
          A call started at `nowMicros - tookMicros`. If that was before the breaker opened, ignore its result.
    families:
      - { id: lost-probe, visible: 2, hidden: 8, points: 10 }
      - { id: stragglers, visible: 2, hidden: 12, points: 5 }
      - { id: relapses, visible: 2, hidden: 12, points: 5 }
  - title: { zh: 模糊测试, en: Fuzzing }
    task:
      zh: |
        模糊测试会组合前面各关的所有故障，没有新的规则。
      en: |
        A fuzzer combines all the faults of the earlier stages. There are no new rules.
    families:
      - { id: storm, adversary: 100000, points: 25 }
wrong:
  DoesNothing:
    breaks: opens
    stage: 1
    edit: |
      - count(isBad);
      + // Nothing is counted.
  TripsOnFirstError:
    breaks: refuses-for-cause
    stage: 2
    edit: |
      - if (window.size() >= LEAST_RESULTS && 2 * bad >= window.size()) {
      + if (isBad) {
  # One bad result of one is a hundred percent.
  NoMinimumVolume:
    breaks: refuses-for-cause
    stage: 2
    edit: |
      - if (window.size() >= LEAST_RESULTS && 2 * bad >= window.size()) {
      + if (2 * bad >= window.size()) {
  CountsClientErrors:
    breaks: refuses-for-cause
    stage: 2
    edit: |
      - boolean hasFailed = result == Result.ERROR || result == Result.TIMEOUT;
      + boolean hasFailed = result != Result.OK;
  IgnoresSlowCalls:
    breaks: opens
    stage: 3
    edit: |
      - boolean isBad = hasFailed || tookMicros > SLOW_MICROS;
      + boolean isBad = hasFailed;
  HalfOpenLetsAllThrough:
    breaks: few-probes
    stage: 3
    edit: |
      - nextProbeMicros = nowMicros + TIMEOUT_MICROS + PAUSE_MICROS;
      + // The next call is a probe as well.
  NeverHalfOpens:
    breaks: probes-again
    stage: 1
    edit: |
      - nextProbeMicros = nowMicros + PAUSE_MICROS;
      + nextProbeMicros = Long.MAX_VALUE;
  # Closes when it has heard nothing of its probe.
  NoNewsIsGoodNews:
    breaks: few-probes
    stage: 4
    edit: |
      - nextProbeMicros = nowMicros + TIMEOUT_MICROS + PAUSE_MICROS;
      + isClosed = goodProbes == 0 && nextProbeMicros > sinceMicros;
      + nextProbeMicros = nowMicros + TIMEOUT_MICROS;
  # Takes calls from before it opened for probes.
  BelievesStragglers:
    breaks: few-probes
    stage: 4
    edit: |
      - sinceMicros = nextProbeMicros;
      + // Every result counts.
  # Pauses after good probes too, and for long.
  SlowToClose:
    breaks: reconnects
    stage: 4
    edit: |
      - isClosed = goodProbes == GOOD_PROBES;
      - nextProbeMicros = nowMicros;
      + isClosed = goodProbes == 5;
      + nextProbeMicros = nowMicros + 2 * PAUSE_MICROS;
right: [TimeWindow, CallsUnderWay]
same:
  "nowMicros < nextProbeMicros → nowMicros <= nextProbeMicros": a microsecond more or less, within what the task allows
  "nowMicros - tookMicros < sinceMicros → nowMicros - tookMicros <= sinceMicros": a microsecond more or less, within what the task allows
  "nowMicros - tookMicros → nowMicros + tookMicros": good stragglers are still passed over, and bad ones only lengthen the pause
  "window.size() >= LEAST_RESULTS → window.size() > LEAST_RESULTS": another threshold that the task allows
  "2 * bad >= window.size() → 2 * bad > window.size()": another threshold that the task allows
  "open(nowMicros); → nothing": it probes or opens later, and still in time
  "goodProbes == GOOD_PROBES → goodProbes != GOOD_PROBES": one good probe is enough to close
  "window.size() > WINDOW → window.size() >= WINDOW": another threshold that the task allows
  "nowMicros - probedMicros > TIMEOUT_MICROS → nowMicros - probedMicros >= TIMEOUT_MICROS": a microsecond more or less, within what the task allows
  "nowMicros < roundMicros → nowMicros <= roundMicros": a microsecond more or less, within what the task allows
  "nowMicros - tookMicros < roundMicros → nowMicros - tookMicros <= roundMicros": a microsecond more or less, within what the task allows
  "good < 2 → good <= 2": another threshold that the task allows
  "badResults.size() >= 5 → badResults.size() > 5": another threshold that the task allows
  "2 * badResults.size() >= results.size() → 2 * badResults.size() > results.size()": another threshold that the task allows
  "nowMicros - times.peek() > WINDOW_MICROS → nowMicros - times.peek() >= WINDOW_MICROS": a microsecond more or less, within what the task allows
  "results.clear(); → nothing": old results delay an opening by less than the window
  "nowMicros - underWay.getFirst() > TIMEOUT_MICROS → nowMicros - underWay.getFirst() >= TIMEOUT_MICROS": a microsecond more or less, within what the task allows
  "underWay.size() >= 5 → underWay.size() > 5": another threshold that the task allows
  "++badInARow >= 5 → ++badInARow > 5": another threshold that the task allows
  "nextProbeMicros = nowMicros + TRICKLE_MICROS; → nothing": the last call that was let through has set the pause
  "nowMicros + TRICKLE_MICROS → nowMicros - TRICKLE_MICROS": the last call that was let through has set the pause
