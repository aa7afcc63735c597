kind: break
engine: consensus
role: replica
class: MyReplica
difficulty: hard
title:
  zh: 收到心跳就忘记投票
  en: Forgetting the vote after a heartbeat
task:
  zh: |
    这些节点一收到领导者的心跳，就清空 `votedFor`。节点 0 和 2 正在同时竞选任期 1。请让它们都成为任期 1 的领导者。
  en: |
    These nodes clear `votedFor` when they receive a heartbeat from a leader. Nodes 0 and 2 are both candidates in term 1. Make both of them leaders of term 1.
preset: raft-two-candidates
tools: [drop, hold]
property: one-leader
steps: 400000
hints:
  - zh: |
      节点 1 要投两次票：一次在心跳之前，一次在心跳之后。
    en: |
      Node 1 has to vote twice: once before the heartbeat, and once after it.
  - zh: |
      节点 2 一旦收到心跳，就不再是候选者了。
    en: |
      Node 2 stops being a candidate as soon as it receives the heartbeat.
explanation:
  zh: |
    节点 1 清空了投票记录，一条迟到的 `RequestVote` 让它在同一个任期里又投了一票，于是两个候选者都得到了多数票。

    **修复方法：** 只在任期增加时清空 `votedFor`，并且先把它刷盘，再发出选票。
  en: |
    Node 1 cleared its vote, and a delayed `RequestVote` then made it vote a second time in the same term. Both candidates got a majority.

    **Fix:** clear `votedFor` only when the term increases, and write it to disk before sending the vote.
flawed:
  of: replica
  edit: |
    office = Office.FOLLOWER;
    + votedFor = NOBODY;
    postpone(context);
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 17 hold.16
  - 33 drop.32
  - 38 deliver.16
