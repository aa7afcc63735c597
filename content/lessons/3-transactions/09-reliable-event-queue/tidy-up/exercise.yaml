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
