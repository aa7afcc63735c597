package dev.faultline.sim.replay;

import dev.faultline.sim.Fault;
import dev.faultline.sim.NetworkModel;
import dev.faultline.sim.Operation;
import dev.faultline.sim.Plan;
import dev.faultline.sim.RecordedRandomDraws;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// The parts that can be removed from a replay: each fault and each operation of its plan, and each
/// unusual random draw (a message that is lost, duplicated, delayed or reordered; a crash that kept
/// unsynced writes). Parts are numbered in this order, from 0.
final class RemovableReplayParts {

  private final ReplayableRun original;
  private final NetworkModel network;
  private final int count;

  RemovableReplayParts(ReplayableRun original) {
    this.original = original;
    network = original.plan().faults().network();
    RecordedRandomDraws draws = original.draws();
    long unusual =
        draws.deliveries().values().stream().flatMap(List::stream).filter(this::isUnusual).count();
    long surviving =
        draws.survivors().values().stream().flatMap(List::stream).filter(n -> n > 0).count();
    int planned = original.plan().faults().faults().size() + original.plan().operations().size();
    count = planned + (int) (unusual + surviving);
  }

  /// The numbers of all parts.
  List<Integer> all() {
    return IntStream.range(0, count).boxed().toList();
  }

  /// The replay with only the parts in `kept`.
  ReplayableRun only(List<Integer> kept) {
    BitSet selected = new BitSet(count);
    kept.forEach(selected::set);
    return new Selection(selected).replay();
  }

  private boolean isUnusual(RecordedRandomDraws.Delivery delivery) {
    return !delivery.isOrdinary(network);
  }

  /// Visits the parts in order, and keeps the selected ones.
  private final class Selection {

    private final BitSet selected;
    private int next;

    Selection(BitSet selected) {
      this.selected = selected;
    }

    ReplayableRun replay() {
      Plan plan = original.plan();
      List<Fault> faults = select(plan.faults().faults());
      List<Operation> operations = select(plan.operations());
      Map<Integer, List<RecordedRandomDraws.Delivery>> deliveries = new LinkedHashMap<>();
      original.draws().deliveries().forEach((link, all) -> deliveries.put(link, deliveries(all)));
      Map<Integer, List<Integer>> survivors = new LinkedHashMap<>();
      original.draws().survivors().forEach((node, all) -> survivors.put(node, survivors(all)));
      return new ReplayableRun(
          original.role(),
          original.family(),
          plan.with(operations).with(plan.faults().with(faults)),
          new RecordedRandomDraws(deliveries, original.draws().randoms(), survivors));
    }

    private <T> List<T> select(List<T> all) {
      List<T> result = new ArrayList<>();
      for (T part : all) {
        if (selected.get(next++)) {
          result.add(part);
        }
      }
      return result;
    }

    private List<RecordedRandomDraws.Delivery> deliveries(List<RecordedRandomDraws.Delivery> all) {
      List<RecordedRandomDraws.Delivery> deliveries = new ArrayList<>(all.size());
      for (RecordedRandomDraws.Delivery delivery : all) {
        deliveries.add(
            !isUnusual(delivery) || selected.get(next++)
                ? delivery
                : delivery.withMinDelay(network));
      }
      return deliveries;
    }

    private List<Integer> survivors(List<Integer> all) {
      List<Integer> survivors = new ArrayList<>(all.size());
      for (int writes : all) {
        survivors.add(writes > 0 && selected.get(next++) ? writes : 0);
      }
      return survivors;
    }
  }
}
