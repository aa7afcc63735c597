kind: break
engine: store
role: pager
class: MyPager
title:
  zh: 先到先得
  en: First come
task:
  zh: |
    两个根轮流写，每次写的步骤都没有错。启动的时候，它从第 0 块看起，读得出来的第一个根就算数。让一次提交消失。
  en: |
    It writes its two roots in turn, with great care. When it starts, it looks at block 0 first, and takes the first root that can be read. Make a commit disappear.
preset: two-roots
tools: [crash, ask]
property: whole
steps: 400000
hints:
  - zh: |
      最新的根在哪一块？再提交一次呢？
    en: |
      In which block is the newest root? And after one more commit?
flawed:
  of: pager
  edit: |
    -/** New pages go to free blocks; then one of two roots, in turn, says where they are. */
    +/** Takes the first of its two roots that can be read. */

    -      if (blocks.read(slot).orElse(root) instanceof Root found && found.commit() > root.commit()) {
    +      if (blocks.read(slot).orElse(root) instanceof Root found && root.commit() == 0) {
# Kept secret: one of the shortest ways. `./faultline seek` finds such.
shortest:
  - 2 ask.0 p0=8
  - 25 crash.0
  - 26 restart.0
