engine: fleet
role: client-balancer
class: MyBalancer
difficulty: medium
title:
  zh: 客户端负载均衡器
  en: A client-side balancer
task:
  zh: |
    实现一个客户端的负载均衡器：`MyBalancer implements ClientBalancer`。每个请求发出之前，`candidates` 返回可用的端点；请求结束之后，`onResponse` 告诉你结果。在代码中，实例 1 是端点 `"b1"`。

    状态保存在字段里即可，时间的单位是微秒。前三关不需要修改 `subset`。
  en: |
    Implement one client's load balancer: `MyBalancer implements ClientBalancer`. Before each request, `candidates` returns the endpoints that may be used. After it, `onResponse` reports the outcome. In code, Instance 1 is the endpoint `"b1"`.

    Keep your state in fields. Times are in microseconds. You do not need to change `subset` in the first three stages.
steps: 10000000
reveal: trace
stages:
  - title: { zh: 摘除出错的端点, en: Eject failing endpoints }
    task:
      zh: |
        状态码大于或等于 500 算一次**失败**。其他状态码把该端点的连续失败次数清零。
      en: |
        A status of 500 or more is a **failure**. Any other status resets the endpoint's count of consecutive failures.
    rules:
      - property: lb-ejects
        zh: 端点连续失败 3 次就摘除它：`candidates` 不再返回它。
        en: 'Eject an endpoint at its third consecutive failure: leave it out of `candidates`.'
      - property: lb-keeps-healthy
        zh: 返回子集中其余的所有端点。
        en: Return all other endpoints of the subset.
    hints:
      - zh: 用 `Map<String, Integer>` 为每个端点单独计数。404 和 429 不算失败。
        en: Keep a separate count for each endpoint in a `Map<String, Integer>`. 404 and 429 are not failures.
    solution: Stage1
    families:
      - { id: lb-errors, visible: 7, hidden: 24, points: 25 }
  - title: { zh: 恢复端点, en: Readmit endpoints }
    task:
      zh: |
        实例会恢复正常。同时可能有多个请求在途，所以端点被摘除之后，它的响应仍可能到达。请忽略摘除期间到达的响应，无论成功还是失败。
      en: |
        Instances now recover. Several requests can be in flight, so responses can arrive while their endpoint is ejected. Ignore those responses, both successes and failures.
    rules:
      - property: lb-readmits
        zh: 在时刻 t 的摘除恰好持续 10 秒。到 t + 10 秒时，端点重新成为候选，失败次数从 0 算起。
        en: An ejection at time t lasts exactly 10 s. At t + 10 s the endpoint is a candidate again, and its count starts at 0.
    hints:
      - zh: 摘除时记下 `nowMicros + 10_000_000`，同时把计数清零。两个方法里都要与这个时间比较。
        en: When you eject, store `nowMicros + 10_000_000` and reset the count. Compare with that time in both methods.
    solution: Stage2
    families:
      - { id: lb-recovery, visible: 23, hidden: 27, points: 20 }
  - title: { zh: 恐慌模式, en: Panic mode }
    task:
      zh: |
        现在多数实例可能同时出错。恐慌模式只改变 `candidates` 的返回值，计数和摘除照常进行。
      en: |
        Most instances can now fail together. Panic mode changes only the result of `candidates`; counting and ejection continue as before.
    rules:
      - property: lb-panics
        zh: 子集中超过一半的端点处于摘除状态时，返回整个子集。
        en: While more than half of the subset is ejected, return the whole subset.
    hints:
      - zh: 恰好一半不算超过一半。子集大小为奇数时，当心整数除法。
        en: Exactly half is not more than half. Be careful with integer division when the size is odd.
    solution: Stage3
    families:
      - { id: lb-outage, visible: 3, hidden: 27, points: 20 }
  - title: { zh: 子集划分, en: Subsetting }
    task:
      zh: |
        现在最多有 60 个客户端和 40 个端点，`size` 也可能小于端点数。评测程序为每个客户端调用 `subset`，再比较结果。

        有端点退出时，同一个对象的 `subset` 会再次被调用。仍在子集中的端点保留失败次数和摘除状态。
      en: |
        There are now up to 60 clients and 40 endpoints, and `size` can be less than the number of endpoints. The grader calls `subset` for every client, and compares the results.

        When an endpoint leaves, `subset` is called again on the same object. Endpoints that stay in the subset keep their counts and ejections.
    rules:
      - property: lb-subsets-balanced
        zh: 恰好返回 `size` 个不同的端点。任意两个端点的客户端数量最多相差 2。
        en: Return exactly `size` different endpoints. The most used endpoint may have at most 2 more clients than the least used.
      - property: lb-subsets-stable
        zh: 一个端点退出后，每个客户端的子集中最多有 3 个端点被换掉。
        en: When one endpoint leaves, no client may replace more than 3 endpoints of its subset.
    hints:
      - zh: 使用课文中的环。计算起点时先乘后除，取到列表末尾时绕回开头。
        en: Use the ring from the lesson. Multiply before you divide, and wrap around at the end of the list.
    solution: Reference
    families:
      - { id: lb-large-fleet, visible: 3, hidden: 17, points: 10 }
      - { id: lb-scaling, visible: 3, hidden: 17, points: 10 }
      - { id: lb-shrinking, visible: 2, hidden: 38, points: 5 }
      - { id: lb-mixed, visible: 2, hidden: 8, points: 5 }
      - { id: storm, adversary: 25000, points: 5 }
wrong:
  IgnoresStatus500:
    breaks: lb-ejects
    stage: 1
    edit: |
      - if (status < 500) {
      + if (status <= 500) {
  CountsClientErrors:
    breaks: lb-keeps-healthy
    stage: 1
    edit: |
      - if (status < 500) {
      + if (status < 400) {
  CountsAllFailures:
    breaks: lb-keeps-healthy
    stage: 1
    edit: |
      - failures.remove(endpoint);
  KeepsCountAfterEjection:
    breaks: lb-readmits
    stage: 2
    edit: |
      - failures.put(endpoint, 0);
  CountsWhileEjected:
    breaks: lb-readmits
    stage: 2
    edit: |
      - if (isEjected(endpoint, nowMicros)) {
      + if (status < 500 && isEjected(endpoint, nowMicros)) {
  NeverPanics:
    breaks: lb-panics
    stage: 3
    edit: |
      - return isPanic ? subset : healthy;
      + return healthy;
  StartsAtOwnNumber:
    breaks: lb-subsets-balanced
    stage: 4
    edit: |
      - int first = client * endpoints.size() / clients;
      + int first = client;
  ConsecutiveBlocks:
    breaks: lb-subsets-stable
    stage: 4
    edit: |
      - int first = client * endpoints.size() / clients;
      + int first = client * size;
  EjectsOneMomentLonger:
    breaks: lb-readmits
    stage: 2
    edit: |
      - return isPanic ? subset : healthy;
      + return isPanic ? subset : healthy.stream().filter(it -> nowMicros != ejectedUntil.getOrDefault(it, -1L)).toList();
right: [FailureHistory]
