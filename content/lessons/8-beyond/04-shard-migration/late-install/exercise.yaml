kind: break
engine: ./handoff
class: MyServer
difficulty: medium
title: { zh: 一个分片，两个所有者, en: One shard with two owners }
task:
  zh: 这台服务器收到 `Install` 时不比较纪元，只要自己没在服务该分片就安装。分片 A 先迁到服务器 2，在 70 毫秒时再迁到服务器 3。请让服务器 2 在 100 毫秒的那次读取中返回旧值。
  en: This server ignores the epoch of an `Install`. It installs the shard unless it is already serving it. Shard A moves to Server 2, and at 70 ms to Server 3. Make Server 2 return a stale count to the read at 100 ms.
preset: two-moves
tools: [hold]
property: current
steps: 4000000
hints:
  - zh: 扣住一条 `Install`，重试仍会完成这次迁移。什么时候放行，服务器 2 才会再次接受它？
    en: If you hold an `Install`, a retry still completes the move. When would Server 2 accept the held message?
explanation:
  zh: |
    第一次迁移的 `Install` 在分片离开服务器 2 之后才到。服务器 2 把它当成新的迁移，于是和服务器 3 同时服务这个分片。

    **修复方法：** 分片迁走之后仍保留它的纪元，只安装纪元更高的数据。
  en: |
    An `Install` of the first move arrived after the shard had left Server 2. The server took it for a new move, so both Server 2 and Server 3 served the shard.

    **Fix:** keep a shard's epoch after the shard has left, and install only a higher epoch.
flawed:
  of: handoff
  edit: |
    - if (epoch > shards.get(shard).epoch()) {
    + if (!shards.get(shard).serving()) {
shortest:
  - 16 hold.16
  - 61 deliver.16
