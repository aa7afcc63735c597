kind: break
engine: commit
role: coordinator
class: MyCoordinator
difficulty: easy
title:
  zh: 发出决定就删除记录
  en: Forgetting a commit after sending it
task:
  zh: |
    这个协调者把提交写入日志并刷盘，再发给所有参与者，随后在日志里把事务标记为已结束。请让它对已提交的事务发出 `ABORT`。
  en: |
    This coordinator logs and syncs a commit, and sends it to all participants. It then marks the transaction as finished in its log. Make it send `ABORT` for a committed transaction.
preset: calm
tools: [drop, crash]
property: irrevocable
steps: 400000
hints:
  - zh: |
      只要不重启，它就能靠内存正确回答询问。
    en: |
      Until it restarts, it answers inquiries correctly from memory.
  - zh: |
      重启之后，还得有参与者处于存疑状态。
    en: |
      A participant must still be in doubt after the restart.
explanation:
  zh: |
    发出的决定可能丢失，接收方也可能还没刷盘就崩溃。协调者重启之后，仍然存疑的参与者来询问，协调者查不到提交记录，就假定事务已中止。

    **修复方法：** 所有参与者都确认之后，才能删除提交记录。
  en: |
    A decision that was sent may be lost, or its receiver may crash before syncing it. After its restart, the coordinator had no commit record for the participant that was still in doubt, and presumed an abort.

    **Fix:** keep the commit record until every participant has acknowledged it.
flawed:
  of: coordinator
  edit: |
    -/** Presumed abort: logs only commits, and treats every other transaction as aborted. */
    +/** Marks a transaction as finished as soon as it has sent the decision. */

       record Committed(int transaction) implements Payload {}
    +
    +  /** Log record: the decision was sent to every participant. */
    +  record Told(int transaction) implements Payload {}

             committed.add(transaction);
    +      } else if (line instanceof Told(int transaction)) {
    +        committed.remove(transaction);

           end(request, Decision.COMMIT, context);
    +      context.disk().append(new Told(vote.transaction()));
    +      context.disk().sync();
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 24 drop.21
  - 25 crash.0
  - 26 restart.0
