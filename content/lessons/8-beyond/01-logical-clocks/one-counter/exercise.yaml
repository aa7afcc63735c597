kind: break
engine: ./broadcast
class: MySite
difficulty: easy
title: { zh: 只比较总数, en: Comparing only totals }
task:
  zh: |
    这些站点按顺序交付同一个发送方的帖子，但不逐项比较向量，只比较总数：作者发帖前看过几个帖子，本站点交付够几个就算满足依赖。请让某个站点在缺少依赖的情况下交付回答（`answer`）。
  en: |
    These sites deliver each sender's posts in order, but compare only the totals of the vectors. A site delivers a post once it has delivered *as many* posts as the author had seen. Make a site deliver the answer before a post that it depends on.
preset: concurrent
tools: [drop, hold]
property: causal-order
steps: 400000
hints:
  - zh: 能不能让站点 2 和站点 3 各自只交付一个帖子，而且不是同一个？
    en: Can you leave Site 2 and Site 3 with one post each, but not the same one?
explanation:
  zh: |
    作者和接收方各交付了一个帖子，却不是同一个。`[1, 0, 0]` 和 `[0, 0, 1]` 的总数相同。一个数字说明不了缺的是*哪些*帖子，Lamport 时间戳也是如此。

    **修复方法：** 逐项比较向量。
  en: |
    The author and the receiver had each delivered one post, but not the same one: `[1, 0, 0]` and `[0, 0, 1]` have the same total. Like a Lamport timestamp, a total cannot say *which* posts are missing.

    **Fix:** compare the vectors entry by entry.
flawed:
  of: broadcast
  edit: |
    - if (site != sender.index() && vector.get(site) > delivered.get(site)) {
    + if (sum(vector) > sum(delivered) + 1) {
shortest:
  - 15 drop.13
  - 23 drop.21
