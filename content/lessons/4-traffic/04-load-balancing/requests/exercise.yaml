engine: traffic
role: requests
class: MyRequests
title:
  zh: 七层：分配请求
  en: A balancer for requests
task:
  zh: |
    写一个七层均衡器：`MyRequests implements RequestBalancer`。`pick` 为每个请求返回一台服务器的 `id()`，`onDone` 告诉你结果。每个请求平均占用一个工作线程 50 毫秒（最多 200），1 秒超时，不重试。

    服务器最多 10 台，每台 2 到 20 个工作线程，会上线、下线，也会留在列表里**出故障**：耗时变为 2 到 20 倍、卡死，或对至少一半的请求立即报错。规格相同时，均衡器最多 20 个，`load()` 最多滞后 500 毫秒；规格不同时，最多 3 个、50 毫秒。一台服务器的**份额**，是按工作线程数平摊给它的请求数。

    1. **只选列表中的服务器**，哪怕它们全都有故障。
    2. **错误要少：**出错的请求不超过限额。
    3. **长尾要短：**过慢、超时和被拒绝的请求合计不超过限额。“过慢”的界线是全知均衡器 p99 的两倍（至少 250 毫秒），再加半个上报间隔。
    4. **不闲置正常的服务器：**总负载不低于 40% 时，规格最大的每台服务器每 2 秒至少分到份额的十分之一。新上线的宽限 1 秒；故障、宕机、请求失败或耗时超过 250 毫秒之后，宽限 5 秒。

    第 2、3 条各有一份**限额**：30 个，加请求总数的 1%。每次故障期间及其后 2 秒（宕机只算 2 秒），每秒再加该服务器份额的六分之一，以及每个均衡器 3 个。

    这两条只在始终有余力的运行中评判：至少 4 台正常，其负载不超过 80%（0.4 秒的突发可达 120%），且有故障的工作线程不超过列表中的四分之一。平均每个请求可用 10,000 步。
  en: |
    Write a balancer on layer 7: `MyRequests implements RequestBalancer`. `pick` returns the `id()` of a server for each request, and `onDone` tells you how it went. A request takes a worker 50 ms on average (200 at most), times out after 1 s, and is not tried again.

    Up to 10 servers have 2 to 20 workers each. They come and go, and they can be **faulty** while they stay in the list: take 2 to 20 times as long, hang, or fail half or more of their requests at once. Where all are of one size, there are up to 20 balancers and `load()` is up to 500 ms old; otherwise up to 3, and 50 ms. A server's **share** is its part of the requests, by workers.

    1. **A server of the list:** pick one, even if all of them are faulty.
    2. **Few errors:** the requests that end in an error stay within the allowance (see below).
    3. **A short tail:** so do those that are slow, time out or are refused. Slow is more than twice the p99 of a balancer that sees everything (250 ms at least), plus half the time between two reports.
    4. **No server is forgotten:** at a load of 40 % or more, each server of the largest size gets at least a tenth of its share in every 2 s. You have 1 s of grace for a newcomer, and 5 s after a server was faulty, was down, lost a request, or took over 250 ms for one.

    The **allowance**, for rules 2 and 3 each, is 30 requests and 1 % of all. For each second of a fault and 2 more (only those 2 for a server that goes down), it grows by a sixth of that server's share, and by 3 for each balancer.

    These two rules are judged in runs that always leave room: 4 or more servers are well, the load is at most 80 % of what those can do (120 % in bursts of 0.4 s), and at most a quarter of the list's workers are faulty. Your code may use 10,000 steps per request on average.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 把请求分散开, en: Spread them }
    families:
      - { id: equal-servers, visible: 1, hidden: 2, points: 10 }
      - { id: server-turnover, visible: 1, hidden: 4, points: 10 }
  - title: { zh: 谁更空闲, en: Who has room }
    families:
      - { id: unequal-servers, visible: 1, hidden: 4, points: 10 }
      - { id: gray-server, visible: 1, hidden: 3, points: 10 }
  - title: { zh: 别一拥而上, en: No herd }
    families:
      - { id: stale-reports, visible: 1, hidden: 3, points: 10 }
  - title: { zh: 出错与恢复, en: Errors and recovery }
    families:
      - { id: instant-errors, visible: 1, hidden: 4, points: 10 }
      - { id: server-recovers, visible: 1, hidden: 6, points: 10 }
      - { id: nobody-well, visible: 1, hidden: 11, points: 5 }
  - title: { zh: 什么都可能发生, en: Anything goes }
    families:
      - { id: storm, adversary: 100000, points: 25 }
hints:
  - zh: 第一关用 `random` 随便抽一台就行。第二关可以遍历列表，选 `load() / workers()` 最小的，注意别用整数除法。
    en: For the first stage, draw any server with `random`. For the second, take the least `load() / workers()` of the list, and beware of integer division.
  - zh: 大家都选报告里最闲的那台，它就成了最忙的。改成抽两台不同的，选较闲的；抽中的概率要与工作线程数成正比，否则大服务器吃不饱。
    en: If everybody picks the idlest server of the report, it is the busiest. Draw two different ones and take the better. Draw in proportion to workers, or a large server never gets enough.
  - zh: 记下每台服务器上次失败的时间，一两秒内不再选它。如果这样一台也不剩，就从整个列表里选。
    en: Note when each server last failed, and leave it out for a second or two. If that leaves nobody, choose from the whole list.
wrong:
  DoesNothing:
    breaks: listed-server
    edit: |
      - return cost(second) < cost(first) ? second.id() : first.id();
      + return -1;
  SticksToTheDead:
    breaks: listed-server
    edit: |
      private final Map<Integer, Long> restsUntil = new HashMap<>();
      + private List<ServerReport> longest = List.of();

      List<ServerReport> trusted = new ArrayList<>();
      + longest = servers.size() < longest.size() ? longest : servers;
      + servers = longest;
  IgnoresWeights:
    breaks: short-tail
    edit: |
      - return servers.remove(index);
      + return servers.remove(random.nextInt(servers.size()));
  IgnoresLoad:
    breaks: short-tail
    edit: |
      - return cost(second) < cost(first) ? second.id() : first.id();
      + return first.id();
  # Least connections, by a report that all balancers share.
  JoinsTheHerd:
    breaks: short-tail
    edit: |
      - ServerReport second = trusted.isEmpty() ? first : takeOne(trusted, random);
      + ServerReport second = first;
      + for (ServerReport other : trusted) {
      +   second = cost(other) < cost(second) ? other : second;
      + }

      - return (double) (server.load() + server.mine()) / server.workers();
      + return (double) server.load() / server.workers();
  FastestFailureWins:
    breaks: few-errors
    edit: |
      - if (!isServed) {
      + if (tookMicros > 500_000) {
  NeverForgives:
    breaks: server-used
    edit: |
      - restsUntil.put(server, nowMicros + REST_MICROS);
      + restsUntil.put(server, Long.MAX_VALUE);
  TrustsNobody:
    breaks: listed-server
    edit: |
      - trusted.addAll(servers);
      + return -1;
right: [OwnCount, MovingAverage]
same:
  "nowMicros >= restsUntil.getOrDefault(server.id(), 0L) → nowMicros > restsUntil.getOrDefault(server.id(), 0L)": a microsecond more or less, within what the task allows
  "cost(second) < cost(first) → cost(second) <= cost(first)": it only breaks a tie
  "losses.peek().untilMicros() <= nowMicros → losses.peek().untilMicros() < nowMicros": a microsecond more or less, within what the task allows
  "server.mine() + lost[server.id()] + random.nextDouble() → server.mine() + lost[server.id()] - random.nextDouble()": chance breaks ties either way
  "cost < least → cost <= least": it only breaks a tie
  "random.nextDouble() * sum <= odds → random.nextDouble() * sum < odds": it only breaks a tie
