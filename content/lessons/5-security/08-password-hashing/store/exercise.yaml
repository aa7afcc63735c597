engine: web
role: password-store
class: MyPasswordStore
difficulty: easy
title:
  zh: 密码存储
  en: The password store
task:
  zh: |
    实现商店的**密码存储**：`MyPasswordStore implements PasswordStore`。`register` 为新用户保存一条 `PasswordRow`，`login` 校验密码。`context` 提供数据库和哈希函数。

    服务端可能在两个请求之间崩溃，只有数据库里的记录会保留下来。
  en: |
    Implement the shop's **password store**: `MyPasswordStore implements PasswordStore`. `register` saves a `PasswordRow` for a new user, and `login` checks a password. `context` provides the database and the hash functions.

    The server can crash between requests. Only the rows in the database survive.
steps: 4000000
reveal: trace
stages:
  - title: { zh: 加盐的慢哈希, en: A salted slow hash }
    task:
      zh: |
        用户先注册再登录，不同用户可能选择相同的密码。
      en: |
        Users register and then log in. Several users may choose the same password.
    rules:
      - property: password-login
        zh: 当且仅当用户存在且密码正确时，`login` 返回 true。
        en: '`login` returns true if and only if the user exists and the password is correct.'
      - property: password-slow-hash
        zh: 记录的 `hash` 必须是 `slowHash` 以 `requiredCost()` 算出的结果，原样保存。不能保存密码本身。
        en: A row's `hash` must be the unmodified result of `slowHash` at `requiredCost()`. Do not store the password itself.
      - property: password-salt
        zh: 每个用户使用不同的随机盐值，来自 `context.crypto().randomToken()`。
        en: Use a different random salt for each user, from `context.crypto().randomToken()`.
    hints:
      - zh: 把盐值和成本参数保存在记录里。登录时，用记录里的盐值和成本参数再算一次。
        en: Save the salt and the cost in the row. At login, hash again with the row's salt and cost.
    solution: Stage1
    families:
      - { id: password-register, visible: 3, hidden: 17, points: 25 }
  - title: { zh: 长密码, en: Long passwords }
    task:
      zh: |
        密码现在最长可达 200 个字符，还可能包含非 ASCII 字符。`slowHash` 只读取输入的前 72 个字节。
      en: |
        Passwords can now have up to 200 characters, including non-ASCII ones. `slowHash` reads only the first 72 bytes of its input.
    rules:
      - property: password-login
        zh: 即使两个密码只在第 72 个字节之后不同，也要能区分它们。
        en: Reject a wrong password even if it differs only after the 72nd byte.
    hints:
      - zh: '`hmacSha256Hex` 的结果取决于整个输入，而且总是 64 个字符。'
        en: The result of `hmacSha256Hex` depends on its whole input, and always has 64 characters.
    solution: Stage2
    families:
      - { id: password-long, visible: 3, hidden: 27, points: 15 }
  - title: { zh: 迁移旧哈希, en: Migrate old hashes }
    task:
      zh: |
        有些用户的记录是旧软件写入的：`scheme` 是 `PasswordRow.LEGACY`，`hash` 是 `sha256Hex(password)`。`requiredCost()` 也可能提高。这些用户都必须仍能登录。
      en: |
        Some users have rows from the old software: `scheme` is `PasswordRow.LEGACY`, and `hash` is `sha256Hex(password)`. `requiredCost()` can also rise. All these users must still be able to log in.
    rules:
      - property: password-upgrade
        zh: 登录成功后，该用户的记录必须是以当前 `requiredCost()` 算出的慢哈希。
        en: After a successful login, the user's row must hold a slow hash at the current `requiredCost()`.
    hints:
      - zh: 先按记录自己的方案和成本参数校验。只有密码正确时才替换记录。
        en: First verify with the row's own scheme and cost. Replace the row only if the password was correct.
    solution: Stage3
    families:
      - { id: password-legacy, visible: 3, hidden: 27, points: 20 }
      - { id: password-cost, visible: 2, hidden: 8, points: 15 }
  - title: { zh: 隐藏用户是否存在, en: Hide which users exist }
    task:
      zh: |
        Mallory 现在会测量登录失败的耗时。只有 `slowHash` 耗费时间，成本参数每加 1，耗时翻倍。设 T 为以 `requiredCost()` 调用一次的耗时。
      en: |
        Mallory now times her failed logins. Only `slowHash` takes time, which doubles with each step of the cost. Let T be the time of one call at `requiredCost()`.
    rules:
      - property: password-timing
        zh: 每次登录失败的耗时必须不少于 T，且少于 2T。用户不存在或记录过时的情况也一样。
        en: Every failed login must take at least T and less than 2T, also for an unknown user or an outdated row.
    hints:
      - zh: 哪些失败路径还没有按当前成本参数算过哈希？在这些路径上多算一次，丢弃结果。
        en: Which failures have not computed a hash at the current cost? In those cases, compute one and discard it.
    solution: Reference
    families:
      - { id: password-probing, visible: 4, hidden: 26, points: 15 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  SaltedFastHash:
    breaks: password-slow-hash
    stage: 1
    edit: |
      - return context.slowHash(input, salt, cost);
      + return input;
  OneSalt:
    breaks: password-salt
    stage: 1
    edit: |
      - String salt = context.crypto().randomToken();
      + String salt = "shop-salt";
  SaltFromPassword:
    breaks: password-salt
    stage: 1
    edit: |
      - String salt = context.crypto().randomToken();
      + String salt = context.crypto().sha256Hex(user + password);
  DropsNonAsciiCharacters:
    breaks: password-login
    stage: 2
    edit: |
      - String input = context.crypto().hmacSha256Hex(salt, password);
      + String input = context.crypto().hmacSha256Hex(salt, password.replaceAll("[^ -~]", "?"));
  TruncatesLongPasswords:
    breaks: password-login
    stage: 2
    edit: |
      - String input = context.crypto().hmacSha256Hex(salt, password);
      + String input = password;
  VerifiesAtCurrentCost:
    breaks: password-login
    stage: 3
    edit: |
      - : hash(password, row.salt(), row.cost(), context);
      + : hash(password, row.salt(), context.requiredCost(), context);
  UpgradesOnlyLegacyRows:
    breaks: password-upgrade
    stage: 3
    edit: |
      - if (isCorrect && !isCurrent) {
      + if (isCorrect && row.cost() == 0) {
  PadsOnlyUnknownUsers:
    breaks: password-timing
    stage: 4
    edit: |
      - if (!isCorrect && !isCurrent) {
      + if (row == null) {
  HashesOnlyLongPasswordsFirst:
    breaks: password-login
    stage: 2
    edit: |
      - String input = context.crypto().hmacSha256Hex(salt, password);
      + String input = password.getBytes(java.nio.charset.StandardCharsets.UTF_8).length >= 72 ? context.crypto().sha256Hex(password) : password;
right: [PadsToExactTime]
