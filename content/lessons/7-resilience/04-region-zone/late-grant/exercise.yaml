kind: break
engine: fleet
role: failover
class: MyFailover
difficulty: medium
title:
  zh: 迟到的租约
  en: A late grant
task:
  zh: |
    这里的站点从授予消息**到达**的时刻起算 15 秒的租期。站点 1 在第 7 秒遇到网络分区，仲裁节点在第 27 秒提升站点 2。请让站点 1 接受第 29 秒的那笔订单。
  en: |
    Here a site counts its 15 s lease from the moment when the grant **arrives**. Site 1 is partitioned at 7 s, and the witness promotes Site 2 at 27 s. Make Site 1 accept the order that it receives at 29 s.
preset: failover-isolated
tools: [hold]
property: failover-one-primary
steps: 4000000
hints:
  - zh: |
      被扣住的消息在分区期间也能送达。租约最早什么时候到达，才能持续到第 29 秒？
    en: |
      You can deliver a held message even during the partition. When must a grant arrive for the lease to last until 29 s?
explanation:
  zh: |
    仲裁节点从发出授予消息时开始计时，站点 1 却从收到时才开始。消息在路上耽搁多久，站点 1 的租约就多出多久，任何固定的余量都不够用。

    **修复方法：** 从站点发出申请的时刻起算租期。这个时刻一定早于仲裁节点开始计时的时刻。
  en: |
    The witness started to count when it sent the grant, but Site 1 only when it received it. The delay extended the lease of Site 1, and no fixed margin covers every delay.

    **Fix:** count from the moment when the site sent its request. That is always before the witness starts to count.
flawed:
  of: lease
  edit: |
    - long endMicros = requestedMicros + leaseMicros;
    + long endMicros = nowMicros + leaseMicros;
shortest:
  - 25 hold.25
  - 42 deliver.25
