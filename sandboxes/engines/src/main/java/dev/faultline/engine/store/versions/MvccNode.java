package dev.faultline.engine.store.versions;

import dev.faultline.api.Context;
import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import dev.faultline.engine.store.api.Level;
import dev.faultline.engine.store.api.Version;
import dev.faultline.engine.store.api.Versioning;
import dev.faultline.engine.store.transactions.Ask;
import dev.faultline.engine.store.transactions.TableRows;
import dev.faultline.engine.store.transactions.TableRows.Written;
import dev.faultline.sim.ApiMisuseException;
import dev.faultline.sim.Broken;
import dev.faultline.sim.kit.StrategyAdapter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The database node: it asks the strategy under test which versions its clients see, and adds the
/// versions that they write.
final class MvccNode extends StrategyAdapter {

  private final Versioning strategy;
  private final MvccCluster scene;
  private final VersionChains chains;
  private int writes;

  MvccNode(Versioning strategy, MvccCluster scene) {
    this.strategy = strategy;
    this.scene = scene;
    chains = scene.chains();
  }

  @Override
  public void onMessage(NodeId from, Payload message, Context context) {
    carryOut(message);
  }

  /// Does what a client wants.
  void carryOut(Payload wish) {
    switch (wish) {
      case MvccRequest.Begin(int transaction, Level level) -> begin(transaction, level);
      case MvccRequest.Abort(int transaction) -> {
        MvccTransaction life = underWay(transaction);
        if (life != null) {
          end(life, false);
        }
      }
      case MvccRequest.Tidy _ -> chains.keys().forEach(this::tidy);
      case Ask ask -> {
        MvccTransaction life = underWay(ask.transaction());
        if (life != null) {
          carryOut(ask, life);
        }
      }
      default -> {
        // A client of this engine says nothing else.
      }
    }
  }

  /// The transaction of that number. One that has not said how it begins takes a snapshot.
  private @Nullable MvccTransaction underWay(int transaction) {
    MvccTransaction life = chains.life(transaction);
    if (life == null) {
      life = begin(transaction, Level.SNAPSHOT);
      if (life != null) {
        scene.begun(transaction);
      }
    } else if (!life.isOpen()) {
      scene.gone();
      return null;
    }
    return life;
  }

  private @Nullable MvccTransaction begin(int transaction, Level level) {
    if (!chains.isNext(transaction)) {
      scene.late();
      return null;
    }
    MvccTransaction life = chains.begin(transaction, level);
    beforeCallback("onBegin");
    strategy.onBegin(transaction, level);
    return life;
  }

  private void carryOut(Ask ask, MvccTransaction life) {
    switch (ask.kind()) {
      case READ, SEARCH -> read(ask, life);
      case WRITE, DELETE -> {
        chains.wants(life, ask.from());
        beforeCallback("onWrite");
        if (strategy.onWrite(life.transaction(), ask.from(), versions(ask.from()))) {
          boolean isDeleted = ask.kind() == Ask.Kind.DELETE;
          Written version = new Written(ask.from(), life.transaction(), ++writes, isDeleted);
          chains.add(version);
          scene.wrote(ask, version);
        } else {
          giveUp(life);
        }
      }
      case COMMIT -> {
        beforeCallback("onCommit");
        if (strategy.onCommit(life.transaction())) {
          end(life, true);
        } else {
          giveUp(life);
        }
      }
    }
  }

  private void read(Ask ask, MvccTransaction life) {
    List<Written> seen = new ArrayList<>();
    for (int key = ask.from(); key <= ask.lastRow(); key++) {
      List<Written> chain = chains.of(key);
      beforeCallback("onRead");
      int index = strategy.onRead(life.transaction(), key, versions(key));
      if (index < Versioning.NOTHING || index >= chain.size()) {
        throw new ApiMisuseException(
            "no-version",
            "onRead: key %d has %d versions, and none at %d".formatted(key, chain.size(), index),
            String.valueOf(key),
            String.valueOf(chain.size()),
            String.valueOf(index));
      }
      seen.add(index == Versioning.NOTHING ? TableRows.none(key) : chain.get(index));
    }
    scene.read(ask, life, seen);
  }

  private void giveUp(MvccTransaction life) {
    scene.monitor().gaveUp(life, end(life, false));
  }

  /// Returns the index of the trace event.
  private int end(MvccTransaction life, boolean commits) {
    chains.end(life, commits);
    int event = scene.ended(life);
    if (!commits) {
      beforeCallback("onAbort");
      strategy.onAbort(life.transaction());
    }
    return event;
  }

  private void tidy(int key) {
    int count = chains.of(key).size();
    beforeCallback("onTidy");
    int kept = strategy.onTidy(key, versions(key));
    if (kept < 0 || kept > count) {
      throw new ApiMisuseException(
          "no-count",
          "onTidy: key %d has %d versions, so %d cannot stay".formatted(key, count, kept),
          String.valueOf(key),
          String.valueOf(count),
          String.valueOf(kept));
    }
    int event = kept < count ? scene.tidied(key, kept) : Broken.NOW;
    scene.monitor().tidies(key, kept, event);
    chains.cut(key, kept);
  }

  private List<Version> versions(int key) {
    return chains.of(key).stream()
        .map(written -> new Version(written.transaction(), written.isDeleted()))
        .toList();
  }
}
