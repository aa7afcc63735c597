engine: fleet
role: mesh-proxy
class: MyProxy
difficulty: medium
title:
  zh: 网格代理
  en: A mesh proxy
task:
  zh: |
    实现服务网格中的一个代理：`MyProxy implements MeshProxy`。控制平面通过 `onConfig` 推送配置，`route` 为请求选择端点，`shouldRetry` 决定失败后是否重试。在代码中，实例 1 是端点 `"b1"`。

    每个请求落在 0 到 99 号**桶**中的一个。评测程序会对全部 100 个桶调用 `route`，以此测量分流比例。
  en: |
    Implement one proxy of a service mesh: `MyProxy implements MeshProxy`. The control plane pushes configuration to `onConfig`. `route` chooses the endpoint for a request, and `shouldRetry` decides what happens after a failure. In code, Instance 1 is the endpoint `"b1"`.

    Each request falls into a **bucket** from 0 to 99. The grader measures your split by calling `route` for all 100 buckets.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 按权重分流, en: Split by weight }
    task:
      zh: |
        配置按顺序到达，每一份都完整地取代上一份。权重之和为 100，单个权重可以是 0。还没有配置时，返回 `Optional.empty()`。
      en: |
        Configurations arrive in order, and each replaces the previous one completely. The weights add up to 100, and a weight can be 0. Until you have a configuration, return `Optional.empty()`.
    rules:
      - property: mesh-weights
        zh: 权重为 w 的端点恰好分到 w 个桶。
        en: An endpoint with weight w gets exactly w buckets.
    hints:
      - zh: 依次累加权重，返回第一个使累加值大于 `bucket` 的端点。
        en: Add up the weights in order. Return the first endpoint at which the sum exceeds `bucket`.
    solution: Stage1
    families:
      - { id: mesh-split, visible: 3, hidden: 17, points: 20 }
  - title: { zh: 迟到的和无效的配置, en: Late and invalid configuration }
    task:
      zh: |
        配置现在可能迟到、重复或乱序到达。没有负权重、且权重之和恰好为 100 的配置才是**有效**的。
      en: |
        Configurations can now arrive late, twice or out of order. A configuration is **valid** if no weight is negative and the weights add up to exactly 100.
    rules:
      - property: mesh-newest
        zh: 使用收到过的版本最高的有效配置。
        en: Use the valid configuration with the highest version that you have received.
      - property: mesh-valid
        zh: 完全忽略无效的配置。
        en: Ignore an invalid configuration completely.
    hints:
      - zh: 先完成两项检查，再修改字段。不要记下无效配置的版本号。
        en: Make both checks before you change any field. Do not remember the version of an invalid configuration.
    solution: Stage2
    families:
      - { id: mesh-reordered, visible: 2, hidden: 18, points: 15 }
      - { id: mesh-bad-config, visible: 3, hidden: 57, points: 15 }
  - title: { zh: 重启, en: Restarts }
    task:
      zh: |
        代理现在会崩溃。崩溃后字段全部丢失，还没有 `sync()` 的写入也可能丢失。`onConfig` 返回之后，控制平面不会重发这份配置。
      en: |
        The proxy can now crash. It loses its fields, and may lose writes that it has not synced. Once `onConfig` has returned, the control plane does not resend that configuration.
    rules:
      - property: mesh-durable
        zh: 重启之后，继续使用崩溃前的配置。
        en: After a restart, use the configuration that you had before the crash.
    hints:
      - zh: '`disk.put("config", config)` 可以保存整份配置，之后要调用 `disk.sync()`。在 `onStart` 里用 `disk.get` 读出，再转换成 `RouteConfig`。'
        en: '`disk.put("config", config)` stores a whole configuration; then call `disk.sync()`. In `onStart`, read it with `disk.get` and cast it to `RouteConfig`.'
    solution: Stage3
    families:
      - { id: mesh-restart, visible: 3, hidden: 47, points: 20 }
  - title: { zh: 重试, en: Retries }
    task:
      zh: |
        实例现在会拒绝连接、超时或返回错误。请求的方法有 `GET`、`HEAD`、`PUT`、`DELETE`、`POST` 和 `PATCH`。
      en: |
        Instances now refuse connections, time out or return errors. The methods are `GET`, `HEAD`, `PUT`, `DELETE`, `POST` and `PATCH`.
    rules:
      - property: mesh-safe-retry
        zh: 除非失败方式是 `CONNECTION_REFUSED`，否则不得重试 `POST` 和 `PATCH`。
        en: Never retry a `POST` or `PATCH`, unless the failure is `CONNECTION_REFUSED`.
      - property: mesh-retry-policy
        zh: 其余的失败，当且仅当 `attempts` 小于当前配置的 `maxAttempts`、且还没到请求的截止时间时重试。
        en: For any other failure, retry if `attempts` is below the current configuration's `maxAttempts` and the request's deadline has not passed. Otherwise, do not retry.
    hints:
      - zh: '`attempts` 已经包含刚失败的那一次。截止时间是 `request.deadlineMicros()`。'
        en: '`attempts` already includes the attempt that failed. The deadline is `request.deadlineMicros()`.'
    solution: Reference
    families:
      - { id: mesh-failures, visible: 3, hidden: 47, points: 20 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  OneBucketTooMany:
    breaks: mesh-weights
    stage: 1
    edit: |
      - if (bucket < end) {
      + if (bucket <= end) {
  LastArrivalWins:
    breaks: mesh-newest
    stage: 2
    edit: |
      - if (config.version() > current.version() && isValid(config)) {
      + if (isValid(config)) {
  AllowsNegativeWeights:
    breaks: mesh-valid
    stage: 2
    edit: |
      - if (target.weight() < 0) {
      + if (target.weight() < -100) {
  RemembersInvalidVersion:
    breaks: mesh-newest
    stage: 2
    edit: |
      current = config;
      + } else if (config.version() > current.version() && !current.weights().isEmpty()) {
      + current = new RouteConfig(config.version(), current.weights(), current.maxAttempts());
  ForgetsToSync:
    breaks: mesh-durable
    stage: 3
    edit: |
      - disk.sync();
  RetriesPostAfterServerError:
    breaks: mesh-safe-retry
    stage: 4
    edit: |
      - boolean neverExecuted = failure == AttemptFailure.CONNECTION_REFUSED;
      + boolean neverExecuted = failure != AttemptFailure.TIMEOUT;
  IgnoresDeadline:
    breaks: mesh-retry-policy
    stage: 4
    edit: |
      - boolean hasTime = nowMicros < request.deadlineMicros();
      + boolean hasTime = true;
  NeverRetriesPost:
    breaks: mesh-retry-policy
    stage: 4
    edit: |
      - boolean neverExecuted = failure == AttemptFailure.CONNECTION_REFUSED;
      + boolean neverExecuted = false;
  SkipsUnchangedWeights:
    breaks: mesh-retry-policy
    stage: 4
    edit: |
      - current = config;
      + boolean isSame = config.weights().equals(current.weights());
      + current = isSame ? new RouteConfig(config.version(), config.weights(), current.maxAttempts()) : config;
right: [LogAndTable]
