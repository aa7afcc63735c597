hide: [request, output]
widgets:
  queue: { in: node, title: { en: "queue of paid orders", zh: "已付款订单的队列" } }
  spans:
    type: table
    limit: 6
    title: { en: "Recorded spans, each with its trace id", zh: "已记录的 Span 及其链路 ID" }
labels:
  - { of: Order, text: { en: "Order {id}, trace {trace.traceId}", zh: "Order {id}，链路 {trace.traceId}" } }
  - { of: Charge, if: trace.traceId = 0, text: { en: "Charge {order}, no trace", zh: "Charge {order}，无链路" } }
  - { of: Charge, text: { en: "Charge {order}, trace {trace.traceId}", zh: "Charge {order}，链路 {trace.traceId}" } }
  - { of: Ship, if: trace.traceId = 0, text: { en: "Ship {order}, no trace", zh: "Ship {order}，无链路" } }
  - { of: Ship, text: { en: "Ship {order}, trace {trace.traceId}", zh: "Ship {order}，链路 {trace.traceId}" } }
  - { of: Paid, text: "Paid {order}" }
requests:
  - { of: "Buy true {failures}", text: { en: "Place a sampled order (failed charges: {failures})", zh: "下单，被采样（扣款失败 {failures} 次）" } }
  - { of: "Buy false {failures}", text: { en: "Place an unsampled order (failed charges: {failures})", zh: "下单，不采样（扣款失败 {failures} 次）" } }
rules:
  - on: request Buy
    say: { en: "A customer places an order", zh: "顾客下了一笔订单" }
  - on: timer Retry
    say: { en: "Checkout checks whether order {order} needs a retry", zh: "结账服务检查订单 {order} 是否需要重试" }
  - on: timer Flush
    say: { en: "Checkout sends the queued orders", zh: "结账服务发出队列里的订单" }
  - { on: deliver Paid, do: { add: queue, key: "{order}", text: { en: "order {order}", zh: "订单 {order}" } } }
  - { on: send Ship, do: { remove: queue, key: "{order}" } }
  - on: emit Span
    say: { en: "{$node} records a span in trace {traceId}", zh: "{$node}在链路 {traceId} 中记录了一个 Span" }
    do: { add: spans, row: "{name}", text: "{traceId}", tint: traceId }
