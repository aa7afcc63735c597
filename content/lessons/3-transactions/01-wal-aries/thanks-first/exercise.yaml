kind: break
engine: store
role: recovery
class: MyRecovery
title:
  zh: 先道谢
  en: Thanks first
task:
  zh: |
    它先写日志，恢复的时候也照着日志重做、撤销，一步不少。提交的时候，它写好提交记录，就告诉客户端“完成了”。让它丢掉一笔已经提交的转账。
  en: |
    It logs first, and after a power cut it repeats and takes back, as it should. When a transaction commits, it writes the commit record, and tells the client that it is done. Make it lose a transfer that was committed.
preset: transfer
tools: [crash, ask]
property: balances
steps: 400000
hints:
  - zh: |
      写了，不等于已经在磁盘上了。
    en: |
      Written is not yet on the disk.
flawed:
  of: recovery
  edit: |
    -/** Log first; after a crash repeat history, and then take back what had not ended. */
    +/** Tells the client before the log is on the disk. */

         store.append(new Ended(transaction));
    -    store.sync();
# Kept secret: one of the shortest ways. `./faultline seek` finds such.
shortest:
  - 10 crash.0
  - 11 restart.0
