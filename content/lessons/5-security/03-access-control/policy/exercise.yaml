engine: web
role: access-policy
class: MyAccessPolicy
difficulty: easy
title:
  zh: 访问策略
  en: The access policy
task:
  zh: |
    实现发票服务的**访问策略**：`MyAccessPolicy implements AccessPolicy`。`permits` 决定已认证的用户能否对一张发票执行某个操作。`accepts` 决定是否接受管理员对角色模型的变更，在第 4 阶段之前可以直接返回 `true`。

    每次运行开始时，模型里没有任何角色分配和权限，由管理员（轨迹里叫 `you`）逐项添加和删除。
  en: |
    Implement the invoice service's **access policy**: `MyAccessPolicy implements AccessPolicy`. `permits` decides whether an authenticated user may perform an action on an invoice. `accepts` decides whether the administrator may change the role model, and can return `true` until stage 4.

    Each run starts without assignments or permissions. The administrator adds and removes them, and is called `you` in traces.
steps: 4000000
reveal: trace
stages:
  - title: { zh: 角色与权限, en: Roles and permissions }
    task:
      zh: |
        一个用户可以有多个角色，一个角色可以有多项权限。
      en: |
        A user can have several roles, and a role can have several permissions.
    rules:
      - property: access-granted
        zh: 用户的某个角色拥有该操作的权限时，允许请求。
        en: Permit a request if one of the user's roles has a permission for the action.
      - property: access-denied
        zh: 用户的所有角色都没有该操作的权限时，拒绝请求。角色或权限被撤销后，必须从下一个请求起生效。
        en: Deny a request if none of the user's roles has a permission for the action. A revoked role or permission must stop working with the next request.
    hints:
      - zh: 遍历 `model.rolesOf(user)`，再遍历每个角色的权限。用 `equals` 比较操作，不要缓存结果。
        en: Loop over `model.rolesOf(user)`, and over each role's permissions. Compare actions with `equals`, and do not cache the result.
    solution: Stage1
    families:
      - { id: access-roles, visible: 3, hidden: 27, points: 20 }
  - title: { zh: 角色继承, en: Role hierarchy }
    task:
      zh: |
        角色现在可以继承其他角色。`model.juniorsOf(role)` 只列出直接的下级角色。
      en: |
        Roles can now inherit from other roles. `model.juniorsOf(role)` lists only the direct juniors.
    rules:
      - property: access-granted
        zh: 用户还拥有其角色的所有下级角色，不论相隔多少层（最多测到 5 层）。
        en: A user also holds all juniors of their roles, at any depth (tested up to 5).
    hints:
      - zh: 写一个辅助方法，用图搜索收集所有可达的角色，并记录访问过的角色。第 4 阶段还会用到它。
        en: Write a helper that collects all reachable roles with a graph search, and remembers which it has visited. You need it again in stage 4.
    solution: Stage2
    families:
      - { id: access-hierarchy, visible: 3, hidden: 37, points: 20 }
  - title: { zh: 所有者与租户, en: Owners and tenants }
    task:
      zh: |
        发票现在分属两个租户，有些权限只适用于用户自己的发票。同一个操作，用户可能同时拥有两种权限。
      en: |
        Invoices now belong to two tenants, and some permissions apply only to the user's own invoices. A user may have both kinds of permission for one action.
    rules:
      - property: access-denied
        zh: 任何权限都只适用于用户所在租户的发票。`ownOnly()` 的权限还要求用户是发票的所有者。
        en: Every permission applies only to invoices of the user's tenant. If it is `ownOnly()`, the user must also own the invoice.
    hints:
      - zh: 先比较 `model.tenantOf(user)` 与 `invoice.tenant()`。一项权限不适用时，要继续查找其他权限。
        en: Compare `model.tenantOf(user)` with `invoice.tenant()` first. If one permission does not apply, keep looking for another.
    solution: Stage3
    families:
      - { id: access-objects, visible: 3, hidden: 47, points: 20 }
  - title: { zh: 约束, en: Constraints }
    task:
      zh: |
        管理员现在会犯错。`accepts` 收到的是变更之后的模型，返回 `false` 即拒绝这项变更。
      en: |
        The administrator now makes mistakes. `accepts` receives the model as it would be after a change. Return `false` to refuse the change.
    rules:
      - property: access-separation
        zh: 如果某个用户会直接或通过继承同时拥有两个互斥角色（`excludedBy`），拒绝变更。
        en: Refuse a change if any user would hold two exclusive roles (`excludedBy`), directly or by inheritance.
      - property: access-changes
        zh: 如果某个角色会直接或间接继承自己，拒绝变更。接受其他所有变更。
        en: Refuse a change if any role would inherit from itself, directly or indirectly. Accept all other changes.
    hints:
      - zh: 从一个角色的下级角色出发又能到达它自己，就是有环。沿两条路径到达同一个角色不算有环。
        en: There is a cycle if a role can be reached from its own juniors. Reaching a role along two paths is not a cycle.
    solution: Reference
    families:
      - { id: access-exclusion, visible: 3, hidden: 57, points: 15 }
      - { id: access-cycles, visible: 3, hidden: 57, points: 15 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  IgnoresTheAction:
    breaks: access-denied
    stage: 1
    edit: |
      - if (permission.action().equals(action) && (isOwner || !permission.ownOnly())) {
      + if (isOwner || !permission.ownOnly()) {
  KeepsRevokedRoles:
    breaks: access-denied
    stage: 1
    edit: |
      - for (String role : withJuniors(model.rolesOf(user), model)) {
      + Set<String> known = cache.computeIfAbsent(user, name -> new LinkedHashSet<>());
      + known.addAll(withJuniors(model.rolesOf(user), model));
      + for (String role : known) {

      - return found;
      - }
      + return found;
      + }
      + private final java.util.Map<String, Set<String>> cache = new java.util.TreeMap<>();
  NoInheritance:
    breaks: access-granted
    stage: 2
    edit: |
      - for (String role : withJuniors(model.rolesOf(user), model)) {
      + for (String role : model.rolesOf(user)) {
  IgnoresTheOwner:
    breaks: access-denied
    stage: 3
    edit: |
      - boolean isOwner = invoice.owner().equals(user);
      + boolean isOwner = true;
  OwnerBypassesTenant:
    breaks: access-denied
    stage: 3
    edit: |
      - if (!invoice.tenant().equals(model.tenantOf(user))) {
      + if (!invoice.tenant().equals(model.tenantOf(user)) && !invoice.owner().equals(user)) {
  FirstPermissionDecides:
    breaks: access-granted
    stage: 3
    edit: |
      - if (permission.action().equals(action) && (isOwner || !permission.ownOnly())) {
      - return true;
      + if (permission.action().equals(action)) {
      + return isOwner || !permission.ownOnly();
  ExcludesOnlyAssignedRoles:
    breaks: access-separation
    stage: 4
    edit: |
      - Set<String> held = withJuniors(proposed.rolesOf(user), proposed);
      + Set<String> held = new LinkedHashSet<>(proposed.rolesOf(user));
  FindsOnlySelfLoops:
    breaks: access-changes
    stage: 4
    edit: |
      - if (withJuniors(proposed.juniorsOf(role), proposed).contains(role)) {
      + if (proposed.juniorsOf(role).contains(role)) {
  RefusesAnyExcludedRole:
    breaks: access-changes
    stage: 4
    edit: |
      - if (proposed.excludedBy(role).stream().anyMatch(held::contains)) {
      + if (!proposed.excludedBy(role).isEmpty()) {
  ComparesTenantsByReference:
    breaks: access-granted
    stage: 1
    edit: |
      - if (!invoice.tenant().equals(model.tenantOf(user))) {
      + if (invoice.tenant() != model.tenantOf(user)) {
  OwnerPrefix:
    breaks: access-denied
    stage: 3
    edit: |
      - boolean isOwner = invoice.owner().equals(user);
      + boolean isOwner = invoice.owner().contains(user) || user.contains(invoice.owner());
right: [RecursiveSearch]
