kind: break
engine: fleet
role: registry
class: MyRegistry
difficulty: easy
title:
  zh: 迟到的注销
  en: A late deregistration
task:
  zh: |
    这个注册中心会检查心跳的化身号，但收到任何注销消息都会让实例下线。实例 1 在第 4 秒注销，第 6 秒再次启动。请让第 8 秒的查询漏掉正在运行的实例 1。
  en: |
    This registry checks the incarnation of each heartbeat, but applies every deregistration. Instance 1 deregisters at 4 s, and starts again at 6 s. Make the lookup at 8 s omit Instance 1, although it is running.
preset: registry-redeploy
tools: [drop, hold]
property: registry-incarnation
steps: 400000
hints:
  - zh: |
      如果化身 1 的注销消息比化身 2 的心跳更晚到达，会怎样？
    en: |
      What happens if the deregistration of incarnation 1 arrives after the heartbeat of incarnation 2?
explanation:
  zh: |
    化身 1 的注销消息在化身 2 注册之后才到达，注册中心因此删掉了正在运行的实例。

    **修复方法：** 注销消息也要比较化身号，小于已知最大值的一律忽略。
  en: |
    The deregistration of incarnation 1 arrived after incarnation 2 had registered, so the registry removed the running instance.

    **Fix:** compare the incarnation of a deregistration too, and ignore it if it is lower than the highest one so far.
flawed:
  of: registry
  edit: |
    - if (known == null || incarnation >= known.incarnation()) {
    + if (incarnation > 0) {
shortest:
  - 14 hold.14
  - 19 deliver.14
