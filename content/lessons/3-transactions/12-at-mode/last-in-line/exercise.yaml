kind: break
engine: commit
role: at-resource
class: MyResource
difficulty: medium
title:
  zh: 最后一个分支不存镜像
  en: No images for the last branch
task:
  zh: |
    商家服务执行的是最后一个分支，这个资源端认为它不会被回滚，所以不为它保存镜像。请让它报告一次并未发生的回滚。
  en: |
    Merchant runs the last branch, so this resource assumes that it is never rolled back, and stores no images for it. Make it report a rollback that did not happen.
preset: at-shop
tools: [crash]
property: honest-branch
steps: 400000
hints:
  - zh: |
      订单是在协调者记下决定时提交的，而不是在第三个分支提交时。
    en: |
      An order commits when the coordinator logs its decision, not when the third branch commits.
  - zh: |
      协调者重启之后，会回滚所有还没有结论的订单。
    en: |
      After a restart, the coordinator rolls back every undecided order.
explanation:
  zh: |
    商家的分支已在本地提交，协调者却回滚了订单：它还没记下决定就崩溃，或者等待商家超时，都会导致回滚。商家没有镜像，钱就留在了它那里。

    **修复方法：** 协调者作出决定之前，每个分支都需要完整的回滚日志，最后一个也不例外。
  en: |
    The merchant's branch committed locally, but the coordinator rolled the order back. It does so if it crashes before logging its decision, or times out waiting for the merchant. The merchant had no images, so it kept the money.

    **Fix:** every branch needs a complete undo record until the coordinator has decided, including the last branch.
flawed:
  of: resource
  edit: |
    - images.add(new Image(update.key(), before, after));
    + if (!update.key().equals("till")) {
    +   images.add(new Image(update.key(), before, after));
    + }
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 65 crash.0
  - 66 restart.0
