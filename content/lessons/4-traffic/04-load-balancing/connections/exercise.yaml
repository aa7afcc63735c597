engine: traffic
role: connections
class: MyConnections
difficulty: medium
title: { zh: 四层：分配连接, en: A layer 4 load balancer }
task:
  zh: |
    实现一个四层均衡器：`MyConnections implements ConnectionBalancer`。`onServers` 告诉你哪些服务器健康，`pick` 为每个数据包返回一台服务器的 `id()`。哈希函数是现成的：`connection.hash()` 和 `ClientConnection.mix(a, b)`。

    一共有 3,000 条长连接，1 到 10 台服务器。每次运行限一亿步、累计分配 64 MB。
  en: |
    Implement a layer 4 balancer: `MyConnections implements ConnectionBalancer`. `onServers` gives you the healthy servers, and `pick` returns a server's `id()` for each packet. Use the provided hash functions, `connection.hash()` and `ClientConnection.mix(a, b)`.

    There are 3,000 long-lived connections and 1 to 10 servers. A run may use 100 million steps and allocate 64 MB in total.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 把连接分散开, en: Spread the connections }
    task:
      zh: |
        服务器的权重都相同，每台的**份额**就是平均分到的连接数。许多连接的地址或端口相同。
      en: |
        All servers have the same weight, so a server's **share** is an equal part of the connections. Many connections have the same address or the same port.
    rules:
      - property: healthy-server
        zh: 只能从最新的列表里选服务器。
        en: Pick a server from the latest list.
      - property: same-server
        zh: 列表不变时，同一条连接的数据包必须发往同一台服务器。
        en: While the list is unchanged, send all packets of a connection to the same server.
      - property: weighted-share
        zh: 份额为 S 条的服务器，分到的连接数必须在 0.7 × S − 40 到 1.3 × S + 40 之间。
        en: A server with a share of S connections must get between 0.7 × S − 40 and 1.3 × S + 40.
    hints:
      - zh: |
          用哈希值对服务器台数取模就行。哈希值可能是负数，要用 `Math.floorMod`，别用 `%`。
        en: |
          Take the hash modulo the number of servers. A hash can be negative, so use `Math.floorMod` instead of `%`.
    families:
      - { id: fixed-pool, visible: 2, hidden: 2, points: 10 }
      - { id: crowded-address, visible: 1, hidden: 3, points: 10 }
  - title: { zh: 一致性哈希, en: Consistent hashing }
    task:
      zh: |
        一次运行中列表最多变化 4 次，每次只涉及一台服务器。备机随时可能接管：它是一个新对象，只知道当前的列表。
      en: |
        The list now changes up to 4 times in a run, one server at a time. A standby balancer can take over at any time. It is a new object that receives only the current list.
    rules:
      - property: few-moves
        zh: 变动的那台服务器净增或净减 k 条连接，迁移的总数就不能超过 k + 250。
        en: If the server that changed gains or loses k connections, at most k + 250 connections may move in total.
      - property: same-server
        zh: 备机接管时，任何连接都不能迁移。
        en: No connection may move when a standby takes over.
      - property: weighted-share
        zh: 每次变化后都要立即满足份额的要求，新上线的服务器也不例外。
        en: The limits on shares apply immediately after each change, including to a new server.
    hints:
      - zh: |
          一台下线，台数和后面各台的下标都会变，不变的只有 id。把连接的哈希值与每台的 id 混合成一个分数，选分数最高的。
        en: |
          When a server leaves, the size of the list and the indexes change, but the ids do not. Mix the connection's hash with each id to get a score, and pick the highest.
    families:
      - { id: server-leaves, visible: 2, hidden: 6, points: 15 }
      - { id: server-joins, visible: 1, hidden: 2, points: 10 }
      - { id: standby-balancer, visible: 1, hidden: 2, points: 10 }
  - title: { zh: 权重, en: Weights }
    task:
      zh: |
        权重为 1 到 10，总和不超过 32。列表的变化也可能是一台服务器改变权重。

        每单位权重 200 到 300 个虚拟节点的哈希环，或 10,000 到 20,000 项的查找表，精度和开销都合适。
      en: |
        Weights now range from 1 to 10, with a total of at most 32. A change of the list can also change one server's weight.

        A ring with 200 to 300 virtual nodes per unit of weight is accurate enough and fits the step limit. So does a table of 10,000 to 20,000 slots.
    rules:
      - property: weighted-share
        zh: 按权重分配。一台服务器的份额 S 现在是 3,000 × 它的权重 / 总权重。
        en: Distribute by weight. A server's share S is now 3,000 × its weight / the total weight.
    hints:
      - zh: |
          分数乘以权重，会过分偏向大服务器。可以为权重为 w 的服务器算 w 个分数，取最高的。
        en: |
          Multiplying the score by the weight favors heavy servers too much. Compute w scores for a server of weight w, and use the highest.
    families:
      - { id: weighted-pool, visible: 2, hidden: 14, points: 10 }
      - { id: weight-changes, visible: 2, hidden: 8, points: 10 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合权重、列表变化和备机接管。
      en: |
        There are no new rules. A fuzzer combines weights, list changes and takeovers.
    families:
      - { id: storm, adversary: 50000, points: 25 }
wrong:
  DoesNothing:
    breaks: healthy-server
    stage: 1
    edit: |
      - return winner;
      + return -1;
  HashModulo:
    breaks: few-moves
    stage: 2
    edit: |
      - return winner;
      + return servers.get(Math.floorMod(hash, servers.size())).id();
  OnePointEach: { breaks: weighted-share, stage: 1 }
  SticksToTheDead:
    breaks: healthy-server
    stage: 2
    edit: |
      - servers = healthy;
      + servers = healthy.size() < servers.size() ? servers : healthy;
  AddressAlone:
    breaks: weighted-share
    stage: 1
    edit: |
      - long hash = connection.hash();
      + long hash = connection.address();
  HashesThePlace:
    breaks: few-moves
    stage: 2
    edit: |
      - long lot = ClientConnection.mix(hash, server.id());
      + long lot = ClientConnection.mix(hash, servers.indexOf(server));
  # Seeds its hash with the first list that it sees, which is another for a standby.
  SeedOfItsOwn:
    breaks: same-server
    stage: 2
    edit: |
      private List<WeightedServer> servers = List.of();
      + private int seed;

      servers = healthy;
      + seed = seed == 0 ? healthy.size() : seed;

      - long hash = connection.hash();
      + long hash = connection.hash() + seed;
  IgnoresWeights:
    breaks: weighted-share
    stage: 3
    edit: |
      - return -Math.log(ClientConnection.fraction(lot)) / server.weight();
      + return ClientConnection.fraction(lot);
  ScoreTimesWeight:
    breaks: weighted-share
    stage: 3
    edit: |
      - return -Math.log(ClientConnection.fraction(lot)) / server.weight();
      + return -ClientConnection.fraction(lot) * server.weight();
  HashesTheWeight:
    breaks: few-moves
    stage: 3
    edit: |
      - long lot = ClientConnection.mix(hash, server.id());
      + long lot = ClientConnection.mix(hash, 31 * server.id() + server.weight());
right: [Ring, Maglev]
same:
  "time < best → time <= best": it only breaks a tie
  "point < POINTS * server.weight() → point <= POINTS * server.weight()": one point more of hundreds
  "next[i] = Math.floorMod(ClientConnection.mix(servers.get(i).id(), 0), SLOTS); → nothing": each server still has a step of its own
