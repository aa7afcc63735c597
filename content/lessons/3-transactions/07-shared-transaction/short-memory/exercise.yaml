kind: break
engine: commit
role: proxy
class: MyProxy
difficulty: medium
title:
  zh: 只记住上一个 XID
  en: Remembering only the last XID
task:
  zh: |
    为了节省内存，这个代理只记住最近结束的那一个 XID。请让它为一个已经结束的 XID 再开启一个事务。
  en: |
    To save memory, this proxy remembers only the XID that ended most recently. Make it open a transaction for an XID that has ended.
preset: proxy-two-orders
tools: [hold]
property: nothing-reopened
steps: 400000
hints:
  - zh: |
      书店收不到结果就会重试。扣住一条语句的第一个副本，直到第二笔订单结束。
    en: |
      The shop retries when it gets no result. Hold the first copy of a statement until the second order has ended.
explanation:
  zh: |
    第二笔订单覆盖了第一笔的记录，于是 XID 1 迟到的语句看上去像一个新事务的开始。

    **修复方法：** 记住每个已结束的 XID。也可以增加显式的开始请求，由代理发放 XID，并拒绝查不到的 XID。
  en: |
    The second order replaced the record of the first. A delayed statement of XID 1 then looked like the start of a new transaction.

    **Fix:** remember every ended XID. Alternatively, let the proxy issue XIDs in an explicit begin request, and reject unknown ones.
flawed:
  of: proxy
  edit: |
    + if (!ended.containsKey(xid)) {
    +   ended.clear();
    + }
    ended.putIfAbsent(xid, commit);
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 13 hold.13
  - 124 deliver.13
