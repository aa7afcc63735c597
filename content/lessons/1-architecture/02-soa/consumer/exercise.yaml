engine: remote
role: read-model
class: MyConsumer
difficulty: easy
title:
  zh: 库存的读模型
  en: A read model of the stock
task:
  zh: |
    实现商城的事件消费者：`MyConsumer implements StockReadModel`。消息中间件通过 `onEvent` 投递事件。返回 `true` 表示确认；没有确认的事件每秒重新投递一次。

    每本书的库存从 0 开始，可以为负；每本书的事件各自从 1 开始编号。每次启动和每个事件之后，评测程序都会调用 `stock`。
  en: |
    Implement the shop's event consumer: `MyConsumer implements StockReadModel`. The broker delivers events to `onEvent`. Return `true` to acknowledge one; otherwise it is delivered again every second.

    Each book's stock starts at 0 and may become negative. Each book's events are numbered from 1. The grader calls `stock` after every start and every event.
steps: 12000000
reveal: trace
stages:
  - title: { zh: 应用事件, en: Apply events }
    task:
      zh: |
        每个事件按顺序到达一次。`change` 由 `+`、`-` 或 `=` 加一到四位数字组成，分别表示增加、减少和设定库存。
      en: |
        Each event arrives once and in order. Its `change` is `+`, `-` or `=`, followed by one to four digits. `+` adds to the stock, `-` subtracts from it, and `=` sets it.
    rules:
      - property: stock-correct
        zh: 一本书的库存必须等于它前 k 个事件的结果（k 不固定）。收到的事件可以稍后再应用。
        en: A book's stock must be the result of its first k events, for some k. You may apply an event later than you receive it.
      - property: stock-update-kept
        message: broken.stock.missing
        zh: 一本书的第 1 到 n 个事件都确认之后，库存必须包含这些事件的结果。
        en: Once you have acknowledged events 1 to n of a book, its stock must include all of them.
    hints:
      - zh: '`change.charAt(0)` 是运算符，`Integer.parseInt(change.substring(1))` 是数量。'
        en: '`change.charAt(0)` is the operator, and `Integer.parseInt(change.substring(1))` is the amount.'
    solution: Stage1
    families:
      - { id: stock-calm, visible: 3, hidden: 17, points: 20 }
  - title: { zh: 重复与乱序, en: Duplicates and reordering }
    task:
      zh: |
        事件和确认现在会丢失、重复或延迟。故障最终会停止。一次运行最多有 24 个事件。
      en: |
        Events and acknowledgements can now be lost, duplicated or delayed. Faults eventually stop. A run has at most 24 events.
    rules:
      - property: stock-applied-once
        zh: 已经应用过的事件不得再次应用。
        en: Do not apply an event that you have already applied.
      - property: stock-in-sequence
        zh: 按序号顺序应用每本书的事件。
        en: Apply each book's events in the order of their sequence numbers.
      - property: stock-acknowledged
        zh: 故障停止后 30 秒内，确认每个事件，包括重复投递的事件。
        en: Acknowledge every event, including duplicates, within 30 s after the faults stop.
    hints:
      - zh: 比较 `event.sequence()` 和 `row.sequence()`，分三种情况：重复的、下一个、早到的。
        en: Compare `event.sequence()` with `row.sequence()`. The event is a duplicate, the next one, or early.
      - zh: 早到的事件不必保存。返回 `false`，中间件会再次投递。
        en: You need not store an early event. Return `false`, and the broker delivers it again.
    solution: Stage2
    families:
      - { id: stock-twice, visible: 3, hidden: 27, points: 15 }
      - { id: stock-late, visible: 3, hidden: 37, points: 15 }
  - title: { zh: 崩溃, en: Crashes }
    task:
      zh: |
        商城现在会崩溃，也可能崩溃在 `onEvent` 的中途。字段全部丢失，还没有 `sync()` 的每次写入都可能丢失。单次写入是原子的。
      en: |
        The shop can now crash, even in the middle of `onEvent`. It loses its fields, and may lose any write that it has not synced. A single write is atomic.
    rules:
      - property: stock-update-kept
        zh: 已确认的事件在崩溃之后不得丢失。
        en: A crash must not lose an event that you have acknowledged.
    hints:
      - zh: 用一次 `put` 同时保存序号和库存，返回 `true` 之前调用 `disk.sync()`。
        en: Store the sequence number and the stock with one `put`, and call `disk.sync()` before you return `true`.
    solution: Stage3
    families:
      - { id: stock-restart, visible: 3, hidden: 47, points: 15 }
      - { id: stock-at-io, visible: 3, hidden: 47, points: 10 }
  - title: { zh: 毒消息, en: Poison messages }
    task:
      zh: |
        有些事件的 `change` 现在不符合第一阶段的格式，例如 `+five`、`12`、`+-5` 或 `+12345`。这样的事件占用一个序号，但不改变库存。前面的规则依然适用。
      en: |
        Some events now have a `change` that does not match the format of stage 1, such as `+five`, `12`, `+-5` or `+12345`. Such an event has a sequence number, but leaves the stock unchanged. All earlier rules still apply.
    hints:
      - zh: 在 `apply` 里检查格式。即使格式有误，也要保存新的序号，否则下一个事件永远算作早到。
        en: Check the format in `apply`. Store the new sequence number even for a malformed event, or the next event will always be early.
    solution: Reference
    families:
      - { id: stock-poison, visible: 3, hidden: 47, points: 15 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  AddsTheStocktaking:
    breaks: stock-correct
    stage: 1
    edit: |
      - default -> amount;
      + default -> stock + amount;
  AppliesDuplicates:
    breaks: stock-applied-once
    stage: 2
    edit: |
      - return true; // A duplicate. The first acknowledgement may have been lost.
      + disk.put(event.book(), new Row(row.sequence(), apply(row.stock(), event.change())));
      + return true;
  RefusesDuplicates:
    breaks: stock-acknowledged
    stage: 2
    edit: |
      - return true; // A duplicate. The first acknowledgement may have been lost.
      + return false;
  IgnoresGaps:
    breaks: stock-in-sequence
    stage: 2
    edit: |
      - return false; // An earlier event is missing. The broker will deliver this one again.
  DiscardsEarlyEvents:
    breaks: stock-update-kept
    stage: 2
    edit: |
      - return false; // An earlier event is missing. The broker will deliver this one again.
      + return true;
  ForgetsToSync:
    breaks: stock-update-kept
    stage: 3
    edit: |
      - disk.sync();
  StoresStockBeforeSequence:
    breaks: stock-applied-once
    stage: 3
    edit: |
      - disk.put(event.book(), new Row(event.sequence(), apply(row.stock(), event.change())));
      + int next = apply(row.stock(), event.change());
      + disk.put(event.book(), new Row(row.sequence(), next));
      + disk.sync();
      + disk.put(event.book(), new Row(event.sequence(), next));
  AcceptsAnyInteger:
    breaks: stock-correct
    stage: 4
    edit: |
      - if (!change.matches("[-+=][0-9]{1,4}")) {
      + if (!change.matches("[-+=][-+]?[0-9]{1,9}")) {
  PoisonLeavesAGap:
    breaks: stock-acknowledged
    stage: 4
    edit: |
      Row row = load(event.book(), disk);
      + if (!event.change().matches("[-+=][0-9]{1,4}")) {
      + return true;
      + }
  StripsWhiteSpace:
    breaks: stock-correct
    stage: 4
    edit: |
      - disk.put(event.book(), new Row(event.sequence(), apply(row.stock(), event.change())));
      + disk.put(event.book(), new Row(event.sequence(), apply(row.stock(), event.change().strip())));
right: [InboxLog]
