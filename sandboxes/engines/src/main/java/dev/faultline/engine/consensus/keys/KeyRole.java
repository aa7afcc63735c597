package dev.faultline.engine.consensus.keys;

import dev.faultline.engine.consensus.api.Get;
import dev.faultline.engine.consensus.api.KeyReplica;
import dev.faultline.engine.consensus.api.Put;
import dev.faultline.sim.Operation;
import dev.faultline.sim.PlanChecks;
import dev.faultline.sim.Preset;
import dev.faultline.sim.Trace;
import dev.faultline.sim.View;
import dev.faultline.sim.cast.Casting;
import java.util.List;
import java.util.Optional;

/// The role `key-replica` of the engine `consensus`.
public final class KeyRole {

  /// Its name in exercises.
  public static final String ID = "key-replica";

  static final int NODES = 5;

  private static final int MAX_STRICT_KEYS = 2;
  private static final int MAX_AVAILABLE_KEYS = 4;

  private KeyRole() {}

  /// All that runs strategies of it.
  public static Casting casting() {
    return Casting.of(
            ID,
            KeyReplica.class,
            KeyFamily.values(),
            KeyProperty.values(),
            KeyScene::new,
            () -> PlainKeyReplica::new)
        .in(KeyBout::new)
        .validIf(
            PlanChecks.noTornWrites(),
            PlanChecks.maxDelayMillis(10),
            PlanChecks.nodeCount(NODES, NODES),
            PlanChecks.atMostDistinct(
                MAX_STRICT_KEYS, "strict keys", it -> key(it).filter(Requests::isStrict)),
            PlanChecks.atMostDistinct(
                MAX_AVAILABLE_KEYS,
                "available keys",
                it -> key(it).filter(key -> !Requests.isStrict(key))));
  }

  /// Its worlds to play with.
  public static List<Preset> presets() {
    return KeyPresets.ALL;
  }

  /// How `trace` is shown.
  public static View view(Trace trace) {
    return View.of(trace, new KeyTelling());
  }

  private static Optional<String> key(Operation operation) {
    return switch (new Requests(NODES).of(operation.node(), operation.what())) {
      case Get get -> Optional.of(get.key());
      case Put put -> Optional.of(put.key());
      default -> Optional.empty();
    };
  }
}
