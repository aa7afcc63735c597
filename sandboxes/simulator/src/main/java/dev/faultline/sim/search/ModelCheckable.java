package dev.faultline.sim.search;

import dev.faultline.sim.Engine;
import java.util.List;
import java.util.Optional;

/// An optional interface of an {@link Engine} that has roles which can be searched exhaustively.
public interface ModelCheckable {

  /// The models of `role`, simplest first; possibly empty.
  ///
  /// @throws IllegalArgumentException when there is no such role
  List<NamedModelCheckSpec> worlds(String role);

  /// The models of a role of `engine`.
  static List<NamedModelCheckSpec> worlds(Engine engine, String role) {
    return engine instanceof ModelCheckable checkable ? checkable.worlds(role) : List.of();
  }

  /// The model `id` of a role of `engine`.
  static Optional<NamedModelCheckSpec> world(Engine engine, String role, String id) {
    return worlds(engine, role).stream().filter(model -> model.id().equals(id)).findFirst();
  }
}
