kind: break
engine: store
role: pager
class: MyPager
difficulty: medium
title:
  zh: 选用第一个可读的根
  en: Using the first readable root
task:
  zh: |
    这个实现的提交没有错。启动时，它先读第 0 块，再读第 1 块，用第一个读得出来的根。请让它丢掉一次已确认的提交。
  en: |
    This pager commits correctly. At startup it tries block 0 and then block 1, and uses the first root that it can read. Make it lose an acknowledged commit.
preset: two-roots
tools: [crash, ask]
property: whole
steps: 400000
hints:
  - zh: |
      最新的根在哪一块？再提交一次之后呢？
    en: |
      Which block holds the newest root? Which one holds it after one more commit?
explanation:
  zh: |
    两个根都可读，而较新的在第 1 块。选用第 0 块，数据库就倒退了一次提交。如果被打断的提交已经复用了旧根指向的块，还会读到它写入的内容。

    **修复方法：** 两个根都读出来，选提交编号大的。
  en: |
    Both roots were readable, and the newer one was in block 1. Using block 0 rolled the database back by one commit. If an interrupted commit had already reused blocks of that older root, their new contents became visible too.

    **Fix:** read both roots, and use the one with the higher commit number.
flawed:
  of: pager
  edit: |
    -/** Copy-on-write, with two alternating roots. */
    +/** Uses the first readable root, even if it is the older one. */

    -      if (blocks.read(slot).orElse(root) instanceof Root found && found.commit() > root.commit()) {
    +      if (blocks.read(slot).orElse(root) instanceof Root found && root.commit() == 0) {
# Learners can replay this. `./faultline seek` finds a shortest solution.
shortest:
  - 2 ask.0 p0=8
  - 25 crash.0
  - 26 restart.0
