package dev.faultline.engine.traffic.connections;

import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.flow.Health;
import dev.faultline.sim.flow.Script;
import dev.faultline.sim.flow.Trouble;
import java.util.stream.IntStream;

/// Whatever the task does not rule out.
///
/// An honest balancer builds its ring or table anew for each list, within the steps of one run. So
/// the task limits the changes and the sum of the weights, and runs differ in how they begin.
final class ConnectionsStorm {

  private static final int MOST_TRIES = 8;
  private static final int FEW_SERVERS = 4;

  private ConnectionsStorm() {}

  static Script draw(SeededRandom random, boolean hasTime) {
    int servers = random.nextInt(2, (random.chance(0.4) ? FEW_SERVERS : Pool.MOST_SERVERS) + 1);
    int seconds = Pool.SECONDS.usual() * (hasTime && random.chance(0.2) ? 2 : 1);
    int millis = seconds * 1_000;
    int heavy = random.chance(0.3) ? 1 : random.nextInt(2, Pool.heaviest(servers) + 1);
    Script script =
        Script.CALM
            .with(Pool.SERVERS, servers)
            .with(Pool.SECONDS, seconds)
            .with(Pool.HEAVY, heavy)
            .with(Pool.CROWD, random.chance(0.5) ? 0 : random.index(101))
            .with(Pool.TAKEOVER.strikes(0, 1, random.nextInt(millis / 4, millis), millis));
    if (servers <= FEW_SERVERS && random.chance(0.5)) {
      script = unlike(script.with(Pool.HEAVY, 1), millis, random);
    }
    int target = random.index(servers);
    int changes = 0;
    for (int left = random.nextInt(2, MOST_TRIES + 1); left > 0; left--) {
      target = random.chance(0.5) ? target : random.index(servers);
      Trouble trouble = trouble(target, millis, random);
      int more = changes(trouble, millis);
      if (changes + more <= Pool.MAX_CHANGES && isLightEnough(script.with(trouble))) {
        script = script.with(trouble);
        if (trouble.kind().equals(Health.DOWN.id()) && random.chance(0.3)) {
          script = resized(script, trouble, millis, random);
        }
        changes += more;
      }
    }
    return Pool.lightlyLoaded(script);
  }

  /// Each of a few servers has a weight of its own, so the lightest and the heaviest can change.
  private static Script unlike(Script alike, int millis, SeededRandom random) {
    Script script = alike;
    for (int server = 0; server < alike.get(Pool.SERVERS); server++) {
      int weight = 1 + random.index(Pool.MOST_ALL_WEIGHT / FEW_SERVERS);
      script = script.with(Pool.REWEIGHT.strikes(server, weight, 0, 2 * millis));
    }
    return script;
  }

  private static Trouble trouble(int target, int millis, SeededRandom random) {
    int from = random.chance(0.4) ? 0 : random.index(millis);
    int lasts = random.chance(0.3) ? 2 * millis : random.nextInt(1, millis - from + 1);
    return random.chance(0.5)
        ? Health.DOWN.strikes(target, 1, from, lasts)
        : Pool.REWEIGHT.strikes(target, random.nextInt(1, Pool.MOST_WEIGHT + 1), from, lasts);
  }

  /// The server that is `down` comes back with another weight, which is no further change.
  private static Script resized(Script script, Trouble down, int millis, SeededRandom random) {
    int weight = random.nextInt(1, Pool.MOST_WEIGHT + 1);
    Script more =
        script.with(Pool.REWEIGHT.strikes(down.target(), weight, down.fromMillis(), 2 * millis));
    return isLightEnough(more) ? more : script;
  }

  /// How often it changes the list in a run of so many milliseconds.
  private static int changes(Trouble trouble, int millis) {
    return (trouble.fromMillis() > 0 ? 1 : 0)
        + (trouble.fromMillis() + trouble.forMillis() <= millis ? 1 : 0);
  }

  /// Counts each server at its heaviest, so it stays true when a trouble is left out.
  private static boolean isLightEnough(Script script) {
    Pool pool = new Pool(script);
    int[] weights = IntStream.range(0, pool.servers()).map(pool::usualWeight).toArray();
    for (Trouble trouble : script.troubles()) {
      if (trouble.kind().equals(Pool.REWEIGHT.id())) {
        weights[trouble.target()] = Math.max(weights[trouble.target()], trouble.amount());
      }
    }
    return IntStream.of(weights).sum() <= Pool.MOST_ALL_WEIGHT;
  }
}
