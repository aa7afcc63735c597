engine: traffic
role: requests
class: MyRequests
difficulty: medium
title: { zh: 七层：分配请求, en: A layer 7 load balancer }
task:
  zh: |
    实现一个七层均衡器：`MyRequests implements RequestBalancer`。`pick` 为每个请求返回一台服务器的 `id()`，`onDone` 告诉你结果。服务器最多 10 台，每台 2 到 20 个工作线程。

    每个请求平均占用一个工作线程 50 毫秒（最多 200 毫秒），1 秒超时，不重试。你的代码平均每个请求可用 10,000 步。
  en: |
    Implement a layer 7 balancer: `MyRequests implements RequestBalancer`. `pick` returns a server's `id()` for each request, and `onDone` reports the outcome. There are up to 10 servers, with 2 to 20 workers each.

    A request occupies a worker for 50 ms on average, and at most 200 ms. It times out after 1 s, and is not retried. Your code may use 10,000 steps per request on average.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 把请求分散开, en: Spread the requests }
    task:
      zh: |
        服务器会上线、下线。一台服务器的**份额**，是按工作线程数平摊给它的请求数。超时、被拒绝或耗时过长的请求算**慢请求**。耗时的界线至少是 250 毫秒，第二关给出定义。
      en: |
        Servers join and leave the list. A server's **share** is the number of requests that it would get if they were divided in proportion to workers. A request is **slow** if it times out, is rejected, or takes too long. The latency limit is at least 250 ms; stage 2 defines it.
    rules:
      - property: listed-server
        zh: 只能从当前的列表里选服务器。
        en: Pick a server from the current list.
      - property: short-tail
        zh: 慢请求不能超过**限额**：30 个，加上请求总数的 1%。
        en: "Slow requests must stay within the **budget**: 30, plus 1% of all requests."
      - property: server-used
        zh: 不能闲置服务器：每台每 2 秒至少要分到份额的十分之一。只在总负载不低于 40% 时检查工作线程最多的那些服务器，新上线的有 1 秒宽限。
        en: Do not starve a server. In every 2 s, each server must get at least a tenth of its share. This is checked only for the servers with the most workers, at a load of 40% or more, and not in a server's first second.
    hints:
      - zh: |
          用 `random` 随便抽一台就行。
        en: |
          Pick any server with `random`.
    families:
      - { id: equal-servers, visible: 1, hidden: 2, points: 10 }
      - { id: server-turnover, visible: 1, hidden: 4, points: 10 }
  - title: { zh: 按负载分配, en: Balance by load }
    task:
      zh: |
        服务器的规格可能不同。列表中的服务器还可能**出故障**：卡死，或耗时变为 2 到 20 倍。

        限额只在始终有余力的运行中检查：至少 4 台服务器正常，负载不超过它们容量的 80%（0.4 秒的突发可达 120%），且有故障的工作线程不超过列表中的四分之一。
      en: |
        Servers can now differ in size. A listed server can also be **faulty**: it hangs, or takes 2 to 20 times as long.

        Budgets are checked only in runs with spare capacity. At least 4 servers are healthy, and the load is at most 80% of their capacity (120% in bursts of 0.4 s). At most a quarter of the listed workers are faulty.
    rules:
      - property: short-tail
        zh: 耗时的界线是理想均衡器（知道每台服务器的真实状态）p99 的两倍，但至少是 250 毫秒。
        en: Let P be the p99 of an ideal balancer, which knows each server's true state. The latency limit is 2 × P, but at least 250 ms.
      - property: short-tail
        zh: 每次故障都会提高限额，供你试探这台服务器：每秒增加它份额的六分之一，再给每个均衡器加 3 个。
        en: You may probe a faulty server. For each second of its fault, the budget grows by a sixth of its share for that second, plus 3 requests per balancer.
      - property: short-tail
        zh: 计算限额时，每次故障的时长多算 2 秒；服务器下线则一共只算 2 秒。
        en: Each fault counts as 2 s longer than it is. A server that leaves the list counts as a fault of 2 s in total.
      - property: server-used
        zh: 一台服务器出过故障、宕机、请求失败或耗时超过 250 毫秒之后的 5 秒内，可以不用它。
        en: You may avoid a server for 5 s after it was faulty or down, lost a request, or took over 250 ms for one.
    hints:
      - zh: |
          遍历列表，选 `load() / workers()` 最小的，注意别用整数除法。
        en: |
          Pick the server with the lowest `load() / workers()`. Beware of integer division.
    families:
      - { id: unequal-servers, visible: 1, hidden: 4, points: 10 }
      - { id: gray-server, visible: 1, hidden: 3, points: 10 }
  - title: { zh: 过时的负载报告, en: Stale load reports }
    task:
      zh: |
        多个均衡器读同一份负载报告。服务器规格相同时，均衡器最多 20 个，`load()` 最多滞后 500 毫秒；规格不同时，最多 3 个，最多滞后 50 毫秒。
      en: |
        Several balancers now read the same load reports. If all servers have the same size, there are up to 20 balancers, and `load()` is up to 500 ms old. Otherwise there are up to 3, and it is up to 50 ms old.
    rules:
      - property: short-tail
        zh: 慢请求的限额仍然有效，耗时的界线再加上半个上报间隔。
        en: The budget for slow requests still applies. The latency limit rises by half the interval between reports.
    hints:
      - zh: |
          每个均衡器都选报告里最闲的那台，它就会过载。改成抽两台不同的，选较闲的。
        en: |
          If every balancer picks the least loaded server in the report, that server is overloaded. Sample two different servers, and pick the less loaded one.
      - zh: |
          抽中的概率要与工作线程数成正比，否则大服务器永远分不到应有的份额。
        en: |
          Sample in proportion to workers. Otherwise a large server never gets its share.
    families:
      - { id: stale-reports, visible: 1, hidden: 3, points: 10 }
  - title: { zh: 出错与恢复, en: Errors and recovery }
    task:
      zh: |
        有故障的服务器还可能对至少一半的请求立即报错，之后也可能恢复。
      en: |
        A faulty server can now also return an immediate error for half or more of its requests. It may recover later.
    rules:
      - property: few-errors
        zh: 出错的请求另有一份限额，大小与慢请求的限额相同。
        en: Errors must stay within a separate budget, of the same size as the one for slow requests.
      - property: server-used
        zh: 服务器恢复之后，5 秒内必须重新使用它。
        en: Use a server again within 5 s after it recovers.
      - property: listed-server
        zh: 即使列表中的服务器全都有故障，也必须选出一台。
        en: Pick a listed server even if all of them are faulty.
    hints:
      - zh: |
          记下每台服务器上次失败的时间，一两秒内不再选它。如果这样一台也不剩，就从整个列表里选。
        en: |
          Record when each server last failed, and skip it for a second or two. If that leaves no server, choose from the whole list.
    families:
      - { id: instant-errors, visible: 1, hidden: 4, points: 10 }
      - { id: server-recovers, visible: 1, hidden: 6, points: 10 }
      - { id: nobody-well, visible: 1, hidden: 11, points: 5 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    families:
      - { id: storm, adversary: 100000, points: 25 }
wrong:
  DoesNothing:
    breaks: listed-server
    stage: 1
    edit: |
      - return cost(second) < cost(first) ? second.id() : first.id();
      + return -1;
  SticksToTheDead:
    breaks: listed-server
    stage: 1
    edit: |
      private final Map<Integer, Long> restsUntil = new HashMap<>();
      + private List<ServerReport> longest = List.of();

      List<ServerReport> trusted = new ArrayList<>();
      + longest = servers.size() < longest.size() ? longest : servers;
      + servers = longest;
  IgnoresWeights:
    breaks: short-tail
    stage: 2
    edit: |
      - return servers.remove(index);
      + return servers.remove(random.nextInt(servers.size()));
  IgnoresLoad:
    breaks: short-tail
    stage: 2
    edit: |
      - return cost(second) < cost(first) ? second.id() : first.id();
      + return first.id();
  # Least connections, by a report that all balancers share.
  JoinsTheHerd:
    breaks: short-tail
    stage: 3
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
    stage: 4
    edit: |
      - if (!isServed) {
      + if (tookMicros > 500_000) {
  NeverForgives:
    breaks: server-used
    stage: 4
    edit: |
      - restsUntil.put(server, nowMicros + REST_MICROS);
      + restsUntil.put(server, Long.MAX_VALUE);
  TrustsNobody:
    breaks: listed-server
    stage: 4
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
