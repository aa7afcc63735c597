engine: traffic
role: bulkhead
class: MyBulkhead
difficulty: easy
title:
  zh: 给单体装上舱壁
  en: Bulkheads for a monolith
task:
  zh: |
    实现 `MyBulkhead implements Bulkhead`，让一个模块的故障不牵连其他模块。

    六个模块共用 60 到 400 个工作线程。正常负载下，每个模块平均最多用 3%。正常的调用耗时 50 到 500 毫秒。请求被拒绝、失败，或者超过用户愿意等的 1 秒，都算**损失**。
  en: |
    Implement `MyBulkhead implements Bulkhead`, so that a fault in one module does not affect the others.

    Six modules share a pool of 60 to 400 workers. Under normal load, each module uses up to 3 % of the pool on average. A healthy call takes 50 to 500 ms. A request is **lost** if it is rejected, fails, or takes longer than the 1 second that a user waits.
steps: 40000000
reveal: trace
stages:
  - title: { zh: 并发上限, en: A concurrency limit }
    task:
      zh: |
        一个模块在**流量高峰**时卡死，高峰的请求最多是平时的 40 倍。模块在卡死、变慢、高峰或崩溃期间，以及结束后的 2 秒内，算作**异常**，其余时候算作**健康**。本关只需修改 `admit`。
      en: |
        One module hangs during a **traffic spike** of up to 40 times its usual requests. A module is *affected* during a hang, slowdown, spike or crash, and for 2 seconds afterwards. Otherwise it is *healthy*. You only need to change `admit`.
    rules:
      - property: fault-contained
        zh: 异常的模块不超过两个时，发给健康模块的任意连续 500 个请求里，最多损失 5 个。
        en: While at most two modules are affected, at most 5 of any 500 consecutive requests to healthy modules may be lost.
    hints:
      - zh: |
          `inUse` 是这个模块已经占用或正在等待的线程数。它低于 `workers` 的某个比例时才放行。
        en: |
          `inUse` is the number of workers that this module already holds or waits for. Admit the request only if that is below some fraction of `workers`.
    solution: Stage1
    families:
      - { id: quiet-shop, visible: 1, hidden: 2, points: 5 }
      - { id: module-hangs, visible: 1, hidden: 7, points: 15 }
  - title: { zh: 上限定多少, en: Choosing the limit }
    task:
      zh: |
        模块现在可能没有故障，只是遇到流量高峰；两个模块也可能同时卡死。设一个模块用三分之一的线程，在高峰期间能处理 N 个请求。
      en: |
        A module can now have a traffic spike without any fault, and two modules can hang together. Let N be the number of requests that a module could serve during its spike with a third of the workers.
    rules:
      - property: rush-served
        zh: 如果唯一的异常就是这个模块的高峰，它至少要处理 0.9 × N − 10 个请求。
        en: If its spike is the only problem in the shop, the module must serve at least 0.9 × N − 10 requests.
    hints:
      - zh: |
          六个上限加起来可以超过线程总数。一个模块用满上限时要接得住高峰，两个模块用满时还得给其余四个留下线程。
        en: |
          The six limits may add up to more than the pool. One limit must be enough for a spike, and two must leave workers for the other four modules.
    solution: Stage2
    families:
      - { id: module-rush, visible: 1, hidden: 7, points: 10 }
      - { id: two-modules, visible: 1, hidden: 7, points: 10 }
  - title: { zh: 超时, en: Timeouts }
    task:
      zh: |
        卡死和变慢现在过一阵就会结束，但已经卡住的调用只有超时或重启才能结束。每次调用的超时由 `timeoutMicros` 决定。
      en: |
        Hangs and slowdowns now end after a while. A call that has already hung ends only through a timeout or a restart. `timeoutMicros` sets the timeout of each call.
    rules:
      - property: module-recovers
        zh: 故障结束 2 秒后，模块重新算作健康，损失的请求同样不能超过上限。
        en: Two seconds after its fault ends, a module counts as healthy again, and must meet the same limit on lost requests.
    hints:
      - zh: |
          超时要比最慢的正常调用长，但不必超过用户等待的时间。注意单位是微秒。
        en: |
          The timeout must be longer than the slowest healthy call, but need not exceed the time that a user waits. It is in microseconds.
    solution: Stage3
    families:
      - { id: hang-passes, visible: 1, hidden: 7, points: 10 }
      - { id: slow-cure, visible: 1, hidden: 4, points: 5 }
  - title: { zh: 重启, en: Restarts }
    task:
      zh: |
        要不要重启模块，由 `inspect` 决定。

        - **崩溃**：调用全部失败，直到重启。起因消失之前，重启了还会再崩溃。
        - **错误输入**：健康的模块也会调用失败，最多连续两次。这些请求不算损失。
        - **内存泄漏**：模块平时占 2% 到 8% 的内存。泄漏时每秒最多再多占 20%，重启才会释放。六个模块可能一起泄漏。
      en: |
        `inspect` decides whether to restart a module.

        - **Crash:** every call fails until a restart. The module crashes again while the cause lasts.
        - **Bad input:** a healthy module fails up to two calls in a row. These requests do not count as lost.
        - **Memory leak:** a module normally uses 2 to 8 % of the memory. A leak adds up to 20 % per second, which only a restart frees. All six modules can leak together.
    rules:
      - property: memory-lasts
        zh: 内存总占用永远不能达到 100%。
        en: Total memory use must never reach 100 %.
      - property: module-recovers
        zh: 崩溃的模块必须在 2 秒内恢复服务。起因消失、该模块又收到 10 个请求之后才开始计时。
        en: After the cause of a crash has ended and ten more requests to the module have arrived, it must serve again within 2 seconds.
      - property: fault-contained
        zh: 只在崩溃、泄漏或连续失败三次之后重启模块。其他情况下重启，损失的请求要计入第一关的上限。
        en: Restart a module only after a crash, a leak or three consecutive failures. Any other restart loses requests that count against the limit of stage 1.
    hints:
      - zh: |
          连续失败几次，就不可能是错误输入了？
        en: |
          How many consecutive failures can no longer be explained by bad input?
      - zh: |
          内存阈值要保证六个模块同时达到它时也装得下。
        en: |
          Choose the memory threshold so that all six modules can reach it together.
    solution: Reference
    families:
      - { id: crash-loop, visible: 1, hidden: 7, points: 10 }
      - { id: module-bad-input, visible: 1, hidden: 4, points: 5 }
      - { id: module-leaks, visible: 1, hidden: 7, points: 10 }
  - title: { zh: 随机故障, en: Random faults }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的各种故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    solution: Reference
    families:
      - { id: storm, adversary: 100000, points: 20 }
wrong:
  DoesNothing:
    breaks: fault-contained
    stage: 1
    edit: |
      - return inUse < limit;
      + return false;
  # Trusts timeouts and restarts to free workers in time.
  NoLimit:
    breaks: fault-contained
    stage: 2
    edit: |
      - return inUse < limit;
      + return true;
  EqualSplit:
    breaks: rush-served
    stage: 2
    edit: |
      - limit = workers / 3;
      + limit = workers / 6;
  # Its timeout is shorter than the slowest healthy calls.
  HastyTimeout:
    breaks: fault-contained
    stage: 3
    edit: |
      - return TIMEOUT_MICROS;
      + return 300_000;
  OutwaitsTheUser:
    breaks: module-recovers
    stage: 3
    edit: |
      - return TIMEOUT_MICROS;
      + return 5_000_000;
  NeverReadmits:
    breaks: module-recovers
    stage: 3
    edit: |
      private int limit;
      + private final boolean[] isShut = new boolean[6];

      - return inUse < limit;
      + return !isShut[module] && inUse < limit;

      + isShut[module] |= faultsInARow >= FAULTS;
      return isIll ? Remedy.RESTART_MODULE : Remedy.KEEP;
  RestartsEverything:
    breaks: fault-contained
    stage: 4
    edit: |
      - return isIll ? Remedy.RESTART_MODULE : Remedy.KEEP;
      + return isIll ? Remedy.RESTART_ALL : Remedy.KEEP;
  RestartsOnAnyFault:
    breaks: fault-contained
    stage: 4
    edit: |
      - private static final int FAULTS = 3;
      + private static final int FAULTS = 1;
  GivesUpRestarting:
    breaks: module-recovers
    stage: 4
    edit: |
      private int limit;
      + private final int[] restarts = new int[6];

      - return isIll ? Remedy.RESTART_MODULE : Remedy.KEEP;
      + return isIll && restarts[module]++ < 5 ? Remedy.RESTART_MODULE : Remedy.KEEP;
  IgnoresMemory:
    breaks: memory-lasts
    stage: 4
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
