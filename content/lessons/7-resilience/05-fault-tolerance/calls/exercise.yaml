engine: traffic
role: calls
class: MyCalls
title:
  zh: 七种调用，七种策略
  en: Seven kinds of calls
task:
  zh: |
    写一个**调用策略**：`MyCalls implements CallPolicy`。用 `call.send(replica, timeoutMicros)` 发起尝试，在 `onReply` 里得知结果，并在截止时间内答复调用方。第一关只有 `READ`。

    - **`READ`**（截止时间 500 毫秒）：一个副本出故障时仍要成功。
    - **`PAY`**（500 毫秒）：此前的尝试全是 `REFUSED` 才可以再发；得到其他结果后，10 毫秒内答复。
    - **`AUDIT`**（100 毫秒）：不许 `fail()`。
    - **`QUOTE`**（60 毫秒）：一个副本出故障时仍要成功。
    - **`FLUSH`**（500 毫秒）：即使有副本失败，也要发给每个副本；全部 `OK` 才算完成。
    - **`SUGGEST`**（200 毫秒）：不许 `fail()`。每当它在某个副本上超时，500 毫秒内不再向该副本发 `SUGGEST`。
    - **`NOTIFY`**（100 毫秒）：`fallBack()` 表示答应补发，此后所有副本一旦连续正常 3 秒，它必须已经收到 `OK`。最多欠 50 条；另有至少 20 条尚未送达时，才可以 `fail()`。同一条一秒内至多发 5 次。

    各种调用都要遵守：

    - **如实答复。** 收到所需的 `OK` 才能 `succeed()`，收到了就不能 `fail()`。`fallBack()` 只用于 `AUDIT`、`SUGGEST` 和 `NOTIFY`。
    - **该停就停。** 收到所需的 `OK` 之后、`fail()` 之后（`FLUSH` 除外）、截止时间之后（`NOTIFY` 除外），都不再发送。
    - **能成则成。** 所有副本连续正常 3 秒后，同一种调用每连续 100 次至少成功 90 次（`AUDIT` 收到 `OK` 即可，`NOTIFY` 答应补发即可）。对 `READ` 和 `QUOTE`，这 3 秒里有一个副本出故障时也是如此。故障开始、结束前后半秒不计。
    - **重试预算。** 第一次之后的尝试都是重试（`QUOTE` 和 `FLUSH` 按副本分别计，`NOTIFY` 不计）；没有带回仍然需要的 `OK`，就是白费。任意一段时间内，白费的重试不超过这段时间调用数的五分之一再加 40。

    副本有 2 到 4 个，每秒有 30 到 100 次调用，最长两分钟。正常的副本只要不排队（它能同时处理 16 个），50 毫秒内就会回复。任何副本随时可能宕机、卡死、变慢或报错，消化完积压才算恢复。流量可能突增到三倍，这期间视同所有副本都有故障。
  en: |
    Write a **call policy**: `MyCalls implements CallPolicy`. Make attempts with `call.send(replica, timeoutMicros)`, hear of them in `onReply`, and answer each call by its deadline. The first stage has only `READ`. A replica is *ill* if it is down, hangs, is slow or replies with errors.

    - **`READ`** (deadline 500 ms): must succeed even while one replica is ill.
    - **`PAY`** (500 ms): is sent again only if every attempt so far was `REFUSED`. After any other reply, answer within 10 ms.
    - **`AUDIT`** (100 ms): never `fail()`.
    - **`QUOTE`** (60 ms): must succeed even while one replica is ill.
    - **`FLUSH`** (500 ms): is sent to every replica, even if one fails, and needs an `OK` from each.
    - **`SUGGEST`** (200 ms): never `fail()`. Whenever one times out at a replica, send none there for 500 ms.
    - **`NOTIFY`** (100 ms): `fallBack()` promises to deliver it: once all replicas have been well for 3 s after that, it must have its `OK`. Owe at most 50; you may `fail()` only if at least 20 others are undelivered. Send each at most 5 times in a second.

    For all kinds:

    - **Tell the truth.** `succeed()` only with the `OK` that is needed, `fail()` only without. `fallBack()` is for `AUDIT`, `SUGGEST` and `NOTIFY` alone.
    - **Stop.** Send nothing once a call has the `OK` that it needs, after `fail()` (except `FLUSH`), or after its deadline (except `NOTIFY`).
    - **Get through.** When all replicas have been well for 3 s, 90 of any 100 calls of a kind in a row succeed (for `AUDIT` an `OK` will do, for `NOTIFY` a promise). For `READ` and `QUOTE` that also holds if one replica was ill in those 3 s. Half a second around a fault's start and end is not counted.
    - **Keep to the budget.** Each attempt after the first is a retry (`QUOTE` and `FLUSH` count by replica, `NOTIFY` not at all). It is wasted unless it brings an `OK` that was still needed. In any stretch of time, waste at most 40 plus a fifth of the calls that came in it.

    There are 2 to 4 replicas and 30 to 100 calls a second, for up to two minutes. A well replica replies within 50 ms, unless it has more than 16 attempts at once. Any of them can fall ill at any time, and stays so until it has worked off its queue. In a rush, of up to three times the load, all count as ill.
steps: 40000000
reveal: trace
stages:
  - title: { zh: 故障转移, en: Failover }
    families:
      - { id: read-dead-replica, visible: 2, hidden: 6, points: 10 }
      - { id: read-gray-replica, visible: 1, hidden: 6, points: 5 }
  - title: { zh: 快速失败与安全失败, en: Failfast and failsafe }
    families:
      - { id: pay-in-doubt, visible: 1, hidden: 6, points: 5 }
      - { id: audit-sink-down, visible: 1, hidden: 3, points: 5 }
  - title: { zh: 并行与广播, en: Forking and broadcast }
    families:
      - { id: quote-in-a-hurry, visible: 2, hidden: 6, points: 5 }
      - { id: flush-everywhere, visible: 2, hidden: 6, points: 5 }
  - title: { zh: 沉默失败与故障恢复, en: Failsilent and failback }
    families:
      - { id: suggest-hangs, visible: 1, hidden: 5, points: 10 }
      - { id: notify-backlog, visible: 1, hidden: 9, points: 10 }
  - title: { zh: 重试预算, en: A retry budget }
    families:
      - { id: read-total-outage, visible: 1, hidden: 8, points: 15 }
  - title: { zh: 什么都可能发生, en: Anything goes }
    families:
      - { id: seven-kinds, visible: 1, hidden: 5, points: 10 }
      - { id: storm, adversary: 100000, points: 20 }
hints:
  - zh: |
      第一关：`READ` 失败后，只要 `attempts()` 还不到 3，就发给下一个副本。最后一个副本的下一个是 0 号。
    en: |
      The first stage: when a `READ` fails and `attempts()` is still below 3, send it to the next replica. After the last one comes replica 0.
  - zh: |
      `QUOTE` 和 `FLUSH` 都可以一开始就发给所有副本，区别在于何时答复：`QUOTE` 要等 `pending()` 归零才能报错，`FLUSH` 要等 `confirmed()` 等于副本数才算成功。
    en: |
      `QUOTE` and `FLUSH` can both go to all replicas at once. A `QUOTE` should fail only when `pending()` is 0; a `FLUSH` may succeed only when `confirmed()` equals `replicas()`.
  - zh: |
      `SUGGEST`：给每个副本记一个“沉默到何时”。`NOTIFY`：把欠着的调用放进集合，用 `wakeAfter` 定时，在 `onWake` 里补发。那时 `leftMicros()` 已经是 0，不能再拿它当超时。
    en: |
      `SUGGEST`: note for each replica until when it is left alone. `NOTIFY`: keep what you owe in a set, call `wakeAfter`, and send again in `onWake`. By then `leftMicros()` is 0, and no use as a timeout.
  - zh: |
      预算：每次调用攒 0.1 个令牌，最多攒十几个；重试一次花一个，成功了就退回。不退的话，一个宕机的副本就能把预算耗光。
    en: |
      The budget: each call earns a tenth of a token, up to a dozen or so. A retry costs one, which comes back if it succeeds. Without that, one dead replica uses up the budget.
wrong:
  DoesNothing: deadline-kept
  # Asks two replicas for every read, before either has had time to reply.
  HedgesAtOnce:
    breaks: retries-in-budget
    edit: |
      - case READ, AUDIT, NOTIFY -> send(call, call.turn());
      + case AUDIT, NOTIFY -> send(call, call.turn());
      + case READ -> {
      +   send(call, call.turn());
      +   send(call, next(call));
      + }

      - case READ -> failOver(call);
      + // Both attempts are under way already.

      - case QUOTE -> {
      + case READ, QUOTE -> {
  # Retries that help use up the budget too.
  NoRefund:
    breaks: one-fault-masked
    edit: |
      - earn(1);
      + // The token is gone.
  ForksPayments:
    breaks: paid-once
    edit: |
      - case PAY -> call.send(call.turn(), call.leftMicros());
      + case PAY -> sendToAll(call);
  FailsPaymentsOver:
    breaks: paid-once
    edit: |
      - case PAY, FLUSH -> call.fail();
      + case PAY -> failOver(call);
      + case FLUSH -> call.fail();
  HidesMainErrors:
    breaks: true-answer
    edit: |
      - case PAY, FLUSH -> call.fail();
      + case PAY, FLUSH -> call.fallBack();
  AuditFailsTheCaller:
    breaks: main-path-spared
    edit: |
      - case AUDIT -> call.fallBack();
      + case AUDIT -> call.fail();
  FlushesOne:
    breaks: all-told
    edit: |
      - case QUOTE, FLUSH -> sendToAll(call);
      + case QUOTE -> sendToAll(call);
      + case FLUSH -> {
      +   send(call, call.turn());
      +   call.fail();
      + }
  SilenceInMillis:
    breaks: left-alone
    edit: |
      - private static final long SILENCE_MICROS = 1_000_000;
      + private static final long SILENCE_MICROS = 1_000;
  SilentForGood:
    breaks: served-when-well
    edit: |
      - silentUntil.put(replica, call.nowMicros() + SILENCE_MICROS);
      + silentUntil.put(replica, Long.MAX_VALUE);
  UnboundedBacklog:
    breaks: backlog-bounded
    edit: |
      - private static final int MOST_OWED = 40;
      + private static final int MOST_OWED = Integer.MAX_VALUE;
  RedeliversAtOnce:
    breaks: no-needless-attempt
    edit: |
      - call.wakeAfter((long) (LEAST_PAUSE_MICROS * (1 + call.random())));
      + onWake(call);
  # A full backlog turns away what is in it, too.
  DropsWhatItOwes:
    breaks: backlog-drains
    edit: |
      - if (owed.contains(call) || owed.size() < MOST_OWED) {
      + if (owed.size() < MOST_OWED) {
  SavesUpForAStorm:
    breaks: retries-in-budget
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
