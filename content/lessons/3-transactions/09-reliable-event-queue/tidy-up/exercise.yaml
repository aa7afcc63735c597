kind: break
engine: commit
role: outbox
class: MyOutbox
difficulty: medium
title:
  zh: 确认之后就删除 ID
  en: Deleting ids after the acknowledgement
task:
  zh: |
    账户服务收到确认之后，就再也不会发送这条事件。于是它发送 `Forget`，让消费者删除这笔订单的 ID。请让消费者把某一步执行两次。
  en: |
    After Account has received an acknowledgement, it never sends that event again. It therefore sends `Forget`, and the consumer deletes the order's id. Make the consumer apply a step twice.
preset: outbox-shop
tools: [hold]
property: one-effect
steps: 400000
hints:
  - zh: |
      不会再发，不等于不会再到。
    en: |
      An event that is never sent again can still arrive again.
  - zh: |
      扣住一条事件，让账户服务重试。等 `Forget` 到达之后再送达它。
    en: |
      Hold an event so that Account retries. Deliver it after the `Forget`.
explanation:
  zh: |
    消费者删除 ID 时，事件的一个旧副本还在路上，到达后看上去像新事件。

    **修复方法：** 只要副本还可能到达，就保留 ID。要安全地删除 ID，消费者得有别的办法拒绝旧事件，比如记住一个序号，小于它的事件都已执行。
  en: |
    An earlier copy of the event was still in flight when the consumer deleted its id. That copy then looked new.

    **Fix:** keep the id for as long as a copy can arrive. To delete ids safely, the consumer needs another way to reject old events, such as a sequence number below which all events have been applied.
flawed:
  of: outbox
  edit: |
    record Ack(int order, Step step) implements Payload {}
    + record Forget(int order) implements Payload {}

    context.db().delete(outKey(order, step));
    + context.db().commit();
    + context.send(from, new Forget(order));
    + } else if (message instanceof Forget(int order)) {
    + context.db().delete("done/" + order);
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 14 hold.13
  - 46 deliver.13
patches:
  - title:
      zh: 消费者确认之后，等 100 毫秒再删除 ID
      en: Delete the id 100 ms after the consumer acknowledges
    edit: |2
        context.send(from, new Ack(order.id(), context.step()));
      + context.setTimer(100_000, new Forget(order.id()));

      - context.send(from, new Forget(order));

        public void onTimer(Payload tag, OutboxContext context) {
      +   if (tag instanceof Forget(int order)) {
      +     context.db().delete("done/" + order);
      +     context.db().commit();
      +   }
    explanation:
      zh: |
        重试和消息延迟都没有时间上限。在这段等待之后到达的副本，仍然会被当成新事件。
      en: |
        Neither retries nor message delays have a time limit. A copy that arrives after the wait still looks new.
  - title:
      zh: 两个消费者都确认之后再删除 ID
      en: Delete the id once both consumers have acknowledged
    edit: |
      - context.send(from, new Forget(order));
      + if (context.db().keys("out/" + order + "/").isEmpty()) {
      +   CONSUMERS.forEach(it -> context.send(context.service(it), new Forget(order)));
      + }
    explanation:
      zh: |
        确认只说明有一个副本到达了，说明不了网络里没有别的副本。迟到的副本仍会被再执行一遍。
      en: |
        An acknowledgement shows that one copy arrived, not that no other is in flight. A late copy is still applied again.
  - title:
      zh: 确认之后只删除本地消息表的行，保留 ID
      en: Delete only the outbox row, and keep the id
    right: true
    edit: |2
        context.db().delete(outKey(order, step));
        context.db().commit();
      - context.send(from, new Forget(order));
    explanation:
      zh: |
        发送方可以不再重试，却收不回已经在路上的副本。只要 ID 还在，消费者就能认出它们。
      en: |
        The sender can stop retrying, but it cannot recall copies that are in flight. The consumer recognises them for as long as it keeps the id.
  - title:
      zh: 下一笔订单确认之后再删除 ID
      en: Delete the id when the next order is acknowledged
    edit: |2
        context.db().commit();
      - context.send(from, new Forget(order));
      + context.send(from, new Forget(order - 1));
    explanation:
      zh: |
        后面的订单可以比前一笔的副本先到。它得到了确认，并不说明前一笔的副本都已到达。
      en: |
        A later order can arrive before a copy of the earlier one. Its acknowledgement does not show that all those copies have arrived.
