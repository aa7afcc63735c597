package dev.faultline.custom.run;

import dev.faultline.custom.spec.Specification;
import java.util.List;
import java.util.Optional;

/// A kind of node in a spec, for running its nodes outside the simulator.
///
/// @param servers the kind that these ready-made clients call; empty for other nodes
/// @param operations the types of their requests
public record DeclaredKind(
    String name,
    int count,
    boolean isLearner,
    Optional<String> servers,
    List<Class<?>> operations) {

  /// The kinds of `spec`, in the order of their declaration.
  public static List<DeclaredKind> of(Specification spec) {
    SpecDefinition definition = new SpecDefinition(() -> spec, new OperationCodecs());
    return definition.groups.stream()
        .map(group ->
            new DeclaredKind(
                group.kind,
                group.indices.size(),
                group.isLearner(),
                Optional.ofNullable(group.servers).map(it -> it.kind),
                definition.operations.stream()
                    .filter(it -> it.callers().equals(group))
                    .<Class<?>>map(OperationType::type)
                    .toList()))
        .toList();
  }

  /// Makes node ids print as `names`, by index.
  public static ScopedValue.Carrier naming(List<String> names) {
    return ScopedValue.where(NodeNameScope.NAMES, names);
  }
}
