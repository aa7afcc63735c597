engine: traffic
role: bulkhead
class: MyBulkhead
title:
  zh: 给单体装上舱壁
  en: Bulkheads for a monolith
task:
  zh: |
    写一个 `MyBulkhead implements Bulkhead`，让一个模块的故障不牵连其他模块。**第一关只需改 `admit` 里的一行**：别让一个模块占光所有线程。

    六个模块共用 60 到 400 个工作线程，平时每个模块平均最多用 3%。正常的调用耗时 50 到 500 毫秒，用户最多等 1 秒。后面的关卡还要用到 `timeoutMicros`（一次调用最多多久）和 `inspect`（要不要重启）。模块会遇到这些情况：

    - **高峰**：请求最多涨到 40 倍。
    - **卡死或变慢**：过一阵会自己好，但已经卡住的调用只有超时或重启才能结束。
    - **崩溃**：调用全部失败，直到重启；起因消失之前，重启了还会再崩溃。
    - **错误输入**：模块没坏，调用却会失败，最多连续两次。
    - **泄漏**：正常的模块占 2% 到 8% 的内存，上下波动；泄漏时每秒最多再多占 20%，重启才会释放。六个模块可能一起泄漏。

    这些情况可能同时发生。前三种算“异常”，一直算到结束后 2 秒。崩溃要有调用才看得出来，所以等起因消失、该模块又收到 10 个请求，才开始算这 2 秒。评判标准有三条：

    1. 只要异常的模块不超过两个，**其余模块就要照常服务**，刚恢复的也一样：它们任意连续 500 个请求里，最多损失 5 个。错误输入不算损失；模块因崩溃、泄漏或连续失败三次而重启，它自己因重启损失的请求也不算。
    2. 如果唯一的异常是某个模块的**高峰**，设它用三分之一的线程能处理 N 个请求，那么实际至少要处理 0.9 × N − 10 个。
    3. **内存**总占用永远不到 100%。
  en: |
    Write `MyBulkhead implements Bulkhead`, so that one module's trouble stays its own. **The first stage takes one line in `admit`**: let no module take all the workers.

    Six modules share 60 to 400 workers, and on a usual day each needs up to 3 % of them on average. A healthy call takes 50 to 500 ms; a user waits for 1 second. Later stages need `timeoutMicros` (how long a call may take) and `inspect` (whether to restart). This can happen to a module:

    - **A rush**: up to 40 times as many requests.
    - **A hang, or slowness**: it passes, but a call that hangs ends only by a timeout or a restart.
    - **A crash**: every call fails until a restart. While the cause lasts, it crashes again.
    - **Bad input**: calls fail though the module is healthy, at most two in a row.
    - **A leak**: a healthy module moves between 2 and 8 % of the memory. A leak adds up to 20 % a second, which only a restart frees. All six may leak at once.

    These can come together. During the first three, and for 2 seconds after, a module is *in trouble*. A crash shows only in calls, so its 2 seconds begin once the cause has gone and ten more requests have come for the module. Three things are judged:

    1. While at most two modules are in trouble, **the others serve**, cured ones too: of any 500 of their requests in a row, at most 5 are lost. Bad input does not count, nor does what a module loses by its own restart after a crash, a leak or three faults in a row.
    2. While one module's **rush** is the only trouble, it serves at least 90 % of what it would with a third of the workers, less 10 requests.
    3. The **memory** in use never reaches 100 %.
steps: 40000000
reveal: trace
stages:
  - title: { zh: 一个卡死，五个照常, en: "One hangs, five serve" }
    families:
      - { id: quiet-shop, visible: 1, hidden: 2, points: 5 }
      - { id: module-hangs, visible: 1, hidden: 7, points: 15 }
  - title: { zh: 上限定多少, en: How high a limit }
    families:
      - { id: module-rush, visible: 1, hidden: 7, points: 10 }
      - { id: two-modules, visible: 1, hidden: 7, points: 10 }
  - title: { zh: 把线程收回来, en: Get the workers back }
    families:
      - { id: hang-passes, visible: 1, hidden: 7, points: 10 }
      - { id: slow-cure, visible: 1, hidden: 4, points: 5 }
  - title: { zh: 该重启的才重启, en: Restart what needs it }
    families:
      - { id: crash-loop, visible: 1, hidden: 7, points: 10 }
      - { id: module-bad-input, visible: 1, hidden: 4, points: 5 }
      - { id: module-leaks, visible: 1, hidden: 7, points: 10 }
  - title: { zh: 什么都可能发生, en: Anything goes }
    families:
      - { id: storm, adversary: 100000, points: 20 }
hints:
  - zh: |
      第一关：`inUse` 是这个模块已经占着的线程数。拿它和 `workers` 的几分之一比一比，没到才放行。
    en: |
      The first stage: `inUse` is how many workers this module holds already. Let the request in only while that is below some fraction of `workers`.
  - zh: |
      第二关：六个上限加起来可以超过线程总数。一个模块用满上限时要接得住高峰，两个模块用满时还得给其余四个留下线程。
    en: |
      The second stage: the six limits may add up to more than the pool. One limit has to be enough for a rush, and two have to leave something for the other four modules.
  - zh: |
      第三关：超时要比最慢的正常调用长，但用户走了就不必再等。注意单位是微秒。
    en: |
      The third stage: a timeout is longer than the slowest healthy call, and need not outlast the user. Mind the unit, microseconds.
  - zh: |
      第四关：连续失败几次，就不可能是错误输入了？六个模块同时涨到你定的内存阈值，还装得下吗？
    en: |
      The fourth stage: how many faults in a row can no longer be bad input? And does the memory last when all six modules reach your threshold together?
wrong:
  DoesNothing:
    breaks: fault-contained
    edit: |
      - return inUse < limit;
      + return false;
  # Trusts timeouts and restarts to free workers in time.
  NoLimit:
    breaks: fault-contained
    edit: |
      - return inUse < limit;
      + return true;
  EqualSplit:
    breaks: rush-served
    edit: |
      - limit = workers / 3;
      + limit = workers / 6;
  # Cuts off healthy calls that take longer than most.
  HastyTimeout:
    breaks: fault-contained
    edit: |
      - return TIMEOUT_MICROS;
      + return 300_000;
  OutwaitsTheUser:
    breaks: module-recovers
    edit: |
      - return TIMEOUT_MICROS;
      + return 5_000_000;
  NeverReadmits:
    breaks: module-recovers
    edit: |
      private int limit;
      + private final boolean[] isShut = new boolean[6];

      - return inUse < limit;
      + return !isShut[module] && inUse < limit;

      + isShut[module] |= faultsInARow >= FAULTS;
      return isIll ? Remedy.RESTART_MODULE : Remedy.KEEP;
  RestartsEverything:
    breaks: fault-contained
    edit: |
      - return isIll ? Remedy.RESTART_MODULE : Remedy.KEEP;
      + return isIll ? Remedy.RESTART_ALL : Remedy.KEEP;
  RestartsOnAnyFault:
    breaks: fault-contained
    edit: |
      - private static final int FAULTS = 3;
      + private static final int FAULTS = 1;
  GivesUpRestarting:
    breaks: module-recovers
    edit: |
      private int limit;
      + private final int[] restarts = new int[6];

      - return isIll ? Remedy.RESTART_MODULE : Remedy.KEEP;
      + return isIll && restarts[module]++ < 5 ? Remedy.RESTART_MODULE : Remedy.KEEP;
  IgnoresMemory:
    breaks: memory-lasts
    edit: |
      - boolean isIll = faultsInARow >= FAULTS || memoryPercent >= MEMORY_PERCENT;
      + boolean isIll = faultsInARow >= FAULTS;
right: [LendsWhatIsFree, ShrinksWhenIll]
same:
  "inUse < limit → inUse <= limit": one worker more
  "faultsInARow >= FAULTS → faultsInARow > FAULTS": another threshold that the task allows
  "memoryPercent >= MEMORY_PERCENT → memoryPercent > MEMORY_PERCENT": another threshold that the task allows
  "inUse < workers / 6 → inUse <= workers / 6": one worker more
  "freeWorkers > workers / 4 → freeWorkers >= workers / 4": another threshold that the task allows
  "Arrays.stream(memory).sum() > 50 → Arrays.stream(memory).sum() >= 50": another threshold that the task allows
  "faultsInARow >= 8 → faultsInARow > 8": another threshold that the task allows
  "isShort && memoryPercent > 8 → isShort || memoryPercent > 8": whoever is above 8 % is restarted at once, so a healthy module never finds memory short
  "memory[module] = 0; → nothing": other modules that leak are restarted a little sooner
  "inUse < (nowMicros < suspectUntilMicros[module] ? workers / 8 : workers * 2 / 5) → inUse <= (nowMicros < suspectUntilMicros[module] ? workers / 8 : workers * 2 / 5)": one worker more
  "nowMicros < suspectUntilMicros[module] → nowMicros <= suspectUntilMicros[module]": a microsecond more or less, within what the task allows
  "faultsInARow >= 4 → faultsInARow > 4": another threshold that the task allows
  "nowMicros >= suspectUntilMicros[module] → nowMicros > suspectUntilMicros[module]": a microsecond more or less, within what the task allows
  "suspectUntilMicros[module] = nowMicros + 1_000_000; → nothing": a fixed limit of two fifths is right too
  "nowMicros + 1_000_000 → nowMicros - 1_000_000": a fixed limit of two fifths is right too
