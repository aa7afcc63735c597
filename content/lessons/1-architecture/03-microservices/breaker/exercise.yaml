engine: traffic
role: breaker
class: MyBreaker
title:
  zh: 断路器
  en: A circuit breaker
task:
  zh: |
    写一个断路器：`MyBreaker implements CircuitBreaker`。商品页每次调用评论服务之前先问 `allow`，调用结束后通过 `onResult` 报告结果。

    `ERROR`、`TIMEOUT`，以及任何耗时超过 200 毫秒的结果，都是**坏结果**。其余是**好结果**，`CLIENT_ERROR` 也不例外。断路器一旦拒绝调用，就算**打开**了（半开也算在内）；此后到关闭为止，放行的调用叫**试探**。

    1. **该断就断。** 如果连续 3 秒，每秒都至少有 10 次调用、10 个结果，且至少九成是坏结果，就不能一次都不拒绝。
    2. **不无故拒绝。** 打开要有理由：上次关闭以来，最近的若干个结果（窗口大小自定）里至少坏了 5 个，且至少占三分之一；或者有 5 次调用同时在途，都已超过 200 毫秒。连续 5 次试探得到好结果，就必须关闭。
    3. **试探有节制。** 在途的试探至多 3 个，任意一秒内至多发出 6 个。至少有一次试探得到好结果，才能关闭；打开之前放行的调用不是试探。
    4. **总会再试。** 从上一次放行算起，连续拒绝不得超过 3 秒。
    5. **及时恢复。** 从故障（包括结果丢失）结束 4 秒后到下一次故障，带评论的页面数不得低于全知断路器的 95% 再减 10 个。全知断路器直接看得到服务的好坏。每秒不足 20 次调用时不考查此项。

    每秒有 2 至 400 次调用，可能突增，最长持续两分钟。服务可能宕机、卡死、变慢或部分报错，次数和时长不限；正常时 200 毫秒内必有响应。结果不按顺序到达，**也可能永远不来**：放行满 1 秒仍无结果的调用不再算在途，也不算坏结果。
  en: |
    Write `MyBreaker implements CircuitBreaker`. The product page asks `allow` before each call to the reviews service, and tells `onResult` how the call ended.

    A result is **bad** if it is `ERROR` or `TIMEOUT`, or took more than 200 ms. All others are **good**, `CLIENT_ERROR` too. A breaker that refuses a call is **open**, and the calls that it lets through until it closes are **probes**; half-open counts as open here.

    1. **Open in an outage.** Do not let everything through for 3 seconds in a row, if each has at least 10 calls and 10 results, and at least 90 % of those results are bad.
    2. **Refuse only for cause.** Look at a window of the latest results since you last closed; you choose its size. You may open when at least 5 of them, and at least a third, are bad. You may also open when 5 calls have all been under way for more than 200 ms. Close after 5 good probes in a row at the latest.
    3. **Send few probes.** At most 3 are under way at once, and at most 6 begin within any second. Close only after a good one. A call from before you opened is not a probe.
    4. **Try again.** Do not go on refusing for more than 3 seconds after the last call that you let through.
    5. **Reconnect in time.** From 4 seconds after a fault ends until the next begins, serve at least 95 % as many pages with reviews as an all-knowing breaker would, minus 10 pages. Lost results count as a fault. This is not judged below 20 calls a second.

    There are 2 to 400 calls a second, with sudden crowds, for up to two minutes. The service can be down, hang, be slow or fail some calls, however often and long; when it is well, it answers within 200 ms. Results come in any order, **or never**: after 1 second, a call without a result is no longer under way, and it is not a bad result.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 先学会断开, en: Stop calling }
    families:
      - { id: hard-down, visible: 2, hidden: 4, points: 15 }
  - title: { zh: 什么才算故障, en: What counts as a failure }
    families:
      - { id: stray-errors, visible: 2, hidden: 16, points: 10 }
      - { id: client-errors, visible: 2, hidden: 4, points: 10 }
  - title: { zh: 小心试探, en: Probe with care }
    families:
      - { id: gray-failure, visible: 2, hidden: 8, points: 10 }
      - { id: no-answer, visible: 2, hidden: 6, points: 10 }
  - title: { zh: 丢失和过时的结果, en: Lost and stale results }
    families:
      - { id: lost-probe, visible: 2, hidden: 8, points: 10 }
      - { id: stragglers, visible: 2, hidden: 12, points: 5 }
      - { id: relapses, visible: 2, hidden: 12, points: 5 }
  - title: { zh: 什么都可能发生, en: Anything goes }
    families:
      - { id: storm, adversary: 100000, points: 25 }
hints:
  - zh: 第一关：`badInARow` 达到或超过 5 时，把 `openUntilMicros` 设为当前时间加上冷却时间。
    en: "The first stage: when `badInARow` is 5 or more, set `openUntilMicros` to one pause from now."
  - zh: 第二关：能回答“没有这件商品”，说明服务是好的。反过来，半秒才回来的 `OK` 却是坏消息，下一关会遇到。
    en: "The second stage: a service that answers “no such product” works. An `OK` after half a second is bad news, though, as the next stage shows."
  - zh: 第三关：试探可能一秒后才有结果，这期间 `allow` 还会被问很多次。放行试探的同时就定好下一次试探的时间，这样即使结果丢了也不会卡住。
    en: "The third stage: a probe can take a second, and `allow` is asked many times meanwhile. As you let a probe through, set the time of the next one. Then a lost result cannot hold you up either."
  - zh: 第四关：用 `nowMicros` 减去 `tookMicros`，就是这次调用开始的时间。如果早于打开的时刻，不要理会它的结果。
    en: "The fourth stage: `nowMicros - tookMicros` is when the call began. If that was before you opened, ignore its result."
wrong:
  DoesNothing:
    breaks: opens
    edit: |
      - count(isBad);
      + // Nothing is counted.
  TripsOnFirstError:
    breaks: refuses-for-cause
    edit: |
      - if (window.size() >= LEAST_RESULTS && 2 * bad >= window.size()) {
      + if (isBad) {
  # One bad result of one is a hundred percent.
  NoMinimumVolume:
    breaks: refuses-for-cause
    edit: |
      - if (window.size() >= LEAST_RESULTS && 2 * bad >= window.size()) {
      + if (2 * bad >= window.size()) {
  CountsClientErrors:
    breaks: refuses-for-cause
    edit: |
      - boolean hasFailed = result == Result.ERROR || result == Result.TIMEOUT;
      + boolean hasFailed = result != Result.OK;
  IgnoresSlowCalls:
    breaks: opens
    edit: |
      - boolean isBad = hasFailed || tookMicros > SLOW_MICROS;
      + boolean isBad = hasFailed;
  HalfOpenLetsAllThrough:
    breaks: few-probes
    edit: |
      - nextProbeMicros = nowMicros + TIMEOUT_MICROS + PAUSE_MICROS;
      + // The next call is a probe as well.
  NeverHalfOpens:
    breaks: probes-again
    edit: |
      - nextProbeMicros = nowMicros + PAUSE_MICROS;
      + nextProbeMicros = Long.MAX_VALUE;
  # Closes when it has heard nothing of its probe.
  NoNewsIsGoodNews:
    breaks: few-probes
    edit: |
      - nextProbeMicros = nowMicros + TIMEOUT_MICROS + PAUSE_MICROS;
      + isClosed = goodProbes == 0 && nextProbeMicros > sinceMicros;
      + nextProbeMicros = nowMicros + TIMEOUT_MICROS;
  # Takes calls from before it opened for probes.
  BelievesStragglers:
    breaks: few-probes
    edit: |
      - sinceMicros = nextProbeMicros;
      + // Every result counts.
  # Pauses after good probes too, and for long.
  SlowToClose:
    breaks: reconnects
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
