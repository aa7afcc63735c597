package dev.faultline.engine.gossip;

import dev.faultline.sim.Plan;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.kit.ScenarioFamily;

/// The scenario families for gossip. In the first four, each key is written once.
enum GossipScenarioFamily implements ScenarioFamily {
  /// A full mesh without faults.
  CALM {
    @Override
    public Plan plan(SeededRandom random) {
      return putKeysOnce(new GossipPlanBuilder(random, 3 + random.index(3)), random).plan();
    }
  },

  /// A fifth to two fifths of all messages are lost, and others duplicated or delayed.
  LOSSY {
    @Override
    public Plan plan(SeededRandom random) {
      GossipPlanBuilder builder =
          new GossipPlanBuilder(random, 4 + random.index(5)).lossy(0.2 + 0.2 * random.nextDouble());
      return putKeysOnce(builder, random).ticks(5, 10).plan();
    }
  },

  /// Both sides of a partition accept writes, and it lasts until rumour mongering has stopped.
  CUT {
    @Override
    public Plan plan(SeededRandom random) {
      GossipPlanBuilder builder = new GossipPlanBuilder(random, 3 + random.index(3));
      int isolated = builder.anyNode();
      return putKeysOnce(
              builder
                  .partition(isolated, 20, 60)
                  .request(isolated, GossipPlanBuilder.put(3, random)),
              random)
          .plan();
    }
  },

  /// Rings, lines, stars, trees, and two groups with a bridge.
  SPARSE {
    @Override
    public Plan plan(SeededRandom random) {
      return putKeysOnce(new GossipPlanBuilder(random, 8 + random.index(5)).sparse(), random)
          .plan();
    }
  },

  /// Keys are overwritten, sequentially and concurrently, and stale messages arrive.
  OVERWRITES {
    @Override
    public Plan plan(SeededRandom random) {
      GossipPlanBuilder builder = smallCluster(random).lossy(0.2 * random.nextDouble());
      int one = builder.anyNode();
      builder
          .request(one, GossipPlanBuilder.put(0, random))
          .request(builder.anyNodeExcept(one), GossipPlanBuilder.put(0, random));
      int more = random.index(3) == 0 ? 0 : 4 + random.index(8);
      return builder.ticks(0, 4).writes(more, 1 + random.index(2), 0, () -> {}).plan();
    }
  },

  /// Clocks are ahead, and are set back.
  SKEWED_CLOCKS {
    @Override
    public Plan plan(SeededRandom random) {
      GossipPlanBuilder builder = smallCluster(random);
      int ahead = builder.anyNode();
      builder.jumpClock(ahead).request(ahead, GossipPlanBuilder.put(0, random)).ticks(3, 6);
      return builder
          .writes(3 + random.index(4), 1, 0, () -> builder.jumpClock(builder.anyNode()))
          .plan();
    }
  },

  /// Keys are deleted and put again, while old messages are in flight.
  DELETES {
    @Override
    public Plan plan(SeededRandom random) {
      GossipPlanBuilder builder = smallCluster(random).lossy(0.2 * random.nextDouble());
      int first = builder.anyNode();
      builder.request(first, GossipPlanBuilder.put(0, random)).ticks(1, 4);
      builder
          .request(random.nextBoolean() ? first : builder.anyNode(), GossipPlanBuilder.delete(0))
          .ticks(0, 4);
      return builder.writes(random.index(8), 1 + random.index(2), 0.4, () -> {}).plan();
    }
  },

  /// A node misses a delete, and is unreachable for a long time.
  LONG_ABSENCE {
    @Override
    public Plan plan(SeededRandom random) {
      return random.nextBoolean()
          ? GossipScenarios.absence(random, 2, 1_200, false)
          : GossipScenarios.absence(random, 3, 30, false);
    }
  },

  /// Nodes crash and restart frequently, often just after accepting a write.
  CHURN {
    @Override
    public Plan plan(SeededRandom random) {
      GossipPlanBuilder builder = smallCluster(random);
      Runnable churn = () -> builder.crash(builder.anyNode(), 0, random.nextBoolean() ? 0.01 : 8);
      builder.writes(6 + random.index(8), 1 + random.index(3), 0.3, churn);
      return builder.ticks(0, 4).restartAll().plan();
    }
  },

  /// A node crashes during a write, and gets the next write before any message from a peer.
  CRASH_AT_IO {
    @Override
    public Plan plan(SeededRandom random) {
      return GossipScenarios.interrupted(random, 2 + random.index(2));
    }
  },

  /// Sixteen nodes and large values; there are no faults, and bytes are counted.
  LARGE_VALUES {
    @Override
    public Plan plan(SeededRandom random) {
      GossipPlanBuilder builder = new GossipPlanBuilder(random, GossipRole.MAX_NODES);
      double gap = 0.6 + 1.4 * random.nextDouble();
      for (int i = 0; i < 13; i++) {
        int key = i < 8 ? i : random.index(8);
        String put = GossipPlanBuilder.key(key) + "=" + (i + 10) + Wish.LARGE;
        builder
            .request(builder.anyNode(), i == 9 || i == 11 ? GossipPlanBuilder.delete(key) : put)
            .ticks(0.2, gap);
      }
      return builder.plan();
    }
  },
  /// Concurrent writes without faults, after which the values are watched for a long time.
  STAYS_CONVERGED {
    @Override
    public Plan plan(SeededRandom random) {
      GossipPlanBuilder builder = new GossipPlanBuilder(random, 3);
      for (int node = 0; node < 3; node++) {
        builder.request(node, GossipPlanBuilder.put(0, random));
      }
      return builder.plan(GossipMonitor.WATCH_MICROS);
    }
  };

  private static GossipPlanBuilder smallCluster(SeededRandom random) {
    return new GossipPlanBuilder(random, 3 + random.index(2));
  }

  /// One to three keys are put, each once.
  private static GossipPlanBuilder putKeysOnce(GossipPlanBuilder builder, SeededRandom random) {
    for (int key = 0, keys = 1 + random.index(3); key < keys; key++) {
      builder.request(builder.anyNode(), GossipPlanBuilder.put(key, random)).ticks(0, 2);
    }
    return builder;
  }
}
