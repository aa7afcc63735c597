kind: break
engine: commit
role: orchestrator
class: MyOrchestrator
difficulty: medium
title:
  zh: 把任何响应都当作补偿成功
  en: Accepting any reply as a compensation
task:
  zh: |
    补偿时，这个编排器会核对响应的订单和步骤。只要对得上，而且不是错误，它就认为补偿成功了。请让它在退款得到确认之前，就报告订单已取消。
  en: |
    While compensating, this orchestrator checks the order and the step of each reply. It treats any matching reply that is not an error as a successful compensation. Make it report the order as cancelled before the refund is confirmed.
preset: saga-sold-out
tools: [drop, hold]
property: saga-truthful
steps: 400000
hints:
  - zh: |
      关于 `PAY` 这一步，账户服务会响应不止一次。
    en: |
      Account sends more than one reply about the step `PAY`.
  - zh: |
      扣住 `PAY` 的第一条响应，书店会重试。等它开始补偿，再让这条响应送达。
    en: |
      Hold the first reply to `PAY`, so that Shop retries. Deliver that reply once the compensation has started.
explanation:
  zh: |
    步骤和它的补偿，订单号和步骤名都相同。扣款的 `DONE` 迟到了，被当成了退款的确认，而退款请求仍然可能丢失。

    **修复方法：** 还要核对响应的类型。补偿请求只有收到 `COMPENSATED` 才算成功，迟到的 `DONE` 应当忽略。
  en: |
    A step and its compensation have the same order and step name. A delayed `DONE` for the payment was taken as confirmation of the refund, which could still have been lost.

    **Fix:** check the kind of reply too. A compensation has succeeded when it returns `COMPENSATED`; ignore a late `DONE`.
flawed:
  of: orchestrator
  edit: |
    - } else if (result == SagaResult.REFUSED || result == SagaResult.COMPENSATED) {
    + } else if (result != SagaResult.ERROR && result != SagaResult.CANNOT_COMPENSATE) {
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 14 hold.14
  - 34 deliver.14
