kind: break
engine: consensus
role: key-replica
class: MyStore
difficulty: medium
title:
  zh: 各个键分别复制
  en: Replicating each key separately
task:
  zh: |
    客户端 0 把问题写进 `a:x`；客户端 1 读到后把回答写进 `a:y`；客户端 2 先读回答，再读问题。每个节点都把新的写入转发给其他所有节点，但每条消息只带那一个键。请制造分区、恢复网络，让客户端 2 读到回答，却读不到问题。
  en: |
    Client 0 writes a question to `a:x`. Client 1 reads it, and writes the answer to `a:y`. Client 2 reads the answer, and then the question. Each node forwards every new write to all the others, but each message carries only that one key. Partition and heal the network so that Client 2 finds the answer but no question.
preset: cap-reply
tools: [cut]
property: causal-order
steps: 4000000
hints:
  - zh: |
      客户端 1 必须读到问题，而节点 2 不能从任何节点收到它。每个节点只转发一次。
    en: |
      Client 1 must read the question, but no node may deliver it to Node 2. Each node forwards a write only once.
explanation:
  zh: |
    节点 2 在分区期间错过了问题，之后又单独收到了回答。这违反了因果一致性。

    **修复方法：** 把写入和它所依赖的写入一起复制。键不多时，每条消息都带上所有的键。
  en: |
    Node 2 missed the question during the partition, and then received the answer on its own. This violates causal consistency.

    **Fix:** replicate a write together with the writes that it depends on. With few keys, send all of them in every message.
flawed:
  of: store
  edit: |
    context.confirm(put);
    - spread(context);
    + sendToOthers(new News(List.of(own(put.key()))), context);

    - case News news -> keep(news.versions(), context);
    + case News news -> {
    +   if (news.versions().stream().anyMatch(it -> it.isNewerThan(own(it.key())))) {
    +     keep(news.versions(), context);
    +     sendToOthers(news, context);
    +   }
    + }
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 9 cut.2
  - 52 mend
