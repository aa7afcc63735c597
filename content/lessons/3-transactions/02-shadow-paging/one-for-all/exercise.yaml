kind: break
engine: store
role: pager
class: MyPager
title:
  zh: 一张表管全部
  en: One table for all
task:
  zh: |
    新内容总是写到空闲块里，旧内容原封不动。哪一页在哪一块，记在第 0 块的一张表里。让已经提交的东西全部消失。
  en: |
    New contents always go to free blocks, and the old ones are not touched. A table in block 0 says which page is where. Make everything disappear that was committed.
preset: torn-root
tools: [crash, ask]
property: whole
steps: 400000
hints:
  - zh: |
      整个磁盘上，只有一块会被反复覆盖。
    en: |
      On the whole disk, one single block is ever written over.
# Kept secret: one of the shortest ways. `./faultline seek` finds such.
shortest:
  - 9 crash-before-sync.0
  - 15 restart.0
