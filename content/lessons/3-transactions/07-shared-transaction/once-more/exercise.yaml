kind: break
engine: commit
role: proxy
class: MyProxy
difficulty: medium
title:
  zh: 在原来的连接上再提交一次
  en: Repeating a commit on the old connection
task:
  zh: |
    书店重试提交时，这个代理会在那个 XID 用过的连接上再提交一次，它以为那里没有开着的事务。请让它提交一个书店没有请求提交的事务。
  en: |
    When the shop retries a commit, this proxy commits again on the connection that the XID used. It assumes that no transaction is open there. Make it commit a transaction without a request from the shop.
preset: proxy-shop
tools: [drop, ask]
property: commit-on-request
steps: 400000
hints:
  - zh: |
      先让书店重试。重试到达时，c0 绑定的是哪个 XID？
    en: |
      First make the shop retry. Which XID has c0 when the retry arrives?
explanation:
  zh: |
    连接已经还给连接池，并绑定给了下一个 XID，所以重试的提交把另一个事务提交了。

    **修复方法：** 记下每个已结束的 XID 的结果，重试时直接根据记录响应，不使用连接。
  en: |
    The connection had been returned to the pool and pinned to the next XID. The retried commit therefore committed that other transaction.

    **Fix:** store the outcome of each ended XID, and answer retries from that record without using a connection.
flawed:
  of: proxy
  edit: |
    private final Set<Integer> pinned = new LinkedHashSet<>();
    + private final Map<Integer, Integer> committedOn = new LinkedHashMap<>();

    public boolean onCommit(int xid, Pool pool) {
    + if (committedOn.containsKey(xid)) {
    +   pool.commit(committedOn.get(xid));
    + } else if (live.containsKey(xid)) {
    +   committedOn.put(xid, live.get(xid).connection);
    + }
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 52 drop.52
  - "53 ask.0 #2 20 1"
