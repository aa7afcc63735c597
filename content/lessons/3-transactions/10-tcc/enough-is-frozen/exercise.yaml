kind: break
engine: commit
role: tcc
class: MyParticipant
difficulty: medium
title:
  zh: 按冻结总数释放
  en: Releasing from the reserved total
task:
  zh: |
    Cancel 查不到防护记录时，这个参与者会检查冻结的总数：只要够这笔订单的数量，就释放。请让它释放别的订单冻结的资源。
  en: |
    When a Cancel finds no fence record, this participant checks the reserved total. If the total covers the order's quantity, it releases that quantity. Make it release another order's reservation.
preset: tcc-two-orders
tools: [drop]
property: tcc-own-reservation
steps: 400000
hints:
  - zh: |
      一笔订单的 Cancel 到达时，另一笔订单必须还冻结着资源。可以丢弃它的 Confirm。
    en: |
      When one order's Cancel arrives, the other order must still have its reservation. Drop that order's Confirm.
explanation:
  zh: |
    总数说明不了资源是哪笔订单冻结的。被取消的订单的 Try 根本没到，释放的是另一笔订单冻结的资源。

    **修复方法：** 只有本分支的记录是 TRIED 才释放，否则就是空回滚。
  en: |
    The total does not say which order reserved what. The cancelled order's Try never arrived, so the released reservation belonged to the other order.

    **Fix:** release only if this branch's own record is TRIED. Otherwise perform an empty rollback.
flawed:
  of: participant
  edit: |
    - if (state == State.TRIED) {
    + if (state == State.TRIED || (state == State.NONE && db.reserved() >= branch.quantity())) {
shortest:
  - 11 drop.9
  - 56 drop.54
