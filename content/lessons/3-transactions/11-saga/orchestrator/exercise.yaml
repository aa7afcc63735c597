engine: commit
role: orchestrator
class: MyOrchestrator
difficulty: medium
title:
  zh: SAGA 编排器
  en: The orchestrator
task:
  zh: |
    实现运行在书店上的 SAGA **编排器**：`MyOrchestrator implements Orchestrator`。三个服务是现成的，都是幂等的。

    与课文不同，**三个步骤的顺序和关键步骤（`pivot`）因订单而异**，请从订单的 `Saga` 读取。关键步骤之前的步骤都可以补偿，`SHIP` 也不例外。图中用方括号标出关键步骤：`SHIP [PAY] CREDIT`。

    用 `context.execute` 和 `context.compensate` 发送请求，在 `onReply` 中接收响应，用 `context.report` 报告结果。没有故障时，一次往返最多 4 毫秒，写盘不花时间。一次运行最多有 200 笔订单。
  en: |
    Implement the saga **orchestrator** on the node Shop: `MyOrchestrator implements Orchestrator`. The three services are provided and idempotent.

    Unlike in the lesson, **the sequence of the three steps and the pivot differ between orders**. Read them from the order’s `Saga`. Every step before the pivot can be compensated, even `SHIP`. Diagrams put the pivot in brackets: `SHIP [PAY] CREDIT`.

    Send requests with `context.execute` and `context.compensate`, receive replies in `onReply`, and report the outcome with `context.report`. Without faults, a round trip takes at most 4 ms and disk writes take no time. A run has at most 200 orders.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 执行与补偿, en: Execute and compensate }
    task:
      zh: |
        服务可能拒绝某个步骤。可以补偿从未请求过或已经补偿过的步骤，也可以重复报告同一个结果。
      en: |
        A service may refuse a step. You may compensate a step that you never requested or already compensated, and you may repeat a report.
    rules:
      - property: saga-in-order
        zh: 前一步返回 `DONE` 之后，才能执行下一步。
        en: Execute a step only after the previous step returned `DONE`.
      - property: saga-in-reverse
        zh: 补偿某一步之前，它后面所有请求过的步骤都必须已返回 `REFUSED` 或 `COMPENSATED`。
        en: Compensate a step only after every later step that you requested returned `REFUSED` or `COMPENSATED`.
      - property: saga-pivot
        zh: 不能补偿关键步骤及其后的步骤。
        en: Never compensate the pivot or a later step.
      - property: saga-truthful
        message: broken.saga.not-COMPLETED
        zh: 三步都返回 `DONE`，才能报告 `COMPLETED`。
        en: Report `COMPLETED` only after all three steps returned `DONE`.
      - property: saga-truthful
        message: broken.saga.not-CANCELLED
        zh: 请求过的步骤都返回了 `REFUSED` 或 `COMPENSATED`，才能报告 `CANCELLED`，此后不能再请求其他步骤。
        en: Report `CANCELLED` only after every requested step returned `REFUSED` or `COMPENSATED`. Request no other step afterwards.
      - property: saga-prompt
        message: broken.saga.slow
        zh: 网络和节点没有故障时，立即得到明确响应的订单必须在 100 毫秒内结束，即使其他订单被阻塞。
        en: Without network or node faults, finish an order within 100 ms if its services give prompt, definite replies. Blocked orders must not delay it.
      - property: saga-prompt
        message: broken.saga.needless
        zh: 这样的订单只要没有步骤被拒绝，结果就必须是 `COMPLETED`。
        en: Such an order must end as `COMPLETED` unless a step was refused.
    hints:
      - zh: |
          本关不需要更多状态。收到 `DONE`，就执行 `saga.steps().get(index + 1)`；没有下一步就报告 `COMPLETED`。
        en: |
          This stage needs no more state. On `DONE`, execute `saga.steps().get(index + 1)`, or report `COMPLETED` if there is no next step.
      - zh: |
          收到 `REFUSED` 或 `COMPENSATED`，就补偿第 `index - 1` 步；没有上一步就报告 `CANCELLED`。
        en: |
          On `REFUSED` or `COMPENSATED`, compensate step `index - 1`, or report `CANCELLED` if there is no previous step.
    solution: Stage1
    families:
      - { id: no-fault, visible: 2, hidden: 8, points: 5 }
      - { id: saga-refusal, visible: 3, hidden: 17, points: 15 }
  - title: { zh: 超时与重试, en: Timeouts and retries }
    task:
      zh: |
        消息可能丢失、重复或延迟。超时或 `ERROR` 都表示结果未知。故障可能持续几分钟，之后每个请求都会得到明确响应。

        只有一个例外：关键步骤**之前**的步骤可能永远不响应或永远返回 `ERROR`，即使它先前响应过。重试间隔取 10 毫秒到 1 秒，并在 2 秒内放弃这样的步骤，就能满足要求。
      en: |
        Messages can be lost, duplicated or delayed. After a timeout or `ERROR`, the step's outcome is unknown. Faults can last minutes; afterwards every request gets a definite reply.

        The exception is a step **before** the pivot: it may stay silent or return `ERROR` forever, even if it replied earlier. It is enough to retry at intervals between 10 ms and 1 s, and to abandon such a step within 2 s.
    rules:
      - property: saga-reported
        zh: 故障停止后 10 秒内，必须报告每笔订单的结果。
        en: Report every order within 10 s after the faults stop.
      - property: saga-pivot
        zh: 请求过关键步骤之后，除非它返回 `REFUSED`，否则不能补偿任何步骤。
        en: After requesting the pivot, compensate nothing unless the pivot returned `REFUSED`.
      - property: saga-one-way
        zh: 一笔订单请求过补偿之后，不能再对它调用 `execute`，重试也不行。
        en: After requesting a compensation, never call `execute` for that order again, not even as a retry.
      - property: saga-no-flood
        zh: 每笔订单每秒最多发送 200 个请求。收到 `ERROR` 后也要先等待再重试。
        en: Send at most 200 requests per order per second. Wait before a retry, also after `ERROR`.
    hints:
      - zh: |
          为每笔订单记录正在等待的请求：哪一步，是执行还是补偿。忽略与它不符的响应和定时器。定时器到期就重试。
        en: |
          For each order, store the pending request: which step, and whether you are executing or compensating it. Ignore replies and timers that do not match it. Retry when the timer expires.
      - zh: |
          只有正在执行且 `index < saga.pivot()` 时才能放弃。超时的步骤可能已经生效，所以要从**这一步**开始补偿。
        en: |
          You may abandon a step only while executing it, and only if `index < saga.pivot()`. It may have taken effect, so compensate **that step** first.
    solution: Stage2
    families:
      - { id: bad-network, visible: 2, hidden: 38, points: 5 }
      - { id: saga-no-answer, visible: 7, hidden: 25, points: 10 }
      - { id: saga-long-wait, visible: 10, hidden: 32, points: 10 }
  - title: { zh: 补偿失败, en: Failing compensations }
    task:
      zh: |
        补偿也可能长时间得不到明确响应。永远无法成功的补偿会返回 `CANNOT_COMPENSATE`，这笔订单需要人工处理。
      en: |
        A compensation can also go without a definite reply for a long time. One that can never succeed returns `CANNOT_COMPENSATE`, and the order then needs manual repair.
    rules:
      - property: saga-reported
        zh: 收到 `CANNOT_COMPENSATE` 后，必须报告 `STUCK`。
        en: Report `STUCK` when a compensation returns `CANNOT_COMPENSATE`.
      - property: saga-truthful
        message: broken.saga.not-STUCK
        zh: 其他情况下不能报告 `STUCK`。
        en: Report `STUCK` only after `CANNOT_COMPENSATE`.
      - property: saga-in-reverse
        zh: 某一步无法补偿时，不能补偿它前面的步骤。
        en: If a step cannot be compensated, do not compensate the steps before it.
    hints:
      - zh: |
          补偿不能因为超时而放弃。一直重试，直到收到 `COMPENSATED` 或 `CANNOT_COMPENSATE`。
        en: |
          Never abandon a compensation because of a timeout. Retry it until it returns `COMPENSATED` or `CANNOT_COMPENSATE`.
    solution: Stage3
    families:
      - { id: saga-hard-way-back, visible: 3, hidden: 47, points: 10 }
      - { id: saga-stuck, visible: 2, hidden: 18, points: 5 }
  - title: { zh: 崩溃恢复, en: Crash recovery }
    task:
      zh: |
        编排器会崩溃：字段和没有刷盘的写入都会丢失，重启时 `start` 被调用。前面的规则在重启前后都必须成立，崩溃前发出的请求和收到的响应仍然算数。
      en: |
        The orchestrator now crashes, which loses its fields and unsynced writes. `start` runs on each restart. All earlier rules hold across restarts: requests sent and replies received before a crash still count.
    rules:
      - property: saga-reported
        zh: 重启后必须继续处理未结束的订单。只有崩溃前还没发出任何请求的订单可以丢弃。
        en: Resume unfinished orders after a restart. You may drop an order only if you had sent no request for it before the crash.
    hints:
      - zh: |
          把正在等待的请求连同 `Saga` 一起写入日志。先 `append`，再 `sync`，然后才发送请求。
        en: |
          Log the pending request together with its `Saga`. Call `append`, then `sync`, and only then send the request.
      - zh: |
          在 `start` 里找出每笔订单的最后一条日志，重发它的请求。订单结束时顺序相反：先报告，再记录它已结束。
        en: |
          In `start`, find the last log record of each order and resend its request. When an order ends, use the opposite order: report first, then log that it ended.
    solution: Reference
    families:
      - { id: saga-crash, visible: 3, hidden: 77, points: 10 }
      - { id: saga-crash-at-log, visible: 3, hidden: 97, points: 10 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。许多订单并发执行，模糊测试会任意组合前面的故障。
      en: |
        There are no new rules. Many orders run concurrently, and a fuzzer combines all the earlier faults.
    hints:
      - zh: |
          检查过期的消息：开始补偿之后，迟到的 `DONE` 或旧的定时器不能让订单继续向前执行。
        en: |
          Check for stale messages. Once you have started to compensate, a delayed `DONE` or an old timer must not move the order forward.
    solution: Reference
    families:
      - { id: saga-crowd, visible: 0, hidden: 3, points: 5 }
      - { id: storm, adversary: 50000, points: 15 }
wrong:
  # Takes the order, and that is all.
  DoesNothing:
    breaks: saga-reported
    stage: 1
    edit: |
      - move(new Next(saga, 0, Way.FORWARD), context);
      + // Somebody else will see to it.
  # Nothing can go wrong with an order that is never begun.
  CancelsEverything:
    breaks: saga-prompt
    stage: 1
    edit: |
      - move(new Next(saga, 0, Way.FORWARD), context);
      + move(new Next(saga, -1, Way.BACK), context);
  # Asks for all steps at once.
  AsksAllAtOnce:
    breaks: saga-in-order
    stage: 1
    edit: |
      - context.execute(next.saga().id(), step);
      + next.saga().steps().forEach(each -> context.execute(next.saga().id(), each));
  # Takes any DONE for that of the step that it waits for.
  IgnoresWhoAnswers:
    breaks: saga-in-order
    stage: 2
    edit: |
      - if (now == null || step != now.saga().steps().get(now.index())) {
      + if (now == null || (step != now.saga().steps().get(now.index()) && (result != SagaResult.DONE || now.index() != 1))) {
  # Begins with the first step when it takes an order back.
  CompensatesFirstToLast:
    breaks: saga-in-reverse
    stage: 1
    edit: |
      - move(new Next(now.saga(), now.index() - 1, Way.BACK), context);
      + move(new Next(now.saga(), Math.min(0, now.index() - 1), Way.BACK), context);
  # A step that never answered has not happened, it thinks.
  SilenceMeansNotDone:
    breaks: saga-truthful
    stage: 2
    edit: |
      - move(new Next(now.saga(), now.index(), Way.BACK), context);
      + move(new Next(now.saga(), now.index() == 0 ? -1 : now.index(), Way.BACK), context);
  # A step that answers ERROR has not happened, it thinks.
  ErrorMeansRefused:
    breaks: saga-in-reverse
    stage: 2
    edit: |
      - } else if (result == SagaResult.REFUSED || result == SagaResult.COMPENSATED) {
      + } else if (result == SagaResult.REFUSED || result == SagaResult.COMPENSATED
      +     || (result == SagaResult.ERROR && now.index() == 1 && now.saga().pivot() == 2)) {
  # Asks for a step for as long as it takes, with the buyer's money in hand.
  NeverGivesUp:
    breaks: saga-reported
    stage: 2
    edit: |
      - if (mayGiveUp && tries >= TRIES_BEFORE_THE_PIVOT) {
      + if (mayGiveUp && tries < 0) {
  # Gives up on the pivot as on any other step.
  GivesUpOnThePivot:
    breaks: saga-pivot
    stage: 2
    edit: |
      - boolean mayGiveUp = now.way() == Way.FORWARD && now.index() < now.saga().pivot();
      + boolean mayGiveUp = now.way() == Way.FORWARD && now.index() <= now.saga().pivot();
  # Knows where the pivot is without looking.
  ShipmentIsThePivot:
    breaks: saga-pivot
    stage: 2
    edit: |
      - boolean mayGiveUp = now.way() == Way.FORWARD && now.index() < now.saga().pivot();
      + boolean mayGiveUp = now.way() == Way.FORWARD && now.index() < Math.max(now.saga().pivot(), now.saga().steps().indexOf(Step.SHIP));
  # Stops asking for a compensation after a few times.
  AbandonsCompensation:
    breaks: saga-reported
    stage: 3
    edit: |
      - } else {
      -   ask(now, tries + 1, context);
      + } else if (now.way() == Way.FORWARD || tries < 8) {
      +   ask(now, tries + 1, context);
  # Calls an order cancelled when there is no more that it could do.
  StuckIsCancelled:
    breaks: saga-truthful
    stage: 3
    edit: |
      - end(order, SagaOutcome.STUCK, context);
      + end(order, SagaOutcome.CANCELLED, context);
  # Retries a compensation that fails permanently, and never reports the order.
  NeverCallsForHelp:
    breaks: saga-reported
    stage: 3
    edit: |
      - end(order, SagaOutcome.STUCK, context);
      + // It will be tried again.
  # Takes back what it can, and so refunds money that the merchant still has.
  SkipsWhatIsStuck:
    breaks: saga-in-reverse
    stage: 3
    edit: |
      - end(order, SagaOutcome.STUCK, context);
      + context.report(order, SagaOutcome.STUCK);
      + if (now.index() > 0) {
      +   move(new Next(now.saga(), now.index() - 1, Way.BACK), context);
      + }
  # Asks first, and writes it down afterwards.
  LogsAfterAsking:
    breaks: saga-reported
    stage: 4
    edit: |
      - context.disk().append(next);
      - context.disk().sync();
      - open.put(order, next);
      - ask(next, 1, context);
      + open.put(order, next);
      + if (next.way() == Way.FORWARD && next.index() == 0) {
      +   ask(next, 1, context);
      + }
      + context.disk().append(next);
      + context.disk().sync();
      + if (next.way() == Way.BACK || next.index() > 0) {
      +   ask(next, 1, context);
      + }
  # Logs its steps, and not that it has turned back.
  ForgetsThatItTurned:
    breaks: saga-one-way
    stage: 4
    edit: |
      - context.disk().append(next);
      + if (next.way() == Way.FORWARD) {
      +   context.disk().append(next);
      + }
  # Writes that an order has ended before it tells the buyer.
  EndsBeforeItReports:
    breaks: saga-reported
    stage: 4
    edit: |
      - context.report(order, outcome);
      - context.disk().append(new Ended(order));
      + context.disk().append(new Ended(order));
      + context.disk().sync();
      + context.report(order, outcome);
  # An ERROR is an answer, so it asks again at once.
  AsksAgainAtOnce:
    breaks: saga-no-flood
    stage: 2
    edit: |
      end(order, SagaOutcome.STUCK, context);
      + } else if (result == SagaResult.ERROR && now.index() >= now.saga().pivot()) {
      +   context.execute(order, step);
  # Makes new orders wait while another one is being taken back.
  WaitsForOthers:
    breaks: saga-prompt
    stage: 1
    edit: |
      Step step = next.saga().steps().get(next.index());
      + if (next.way() == Way.FORWARD && open.values().stream().anyMatch(it -> it.way() == Way.BACK)) {
      +   context.setTimer(200_000, new Retry(next, 1));
      +   return;
      + }
right: [CallsOffAfterACrash, OneSweepForAll]
