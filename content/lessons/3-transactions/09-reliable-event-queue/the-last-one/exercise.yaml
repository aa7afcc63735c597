kind: break
engine: commit
role: outbox
class: MyOutbox
difficulty: easy
title:
  zh: 只记住最近一笔订单
  en: Remembering only the last order
task:
  zh: |
    这个消费者假设重复的事件总是紧跟着原来那条到达，所以只保存最近一笔订单的 ID。请让它把某一步执行两次。
  en: |
    This consumer assumes that a duplicate directly follows its original, so it stores only the id of the last order. Make it apply a step twice.
preset: outbox-shop
tools: [drop, ask]
property: one-effect
steps: 400000
hints:
  - zh: |
      怎样才能让账户服务重发一条已经执行过的事件？
    en: |
      What makes Account resend an event that has already been applied?
  - zh: |
      重试在 15 毫秒之后，足够再处理一笔订单。
    en: |
      The retry comes after 15 ms, which is enough time for another order.
explanation:
  zh: |
    在事件和它的重试之间来了另一笔订单，覆盖了保存的 ID，于是重试看上去像新事件。

    **修复方法：** 保存每条已执行事件的 ID，并且和业务操作在同一个事务里提交。
  en: |
    Another order arrived between the event and its retry, and replaced the stored id. The retry then looked new.

    **Fix:** store the id of every applied event, in the same transaction as its step.
flawed:
  of: outbox
  edit: |
    - record Done() implements Payload {}
    + record Done(int order) implements Payload {}

    - context.db().put(doneKey(order), new Done());
    + context.db().put(context.step() == Step.PAY ? doneKey(order) : "last", new Done(order.id()));

    - return context.db().get(doneKey(order)).isPresent();
    + String key = context.step() == Step.PAY ? doneKey(order) : "last";
    + return context.db().get(key).orElse(null) instanceof Done(int last) && last == order.id();
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 26 drop.26
  - "30 ask.0 #2 20 1"
