package dev.faultline.sim.adversary;

import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.adversary.SteeredElections.Disturbance;
import dev.faultline.sim.network.NodeSets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The situations that every protocol with a leader and majorities must survive, with random
/// details. Each ends with requests that show the damage to a client. Sets of nodes are bit masks.
final class LeaderChangeScript {
  private static final int MAX_REQUESTS_UNTIL_COMPACTION = 30;
  private static final int MAX_PREFIX_REQUESTS = 12;

  /// A request that needs one round trip among the replicas is answered after this many hops.
  private static final int REQUEST_HOPS = 4;

  private final SteeredRun run;
  private final ProtocolProfile profile;
  private final SeededRandom random;
  private final SteeredElections elections;
  private final long all;
  private final int majority;

  /// The winners of the elections so far.
  private final List<Integer> leaders = new ArrayList<>();

  /// The replicas that took part in the latest election or replication.
  private long informed;

  LeaderChangeScript(SteeredRun run, ProtocolProfile profile, SeededRandom random) {
    this.run = run;
    this.profile = profile;
    this.random = random;
    elections = new SteeredElections(run, profile, random, /* usesCrashes= */ !random.oneIn(5));
    all = run.group.replicas();
    majority = run.group.majority();
  }

  /// Adds the steps of one situation. Consecutive values of `turn` go through all of them.
  void begin(int turn) {
    List<Runnable> situations =
        List.of(
            this::twoLeaders,
            this::alternatingLeaders,
            this::bareMajority,
            this::twoLeaders,
            this::laggingFollower,
            this::alternatingLeaders,
            this::reelectedLeader,
            this::twoLeaders,
            this::divergentFollower,
            random.nextBoolean() ? this::randomTerms : this::quietRecovery,
            this::laggingFollower,
            this::twoLeaders);
    situations.get(turn % situations.size()).run();
  }

  /// A leader is cut off and stays up, a rival is elected, and both get requests.
  private void twoLeaders() {
    Disturbance disturbance =
        random.oneIn(4) ? Disturbance.MINORITIES : random.pick(List.of(Disturbance.values()));
    boolean isAcknowledged = random.oneIn(disturbance == Disturbance.NONE ? 2 : 4);
    run.duplicates =
        disturbance == Disturbance.MINORITIES && run.group.duplicates() && random.nextBoolean();
    run.next(
        () -> elect(pick(all), 0, 0, disturbance),
        () ->
            replicate(
                informed, isAcknowledged ? random.index(2) : 0, isAcknowledged ? REQUEST_HOPS : 0),
        () ->
            elect(
                outsider(),
                bit(0),
                isAcknowledged && !random.oneIn(4) ? informed : bit(0),
                Disturbance.NONE),
        () -> commit(informed, 2),
        () -> {
          int deposed = leader(1);
          run.wake(elections.voters[deposed]);
          run.connect(elections.voters[deposed] | run.request(deposed, 2, random));
          run.awaitHops(REQUEST_HOPS + 2);
        },
        () -> sometimes(2, () -> commit(informed, 2)));
  }

  /// Two leaders append entries that reach few replicas, and then take turns in spreading them.
  private void alternatingLeaders() {
    run.next(
        () -> start(6),
        () -> replicate(minority(), 1 + random.index(3), 2),
        () -> elect(outsider(), informed, 0),
        () -> {
          if (random.oneIn(3)) {
            commit(informed, 1);
          } else {
            replicate(bit(0), 1, 1);
          }
        },
        () -> elect(leader(1), bit(0), 0),
        () -> {
          if (random.oneIn(3)) {
            commit(informed, 3);
          } else {
            catchUp(informed);
            run.next(() -> elect(leader(1), bit(0), 0), () -> commit(informed, 3));
          }
        });
  }

  /// A write reaches only a bare majority, old messages follow it, and one member must pass it on.
  private void bareMajority() {
    run.next(
        () -> start(6),
        () -> replicate(bit(0), random.index(2), 2),
        () -> commit(elections.voters[leader(0)], 2),
        () -> sometimes(2, this::deliverOldestMessages),
        this::deliverOldMessages,
        this::handOver);
  }

  /// A minority misses everything up to a compaction of the log, and is then needed.
  private void laggingFollower() {
    run.next(
        () -> elect(pick(all), 0, 0),
        () -> commit(all, random.index(4)),
        // The reply is lost, and the caller retries only after the compaction.
        () -> replicate(all, 1, REQUEST_HOPS - 1),
        run::pauseCallers,
        this::commitUntilCompaction,
        () -> {
          if (random.oneIn(3)) {
            run.await(() -> false, profile.heartbeatMicros);
          } else {
            run.next(
                () -> sometimes(2, this::commitUntilCompaction),
                () -> replicate(informed, 1, REQUEST_HOPS),
                () -> commit(extend(bit(0) | (all & ~informed), all, majority), 2),
                this::deliverOldMessages,
                this::deliverOldestMessages);
          }
        },
        this::handOver);
  }

  /// A leader's entries reach a minority and are overwritten. It leads again without a restart, and
  /// reaches another minority.
  private void reelectedLeader() {
    run.next(
        () -> elect(pick(all), 0, 0),
        () -> replicate(extend(bit(0), all, majority - 1), 3, 2 + random.index(2)),
        () -> {
          long followers = informed & ~bit(0);
          run.next(
              () -> replicate(bit(0), 0, 1),
              () -> elect(pick(all & ~followers & ~bit(0)), followers | bit(0), bit(0)),
              () -> replicate(bit(0) | bit(1), random.index(2), REQUEST_HOPS),
              () -> elect(leader(1), followers, bit(1)),
              () -> replicate(extend(bit(0), all & ~followers, majority - 1), 2, 1),
              () ->
                  run.deliver(
                      run.lost.stream()
                          .filter(it ->
                              NodeSets.has(followers, it.from()) && it.sent().to() == leader(0))
                          .toList()),
              () -> run.awaitHops(REQUEST_HOPS));
        },
        this::handOver);
  }

  /// A deposed leader with uncommitted entries rejoins, one or two terms later.
  private void divergentFollower() {
    run.next(
        () -> start(1),
        () -> replicate(bit(0), 1 + random.index(3), 1),
        () -> {
          long deposed = bit(0);
          run.next(
              () -> elect(outsider(), deposed, 0),
              () ->
                  sometimes(
                      2,
                      () ->
                          run.next(
                              () -> commit(informed, 1),
                              () -> elect(pick(informed & ~bit(0)), deposed, 0))),
              () -> sometimes(2, () -> commit(informed, 1)),
              () -> replicate(extend(deposed | bit(0), informed, majority), 0, 2),
              () ->
                  commit(
                      random.nextBoolean()
                          ? informed
                          : extend(bit(0), informed & ~deposed, majority),
                      2),
              () -> elect(pick(deposed), informed & ~deposed, 0));
        },
        () -> commit(informed, 3));
  }

  /// Some replicas restart after a write, and must recover without a new request.
  private void quietRecovery() {
    run.checksLiveness = true;
    run.next(
        () -> elect(pick(all), 0, 0),
        () -> commit(informed, 3),
        () -> commit(informed, 1),
        () -> run.crash(minority()));
  }

  /// Terms without a plan.
  private void randomTerms() {
    run.next(this::handOver);
    for (int terms = 1 + random.index(3); terms > 0; terms--) {
      Runnable phase =
          () ->
              replicate(
                  extend(bit(0), all, 1 + random.index(Long.bitCount(all))),
                  random.index(3),
                  1 + random.index(2 * REQUEST_HOPS));
      run.next(
          phase,
          () -> elect(pick(all & ~bit(0)), bit(0), random.nextLong()),
          phase,
          this::deliverOldMessages);
    }
    run.next(() -> start(2));
  }

  /// Elects the first leader. One time in `oneIn`, it gives all replicas a common prefix.
  private void start(int oneIn) {
    run.next(
        () -> elect(pick(all), 0, 0),
        () -> sometimes(oneIn, () -> commit(all, 1 + random.index(MAX_PREFIX_REQUESTS))));
  }

  /// Elects a leader by the majority that knows the least, and gives it requests.
  private void handOver() {
    boolean keepsLeader = random.oneIn(4) && run.crash(bit(0)) != 0;
    run.next(
        () -> elect(outsider(), keepsLeader ? informed & ~bit(0) : bit(0), 0),
        () -> commit(informed, 4));
  }

  private void elect(int candidate, long avoided, long spared) {
    elect(candidate, avoided, spared, Disturbance.NONE);
  }

  /// Prefers voters that are not informed, and then those that are not `avoided`.
  private void elect(int candidate, long avoided, long spared, Disturbance disturbance) {
    long quorum =
        extend(
            extend(
                extend(1L << candidate, all & ~avoided & ~informed, majority),
                all & ~avoided,
                majority),
            all,
            majority);
    run.next(
        () -> elections.elect(candidate, quorum, spared, disturbance),
        () -> {
          leaders.addFirst(elections.leader);
          informed = quorum;
        });
  }

  /// Gives the leader requests, and lets it reach only `followers` for some hops.
  private void replicate(long followers, int requests, int hops) {
    long _ = request(followers, requests);
    run.awaitHops(hops);
  }

  /// The same until the requests are answered, which may take a few heartbeats.
  private void commit(long followers, int requests) {
    long callers = request(followers, requests);
    run.await(() -> (run.busyCallers() & callers) == 0, 5 * profile.heartbeatMicros / 2);
  }

  private long request(long followers, int count) {
    run.wake(followers);
    long callers = run.request(leader(0), count, random);
    run.connect(followers | callers);
    informed = followers;
    return callers;
  }

  /// Lets the leader repair logs and answer earlier requests, without a new one.
  private void catchUp(long followers) {
    run.connect(followers | run.group.callers());
    int replies = run.replies;
    run.await(() -> run.replies > replies, 5 * profile.heartbeatMicros / 2);
    run.next(() -> run.awaitHops(1), () -> run.wake(run.group.callers()), () -> run.awaitHops(0));
  }

  /// Makes one request at a time, until one takes the leader more disk writes than usual.
  private void commitUntilCompaction() {
    informed = elections.voters[leader(0)];
    commitUntilCompaction(MAX_REQUESTS_UNTIL_COMPACTION, Integer.MAX_VALUE);
  }

  private void commitUntilCompaction(int requests, int usualWrites) {
    int before = run.writes[leader(0)];
    commit(informed, 1);
    run.next(() -> {
      int writes = run.writes[leader(0)] - before;
      if (requests > 1 && writes <= usualWrites) {
        commitUntilCompaction(requests - 1, writes == 0 ? usualWrites : writes);
      }
    });
  }

  /// Delivers lost messages that were sent together, usually recent ones.
  private void deliverOldMessages() {
    List<SteeredRun.Message> old =
        run.lost.stream()
            .filter(
                it -> NodeSets.has(informed, it.sent().to()) && !profile.startsElection(it.type()))
            .toList();
    if (!old.isEmpty()) {
      long sent = old.get(old.size() - (int) random.scaled(1, old.size())).sentMicros();
      run.deliver(old.stream().filter(it -> it.sentMicros() == sent).toList());
    }
  }

  /// Delivers the leader's first lost message of each type to each follower.
  private void deliverOldestMessages() {
    Map<List<Object>, SteeredRun.Message> oldest = new LinkedHashMap<>();
    run.lost.stream()
        .filter(it -> it.from() == leader(0) && NodeSets.has(informed, it.sent().to()))
        .forEach(it -> oldest.putIfAbsent(List.of(it.type(), it.sent().to()), it));
    run.deliver(List.copyOf(oldest.values()));
  }

  private void sometimes(int oneIn, Runnable step) {
    if (random.oneIn(oneIn)) {
      step.run();
    }
  }

  /// The current leader for 0, its predecessor for 1.
  private int leader(int termsAgo) {
    return leaders.get(termsAgo);
  }

  private long bit(int termsAgo) {
    return 1L << leader(termsAgo);
  }

  private long minority() {
    return extend(bit(0), all, 1 + random.index(majority - 1));
  }

  /// A replica that is not informed, or else any but the leader.
  private int outsider() {
    return pick(informed == all ? all & ~bit(0) : all & ~informed);
  }

  private long extend(long set, long pool, int size) {
    return NodeSets.extend(set, pool, size, random);
  }

  private int pick(long nodes) {
    return random.pick(NodeSets.list(nodes));
  }
}
