kind: break
engine: ./lock
class: MyServers
difficulty: easy
title: { zh: 只记住写入的令牌, en: Fencing only the writes }
task:
  zh: |
    这个存储会拒绝过小的令牌，但只在*写入*时才更新最大令牌。工作节点 1 读取之后会暂停到第 185 毫秒，工作节点 2 在第 120 毫秒开始。请让它们开出号码相同的发票。
  en: |
    This store rejects a token that is too low, but raises its highest token only on a *write*. After its read, Worker 1 pauses until 185 ms. Worker 2 starts at 120 ms. Make them issue the same invoice number.
preset: pause
tools: [drop, hold]
property: no-lost-update
steps: 400000
hints:
  - zh: 让工作节点 1 的写入落在工作节点 2 的读和写之间。别忘了工作节点 2 会重试。
    en: Let the write of Worker 1 arrive between the read and the write of Worker 2. Remember that Worker 2 retries.
explanation:
  zh: |
    两个工作节点都读到了 100。随后的两次写入恰好按令牌从小到大到达，所以存储都接受了。

    **修复方法：** 读取时也要更新最大令牌。新的持有者一旦读过，旧的持有者就不能再写。
  en: |
    Both workers read 100. Their writes then arrived in the order of their tokens, so the store accepted both.

    **Fix:** raise the highest token on a read too. Once the new holder has read, the old holder can no longer write.
flawed:
  of: lock
  edit: |
    - row = new Row(token, row.number());
shortest:
  - 28 drop.27
  - 47 drop.46
