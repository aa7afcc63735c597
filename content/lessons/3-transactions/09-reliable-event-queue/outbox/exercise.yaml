engine: commit
role: outbox
class: MyOutbox
difficulty: medium
title:
  zh: 本地消息表和它的消费者
  en: An outbox and its consumers
task:
  zh: |
    实现 `MyOutbox implements OutboxService`。账户服务、库存服务和商家服务运行的都是这个类，各有自己的数据库。消息和表里的行由你用 record 定义。

    每调用一次 `context.apply(order)`，就在当前事务里执行一次本服务的步骤（扣款、出库或收款）。它在 `context.db().commit()` 时生效，此后不能撤销。余额或库存不够时，`apply` 什么也不改，返回 `false`。
  en: |
    Implement `MyOutbox implements OutboxService`. The class runs on Account, Stock and Merchant, each with its own database. You define the messages and rows as records.

    Every call to `context.apply(order)` performs this service's step (pay, ship or credit) in the open transaction. It takes effect at `context.db().commit()` and cannot be undone afterwards. If the balance or the stock is insufficient, `apply` changes nothing and returns `false`.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 扣款、出库、收款, en: "Pay, ship, credit" }
    task:
      zh: |
        订单只发给账户服务。余额不足的订单直接忽略，余额不会再增加。出库和收款谁先谁后不限。没有故障时，一条消息最多走 2 毫秒。
      en: |
        Orders arrive at Account. Ignore an order that the buyer cannot afford; the balance never increases. Shipping and crediting may happen in either order. Without faults, a message takes at most 2 ms.
    rules:
      - property: paid-at-once
        zh: 只要余额足够，`onOrder` 返回时扣款就必须已经提交。
        en: If the buyer can afford an order, its payment must be committed when `onOrder` returns.
      - property: paid-first
        zh: 扣款提交之后，才能出库或收款。
        en: Ship or credit an order only after its payment is committed.
      - property: conserved
        zh: 只能执行买家下过的订单，数量以订单为准。
        en: Apply only orders that a buyer placed, with their original quantities.
      - property: all-or-nothing
        zh: 已扣款的订单都必须出库并收款。
        en: Ship and credit every paid order.
    hints:
      - zh: |
          在 `onMessage` 里调用 `context.apply(order)` 并提交，和 `onOrder` 一样。
        en: |
          In `onMessage`, call `context.apply(order)` and commit, as `onOrder` does.
    families:
      - { id: no-fault, visible: 3, hidden: 7, points: 10 }
  - title: { zh: 幂等的消费者, en: Idempotent consumers }
    task:
      zh: |
        消息可能重复，买家也随时可能重发同一笔订单。订单只能靠 id 区分，id 不一定连续，也不一定递增。一次运行可能有几百笔订单，不要求清理旧记录。
      en: |
        Messages can be duplicated, and a buyer may resend an order at any time. Only the id distinguishes orders, and ids need not be consecutive or increasing. A run may have hundreds of orders. You need not delete old rows.
    rules:
      - property: one-effect
        zh: 订单的每一步最多执行一次，扣款也一样。
        en: Apply each step of an order at most once, including the payment.
    hints:
      - zh: |
          每执行一步，就用 `context.db().put(key, row)` 写一行，键里带上订单 id；执行之前先用 `get` 查一下。行可以是任何实现了 `Payload` 的 record。账户服务也要这样做。
        en: |
          With each step, store a row whose key contains the order's id, using `context.db().put(key, row)`. Look for it with `get` before you apply. A row is any record that implements `Payload`. Account needs this too.
    families:
      - { id: outbox-echoes, visible: 4, hidden: 26, points: 15 }
  - title: { zh: 重试到确认为止, en: Retry until acknowledged }
    task:
      zh: |
        消息可能丢失、乱序，延迟多久都有可能。故障最终会停止。最后一次故障、下单或进货（取最晚者）之后 5 秒，称为**时限**。

        每条待确认的事件每秒重试一次就够了。间隔短于 10 毫秒，可能耗尽一次运行的步数。
      en: |
        Messages can be lost, reordered or delayed by any amount. Faults eventually stop. The **deadline** is 5 s after the last fault, the last order and the last delivery of new stock.

        One retry per second for each pending event is enough. Retrying more often than every 10 ms may exhaust the run's step budget.
    rules:
      - property: all-or-nothing
        zh: 已扣款的订单必须在时限之前出库并收款。
        en: Ship and credit every paid order by the deadline.
      - property: outbox-drained
        zh: 时限之后不能再发消息，但可以响应那时才到的旧消息。定时器不受限制。
        en: Stop sending messages by the deadline. You may still reply to a delayed message, and your timers may keep running.
      - property: few-sends
        zh: 没有故障、也不缺货时，消息总数（包括确认）不能超过 4.4 × N + 6，N 是 `onOrder` 的调用次数。
        en: Without faults or stock shortages, send at most 4.4 × N + 6 messages in total, including acknowledgements. N is the number of `onOrder` calls.
    hints:
      - zh: |
          为每个消费者写一行消息，发送时设一个定时器，收到确认就删除那一行。`onTimer(Payload tag, OutboxContext context)` 被调用时那一行还在，就重发事件。
        en: |
          Insert one row per consumer, and set a timer when you send its event. Delete the row on the acknowledgement. If the row still exists in `onTimer(Payload tag, OutboxContext context)`, resend the event.
      - zh: |
          重复的事件也要确认，因为丢的可能正是上一次的确认。
        en: |
          Acknowledge duplicates too, because the first acknowledgement may have been lost.
    families:
      - { id: outbox-losses, visible: 4, hidden: 26, points: 10 }
      - { id: bad-network, visible: 3, hidden: 27, points: 5 }
      - { id: outbox-busy-day, visible: 1, hidden: 1, points: 5 }
  - title: { zh: 崩溃恢复, en: Crash recovery }
    task:
      zh: |
        没有新规则。每个服务都可能反复崩溃，包括恰好在写入或提交的前后：字段、定时器和未提交的修改全部丢失，已经发出的消息照样送达。扣款提交之前就崩溃的订单可以丢弃。
      en: |
        There are no new rules. Any service can crash repeatedly, including just before or after a write or a commit. It loses its fields, timers and uncommitted changes, but the messages that it sent are still delivered. You may drop an order if a crash occurs before its payment commits.
    hints:
      - zh: |
          把每一步和它的记录一起提交，提交之后才发消息。
        en: |
          Commit each step together with its rows, and send messages only after that commit.
      - zh: |
          定时器会随崩溃丢失。在 `onStart(OutboxContext context)` 里用 `db().keys(prefix)` 找回待确认的行，重新发送。
        en: |
          Timers do not survive a crash. In `onStart(OutboxContext context)`, find the pending rows with `db().keys(prefix)` and resend them.
    families:
      - { id: disk-steps, visible: 10, hidden: 70, points: 10 }
      - { id: outbox-crashes, visible: 31, hidden: 49, points: 10 }
  - title: { zh: 长时间故障与缺货, en: Long outages and empty stock }
    task:
      zh: |
        故障可能持续任意长的时间（最长测到 1 小时），库存也可能不足。进货时没有通知，也可能永远不进货。到时限时库存仍然不够的订单可以继续等待，收不收款都行。只要还有这样的订单，就可以继续发消息。
      en: |
        Faults can last for any time (tested up to an hour), and the stock can run out. It may be replenished without notice, or never. If there are still too few books for an order, it may wait beyond the deadline, and you may keep sending messages. You may credit the merchant before or after that order ships.
    rules:
      - property: all-or-nothing
        zh: 等货的订单不能使其他订单超过时限。
        en: An order that is waiting for stock must not make other orders miss the deadline.
    hints:
      - zh: |
          `apply` 返回 `false` 时，既不能记成已完成，也不能确认。退避的间隔要有上限，重试的次数不能有上限。
        en: |
          If `apply` returns `false`, neither record nor acknowledge the event. Limit the backoff interval, but not the number of retries.
    families:
      - { id: outbox-sold-out, visible: 4, hidden: 36, points: 10 }
      - { id: outbox-long-outage, visible: 3, hidden: 37, points: 4 }
      - { id: outbox-stragglers, visible: 3, hidden: 17, points: 3 }
      - { id: outbox-backlog, visible: 0, hidden: 1, points: 3 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    families:
      - { id: storm, adversary: 50000, points: 15 }
wrong:
  DoesNothing: { breaks: paid-at-once, stage: 1 }
  ShipsOneBook:
    breaks: conserved
    stage: 1
    edit: |
      - context.send(context.service(row.step()), new Event(row.order()));
      + Order one = new Order(row.order().id(), row.order().amount(), 1);
      + context.send(context.service(row.step()), new Event(one));
  ChargesARepeatedOrder:
    breaks: one-effect
    stage: 2
    edit: |
      - if (isDone(order, context) || !apply(order, context)) {
      + if (!apply(order, context)) {
  KnowsOrdersByTheirContents:
    breaks: paid-at-once
    stage: 2
    edit: |
      - return "done/" + order.id();
      + return "done/" + order.amount() + "/" + order.books();
  DoneWhenSent:
    breaks: all-or-nothing
    stage: 3
    edit: |
      - context.setTimer(waitMicros, new Retry(row, waitMicros));
      + context.db().delete(outKey(row.order().id(), row.step()));
      + context.db().commit();
  OneAckForBoth:
    breaks: all-or-nothing
    stage: 3
    edit: |
      - context.db().delete(outKey(order, step));
      + context.db().delete(outKey(order, Step.SHIP));
      + context.db().delete(outKey(order, Step.CREDIT));
  SilentAtRepeats:
    breaks: outbox-drained
    stage: 3
    edit: |
      - if (isDone(order, context) || apply(order, context)) {
      + if (!isDone(order, context) && apply(order, context)) {
  SendsEverythingTwice:
    breaks: few-sends
    stage: 3
    edit: |
      context.send(context.service(row.step()), new Event(row.order()));
      + context.send(context.service(row.step()), new Event(row.order()));
  SendsBeforeCommit:
    breaks: paid-first
    stage: 4
    edit: |
      - context.db().commit(); // The payment and its events, or neither.
      for (Step step : CONSUMERS) {
        relay(new Row(step, order), FIRST_WAIT_MICROS, context);
      }
      + context.db().commit();
  EventsInASecondTransaction:
    breaks: all-or-nothing
    stage: 4
    edit: |
      context.db().put(outKey(order.id(), step), new Row(step, order));
      + context.db().commit();
  MarksInASecondTransaction:
    breaks: one-effect
    stage: 4
    edit: |
      + if (context.step() != Step.PAY) {
      +   context.db().commit();
      + }
      context.db().put(doneKey(order), new Done());
  AcknowledgesBeforeCommit:
    breaks: all-or-nothing
    stage: 4
    edit: |
      - context.db().commit(); // Before the answer.
      context.send(from, new Ack(order.id(), context.step()));
      + context.db().commit();
  SleepsAfterARestart:
    breaks: all-or-nothing
    stage: 4
    edit: |
      - relay((Row) context.db().get(key).orElseThrow(), FIRST_WAIT_MICROS, context);
      + context.log(key);
  AcknowledgesWithoutBooks:
    breaks: all-or-nothing
    stage: 5
    edit: |
      - if (isDone(order, context) || apply(order, context)) {
      + if (isDone(order, context) || apply(order, context) || context.step() == Step.SHIP) {
  GivesUpAfterFiveTries:
    breaks: all-or-nothing
    stage: 5
    edit: |
      if (tag instanceof Retry(Row row, long waitedMicros)
      +   && waitedMicros < 3_000_000
  BacksOffWithoutALimit:
    breaks: all-or-nothing
    stage: 5
    edit: |
      - relay(row, Math.min(4 * waitedMicros, LONGEST_WAIT_MICROS), context);
      + relay(row, 4 * waitedMicros, context);
right: [PollsAStatusTable, TailsItsLog, PassesItOn]
