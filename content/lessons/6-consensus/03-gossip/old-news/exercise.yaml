kind: break
engine: gossip
role: peer
class: MyGossip
difficulty: easy
title:
  zh: 不比较版本就接受更新
  en: Accepting an update without comparing versions
task:
  zh: |
    节点 0 先写入 `x=1`，再写入 `x=2`。这些节点先比较摘要，再发送对方缺少的条目。接收方不再比较版本，直接保存。请让一个节点从 `x=2` 退回 `x=1`。
  en: |
    Node 0 writes `x=1`, and later `x=2`. These nodes compare digests, and then send the entries that the peer lacks. The receiver stores them without comparing versions again. Make a node go back from `x=2` to `x=1`.
preset: overwrite
tools: [drop, hold]
property: never-back
steps: 400000
hints:
  - zh: |
      发送方的比较在发出消息时是对的。消息到达时还对吗？
    en: |
      The sender's comparison was correct when it sent the message. Is it still correct on arrival?
explanation:
  zh: |
    带着 `x=1` 的消息延迟到接收方已有 `x=2` 之后才到，覆盖了新值。

    **修复方法：** 接收时比较版本，只接受更高的版本。这样无论消息怎样延迟、乱序或重复，合并都是安全的。
  en: |
    The message with `x=1` was delayed until the receiver already had `x=2`, and then overwrote it.

    **Fix:** compare versions on receipt, and accept only a higher one. Merging is then safe under any delay, reordering or duplication.
flawed:
  of: peer
  edit: |
    - boolean isNews = entry.version().isAfter(versionOf(entry.key()));
    + boolean isNews = !entry.version().equals(versionOf(entry.key()));
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 16 hold.16
  - 62 deliver.16
