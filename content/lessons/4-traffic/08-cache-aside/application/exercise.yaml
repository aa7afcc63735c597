engine: cache
role: aside
class: MyApplication
difficulty: hard
title: { zh: 不留旧值的旁路缓存, en: A consistent cache-aside application }
task:
  zh: |
    实现 `MyApplication implements CacheAside`。应用 1 和应用 2 各运行一份，共用一个缓存和一个数据库。租约、`cas`、节点的磁盘和提交日志都可以使用。

    缓存条目 60 秒过期，租约 2 秒过期，两者都可能随时被淘汰。一次运行最多有 140 个键，它们可能被并发写入。
  en: |
    Implement `MyApplication implements CacheAside`. It runs on App 1 and App 2, which share one cache and one database. You may use leases, `cas`, the node's disk and the commit log.

    Cache entries expire after 60 s and leases after 2 s. Both can be evicted at any time. A run has up to 140 keys, which may all be written concurrently.
steps: 100000000
reveal: trace
stages:
  - title: { zh: 先写库，再删缓存, en: "Write, then delete" }
    task:
      zh: |
        补上 TODO 1 即可。写入可能回滚，也可能写入与从前相同的值。

        条目里的行已被后来的提交取代，它就是**旧值**；你自己放的占位值不算。

        正在使用的键必须由缓存响应。客户端读一个键的 1 秒之后，这个键算**已预热**。写入这个键，或者发生任何淘汰、过期或故障，都会让它回到未预热的状态；此后 1 秒内的读取不起预热作用。
      en: |
        Complete TODO 1. A write can roll back, and can repeat an earlier value.

        An entry is **stale** if a later commit has replaced its row. A placeholder that you store is never stale.

        A key that is in use must be served from the cache. A client's read makes a key **warm** one second later. A write to that key makes it cold again, and so does any eviction, expiry or fault. For one second after such an event, reads do not warm the key.
    rules:
      - property: aside-no-stale-entry
        zh: 应用空闲时，缓存里不能有旧值。空闲是指两个节点都在运行，且没有未完成的调用、定时器或待投递的日志。
        en: "The cache must hold no stale entry when the application is idle: both nodes are up, with no pending call, timer or log record."
      - property: aside-committed-only
        zh: 读必须返回数据库为这个键提交过的行。
        en: A read must return a row that the database committed for that key.
      - property: aside-true-outcome
        zh: 写入提交之后才能响应 `true`，回滚之后才能响应 `false`。
        en: Reply `true` to a write only after it has committed, and `false` only after it has rolled back.
      - property: aside-answered
        zh: 每个请求都必须得到响应。
        en: Reply to every request.
      - property: aside-spares-database
        zh: 已预热的键要由缓存响应。一次运行中客户端共读取它们 R 次，最多只能有 2 + R / 20 次落到数据库或从库。
        en: Serve warm keys from the cache. If clients read warm keys R times in a run, at most 2 + R / 20 of those reads may reach the database or its replica.
    hints:
      - zh: |
          在 TODO 1 处调用 `node.cache().delete`。它的第二个参数是回调，暂时可以什么都不做。
        en: |
          Call `node.cache().delete` at TODO 1. Its second argument is a callback, which can be empty for now.
    families:
      - { id: aside-in-turn, visible: 2, hidden: 2, points: 10 }
      - { id: aside-rollback, visible: 2, hidden: 4, points: 5 }
      - { id: aside-popular, visible: 2, hidden: 2, points: 5 }
  - title: { zh: 并发读写, en: Concurrent reads and writes }
    task:
      zh: |
        消息可能乱序，也可能任意延迟。**无故障的一秒**是指在这一秒里：

        - 没有节点宕机，从库没有延迟；
        - 没有调用或日志等待超过 50 毫秒；
        - 缓存没有收到已超时的调用，或崩溃前发出的调用。

        其他情况都算故障。提交之后、出现无故障的一秒之前，允许读到旧值。
      en: |
        Messages can now be reordered, and delayed without limit. A **fault-free second** is one second in which:

        - no node is down, and the replica does not lag;
        - no call or log record has been pending for more than 50 ms;
        - the cache receives no call that has timed out or was sent before a crash.

        Anything else counts as a fault. After a commit, reads may return the old row until a fault-free second has passed.
    rules:
      - property: aside-no-stale-entry
        zh: 一次提交之后只要出现过无故障的一秒，缓存里就不能再有这个键更旧的行。
        en: Once a fault-free second has followed a commit, the cache must never hold an older row of that key.
      - property: aside-fresh-read
        zh: 那一秒之后开始的读，不能返回更旧的行。
        en: A read that starts after that second must not return an older row.
      - property: aside-answered
        zh: 最迟在连续 5 秒无故障之后响应每个请求。
        en: Reply to each request within five consecutive fault-free seconds.
      - property: aside-spares-database
        zh: 读库次数的限制仍然有效，但故障之后 5 秒内的读取不起预热作用。
        en: The limit on database reads still applies, but reads in the 5 s after a fault do not warm a key.
    hints:
      - zh: |
          把 `get` 和 `set` 换成 `leaseGet` 和 `leaseSet`。租约要在读库*之前*领。
        en: |
          Replace `get` and `set` with `leaseGet` and `leaseSet`. Get the lease *before* you read the database.
      - zh: |
          没领到租约，或者回填被拒，照样响应客户端，只是不写缓存。
        en: |
          If you get no lease, or the fill is refused, reply to the client anyway and cache nothing.
    families:
      - { id: aside-two-writers, visible: 3, hidden: 7, points: 5 }
      - { id: aside-slow-fill, visible: 8, hidden: 22, points: 10 }
      - { id: aside-every-order, exhaustive: 13000, points: 5 }
      - { id: aside-every-pair, exhaustive: 30000, points: 5 }
  - title: { zh: 从库延迟, en: Replication lag }
    task:
      zh: |
        没有新规则。从库可能落后主库任意长的时间。
      en: |
        There are no new rules. The replica can now lag behind the primary without limit.
    hints:
      - zh: |
          租约只能证明领到之后这个键没有被删除过。你读的那个库，有此前的所有提交吗？
        en: |
          A lease proves only that the key has not been deleted since you got the lease. Does the server that you read from have all earlier commits?
    families:
      - { id: aside-replica-lag, visible: 4, hidden: 8, points: 10 }
  - title: { zh: 删除丢失, en: Lost deletes }
    task:
      zh: |
        没有新规则。消息可能丢失。缓存调用 100 毫秒后超时，但它可能已经执行，也可能稍后才执行。
      en: |
        There are no new rules. Messages can now be lost. A call to the cache times out after 100 ms, but it may have been executed, or may still be executed later.
    hints:
      - zh: |
          检查删除的结果。删除是幂等的，所以要一直重试到返回 `DONE`，重试间隔要小于一秒。
        en: |
          Check the result of the delete. Deleting is idempotent, so retry until it returns `DONE`. Wait less than a second between attempts.
    families:
      - { id: aside-lost-delete, visible: 3, hidden: 5, points: 5 }
      - { id: aside-cache-cut, visible: 2, hidden: 4, points: 5 }
      - { id: aside-every-timeout, exhaustive: 12000, points: 5 }
  - title: { zh: 崩溃恢复, en: Crash recovery }
    task:
      zh: |
        任何节点都可能反复崩溃和重启，包括在磁盘操作的中途。应用节点只保留已刷盘的内容，它发出的调用仍可能被执行。缓存重启后是空的，数据库不丢数据。

        再实现 `AsideFollower`，就能收到数据库的提交日志。
      en: |
        Any node can crash and restart repeatedly, also during a disk operation. An application node keeps only what it has synced, and the calls that it sent may still be executed. The cache restarts empty. The database loses nothing.

        To receive the database's commit log, also implement `AsideFollower`.
    rules:
      - property: aside-no-stale-entry
        zh: 写者发出写入之后崩溃，关于旧值的规则仍然必须成立。
        en: The rules on stale entries also apply if a writer crashes after it has sent its write.
      - property: aside-answered
        zh: 所在节点崩溃的请求不必响应。
        en: You need not reply to a request whose node has crashed.
    hints:
      - zh: |
          待执行的删除必须持久保存。最简单的办法是实现 `AsideFollower`，删除成功之后再调用 `done`。
        en: |
          A pending delete must be recorded durably. The simplest way is to implement `AsideFollower`, and to call `done` only after the delete has succeeded.
      - zh: |
          也可以先把写入刷到磁盘，重启后再向数据库提交一次。
        en: |
          Alternatively, sync the write to your disk first, and send it to the database again after a restart.
    families:
      - { id: aside-crash, visible: 9, hidden: 21, points: 10 }
      - { id: aside-every-crash, exhaustive: 10000, points: 5 }
  - title: { zh: 所有故障一起来, en: All faults combined }
    task:
      zh: |
        没有新规则。模糊测试会任意组合前面的故障。
      en: |
        There are no new rules. A fuzzer combines all the earlier faults.
    families:
      - { id: storm, adversary: 75000, points: 15 }
wrong:
  DoesNothing: { breaks: aside-answered, stage: 1 }
  DeletesFirst: { breaks: aside-no-stale-entry, stage: 2 }
  UpdatesTheCache: { breaks: aside-no-stale-entry, stage: 2 }
  DeletesTwice: { breaks: aside-no-stale-entry, stage: 2 }
  NotesOnlyTheKey: { breaks: aside-no-stale-entry, stage: 5 }
  NeverFills:
    breaks: aside-spares-database
    stage: 1
    edit: |
      - node.cache().leaseSet(row, lease, result -> {});
  AnswersBeforeTheCommit:
    breaks: aside-true-outcome
    stage: 1
    edit: |
      + reply.accept(true);
      node.database().write(write, committed -> reply.accept(committed.isPresent()));
  CachesBeforeTheCommit:
    breaks: aside-committed-only
    stage: 1
    edit: |
      + node.cache().set(new AsideRow(write.key(), write.value(), 2), result -> {});
      node.database().write(write, committed -> reply.accept(committed.isPresent()));
  KeepsACopyOfItsOwn:
    breaks: aside-fresh-read
    stage: 2
    edit: |
      public class MyApplication implements CacheAside, AsideFollower {
      + private final java.util.Map<String, AsideRow> near = new java.util.TreeMap<>();

      - reply.accept(found.row().get());
      + reply.accept(near.getOrDefault(key, found.row().get()));

      node.cache().leaseSet(row, lease, result -> {});
      + near.put(row.key(), row);

      invalidate(row.key(), done, node);
      + near.remove(row.key());
  FillsWithoutItsLease:
    breaks: aside-no-stale-entry
    stage: 2
    edit: |
      - node.cache().leaseSet(row, lease, result -> {});
      + node.cache().set(row, result -> {});
  FillsFromTheReplica:
    breaks: aside-no-stale-entry
    stage: 3
    edit: |
      - node.database().read(key, row -> fill(row, found.lease(), reply, node));
      + node.database().readReplica(key, row -> fill(row, found.lease(), reply, node));
  IgnoresAFailedDelete:
    breaks: aside-no-stale-entry
    stage: 4
    edit: |
      - Runnable again = () -> invalidate(key, done, node);
      + Runnable again = done;
  TriesAgainTooLate:
    breaks: aside-no-stale-entry
    stage: 4
    edit: |
      - Runnable again = () -> invalidate(key, done, node);
      + Runnable again = () -> node.after(2_000_000, () -> invalidate(key, done, node));
  DoneBeforeTheDelete:
    breaks: aside-no-stale-entry
    stage: 5
    edit: |
      - invalidate(row.key(), done, node);
      + done.run();
      + invalidate(row.key(), () -> {}, node);
  HasNoLog:
    breaks: aside-no-stale-entry
    stage: 5
    edit: |
      - node.database().write(write, committed -> reply.accept(committed.isPresent()));
      + node.database()
      +     .write(write, row -> invalidate(write.key(), () -> reply.accept(row.isPresent()), node));

      - invalidate(row.key(), done, node);
      + done.run();
right: [Patient, NotesOnDisk, VersionCas]
