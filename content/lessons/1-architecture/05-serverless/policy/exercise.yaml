engine: remote
role: keep-alive
class: MyPolicy
difficulty: easy
title:
  zh: 保活策略
  en: A keep-alive policy
task:
  zh: |
    为一个函数实现 `MyPolicy implements KeepAlivePolicy`。每次调用之后，返回实例应在内存中的窗口：从这次调用起算，单位为秒，包含两端。下一次调用落在任何一个窗口内，就是热启动。

    调用序列是合成的，每条有 30 到 50 次**突发**。一次突发含一到四次调用，间隔 0 到 60 秒。两次突发之间的**停顿**为 14 到 190 分钟。
  en: |
    Implement `MyPolicy implements KeepAlivePolicy` for one function. After each invocation, return the windows in which to have an instance in memory, in seconds from now. Both ends are included. The next invocation is warm if it falls into any window.

    The traces are synthetic. Each has 30 to 50 **bursts**. A burst has one to four invocations, 0 to 60 s apart. The **pause** between two bursts lasts 14 to 190 minutes.
steps: 4000000
reveal: trace
stages:
  - title: { zh: 突发期间保活, en: Stay warm during a burst }
    task:
      zh: |
        停顿的长度是随机的，所以每次突发的第一次调用可以是冷启动。
      en: |
        The pauses are random, so the first invocation of each burst may be cold.
    rules:
      - property: faas-burst-warm
        zh: 距上一次调用不超过 60 秒的调用必须是热启动。
        en: An invocation at most 60 s after the previous one must be warm.
      - property: faas-idle-memory
        zh: 实例在内存中的时间，不得超过第一次调用到最后一次调用总时长的 50%。
        en: Keep an instance in memory for at most 50% of the time from the first invocation to the last.
    hints:
      - zh: '`new WarmWindow(0, 60)` 让实例在这次调用之后保留一分钟。'
        en: '`new WarmWindow(0, 60)` keeps the instance for a minute after this invocation.'
    solution: Stage1
    families:
      - { id: faas-irregular, visible: 2, hidden: 14, points: 30 }
  - title: { zh: 为定时任务预热, en: Pre-warm for a timer }
    task:
      zh: |
        函数现在定时运行，周期未知。每次停顿与周期相差不超过 5%。在有些序列中，周期会中途改变一次。
      en: |
        The function now runs on a schedule, with a period that you do not know. Each pause differs from the period by at most 5%. In some traces, the period changes once.
    rules:
      - property: faas-cold-starts
        zh: 定时运行的函数，以冷启动开始的突发不得超过 20%，第一次突发也计算在内。
        en: If the function runs on a schedule, at most 20% of its bursts may start cold, including the first.
    hints:
      - zh: 记住最近一次超过 60 秒的间隔，在它附近再加一个窗口。突发内部的间隔不要记。
        en: Remember the latest gap of more than 60 s, and add a second window around it. Ignore the gaps within a burst.
      - zh: 上一次停顿可能短 5%，下一次可能长 5%，所以余量要略大于 10%。
        en: One pause can be 5% too short and the next 5% too long, so you need a margin of a little over 10%.
    solution: Stage2
    families:
      - { id: faas-timer, visible: 2, hidden: 14, points: 20 }
      - { id: faas-rescheduled, visible: 2, hidden: 14, points: 20 }
  - title: { zh: 两种停顿, en: Two kinds of pause }
    task:
      zh: |
        定时计划现在循环出现一到三次短停顿和一次长停顿。长停顿是短停顿的 1.5 到 4 倍，两者仍各有至多 5% 的偏差。三条规则依然适用。这里的模糊测试不注入故障，只是为每个阶段生成更多的调用序列。
      en: |
        The schedule now repeats one to three short pauses and a long one, which is 1.5 to 4 times as long. Each still varies by up to 5%. All three rules still apply. The fuzzer injects no faults here: it draws more traces of every stage.
    hints:
      - zh: 一个循环最多有四次停顿。为最近的每一次停顿各返回一个窄窗口，而不是用一个宽窗口把它们全包住。
        en: A cycle has at most four pauses. Return a narrow window for each recent pause, not one wide window for all of them.
    solution: Reference
    families:
      - { id: faas-uneven, visible: 3, hidden: 21, points: 20 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  UnloadsOnceItCanPredict:
    breaks: faas-burst-warm
    stage: 1
    edit: |
      - windows.add(new WarmWindow(0, BURST_SECONDS));
      + windows.add(new WarmWindow(0, pauses.isEmpty() ? BURST_SECONDS : 0));
  MissesTheSameSecond:
    breaks: faas-burst-warm
    stage: 1
    edit: |
      - windows.add(new WarmWindow(0, BURST_SECONDS));
      + windows.add(new WarmWindow(1, BURST_SECONDS));
  KeepsForever:
    breaks: faas-idle-memory
    stage: 1
    edit: |
      - windows.add(new WarmWindow(0, BURST_SECONDS));
      + windows.add(new WarmWindow(0, Long.MAX_VALUE));
  NeverPrewarms:
    breaks: faas-idle-memory
    stage: 2
    edit: |
      - windows.add(new WarmWindow(pause - margin, pause + margin));
      + windows.add(new WarmWindow(0, pause + margin));
  NoMargin:
    breaks: faas-cold-starts
    stage: 2
    edit: |
      - long margin = pause / 8;
      + long margin = 0;
  LearnsOnlyOnce:
    breaks: faas-cold-starts
    stage: 2
    edit: |
      - pauses.removeFirst();
      + pauses.removeLast();
  RemembersOnePause:
    breaks: faas-cold-starts
    stage: 3
    edit: |
      - private static final int REMEMBERED_PAUSES = 4;
      + private static final int REMEMBERED_PAUSES = 1;
  UsesTheAverage:
    breaks: faas-cold-starts
    stage: 3
    edit: |
      for (long pause : pauses) {
      + pause = pauses.stream().mapToLong(it -> it).sum() / pauses.size();
right: [DecayingHistogram]
