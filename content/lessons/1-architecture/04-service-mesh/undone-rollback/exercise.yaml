kind: break
engine: fleet
role: mesh-proxy
class: MyProxy
difficulty: medium
title:
  zh: 被撤销的回滚
  en: An undone rollback
task:
  zh: |
    这个代理只采用版本更高的配置，但它在比较版本之前就把每份有效配置写入磁盘，重启时再读出来。版本 2 回滚了有问题的实例 2。请让代理在收到版本 2 之后，又把流量分给实例 2。
  en: |
    This proxy applies only a newer configuration. But it writes each valid one to disk before it compares the versions, and reads the disk after a restart. Version 2 rolls back the faulty release on Instance 2. Make the proxy route to Instance 2 again after it has received version 2.
preset: mesh-rollback
tools: [hold, crash]
property: mesh-durable
steps: 4000000
hints:
  - zh: |
      磁盘上留下的是最后到达的配置。代理什么时候才会读磁盘？
    en: |
      The disk has the configuration that arrived last. When does the proxy read it?
explanation:
  zh: |
    迟到的版本 1 没有改变内存中的配置，却覆盖了磁盘上的版本 2。重启之后，代理读到的就是旧配置。

    **修复方法：** 先检查版本和有效性，只把真正采用的配置写入磁盘。
  en: |
    The late version 1 did not change the configuration in memory, but it overwrote version 2 on disk. After the restart, the proxy loaded the old configuration.

    **Fix:** check the version and the validity first, and store only a configuration that you apply.
flawed:
  of: proxy
  edit: |
    - if (config.version() > current.version() && isValid(config)) {
    + if (isValid(config)) {

    - current = config;
    + current = config.version() > current.version() ? config : current;
shortest:
  - 9 hold.8
  - 19 deliver.8
  - 23 crash.1
  - 24 restart.1
