kind: break
engine: commit
role: tcc
class: MyParticipant
difficulty: hard
title:
  zh: 拒绝一次就删除防护记录
  en: Deleting the fence after one refusal
task:
  zh: |
    这个参与者取消分支时（包括空回滚）会写防护记录，但用它拒绝过一次迟到的 Try 之后，就把记录删除。请让它为一笔已取消的订单冻结资源。
  en: |
    This participant writes a fence record when it cancels a branch, even in an empty rollback. When the record has rejected a late Try, the participant deletes it. Make it reserve for a cancelled order.
preset: tcc-shop
tools: [hold, duplicate]
property: no-late-freeze
steps: 400000
hints:
  - zh: |
      书店只发一次 Try，网络却可能把它送达两次。
    en: |
      The shop sends its Try once, but the network can deliver it twice.
explanation:
  zh: |
    Cancel 之后到达的一份 Try 被拒绝，记录随之删除。下一份看上去就像新请求，于是冻结了资源。

    **修复方法：** 把记录保留到截止时间，此后所有的 Try 都会被拒绝。
  en: |
    After the Cancel, one copy of the Try was rejected, which deleted the record. The next copy looked like a new request and reserved.

    **Fix:** keep the record until the deadline, after which every Try is refused anyway.
flawed:
  of: participant
  edit: |
    State state = state(branch, db);
    + if (state == State.CANCELLED) {
    +   db.delete(key(branch));
    +   db.commit();
    + }
    if (state != State.NONE) {
shortest:
  - 11 hold.9
  - 40 duplicate.9
  - 41 deliver.9
