engine: store
role: pager
class: MyPager
difficulty: medium
title:
  zh: 影子分页
  en: A shadow pager
task:
  zh: |
    用**影子分页**实现一个页存储：`MyPager implements Pager`。没有日志，只有编了号的磁盘块。一页是四个数，一块最多放 24 个数。四个数都相同的页，在运行记录里只显示一个数。

    崩溃会丢掉你的字段，上次 `blocks.sync()` 以后的写入也都可能丢。每次重启后会调用 `onStart`。
  en: |
    Implement a page store with **shadow paging**: `MyPager implements Pager`. There is no log, only numbered disk blocks. A page consists of four numbers, and a block can hold up to 24 numbers. Traces show a page of four equal numbers as one number.

    A crash loses your fields, and any subset of the writes since the last `blocks.sync()`. `onStart` is called after each restart.
steps: 50000000
reveal: trace
stages:
  - title: { zh: 原子提交, en: Atomic commits }
    task:
      zh: |
        `onCommit` 修改一到三页，返回即确认提交。任何一次写入或刷盘时都可能断电。
      en: |
        `onCommit` changes one to three pages, and returning acknowledges the commit. The power can fail at any write or fsync.
    rules:
      - property: whole
        zh: "`read` 必须返回一页最后提交的内容；从未提交过的页返回四个 0。"
        en: "`read` must return the last committed contents of a page, or four zeros if it was never committed."
      - property: whole
        zh: 已确认的提交，崩溃后必须还在。
        en: An acknowledged commit must survive a crash.
      - property: whole
        message: broken.half-page
        zh: 被崩溃打断的提交，要么全部生效，要么完全不生效。
        en: A commit that a crash interrupts must take effect completely or not at all.
    hints:
      - zh: |
          维护一张从页到块的页表 `Map<Integer, Integer>`。把新页写到页表没用到的块里，刷盘；再把新的页表写入第 0 块，再刷盘。
        en: |
          Keep a page table, a `Map<Integer, Integer>` from page to block. Write the new pages to blocks that the table does not use, and sync. Then write the new table to block 0, and sync again.
      - zh: |
          在 `onStart` 里把页表读回来。`blocks.read` 读出的 Map 不可修改，要改就先用 `new HashMap<>(…)` 复制一份。
        en: |
          Read the table back in `onStart`. A map that comes from `blocks.read` is immutable, so copy it with `new HashMap<>(…)` before you change it.
    solution: Stage1
    families:
      - { id: mid-commit, visible: 3, hidden: 22, points: 15 }
      - { id: reordered-writes, visible: 8, hidden: 32, points: 10 }
  - title: { zh: 写入断裂, en: Torn writes }
    task:
      zh: |
        最后写的那一块如果还没刷盘，现在可能因崩溃而断裂。这时 `blocks.read` 返回空，新旧内容都没有了。
      en: |
        A crash can now tear the block that was written last, unless it was synced. `blocks.read` then returns empty: both the old and the new contents are lost.
    rules:
      - property: whole
        zh: 块断裂不能导致已确认的提交丢失。
        en: A torn block must not lose an acknowledged commit.
    hints:
      - zh: |
          用两块轮流存根，每个根带上提交编号。启动时，在可读的根里选编号大的。
        en: |
          Use two root blocks alternately, and give each root a commit number. At startup, use the readable root with the higher number.
    solution: Stage2
    families:
      - { id: torn, visible: 10, hidden: 40, points: 15 }
  - title: { zh: 块的复用, en: Reusing blocks }
    task:
      zh: |
        现在有十页，提交很多次。磁盘的块只比页多八块。
      en: |
        There are now ten pages and many commits. The disk has only eight more blocks than pages.
    rules:
      - property: reuse
        zh: 只能写第 0 到第 `blocks.count() - 1` 块。
        en: Write only to blocks 0 through `blocks.count() - 1`.
    hints:
      - zh: |
          不需要空闲列表。不是存根的块，当前的根也没有指向它，就是空闲块。
        en: |
          You do not need a free list. A block is free if it is not a root block and the current root does not point to it.
    solution: Reference
    families:
      - { id: tight, visible: 2, hidden: 48, points: 20 }
  - title: { zh: 反复崩溃, en: Repeated crashes }
    task:
      zh: |
        没有新规则。现在会反复断电，刚重启也会。
      en: |
        There are no new rules. The power now fails repeatedly, including right after a restart.
    hints:
      - zh: |
          下一个根写到哪一块，要根据启动时读到的内容来定。重启之后，同样不能覆盖当前的根。
        en: |
          Choose the next root block from what you read at startup. After a restart, you must still not overwrite the current root.
    solution: Reference
    families:
      - { id: power-cuts, visible: 2, hidden: 48, points: 15 }
  - title: { zh: 随机故障, en: Random faults }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的各种故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    solution: Reference
    families:
      - { id: storm, adversary: 150000, points: 25 }
wrong:
  # Overwrites each page in place.
  InPlace: { breaks: whole, stage: 1 }
  # Has only one root block.
  OneRoot:
    breaks: whole
    stage: 2
    edit: |
      - private static final int ROOTS = 2;
      + private static final int ROOTS = 1;
  # Does not sync between writing the pages and the root.
  RootTooEarly:
    breaks: whole
    stage: 1
    edit: |
      moved.put(page, block);
      }
      - blocks.sync();
  # Acknowledges the commit before the root is synced.
  SyncsLater:
    breaks: whole
    stage: 1
    edit: |
      blocks.write((int) (next.commit() % ROOTS), next);
      - blocks.sync();
  # Takes the first root that it can read.
  AnyRoot:
    breaks: whole
    stage: 2
    edit: |
      - if (blocks.read(slot).orElse(root) instanceof Root found && found.commit() > root.commit()) {
      + if (blocks.read(slot).orElse(root) instanceof Root found && root.commit() == 0) {
  # Reuses the old blocks of the changed pages before the commit is durable.
  FreesTooEarly:
    breaks: whole
    stage: 3
    edit: |
      free.removeAll(root.blocks().values());
      + for (int page : pages.keySet()) {
      +   if (root.blocks().containsKey(page)) {
      +     free.add(root.blocks().get(page));
      +   }
      + }
  # Alternates between the root blocks, but starts with the first after every restart.
  SameTurnAgain:
    breaks: whole
    stage: 4
    edit: |
      - private Root root = new Root(0, Map.of());
      + private Root root = new Root(0, Map.of());
      + private int turn;

      - blocks.write((int) (next.commit() % ROOTS), next);
      + blocks.write(turn, next);
      + turn = 1 - turn;
  # Continues numbering from the root that it can read, not from the last one written.
  HidesABrokenRoot:
    breaks: whole
    stage: 2
    edit: |
      - Root next = new Root(root.commit() + 1, moved);
      + Root next = new Root(root.commit() == 0 ? 1 : root.commit(), moved);
  # Never uses a block again.
  NeverReuses:
    breaks: reuse
    stage: 3
    edit: |
      free.removeAll(root.blocks().values());
      + for (int used : root.blocks().values()) {
      +   free.headSet(used).clear();
      + }

      - int block = free.pollFirst();
      + int block = free.isEmpty() ? blocks.count() : free.pollFirst();
right: [KeepsTheGenerationBefore, CopiesAside]
same:
  "slot < ROOTS → slot <= ROOTS": the block behind the roots never holds one
  "found.commit() > root.commit() → found.commit() >= root.commit()": no two roots have the same number
  "block < blocks.count() → block <= blocks.count()": more blocks are free than a commit needs, and the last is taken last
  "one.version() > other.version() → one.version() >= other.version()": versions are equal only where there is none yet
  "older = newest == one ? other : one; → nothing": nobody needs the older generation, which it only spares
  "newest == one → newest != one": nobody needs the older generation, which it only spares
  "used.addAll(older.where()); → nothing": nobody needs the older generation, which it only spares
  "sheets > 0 → sheets >= 0": it copies nothing, and notes once more that nothing is to be copied
