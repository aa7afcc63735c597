engine: web
role: login-guard
class: MyLoginGuard
difficulty: medium
title:
  zh: 登录防护
  en: The login guard
task:
  zh: |
    实现商店的**登录防护**：`MyLoginGuard implements LoginGuard`。每次提交登录表单都会调用 `login`，由它返回 200、403 或 429。

    只有一台服务器，而且不会崩溃，状态可以保存在字段里。
  en: |
    Implement the shop's **login guard**: `MyLoginGuard implements LoginGuard`. Its method `login` is called for each submission of the form, and returns status 200, 403 or 429.

    There is one server and it never crashes, so you can keep state in fields.
steps: 4000000
reveal: trace
stages:
  - title: { zh: 统一错误响应, en: Return one error }
    task:
      zh: |
        Mallory 通过比较错误响应来判断哪些账户存在。
      en: |
        Mallory compares error responses to find out which accounts exist.
    rules:
      - property: login-password
        zh: '`accounts.verify` 为真时返回 200，否则返回 403。后面的关卡会改为拦截一部分尝试。'
        en: Return 200 if `accounts.verify` is true, and 403 otherwise. Later stages block some attempts instead.
      - property: login-same-error
        zh: 所有 403 响应的响应头和响应体都相同。
        en: Give every 403 the same headers and body.
    hints:
      - zh: 用户不存在时 `verify` 也返回 `false`，所以不需要调用 `exists`。
        en: '`verify` also returns `false` for an unknown user, so you do not need `exists`.'
    solution: Stage1
    families:
      - { id: login-errors, visible: 3, hidden: 17, points: 15 }
  - title: { zh: 按账户限制, en: Limit each account }
    task:
      zh: |
        你每返回一次 403，就在之后的 900 秒内计为一次**失败**，随后登录成功也不会抵消它。**拦截**指不调用 `verify`，直接返回 429。上限可以在 5 到 10 之间任选。

        用户名可以是任意文本，不区分大小写。即使账户不存在，也要统计失败次数。
      en: |
        Each 403 that you return counts as a **failure** for the next 900 s, even if a successful login follows. To **block** an attempt, return 429 without calling `verify`. You may choose any limit from 5 to 10.

        A user name can be any text, and is case-insensitive. Count failures even if the account does not exist.
    rules:
      - property: login-account-limit
        zh: 用户名已有 10 次失败时，必须拦截。
        en: Block an attempt if its user name has 10 failures.
      - property: login-available
        zh: 只有用户名至少有 5 次失败，或地址至少有 10 次失败时，才可以拦截。
        en: Block only if the user name has at least 5 failures, or the address has at least 10.
    hints:
      - zh: 为每个小写的用户名保存一个失败时间的列表。先删掉过期的时间，再看列表的长度。
        en: Keep a list of failure times for each lower-case name. Remove the old times, and then check the list's size.
    solution: Stage2
    families:
      - { id: login-brute-force, visible: 3, hidden: 27, points: 15 }
      - { id: login-window, visible: 3, hidden: 37, points: 15 }
  - title: { zh: 按地址限制, en: Limit each address }
    task:
      zh: |
        Mallory 现在从同一个地址尝试许多账户，其间还会登录她自己的账户。正常用户也可能使用这个地址。
      en: |
        Mallory now tries many accounts from one address, and signs in to her own account in between. Honest users may share her address.
    rules:
      - property: login-address-limit
        zh: '`attempt.address()` 已有 20 次失败时，必须拦截。'
        en: Block an attempt if `attempt.address()` has 20 failures.
    hints:
      - zh: 把每次失败记录两遍：一遍记在用户名下，一遍记在地址下。
        en: Record each failure twice, under the name and under the address.
    solution: Stage3
    families:
      - { id: login-spraying, visible: 2, hidden: 18, points: 15 }
  - title: { zh: 让账户主人能够登录, en: Let the owner in }
    task:
      zh: |
        Mallory 现在故意耗尽额度，想把 Alice 锁在门外。某个用户在 `attempt.device()` 上得到过 200 之后，这台设备就一直是该用户的**已知设备**。多个用户可能共用一台设备。已知设备不适用前面的限制，它的失败也不必计入这些限制。
      en: |
        Mallory now uses up the limits to lock Alice out. Once a user gets a 200 on `attempt.device()`, that device is **known** for that user from then on. Users may share a device. The earlier limits do not apply to a known device, and its failures need not count towards them.
    rules:
      - property: login-known-device
        zh: 对已知设备，只统计该用户在这台设备上的失败。达到 5 次可以拦截，达到 10 次必须拦截。
        en: For a known device, count only that user's failures on that device. You may block at 5, and must block at 10.
    hints:
      - zh: 记住用户名和设备的组合。Mallory 的设备对她自己的账户是已知的，对 Alice 的账户则不是。
        en: Remember pairs of user and device. Mallory's device is known for her own account, but not for Alice's.
    solution: Reference
    families:
      - { id: login-lockout, visible: 2, hidden: 18, points: 15 }
      - { id: login-device-abuse, visible: 1, hidden: 9, points: 15 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  KnownDeviceNeedsNoPassword:
    breaks: login-password
    stage: 4
    edit: |
      - if (accounts.verify(user, attempt.password())) {
      + if (knownDevices.contains(device) || accounts.verify(user, attempt.password())) {
  NamesTheCause:
    breaks: login-same-error
    stage: 1
    edit: |
      - return HttpResponse.of(403).withBody("Wrong name or password.").because("wrong");
      + return HttpResponse.of(403).withBody(accounts.exists(user) ? "Wrong password." : "Who?");
  SuccessResetsTheCount:
    breaks: login-account-limit
    stage: 2
    edit: |
      knownDevices.add(device);
      + limits.forEach(limit -> failures.remove(limit));
  BlocksOnlyWrongPasswords:
    breaks: login-account-limit
    stage: 2
    edit: |
      - if (recentFailures(limit, now).size() >= limit.maxFailures()) {
      + if (recentFailures(limit, now).size() >= limit.maxFailures()
      +     && !accounts.verify(user, attempt.password())) {
  FixedWindowOfTen:
    breaks: login-account-limit
    stage: 2
    edit: |
      - limits.add(new Limit("account", user, 5));
      + limits.add(new Limit("account", user, 10));

      - times.removeIf(time -> now - time >= WINDOW_SECONDS);
      + times.removeIf(time -> time / WINDOW_SECONDS != now / WINDOW_SECONDS);
  BlockedAttemptsExtendTheBlock:
    breaks: login-available
    stage: 2
    edit: |
      if (recentFailures(limit, now).size() >= limit.maxFailures()) {
      + recentFailures(limit, now).add(now);
  NoAddressLimit:
    breaks: login-address-limit
    stage: 3
    edit: |
      - limits.add(new Limit("address", attempt.address(), 10));
  LocksTheWholeAccount:
    breaks: login-known-device
    stage: 4
    edit: |
      - knownDevices.add(device);
  DeviceKnownForEveryUser:
    breaks: login-account-limit
    stage: 4
    edit: |
      - Device device = new Device(user, attempt.device());
      + Device device = new Device("", attempt.device());
  OneUserPerDevice:
    breaks: login-known-device
    stage: 4
    edit: |
      - knownDevices.add(device);
      + knownDevices.removeIf(known -> known.id().equals(device.id()));
      + knownDevices.add(device);
  UsersShareADeviceCount:
    breaks: login-known-device
    stage: 4
    edit: |
      - limits.add(new Limit("device", user + " " + device.id(), 5));
      + limits.add(new Limit("device", device.id(), 5));
  SuccessResetsTheDeviceCount:
    breaks: login-known-device
    stage: 4
    edit: |
      knownDevices.add(device);
      + failures.remove(new Limit("device", user + " " + device.id(), 5));
  ForgetsAddressWithItsOldestFailure:
    breaks: login-address-limit
    stage: 3
    edit: |
      - limits.add(new Limit("address", attempt.address(), 10));
      + limits.add(new Limit("address", attempt.address(), 20));

      - times.removeIf(time -> now - time >= WINDOW_SECONDS);
      + if (limit.kind().equals("address") && !times.isEmpty() && now - times.getFirst() >= WINDOW_SECONDS) {
      +   times.clear();
      + }
      + times.removeIf(time -> now - time >= WINDOW_SECONDS);
right: [TokenBuckets]
