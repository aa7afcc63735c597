kind: break
engine: memory
role: ring
class: MyRing
difficulty: hard
title:
  zh: 用普通读取检查空位
  en: Checking for room with a plain load
task:
  zh: |
    这个生产者用普通的 `get` 检查有没有空位，只有看起来满了才用 `getAcquire`。消费者没有错。请让它取出一条损坏的消息。
  en: |
    This producer checks for room with a plain `get`. It uses `getAcquire` only when the ring looks full. The consumer is correct. Make it take a corrupt message.
preset: second-lap
tools: [hold]
property: intact
steps: 4000000
hints:
  - zh: |
      扣住消费者发给自己的消息，它就暂停了。生产者没有 acquire，它的新写入就不一定排在消费者的读取之后。
    en: |
      Pause the consumer by holding the message that it sends to itself. Without an acquire, nothing orders the producer's new stores after the consumer's loads.
explanation:
  zh: |
    生产者是用普通读取看到空位的，消费者的 release 没有配对的 acquire。新消息的写入与旧消息的读取发生了数据竞争。

    **修复方法：** 复用槽位之前，用 `getAcquire` 读 `TAKEN`。恰恰是**有**空位的时候才需要 acquire。
  en: |
    The producer saw the free slot with a plain load, so the consumer's release had no matching acquire. The new message raced with the loads of the old one.

    **Fix:** load `TAKEN` with `getAcquire` before reusing a slot. The acquire matters when there *is* room.
flawed:
  of: ring
  edit: |
    - if (held == memory.capacity()) {
    + if (held == memory.capacity()
    +     && count - memory.getAcquire(TAKEN) == memory.capacity()) {

    - int held = Math.floorMod(count - memory.getAcquire(TAKEN), LAPS * memory.capacity());
    + int held = count - memory.get(TAKEN);
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 41 hold.41
  - 52 deliver.41
