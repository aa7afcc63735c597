kind: break
engine: remote
role: transfer
class: MyRpc
difficulty: medium
title:
  zh: 用查询代替重试
  en: Querying instead of retrying
task:
  zh: |
    这个客户端从不重试转账。超时后它向服务端查询结果，服务端没有记录，它就报告转账失败。请让服务端给一笔已报告失败的转账付款。
  en: |
    This client never retries a transfer. After a timeout, it queries the server for the result. If the server has no record, the client reports that the transfer failed. Make the server pay a transfer that was reported as failed.
preset: transfer
tools: [drop, hold]
property: failed-means-never
steps: 400000
hints:
  - zh: |
      没有记录只说明*还没有*付款。请求可能在哪里？
    en: |
      A missing record means that the transfer has not been paid *yet*. Where could the request be?
explanation:
  zh: |
    查询比延迟的请求先到。服务端回答没有记录，等请求到达后又付了款。客户端却把这个回答当成最终结果，报告了失败。

    **修复方法：** 重试请求本身；或者让查询持久化一条拒付记录，请求以后到达时就会被拒绝。
  en: |
    The query arrived before the delayed request. The server replied that it had no record, and paid when the request arrived. The client took that reply as final, and reported a failure.

    **Fix:** retry the request itself. Alternatively, make the query durably record a refusal, so that the server rejects the request if it arrives later.
flawed:
  of: transfer
  edit: |
    + record Query(int life, int number) implements Payload {}
    record Timeout(int number, long deadlineMicros) implements Payload {}

    - ask(timeout, context);
    + context.send(context.server(), new Query(life, timeout.number()));
    + long left = timeout.deadlineMicros() - context.nowMicros();
    + context.setTimer(Math.min(RETRY_MICROS, left), timeout);

    + if (message instanceof Query(int asked, int number)) {
    +   Table kept = (Table) context.disk().get("c" + client.index()).orElse(null);
    +   Optional<Receipt> paid = kept == null ? null : kept.results().get(number);
    +   context.send(client, new Answer(asked, number, paid == null ? Optional.empty() : paid));
    +   return;
    + }
    Call call = (Call) message;
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 6 hold.5
  - 12 deliver.5
