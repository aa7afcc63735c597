engine: traffic
role: connections
class: MyConnections
title:
  zh: 四层：分配连接
  en: A balancer for connections
task:
  zh: |
    写一个四层均衡器：`MyConnections implements ConnectionBalancer`。`onServers` 告诉你哪些服务器健康，`pick` 为每个数据包返回一台服务器的 `id()`。哈希函数是现成的：`connection.hash()` 和 `ClientConnection.mix(a, b)`。

    一共有 3,000 条长连接，许多连接的地址或端口相同。服务器有 1 到 10 台，权重 1 到 10，总和不超过 32。列表最多变化 4 次，每次只有一台上线、下线或改变权重。备机随时可能接管：它是一个新对象，只知道当前的列表。

    1. **只选健康的服务器**，以最新的列表为准。
    2. **连接不漂移。**列表不变，每条连接的服务器就不变，备机接管后也一样。
    3. **迁移要少。**变动的那台服务器净增或净减 k 条连接，迁移的总数就不能超过 k + 250。
    4. **按权重分配。**每台的连接数与其份额之差，不超过份额的 30% 再加 40 条。每次变化后立即如此，新上线的也不例外。

    每次运行限一亿步、累计分配 64 MB。每单位权重 200 到 300 个点的哈希环，或 10,000 到 20,000 项的查找表，精度和开销都合适。
  en: |
    Write a balancer on layer 4: `MyConnections implements ConnectionBalancer`. `onServers` tells you who is healthy, and `pick` returns the `id()` of a server for each packet. Hashes are ready made: `connection.hash()` and `ClientConnection.mix(a, b)`.

    3,000 connections stay open; many share an address or a port. There are 1 to 10 servers, with weights from 1 to 10 and 32 at most in all. The list changes up to 4 times: each time one server comes, goes, or gets another weight. A standby can take over at any time: a new object, which is told only the present list.

    1. **A healthy server:** pick one of the latest list.
    2. **The same server:** while the list stays as it is, no connection moves, not even when a standby takes over.
    3. **Few connections move:** if the server that changed ends up with k more or k fewer, at most k + 250 move in all.
    4. **Shares by weight:** each server has its share, give or take 30 % of it and 40 more. That holds right after each change, for a newcomer too.

    A run may take 100 million steps and allocate 64 MB in all. A ring with 200 to 300 points for each unit of weight, or a table of 10,000 to 20,000 slots, is both fine enough and cheap enough.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 把连接分散开, en: Spread them }
    families:
      - { id: fixed-pool, visible: 2, hidden: 2, points: 10 }
      - { id: crowded-address, visible: 1, hidden: 3, points: 10 }
  - title: { zh: 有来有走, en: Coming and going }
    families:
      - { id: server-leaves, visible: 2, hidden: 6, points: 15 }
      - { id: server-joins, visible: 1, hidden: 2, points: 10 }
      - { id: standby-balancer, visible: 1, hidden: 2, points: 10 }
  - title: { zh: 权重, en: Weights }
    families:
      - { id: weighted-pool, visible: 2, hidden: 14, points: 10 }
      - { id: weight-changes, visible: 2, hidden: 8, points: 10 }
  - title: { zh: 什么都可能发生, en: Anything goes }
    families:
      - { id: storm, adversary: 50000, points: 25 }
hints:
  - zh: 第一关用哈希值对服务器台数取模就行。哈希值可能是负数，要用 `Math.floorMod`，别用 `%`。
    en: For the first stage, take the hash modulo the number of servers. A hash can be negative, so use `Math.floorMod` and not `%`.
  - zh: 一台下线，台数和后面各台的下标都会变，不变的只有 id。把连接的哈希值与每台的 id 混合成一个分数，选分数最高的。
    en: When a server leaves, their number changes, and so do places in the list. Only ids stay. Mix the connection's hash with each id to get a score, and let the best score win.
  - zh: 分数乘以权重，会过分偏向大服务器。可以让权重为 w 的服务器抽 w 次签，取最好的一次。
    en: Multiplying a score by the weight favours heavy servers too much. Let a server of weight w draw w lots, and count its best.
wrong:
  DoesNothing:
    breaks: healthy-server
    edit: |
      - return winner;
      + return -1;
  HashModulo:
    breaks: few-moves
    edit: |
      - return winner;
      + return servers.get(Math.floorMod(hash, servers.size())).id();
  OnePointEach: weighted-share
  SticksToTheDead:
    breaks: healthy-server
    edit: |
      - servers = healthy;
      + servers = healthy.size() < servers.size() ? servers : healthy;
  AddressAlone:
    breaks: weighted-share
    edit: |
      - long hash = connection.hash();
      + long hash = connection.address();
  HashesThePlace:
    breaks: few-moves
    edit: |
      - long lot = ClientConnection.mix(hash, server.id());
      + long lot = ClientConnection.mix(hash, servers.indexOf(server));
  # Seeds its hash with the first list that it sees, which is another for a standby.
  SeedOfItsOwn:
    breaks: same-server
    edit: |
      private List<WeightedServer> servers = List.of();
      + private int seed;

      servers = healthy;
      + seed = seed == 0 ? healthy.size() : seed;

      - long hash = connection.hash();
      + long hash = connection.hash() + seed;
  IgnoresWeights:
    breaks: weighted-share
    edit: |
      - return -Math.log(ClientConnection.fraction(lot)) / server.weight();
      + return ClientConnection.fraction(lot);
  ScoreTimesWeight:
    breaks: weighted-share
    edit: |
      - return -Math.log(ClientConnection.fraction(lot)) / server.weight();
      + return -ClientConnection.fraction(lot) * server.weight();
  HashesTheWeight:
    breaks: few-moves
    edit: |
      - long lot = ClientConnection.mix(hash, server.id());
      + long lot = ClientConnection.mix(hash, 31 * server.id() + server.weight());
right: [Ring, Maglev]
same:
  "time < best → time <= best": it only breaks a tie
  "point < POINTS * server.weight() → point <= POINTS * server.weight()": one point more of hundreds
  "next[i] = Math.floorMod(ClientConnection.mix(servers.get(i).id(), 0), SLOTS); → nothing": each server still has a step of its own
