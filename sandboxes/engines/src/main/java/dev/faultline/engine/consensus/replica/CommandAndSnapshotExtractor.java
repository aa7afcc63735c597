package dev.faultline.engine.consensus.replica;

import dev.faultline.api.Payload;
import dev.faultline.engine.consensus.api.Command;
import dev.faultline.engine.consensus.api.Snapshot;
import dev.faultline.sim.value.PayloadLeafVisitor;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Collects the commands and snapshots in a value, at any depth.
final class CommandAndSnapshotExtractor extends PayloadLeafVisitor {

  private final Set<Command> commands = new LinkedHashSet<>();
  private boolean hasSnapshot;

  private CommandAndSnapshotExtractor() {}

  /// @param values as the simulator has copied them, so that no code of a strategy is called
  static CommandAndSnapshotExtractor of(List<Payload> values) {
    CommandAndSnapshotExtractor extractor = new CommandAndSnapshotExtractor();
    values.forEach(extractor::value);
    return extractor;
  }

  /// The number of distinct commands.
  int commands() {
    return commands.size();
  }

  /// Whether there is a non-empty snapshot.
  boolean hasSnapshot() {
    return hasSnapshot;
  }

  @Override
  public void integer(long value) {}

  @Override
  public void real(double value) {}

  @Override
  protected void leaf(@Nullable Object value) {}

  @Override
  public void value(@Nullable Object value) {
    if (value instanceof Command command) {
      commands.add(command);
    } else if (value instanceof Snapshot snapshot) {
      hasSnapshot |= snapshot.index() > 0;
    } else {
      super.value(value);
    }
  }
}
