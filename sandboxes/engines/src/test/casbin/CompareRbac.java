import dev.faultline.engine.web.access.PlainAccessPolicy;
import dev.faultline.engine.web.api.AccessPolicy;
import dev.faultline.engine.web.api.Invoice;
import dev.faultline.engine.web.api.RbacModel;
import dev.faultline.engine.web.api.RolePermission;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.casbin.jcasbin.main.Enforcer;
import org.casbin.jcasbin.model.Model;
import org.springframework.security.access.hierarchicalroles.CycleInRoleHierarchyException;
import org.springframework.security.access.hierarchicalroles.RoleHierarchy;
import org.springframework.security.access.hierarchicalroles.RoleHierarchyImpl;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;

/// Compares the reference solution of `access-control/policy` with jCasbin and with Spring
/// Security's `RoleHierarchy`, on seeded random models. `../README.md` has the command.
final class CompareRbac {

  private static final int MODELS = 2_000;
  private static final List<String> USERS = List.of("alice", "bob", "mallory", "dave");
  private static final List<String> ACTIONS = List.of("read", "edit", "approve");
  private static final List<Invoice> INVOICES =
      List.of(
          new Invoice(1, "alice", "acme"),
          new Invoice(2, "mallory", "acme"),
          new Invoice(3, "dave", "globex"),
          new Invoice(4, "alice", "globex"));
  private static final AccessPolicy REFERENCE = new PlainAccessPolicy();

  /// RBAC with domains: a user has roles only within a tenant.
  private static final String CASBIN_MODEL =
      """
      [request_definition]
      r = sub, dom, owner, act
      [policy_definition]
      p = sub, act, scope
      [role_definition]
      g = _, _, _
      [policy_effect]
      e = some(where (p.eft == allow))
      [matchers]
      m = g(r.sub, p.sub, r.dom) && r.act == p.act && (p.scope == "any" || r.sub == r.owner)
      """;

  private final Map<String, Integer> counts = new TreeMap<>();

  private record MapModel(
      List<String> roles,
      Map<String, List<String>> assigned,
      Map<String, List<String>> juniors,
      Map<String, List<RolePermission>> permissions,
      List<String> exclusivePair)
      implements RbacModel {

    @Override
    public List<String> users() {
      return USERS;
    }

    @Override
    public String tenantOf(String user) {
      return user.equals("dave") ? "globex" : "acme";
    }

    @Override
    public List<String> rolesOf(String user) {
      return assigned.getOrDefault(user, List.of());
    }

    @Override
    public List<String> juniorsOf(String role) {
      return juniors.getOrDefault(role, List.of());
    }

    @Override
    public List<RolePermission> permissionsOf(String role) {
      return permissions.getOrDefault(role, List.of());
    }

    @Override
    public List<String> excludedBy(String role) {
      return exclusivePair.contains(role)
          ? exclusivePair.stream().filter(other -> !other.equals(role)).toList()
          : List.of();
    }
  }

  void main() {
    for (int seed = 0; seed < MODELS; seed++) {
      compare(randomModel(new SplittableRandom(seed)));
    }
    counts.forEach((outcome, count) -> IO.println(outcome + ": " + count));
    for (int length = 9; length <= 12; length++) {
      RbacModel chain = chain(length);
      IO.println(
          "chain of %d roles: reference %b, jCasbin %b, Spring %b"
              .formatted(
                  length,
                  REFERENCE.permits("alice", "read", INVOICES.getFirst(), chain),
                  casbin(chain).enforce("alice", "acme", "alice", "read"),
                  held(spring(chain).orElseThrow(), chain, "alice").size() == length));
    }
  }

  private void compare(MapModel model) {
    Optional<RoleHierarchy> hierarchy = spring(model);
    boolean isAccepted = REFERENCE.accepts(model);
    if (hierarchy.isEmpty()) {
      count("Spring, cycle", isAccepted, false);
      return;
    }
    count(
        "Spring, exclusion",
        isAccepted,
        USERS.stream()
            .noneMatch(it -> held(hierarchy.get(), model, it).containsAll(model.exclusivePair())));
    Enforcer casbin = casbin(model);
    for (String user : USERS) {
      List<RolePermission> granted =
          held(hierarchy.get(), model, user).stream()
              .flatMap(role -> model.permissionsOf(role).stream())
              .toList();
      for (String action : ACTIONS) {
        for (Invoice invoice : INVOICES) {
          boolean ours = REFERENCE.permits(user, action, invoice, model);
          count("jCasbin", ours, casbin.enforce(user, invoice.tenant(), invoice.owner(), action));
        }
        // Spring knows no owners or tenants, so only the hierarchy may decide this request.
        Invoice own = new Invoice(0, user, model.tenantOf(user));
        count(
            "Spring, hierarchy",
            REFERENCE.permits(user, action, own, model),
            !Collections.disjoint(granted, permissionsFor(action)));
      }
    }
  }

  private void count(String comparison, boolean ours, boolean theirs) {
    String outcome = ours != theirs ? "DIFFERENT" : ours ? "both allow" : "both refuse";
    counts.merge(comparison + ", " + outcome, 1, Integer::sum);
  }

  private static Enforcer casbin(RbacModel model) {
    Model definition = new Model();
    definition.loadModelFromText(CASBIN_MODEL);
    Enforcer enforcer = new Enforcer(definition);
    enforcer.enableLog(false);
    for (String user : USERS) {
      model.rolesOf(user).forEach(it -> enforcer.addGroupingPolicy(user, it, model.tenantOf(user)));
    }
    for (String role : model.roles()) {
      for (String junior : model.juniorsOf(role)) {
        enforcer.addGroupingPolicy(role, junior, "acme");
        enforcer.addGroupingPolicy(role, junior, "globex");
      }
      for (RolePermission permission : model.permissionsOf(role)) {
        enforcer.addPolicy(role, permission.action(), permission.ownOnly() ? "own" : "any");
      }
    }
    return enforcer;
  }

  /// Empty if Spring finds a cycle.
  private static Optional<RoleHierarchy> spring(RbacModel model) {
    RoleHierarchyImpl.Builder builder = RoleHierarchyImpl.withRolePrefix("");
    for (String role : model.roles()) {
      if (!model.juniorsOf(role).isEmpty()) {
        builder.role(role).implies(model.juniorsOf(role).toArray(String[]::new));
      }
    }
    try {
      return Optional.of(builder.build());
    } catch (CycleInRoleHierarchyException _) {
      return Optional.empty();
    }
  }

  private static List<String> held(RoleHierarchy hierarchy, RbacModel model, String user) {
    return hierarchy
        .getReachableGrantedAuthorities(AuthorityUtils.createAuthorityList(model.rolesOf(user)))
        .stream()
        .map(GrantedAuthority::getAuthority)
        .toList();
  }

  /// Six roles, as in the exercise.
  private static MapModel randomModel(SplittableRandom random) {
    List<String> roles = roleNames(6);
    List<RolePermission> all = ACTIONS.stream().flatMap(it -> permissionsFor(it).stream()).toList();
    return new MapModel(
        roles,
        subsets(USERS, roles, 0.2, random),
        subsets(roles, roles, 0.11, random),
        subsets(roles, all, 0.2, random),
        roles.subList(0, 2));
  }

  /// Alice has the first role, and only the last may read.
  private static RbacModel chain(int length) {
    List<String> roles = roleNames(length);
    Map<String, List<String>> juniors = new TreeMap<>();
    for (int i = 1; i < length; i++) {
      juniors.put(roles.get(i - 1), List.of(roles.get(i)));
    }
    return new MapModel(
        roles,
        Map.of("alice", List.of(roles.getFirst())),
        juniors,
        Map.of(roles.getLast(), permissionsFor("read")),
        List.of());
  }

  private static <T> Map<String, List<T>> subsets(
      List<String> keys, List<T> values, double probability, SplittableRandom random) {
    return keys.stream()
        .collect(
            Collectors.toMap(
                Function.identity(),
                _ -> values.stream().filter(_ -> random.nextDouble() < probability).toList()));
  }

  private static List<RolePermission> permissionsFor(String action) {
    return List.of(new RolePermission(action, false), new RolePermission(action, true));
  }

  private static List<String> roleNames(int count) {
    return IntStream.range(0, count).mapToObj(i -> "role" + i).toList();
  }
}
