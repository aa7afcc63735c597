interface: Checkout
class: MyCheckout
difficulty: easy
download: true
title: { zh: 追踪一笔订单, en: Trace an order }
task:
  zh: |
    顾客问订单为什么这么慢，可四个服务的记录对不到一起。**链路**（trace）用同一个 ID 把一笔订单的所有工作串起来。你来给结账服务加上链路追踪：`MyCheckout implements Checkout`。它已经会扣款、重试和发货。网关、支付服务和仓库是现成的。
  en: |
    A customer asks why an order was slow, but the records of four services cannot be matched up. A *trace* joins all work on one order under one id. You add tracing to the checkout service: `MyCheckout implements Checkout`. It already charges, retries and ships. The gateway, the payment service and the warehouse are provided.
steps: 4000000
reveal: trace
stages:
  - title: { zh: 链路里没有支付服务, en: The trace misses the payment }
    task:
      zh: |
        网关为每笔订单开启一条链路，把它的 ID 放在 `TraceContext` 里发来。起始代码丢掉了这个上下文，所以链路里看不到支付服务。

        | 消息 | 起始代码 | 应当 |
        | --- | --- | --- |
        | 收到 `Order` 1 | 链路 101 | 链路 101 |
        | 发出 `Charge` 1 | 无链路 ✗ | 链路 101 ✓ |
      en: |
        The gateway starts a trace for each order, and sends its id in a `TraceContext`. The starter discards that context, so the payment service is missing from the trace.

        | Message | Starter | Should be |
        | --- | --- | --- |
        | `Order` 1 arrives | trace 101 | trace 101 |
        | `Charge` 1 is sent | no trace ✗ | trace 101 ✓ |
    goal:
      zh: |
        每次扣款都出现在所属订单的链路里。各种消息带有什么，见 `Checkout`。
      en: |
        Each charge appears in the trace of its own order. `Checkout` shows what the messages carry.
    guide:
      zh: |
        **你要做的（一行）：** 在 TODO 1 处，把 `NO_TRACE` 换成订单的上下文 `order.trace()`。
      en: |
        **Your task (one line).** At TODO 1, pass the order's context, `order.trace()`, instead of `NO_TRACE`.
    rules:
      - property: charge-traced
        zh: 每次扣款都属于自己订单的链路。
        en: Every charge belongs to its own order's trace.
        limits:
          zh: |
            - 检查器比较 `Charge` 与所属订单的 `traceId` 和 `sampled`，两者都要相同。
          en: |
            - The check expects a `Charge` to have the same `traceId` and `sampled` as its order.
      - property: shipped
        met: true
        zh: 每笔订单都要扣款，扣款成功后再发货，而且只发一次。
        en: Charge every order, and have it shipped once, after the charge succeeds.
        limits:
          zh: 期限是最后一笔订单或故障之后 1 秒。
          en: Every order must be shipped within 1 s of the run's last order or fault.
    limits:
      zh: 节点不会崩溃，消息不会丢失或重复。没有故障时，消息在 2 毫秒内送达。
      en: No node crashes, and no message is lost or duplicated. Without faults, a message arrives within 2 ms.
    hints:
      - zh: "`charge` 的第二个参数会原样放进 `Charge`。"
        en: The second argument of `charge` goes into the `Charge` message.
    families:
      - { id: first-attempt, visible: 3, hidden: 5, points: 15 }
  - title: { zh: 重试脱离了链路, en: A retry leaves the trace }
    task:
      zh: |
        支付服务现在有时不响应。重试由定时器发起，那时 `Order` 消息早已处理完，上下文也就丢了。例如订单 1 等待期间，订单 2 到达：

        | 消息 | 现在 | 应当 |
        | --- | --- | --- |
        | `Charge` 1 | 链路 101 | 链路 101 |
        | `Charge` 2 | 链路 102 | 链路 102 |
        | 重试 `Charge` 1 | 无链路 ✗ | 链路 101 ✓ |
      en: |
        The payment service now sometimes does not reply. A timer starts the retry, long after the `Order` message was handled, so the context is lost. Here order 2 arrives while order 1 is waiting:

        | Message | Now | Should be |
        | --- | --- | --- |
        | `Charge` 1 | trace 101 | trace 101 |
        | `Charge` 2 | trace 102 | trace 102 |
        | `Charge` 1, retried | no trace ✗ | trace 101 ✓ |
    goal:
      zh: |
        重试的扣款也出现在所属订单的链路里，即使同时有多笔订单在处理。
      en: |
        A retried charge appears in its own order's trace too, even while other orders are in progress.
    guide:
      zh: |
        **你要做的（约 5 行）：** 保存每笔未付款订单的上下文，在 `onTimer` 重试时使用。
      en: |
        **Your task (about 5 lines).** Keep the context of each unpaid order, and use it for the retry in `onTimer`.
    limits:
      zh: 一笔订单最多有 2 次扣款得不到响应。多笔订单会同时处理。
      en: Up to 2 charges of an order get no reply. Several orders are in progress together.
    hints:
      - zh: 只用一个字段保存“当前链路”，会被下一笔订单覆盖。按订单分别保存，或者放进定时器的 `Retry` 里。
        en: A single field for the current trace is overwritten by the next order. Store a context for each order, or put it into the timer's `Retry`.
    families:
      - { id: retries, visible: 3, hidden: 17, points: 20 }
  - title: { zh: 链路断在了队列里, en: The trace ends at the queue }
    task:
      zh: |
        已付款的订单先进入 `queue`，再由定时器成批发给仓库。队列里只有订单号，所以链路到这里就断了。

        | 同一批消息 | 现在 | 应当 |
        | --- | --- | --- |
        | `Ship` 1 | 无链路 ✗ | 链路 101 ✓ |
        | `Ship` 2 | 无链路 ✗ | 链路 102 ✓ |
      en: |
        Paid orders wait in `queue`, and a timer sends them to the warehouse in a batch. The queue holds only order numbers, so each trace ends there.

        | One batch | Now | Should be |
        | --- | --- | --- |
        | `Ship` 1 | no trace ✗ | trace 101 ✓ |
        | `Ship` 2 | no trace ✗ | trace 102 ✓ |
    goal:
      zh: |
        即使多笔订单同一批发货，每笔订单的链路也都延续到仓库。
      en: |
        Each order's trace continues into the warehouse, even when several orders are shipped in one batch.
    guide:
      zh: |
        **你要做的（约 4 行）：** 让上下文跟着订单一起入队，发送 `Ship` 时带上它。
      en: |
        **Your task (about 4 lines).** Queue each order together with its context, and send that context in its `Ship`.
    rules:
      - property: ship-traced
        zh: 每次发货都属于自己订单的链路。
        en: Every shipment belongs to its own order's trace.
        limits:
          zh: |
            - 检查器比较 `Ship` 与所属订单的 `traceId` 和 `sampled`，两者都要相同。
          en: |
            - The check expects a `Ship` to have the same `traceId` and `sampled` as its order.
    hints:
      - zh: 同一批里的订单属于不同的链路。队列的每个元素需要保存什么？
        en: The orders of one batch belong to different traces. What does each element of the queue need to hold?
    families:
      - { id: queue, visible: 3, hidden: 17, points: 20 }
  - title: { zh: 没有响应的扣款看不见, en: A lost charge is invisible }
    task:
      zh: |
        **Span** 是链路里对一次操作的记录。你的服务还没有记录任何 Span，所以没有得到响应的扣款在链路里看不到。

        | 重试过一次的订单 | 现在 | 应当 |
        | --- | --- | --- |
        | 没有得到响应的那次扣款 | 看不到 ✗ | 看得到 ✓ |
        | 你记录的 Span | 没有 ✗ | 两次扣款，一次发货 ✓ |
      en: |
        A *span* records one operation in a trace. Your service records none, so a charge that got no reply is invisible.

        | An order with one retry | Now | Should be |
        | --- | --- | --- |
        | The charge without a reply | invisible ✗ | visible ✓ |
        | Your spans | none ✗ | two charges, one shipment ✓ |
    goal:
      zh: |
        你发出的每个 `Charge` 和 `Ship` 在链路里都有自己的 Span，上接网关的 Span，下接接收方的 Span。见 `Span` 和 `TraceContext`。
      en: |
        Every `Charge` and `Ship` that you send has its own span in the trace, below the gateway's span and above the receiver's. See `Span` and `TraceContext`.
    guide:
      zh: |
        **你要做的（约 8 行）：** 每次发送 `Charge` 或 `Ship` 时：

        1. 生成新的 Span ID，例如 `context.random().nextLong()`。
        2. 调用 `context.emit(new Span(traceId, id, parentId, name))`，其中 `parentId` 是订单上下文里的 `spanId`。
        3. 在消息里发送带有新 ID 的 `TraceContext`，让接收方的 Span 挂在你的 Span 下面。
      en: |
        **Your task (about 8 lines).** For each `Charge` and `Ship` that you send:

        1. Make a new span id, such as `context.random().nextLong()`.
        2. Call `context.emit(new Span(traceId, id, parentId, name))`, where `parentId` is the `spanId` of the order's context.
        3. Send a `TraceContext` with the new id, so that the receiver's span becomes a child of yours.
    rules:
      - property: own-span
        zh: 链路里的每次调用都能区分开，重试也不例外。
        en: Any two calls in a trace can be told apart, even a call and its retry.
        limits:
          zh: |
            - 调用靠它携带的 `spanId` 区分，每次调用的都必须是新的。
            - 只需在一条链路内不重复。这条规则和下一条只适用于 `sampled` 为 `true` 的链路。
          en: |
            - A call is identified by the `spanId` that it carries, which must be new.
            - A span id must be unique only within its trace. Both rules on spans apply only to sampled orders.
      - property: connected
        zh: 链路没有缺口：每次调用都能追溯到网关。
        en: "A trace has no gaps: every call can be followed back to the gateway."
        limits:
          zh: |
            - 检查器在上报的 Span 里查找每次调用的 Span，再沿着 `parentId` 找网关的 Span。
            - 中间可以隔着你上报的其他 Span。名字不限。可以在调用之后再上报，期限是最后一笔订单或故障之后 1 秒。
          en: |
            - The check looks for each call's span among those emitted, and follows `parentId` from it to the gateway's span.
            - Other spans that you emit may lie in between. You may use any names. You may emit a span after its call, up to 1 s after the last order or fault.
    hints:
      - zh: 写一个辅助方法：传入父上下文，上报 Span，返回新的上下文。两处调用都可以用它。
        en: Write one helper that takes the parent's context, emits the span, and returns the new context. Both calls can use it.
      - when: { property: own-span }
        zh: "消息里要带新 Span 的 ID，而不是订单上下文里的那个。同一时刻的两次调用也需要不同的 ID。"
        en: "Send the id of the new span, not the one in the order's context. Two calls at the same instant need different ids too."
      - when: { property: connected }
        zh: "核对 `Span` 的参数顺序。它的 `spanId` 是消息里带的那个新 ID，`parentId` 来自订单的上下文。没有得到响应的扣款也要上报。"
        en: "Check the order of the arguments of `Span`. Its `spanId` is the new id in the message, and its `parentId` comes from the order's context. A charge without a reply needs its span too."
    families:
      - { id: spans, visible: 3, hidden: 17, points: 20 }
  - title: { zh: 没有父节点的 Span, en: Spans without a parent }
    task:
      zh: |
        保存所有链路太贵，所以网关现在只**采样**一部分，其余链路的 `sampled` 为 `false`。你的服务却仍然记录它们，留下没有父节点的 Span。本关还会用**模糊测试**自动生成大量随机场景，其中的消息会迟到、乱序。

        | 未采样的订单 | 现在 | 应当 |
        | --- | --- | --- |
        | 你的 Span | 上报 ✗ | 不上报 ✓ |
        | 你发出的消息 | 带上下文 | 带上下文 |
      en: |
        Storing every trace is too expensive, so the gateway now *samples* some, and sets `sampled` to `false` for the others. Your service still records those, which leaves spans without a parent. This stage also runs a *fuzzer*, which generates many random scenarios with late and reordered messages.

        | An unsampled order | Now | Should be |
        | --- | --- | --- |
        | Your spans | emitted ✗ | not emitted ✓ |
        | Your messages | carry the context | carry the context |
    goal:
      zh: |
        一条链路要么完整地记录下来，要么完全不记录，由网关说了算；下游的服务也能得知这个决定。
      en: |
        A trace is recorded either whole or not at all, as the gateway decided, and the services after yours still learn that decision.
    guide:
      zh: |
        **你要做的（约 2 行）：** 只在 `sampled()` 为 `true` 时上报 Span。
      en: |
        **Your task (about 2 lines).** Emit a span only if `sampled()` is `true`.
    rules:
      - property: sampling
        zh: 没有被采样的链路不会留下任何 Span。
        en: A trace that is not sampled leaves no spans behind.
    limits:
      zh: 消息可能延迟任意长的时间，所以一笔订单可能收到多个 `Paid`。同时处理的订单可能有上百笔。
      en: A message can be delayed for any time, so one order can receive several `Paid` replies. Over a hundred orders can be in progress together.
    hints:
      - zh: 不记录不等于不传递。下游服务也需要知道这条链路没有被采样。
        en: Pass the context on even when you record nothing. The next service also needs to know that the trace is not sampled.
      - when: { property: sampling }
        zh: "是否采样由网关决定。每处 `emit` 都要先看订单的 `sampled()`，而且不要改动它。"
        en: "The gateway decides what is sampled. Test the order's `sampled()` before every `emit`, and never change it."
      - when: { property: shipped, exception: NullPointerException, faults: delay }
        zh: "同一笔订单的第二个 `Paid` 到达时，它已经不在未付款的订单里了。你的代码会忽略这条消息吗？"
        en: "When a second `Paid` arrives for an order, that order is no longer unpaid. Does your code ignore the message?"
    families:
      - { id: unsampled, visible: 3, hidden: 17, points: 15 }
      - { id: storm, adversary: 50000, points: 10 }
topology:
  tiers: [gateway, checkout, payment warehouse]
  kinds: { gateway: proxy }
texts:
  node.gateway: { zh: 网关, en: Gateway }
  node.checkout: { zh: 结账服务, en: Checkout }
  node.payment: { zh: 支付服务, en: Payment }
  node.warehouse: { zh: 仓库, en: Warehouse }
  role.gateway: { zh: 入口, en: entry point }
  role.checkout: { zh: 服务, en: service }
  role.payment: { zh: 服务, en: service }
  role.warehouse: { zh: 服务, en: service }
  family.first-attempt: { zh: 一次成功, en: No retries }
  family.retries: { zh: 扣款重试, en: Retried charges }
  family.queue: { zh: 成批发货, en: Batches }
  family.spans: { zh: 完整的链路, en: Complete traces }
  family.unsampled: { zh: 部分采样, en: Unsampled orders }
  property.charge-traced: { zh: 扣款带有上下文, en: Charges carry the context }
  property.charge-traced.about: { zh: 每次扣款都带着所属订单的链路 ID 和采样标志。, en: Every charge has the trace id and the sampled flag of its order. }
  property.ship-traced: { zh: 发货带有上下文, en: Shipments carry the context }
  property.ship-traced.about: { zh: 每次发货都带着所属订单的链路 ID 和采样标志。, en: Every shipment has the trace id and the sampled flag of its order. }
  property.own-span: { zh: 每次调用一个 Span, en: One span for each call }
  property.own-span.about: { zh: 被采样的链路里，每次调用都有自己的 Span ID。, en: Every call in a sampled trace has its own span id. }
  property.connected: { zh: 链路完整, en: Connected traces }
  property.connected.about: { zh: 每次调用的 Span 都已上报，并且是网关 Span 的后代。, en: "The span of every call is emitted, and descends from the gateway's span." }
  property.sampling: { zh: 遵守采样决定, en: Sampling is respected }
  property.sampling.about: { zh: 只有被采样的链路才上报 Span。, en: Spans are emitted only for sampled traces. }
  property.shipped: { zh: 订单完成, en: Orders complete }
  property.shipped.about: { zh: 每笔订单最终都先扣款、再发货。, en: Every order is eventually charged and then shipped. }
  preset.retry: { zh: 一次重试, en: One retry }
  preset.retry.about: { zh: 两笔订单相隔 20 毫秒，订单 1 的第一次扣款得不到响应。, en: Two orders arrive 20 ms apart. The first charge of order 1 gets no reply. }
  preset.apart: { zh: 两笔订单, en: Two orders }
  preset.apart.about: { zh: 两笔订单相隔 110 毫秒，都被采样。, en: Two sampled orders arrive 110 ms apart. }
  preset.not-sampled: { zh: 未采样的订单, en: An unsampled order }
  preset.not-sampled.about: { zh: 一笔未采样的订单，第一次扣款得不到响应。, en: "One order is not sampled, and its first charge gets no reply." }
wrong:
  CurrentTraceField:
    breaks: charge-traced
    stage: 2
    edit: |
      + private TraceContext current = NO_TRACE;
      private final List<Order> queue = new ArrayList<>();

      + current = order.trace();
      unpaid.put(order.id(), order);

      - charge(retry.order(), unpaid.get(retry.order()).trace(), context);
      + charge(retry.order(), current, context);
  OneContextPerBatch:
    breaks: ship-traced
    stage: 3
    edit: |
      - TraceContext span = startSpan(order.trace(), "ship", context);
      + TraceContext span = startSpan(queue.getFirst().trace(), "ship", context);
  NeverRetries:
    breaks: shipped
    stage: 2
    edit: |
      - context.setTimer(50_000, new Retry(order));
  SendsTheParentsId:
    breaks: own-span
    stage: 4
    edit: |
      - return new TraceContext(parent.traceId(), id, parent.sampled());
      + return parent;
  RetryReusesTheSpan:
    breaks: own-span
    stage: 4
    edit: |
      - long id = context.random().nextLong();
      + long id = name.hashCode();
  TraceIdAsParent:
    breaks: connected
    stage: 4
    edit: |
      - context.emit(new Span(parent.traceId(), id, parent.spanId(), name));
      + context.emit(new Span(parent.traceId(), id, parent.traceId(), name));
  ForgetsOldContexts:
    breaks: charge-traced
    stage: 5
    edit: |
      + record Forget(int order) implements Payload {}
      record Flush() implements Payload {}

      unpaid.put(order.id(), order);
      + context.setTimer(10_000_000, new Forget(order.id()));

      + } else if (tag instanceof Forget(int order)) {
      + unpaid.replace(order, new Order(order, NO_TRACE));
      } else if (tag instanceof Flush) {
  RecordsEverything:
    breaks: sampling
    stage: 5
    edit: |
      - if (parent.sampled()) {
      + if (parent.traceId() != 0) {
  DropsUnsampledContext:
    breaks: charge-traced
    stage: 5
    edit: |
      - return new TraceContext(parent.traceId(), id, parent.sampled());
      + return parent.sampled() ? new TraceContext(parent.traceId(), id, true) : NO_TRACE;
right: [NestedSpans, EmitsLater]
same:
  "tag instanceof Flush → !(tag instanceof Flush)": the last Retry timer of a paid order then sends the batch, which the rules allow
comments:
  - en: "TODO 1: this charge is missing from the order's trace."
    zh: TODO 1：订单的链路里看不到这次扣款。
  - en: |
      Charges each order, and then has it shipped.

      Your class runs on the node `checkout`. The nodes `gateway`, `payment` and `warehouse` are
      provided.
    zh: |
      为每笔订单扣款，然后通知发货。

      你的类运行在节点 `checkout` 上。节点 `gateway`、`payment` 和 `warehouse` 是现成的。
  - en: |
      What a message carries so that its receiver can continue the trace.

      @param traceId the same for all work on one order
      @param spanId the sender's span, which becomes the parent of the receiver's span
      @param sampled whether the spans of this trace are recorded
    zh: |
      消息携带的信息，接收方靠它把链路接下去。

      @param traceId 同一笔订单的所有工作都用这个 ID
      @param spanId 发送方的 Span，它将是接收方 Span 的父节点
      @param sampled 是否记录这条链路的 Span
  - en: The context of a message that belongs to no trace.
    zh: 不属于任何链路的消息所带的上下文。
  - en: Emit this to record one operation in a trace. This model leaves out its start and end times.
    zh: 用 `emit` 上报它，就在链路里记下了一次操作。这个模型省略了起止时间。
  - en: A new order from the gateway, which has started its trace.
    zh: 网关发来的新订单，网关已经为它开启了链路。
  - en: One attempt to charge an order. It may get no reply, and is safe to repeat.
    zh: 为订单扣款的一次尝试。可能得不到响应，可以安全地重试。
  - en: The reply to a successful [Charge].
    zh: "[Charge] 成功时的响应。"
  - en: Tells the warehouse to ship a paid order. There is no reply.
    zh: 通知仓库为已付款的订单发货，没有响应。
  - en: Places an order whose first `failures` charges get no reply. Your code never receives this.
    zh: 提交一笔订单，它的前 `failures` 次扣款得不到响应。你的代码不会收到它。
