engine: network
role: congestion-control
class: MyControl
difficulty: medium
title:
  zh: 拥塞控制
  en: Congestion control
task:
  zh: |
    实现发送方的**拥塞控制**：`MyControl implements CongestionControl`。你只需决定窗口大小，发送和重传由发送方负责。每次运行是一次下载，带宽、往返时间（RTT）和队列长度都不会告诉你。

    速度以课文中的 NewReno 为基准，它在同样的链路上遇到同样的故障。只要满足规则，用什么算法都可以。
  en: |
    Implement a sender's **congestion control**: `MyControl implements CongestionControl`. You choose the window, and the sender transmits and retransmits. Each run is one download. You are not told the bandwidth, the round-trip time (RTT) or the size of the queue.

    Your speed is compared with that of NewReno, the lesson's algorithm, on the same path with the same faults. Any algorithm that meets the rules passes.
steps: 8000000
reveal: trace
stages:
  - title: { zh: 慢启动, en: Slow start }
    task:
      zh: |
        下载很短，没有丢包。
      en: |
        Downloads are short, and no packet is lost.
    rules:
      - property: cc-speed
        zh: 下载耗时不得超过 NewReno 的 1.25 倍再加 2 个 RTT。
        en: Finish within 1.25 times NewReno's time, plus 2 RTTs.
      - property: cc-growth
        zh: 窗口至少为 1，至多为 10 加上至今已确认的包数。
        en: The window must be at least 1, and at most 10 plus the number of packets acknowledged so far.
    hints:
      - zh: 每个包都会触发一次 `onAck`。每次加多少，才能让窗口每轮翻一倍？
        en: '`onAck` is called once per packet. How much must each call add for the window to double in a round trip?'
    solution: Stage1
    families:
      - { id: cc-short, visible: 3, hidden: 17, points: 20 }
  - title: { zh: 丢包时退避, en: Back off after a loss }
    task:
      zh: |
        下载变长了，足以塞满瓶颈的队列。带宽可能变化，网络偶尔还会连续丢掉几个包。队列溢出时，一轮里可能丢掉很多包，每个包都会触发一次 `onLoss`。耗时的限制依然适用。
      en: |
        Downloads now last long enough to fill the bottleneck's queue. The bandwidth can change, and the network sometimes loses a few consecutive packets. An overflow can lose many packets of one round trip, and each calls `onLoss`. The time limit still applies.
    rules:
      - property: cc-overflow
        zh: 因队列已满而丢弃的包不得超过下载包数的 8%。
        en: Let N be the download's size in packets. The full queue may drop at most 8% of N.
    hints:
      - zh: 丢包时把窗口减半，并把结果记为阈值。达到阈值后，每个 ACK 只加 `1 / window`。
        en: After a loss, halve the window and keep the result as a threshold. At or above the threshold, add only `1 / window` per ACK.
      - zh: 记下上次减半的时刻。如果丢失的包是在那之前发出的，就不要再次减半。
        en: Remember when you last halved the window. Do not halve it again for a packet that was sent before then.
    solution: Stage2
    families:
      - { id: cc-long, visible: 2, hidden: 8, points: 15 }
      - { id: cc-bandwidth, visible: 1, hidden: 5, points: 10 }
      - { id: cc-bursts, visible: 3, hidden: 7, points: 15 }
  - title: { zh: 从超时中恢复, en: Recover from a timeout }
    task:
      zh: |
        链路会中断一段时间，发送方因此调用 `onTimeout`。NewReno 此时把阈值设为窗口的一半，再从 1 开始慢启动。

        *随机故障*场景只检查关于窗口大小的两条规则，不限制耗时和丢包数。
      en: |
        The path loses all packets for a while, so the sender calls `onTimeout`. NewReno then sets its threshold to half the window, and restarts slow start from 1.

        The scenarios *Random faults* check only the two rules for the window, and not your time or dropped packets.
    rules:
      - property: cc-timeout
        zh: 刚调用完 `onTimeout` 时，窗口不得超过 2。
        en: Directly after `onTimeout`, the window must be at most 2.
    hints:
      - zh: 先算阈值，再重置窗口。否则阈值会变得很小，之后只能线性增长。
        en: Compute the threshold before you reset the window. Otherwise it is tiny, and the window can only grow linearly.
    families:
      - { id: cc-outage, visible: 2, hidden: 10, points: 15 }
      - { id: cc-random, visible: 2, hidden: 23, points: 5 }
  - title: { zh: 共享瓶颈, en: Share the bottleneck }
    task:
      zh: |
        另一个 NewReno 发送方与你同时开始，使用同一个瓶颈。这时耗时的上限是 NewReno 在你的位置上所需时间的 2 倍，再加 2 个 RTT。
      en: |
        A NewReno sender starts with you, and uses the same bottleneck. In this stage the time limit is twice NewReno's time, plus 2 RTTs.
    rules:
      - property: cc-fairness
        zh: 到你下载完成时，在双方已确认的包中，对方至少要占 20%。
        en: When you finish, the other sender must have at least 20% of all acknowledged packets.
    hints:
      - zh: 如果你退让得比对方少，或者增长得比对方快，每次丢包都会让你多占一些带宽。
        en: If you back off less than the other sender, or grow faster, each loss shifts bandwidth to you.
    solution: Reference
    families:
      - { id: cc-shared, visible: 1, hidden: 5, points: 20 }
wrong:
  DoublesOnEveryAck:
    breaks: cc-growth
    stage: 1
    edit: |
      - window += 1; // Slow start doubles the window in each round trip.
      + window *= 2;
  NoSlowStart:
    breaks: cc-speed
    stage: 1
    edit: |
      - private double threshold = Double.MAX_VALUE;
      + private double threshold = 10;
  StaysInSlowStart:
    breaks: cc-overflow
    stage: 2
    edit: |
      - window += 1 / window; // Congestion avoidance adds one packet in each.
      + window += 1;
  HalvesForEveryPacket:
    breaks: cc-speed
    stage: 2
    edit: |
      - if (sentMicros > recoveryStart) {
      + if (window > 2) {
  RestartsAfterEveryLoss:
    breaks: cc-speed
    stage: 2
    edit: |
      - window = threshold;
      + window = 1;
  OnlyHalvesAfterATimeout:
    breaks: cc-timeout
    stage: 3
    edit: |
      - window = 1;
      + window = threshold;
  HandlesOnlyTheFirstTimeout:
    breaks: cc-timeout
    stage: 3
    edit: |
      private long recoveryStart = -1;
      + private int timeouts;

      - window = 1;
      + window = timeouts++ == 0 ? 1 : threshold;
  ResetsTheThresholdToo:
    breaks: cc-speed
    stage: 3
    edit: |
      window = 1;
      + threshold = 2;
  BarelyBacksOff:
    breaks: cc-fairness
    stage: 4
    edit: |
      recoveryStart = nowMicros;
      - threshold = Math.max(window / 2, 2);
      + threshold = Math.max(window * (window < threshold ? 0.5 : 0.95), 2);
  KeepsTheTimeInAnInt:
    breaks: cc-speed
    stage: 2
    edit: |
      - recoveryStart = nowMicros;
      + recoveryStart = (int) nowMicros;
right: [Cubic]
