engine: traffic
role: calls
class: MyCalls
difficulty: hard
title:
  zh: 七种调用，七种策略
  en: Seven kinds of calls
task:
  zh: |
    实现**调用策略**：`MyCalls implements CallPolicy`。用 `call.send(replica, timeoutMicros)` 发起尝试，在 `onReply` 里接收结果，用 `succeed()`、`fallBack()` 或 `fail()` 响应调用方。

    副本有 2 到 4 个，每秒有 30 到 100 次调用，最长两分钟。正常的副本在 50 毫秒内响应，除非它同时有超过 16 次尝试。
  en: |
    Implement a **call policy**: `MyCalls implements CallPolicy`. Start an attempt with `call.send(replica, timeoutMicros)`, and receive its result in `onReply`. Respond to the caller with `succeed()`, `fallBack()` or `fail()`.

    There are 2 to 4 replicas and 30 to 100 calls per second, for up to two minutes. A healthy replica replies within 50 ms, unless it has more than 16 concurrent attempts.
steps: 40000000
reveal: trace
stages:
  - title: { zh: 故障转移, en: Failover }
    task:
      zh: |
        本关只有 `READ`，截止时间是 500 毫秒。任何副本随时可能*出故障*：宕机、卡死、变慢或报错，处理完积压才算恢复。

        一种调用每连续 100 次至少成功 90 次，就称它*可用*。故障开始和结束前后 0.5 秒内的调用不计。
      en: |
        All calls are `READ`s, with a deadline of 500 ms. Any replica can become *unhealthy* at any time: it is down, hangs, is slow or returns errors. It stays unhealthy until it has drained its queue.

        A kind of call is *available* if at least 90 of any 100 consecutive calls succeed. Calls within 0.5 s of a fault's start or end are not counted.
    rules:
      - property: deadline-kept
        zh: 每次调用都必须在截止时间内响应。
        en: Respond to every call by its deadline.
      - property: true-answer
        zh: 收到 `OK` 才能调用 `succeed()`，收到之后就不能调用 `fail()`。
        en: Call `succeed()` only after an `OK`, and never call `fail()` after one.
      - property: no-needless-attempt
        zh: 收到 `OK` 之后、`fail()` 之后、截止时间之后，都不能再发起尝试。
        en: Send no attempt after an `OK`, after `fail()`, or after the deadline.
      - property: served-when-well
        zh: 所有副本连续正常 3 秒后，每种调用都必须可用。
        en: Every kind of call must be available once all replicas have been healthy for 3 s.
      - property: one-fault-masked
        zh: 最近 3 秒内只有一个副本出故障时，`READ` 必须可用。
        en: "`READ` must be available if only one replica was unhealthy in the last 3 s."
    hints:
      - zh: |
          `READ` 失败后，只要 `attempts()` 还不到 3，就发给下一个副本。最后一个副本的下一个是 0 号。
        en: |
          When a `READ` fails and `attempts()` is below 3, send it to the next replica. After the last replica comes replica 0.
    families:
      - { id: read-dead-replica, visible: 2, hidden: 6, points: 10 }
      - { id: read-gray-replica, visible: 1, hidden: 6, points: 5 }
  - title: { zh: 快速失败与安全失败, en: Failfast and failsafe }
    task:
      zh: |
        `PAY`（截止时间 500 毫秒）不是幂等的。`AUDIT`（100 毫秒）写一行允许丢失的日志；统计可用性时，它收到 `OK` 就算成功。
      en: |
        `PAY` (deadline 500 ms) is not idempotent. `AUDIT` (100 ms) writes a log line that may be lost. For availability, an `AUDIT` succeeds if it gets an `OK`.
    rules:
      - property: paid-once
        zh: 此前的尝试全都是 `REFUSED`，才能再次发送 `PAY`。
        en: Send a `PAY` again only if every earlier attempt was `REFUSED`.
      - property: deadline-kept
        zh: "`PAY` 得到其他结果后，必须在 10 毫秒内响应。"
        en: After any other result of a `PAY`, respond within 10 ms.
      - property: main-path-spared
        zh: 不能对 `AUDIT` 调用 `fail()`。
        en: Never call `fail()` for an `AUDIT`.
      - property: true-answer
        zh: "`fallBack()` 只能用于 `AUDIT`、`SUGGEST` 和 `NOTIFY`。"
        en: Use `fallBack()` only for `AUDIT`, `SUGGEST` and `NOTIFY`.
    hints:
      - zh: |
          在 `onReply` 里按 `call.kind()` 分别处理。这两种调用都只需尝试一次，区别在于失败后怎样响应。
        en: |
          In `onReply`, switch on `call.kind()`. One attempt is enough for both kinds; they differ in how they respond to a failure.
    families:
      - { id: pay-in-doubt, visible: 1, hidden: 6, points: 5 }
      - { id: audit-sink-down, visible: 1, hidden: 3, points: 5 }
  - title: { zh: 并行与广播, en: Forking and broadcast }
    task:
      zh: |
        `QUOTE`（截止时间 60 毫秒）来不及重试。`FLUSH`（500 毫秒）要清空每个副本的缓存。
      en: |
        `QUOTE` (deadline 60 ms) has no time for a retry. `FLUSH` (500 ms) clears the cache of every replica.
    rules:
      - property: one-fault-masked
        zh: 最近 3 秒内只有一个副本出故障时，`QUOTE` 必须可用。
        en: "`QUOTE` must be available if only one replica was unhealthy in the last 3 s."
      - property: all-told
        zh: 即使有副本失败，也要在截止时间内把 `FLUSH` 发给每个副本。`fail()` 之后仍可以发送。
        en: Send a `FLUSH` to every replica by its deadline, even if one fails. You may still send it after `fail()`.
      - property: true-answer
        zh: 每个副本都返回 `OK`，`FLUSH` 才算收到了 `OK`。
        en: A `FLUSH` has succeeded only when every replica has returned `OK`.
    hints:
      - zh: |
          两种调用都一开始就发给所有副本。`QUOTE` 要等 `pending()` 为 0 才能报错，`FLUSH` 要等 `confirmed()` 等于 `replicas()` 才算成功。
        en: |
          Send both kinds to all replicas immediately. Fail a `QUOTE` only when `pending()` is 0. Let a `FLUSH` succeed only when `confirmed()` equals `replicas()`.
    families:
      - { id: quote-in-a-hurry, visible: 2, hidden: 6, points: 5 }
      - { id: flush-everywhere, visible: 2, hidden: 6, points: 5 }
  - title: { zh: 沉默失败与故障恢复, en: Failsilent and failback }
    task:
      zh: |
        `SUGGEST`（截止时间 200 毫秒）可有可无。`NOTIFY`（100 毫秒）可以在截止时间之后送达：`fallBack()` 表示把它加入*积压*，直到收到 `OK`；统计可用性时这也算成功。
      en: |
        `SUGGEST` (deadline 200 ms) is optional. `NOTIFY` (100 ms) may be delivered after its deadline. If you call `fallBack()` for it, it counts as successful, and stays in your backlog until an attempt returns `OK`.
    rules:
      - property: main-path-spared
        zh: 不能对 `SUGGEST` 调用 `fail()`。
        en: Never call `fail()` for a `SUGGEST`.
      - property: left-alone
        zh: "`SUGGEST` 在某个副本上超时后，500 毫秒内不能再向它发送 `SUGGEST`。"
        en: After a `SUGGEST` times out at a replica, send no `SUGGEST` to that replica for 500 ms.
      - property: backlog-drains
        zh: "`NOTIFY` 加入积压后，所有副本一旦连续正常 3 秒，它必须已经收到 `OK`。"
        en: Drain the backlog. Once a `NOTIFY` has spent 3 s in it with all replicas healthy, it must have been delivered.
      - property: backlog-bounded
        zh: 积压最多 50 条。
        en: The backlog may hold at most 50 calls.
      - property: main-path-spared
        zh: 另有至少 20 条 `NOTIFY` 尚未送达时，才能对 `NOTIFY` 调用 `fail()`。
        en: Call `fail()` for a `NOTIFY` only if at least 20 others are undelivered.
      - property: no-needless-attempt
        zh: 同一条 `NOTIFY` 每秒最多发送 5 次。
        en: Send each `NOTIFY` at most 5 times per second.
    hints:
      - zh: |
          对于 `SUGGEST`，给每个副本记录一个“跳过到何时”的时间。
        en: |
          For `SUGGEST`, store for each replica the time until which you skip it.
      - zh: |
          把积压的调用放进集合，用 `wakeAfter` 定时，在 `onWake` 里重试。那时 `leftMicros()` 已经是 0，所以要用固定的超时。
        en: |
          Keep the backlog in a set, call `wakeAfter`, and retry in `onWake`. By then `leftMicros()` is 0, so use a fixed timeout.
    families:
      - { id: suggest-hangs, visible: 1, hidden: 5, points: 10 }
      - { id: notify-backlog, visible: 1, hidden: 9, points: 10 }
  - title: { zh: 重试预算, en: A retry budget }
    task:
      zh: |
        所有副本可能同时出故障。一次调用第一次之后的尝试都是*重试*。`QUOTE` 和 `FLUSH` 在每个副本上的第一次尝试不算重试，`NOTIFY` 的尝试不计。重试没有带回调用仍然需要的 `OK`，就是*无效重试*。
      en: |
        All replicas can now fail together. A *retry* is any attempt after a call's first. For `QUOTE` and `FLUSH`, the first attempt at each replica is not a retry. Attempts of `NOTIFY` are not counted. A retry is *wasted* if it does not return `OK`, or if the call no longer needed that `OK`.
    rules:
      - property: retries-in-budget
        zh: 任意一段时间内，如果有 n 次调用到达，无效重试最多 40 + n / 5 次。
        en: In any period in which n calls arrive, at most 40 + n / 5 retries may be wasted.
    hints:
      - zh: |
          使用令牌桶：每次调用增加 0.1 个令牌，上限约 15 个。重试一次花一个，成功了就退回；不退的话，一个宕机的副本就能耗光预算。
        en: |
          Use a token bucket. Each call adds 0.1 tokens, up to about 15. A retry costs one token. Refund it if the retry succeeds, or a single failed replica will exhaust the budget.
    families:
      - { id: read-total-outage, visible: 1, hidden: 8, points: 15 }
  - title: { zh: 混合调用与模糊测试, en: Mixed calls and fuzzing }
    task:
      zh: |
        七种调用和各种故障组合出现。流量还可能突增到平时的三倍，这期间视同所有副本都有故障。没有新的规则。
      en: |
        All seven kinds of calls and all faults are combined. The load can also spike to three times its usual level. During a spike, all replicas count as unhealthy. There are no new rules.
    families:
      - { id: seven-kinds, visible: 1, hidden: 5, points: 10 }
      - { id: storm, adversary: 100000, points: 20 }
wrong:
  DoesNothing: { breaks: deadline-kept, stage: 1 }
  # Asks two replicas for every read, before either has had time to reply.
  HedgesAtOnce:
    breaks: retries-in-budget
    stage: 5
    edit: |
      - case READ, AUDIT, NOTIFY -> send(call, call.turn());
      + case AUDIT, NOTIFY -> send(call, call.turn());
      + case READ -> {
      +   send(call, call.turn());
      +   send(call, next(call));
      + }

      - case READ -> failOver(call);
      + // Both attempts are already in flight.

      - case QUOTE -> {
      + case READ, QUOTE -> {
  # Retries that help use up the budget too.
  NoRefund:
    breaks: one-fault-masked
    stage: 5
    edit: |
      - earn(1);
      + // The token is gone.
  ForksPayments:
    breaks: paid-once
    stage: 2
    edit: |
      - case PAY -> call.send(call.turn(), call.leftMicros());
      + case PAY -> sendToAll(call);
  FailsPaymentsOver:
    breaks: paid-once
    stage: 2
    edit: |
      - case PAY, FLUSH -> call.fail();
      + case PAY -> failOver(call);
      + case FLUSH -> call.fail();
  HidesMainErrors:
    breaks: true-answer
    stage: 2
    edit: |
      - case PAY, FLUSH -> call.fail();
      + case PAY, FLUSH -> call.fallBack();
  AuditFailsTheCaller:
    breaks: main-path-spared
    stage: 2
    edit: |
      - case AUDIT -> call.fallBack();
      + case AUDIT -> call.fail();
  FlushesOne:
    breaks: all-told
    stage: 3
    edit: |
      - case QUOTE, FLUSH -> sendToAll(call);
      + case QUOTE -> sendToAll(call);
      + case FLUSH -> {
      +   send(call, call.turn());
      +   call.fail();
      + }
  SilenceInMillis:
    breaks: left-alone
    stage: 4
    edit: |
      - private static final long SILENCE_MICROS = 1_000_000;
      + private static final long SILENCE_MICROS = 1_000;
  SilentForGood:
    breaks: served-when-well
    stage: 4
    edit: |
      - silentUntil.put(replica, call.nowMicros() + SILENCE_MICROS);
      + silentUntil.put(replica, Long.MAX_VALUE);
  UnboundedBacklog:
    breaks: backlog-bounded
    stage: 4
    edit: |
      - private static final int MOST_OWED = 40;
      + private static final int MOST_OWED = Integer.MAX_VALUE;
  RedeliversAtOnce:
    breaks: no-needless-attempt
    stage: 4
    edit: |
      - call.wakeAfter((long) (LEAST_PAUSE_MICROS * (1 + call.random())));
      + onWake(call);
  # A full backlog turns away what is in it, too.
  DropsWhatItOwes:
    breaks: backlog-drains
    stage: 4
    edit: |
      - if (owed.contains(call) || owed.size() < MOST_OWED) {
      + if (owed.size() < MOST_OWED) {
  SavesUpForAStorm:
    breaks: retries-in-budget
    stage: 5
    edit: |
      - tokens = Math.min(MOST_TOKENS, tokens + more);
      + tokens += more;
right: [Hedges, StaysWithWhoWorks]
same:
  "tokens >= 1 → tokens > 1": another threshold that the task allows
  "call.attempts() < MOST_ATTEMPTS → call.attempts() <= MOST_ATTEMPTS": another threshold that the task allows
  "owed.size() < MOST_OWED → owed.size() <= MOST_OWED": another threshold that the task allows
  "call.nowMicros() < silentUntil.getOrDefault(call.turn(), 0L) → call.nowMicros() <= silentUntil.getOrDefault(call.turn(), 0L)": a microsecond more or less, within what the task allows
  "call.wakeAfter(50_000); → nothing": without a hedge the read is tried again after its timeout, still in time
  "secondAttempt(call, 12); → nothing": without a hedge the read is tried again after its timeout, still in time
  "tokens >= leastTokens → tokens > leastTokens": another threshold that the task allows
  "tokens > 20 → tokens >= 20": another threshold that the task allows
  "call.nowMicros() >= silentUntil[replica] → call.nowMicros() > silentUntil[replica]": a microsecond more or less, within what the task allows
  "call.nowMicros() < silentUntil → call.nowMicros() <= silentUntil": a microsecond more or less, within what the task allows
  "credit >= 10 → credit > 10": another threshold that the task allows
  "backlog.size() < 20 → backlog.size() <= 20": another threshold that the task allows
