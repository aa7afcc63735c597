kind: break
engine: cache
role: aside
class: MyApplication
difficulty: medium
title: { zh: 忽略被拒绝的 CAS, en: Ignoring a refused CAS }
task:
  zh: |
    这个应用不删缓存，而是用 `cas` 更新：提交了版本 n，就用它替换缓存里的版本 n − 1。`cas` 被拒绝时，它认为更晚的写者已经更新过缓存。请让缓存里留下旧值。
  en: |
    This application updates the cache instead of deleting. After it commits version n, it uses `cas` to replace version n − 1. If `cas` is refused, it assumes that a later writer has already updated the cache. Make the cache keep a stale value.
preset: aside-two-writers
tools: [hold]
property: aside-no-stale-entry
steps: 400000
hints:
  - zh: |
      `cas` 被拒绝，只说明缓存里不是版本 n − 1。会不会是更旧的版本？
    en: |
      A refusal means only that the cache does not hold version n − 1. Could it hold an older version?
explanation:
  zh: |
    版本 3 的 `cas` 到达时，缓存里还没有版本 2，所以被拒绝了。缓存其实是落后而不是领先，版本 3 再也没有写进去。

    **修复方法：** `cas` 被拒绝时删除条目，或者干脆一律删除，不做更新。
  en: |
    The `cas` for version 3 arrived when version 2 was not yet in the cache, so it was refused. The cache was behind, not ahead, and version 3 never reached it.

    **Fix:** delete the entry when `cas` is refused, or always delete instead of updating.
shortest:
  - 28 hold.27
