package dev.faultline.race;

import dev.faultline.content.Language;
import dev.faultline.engine.cache.admission.MadeTrace;
import dev.faultline.engine.cache.admission.Score;
import dev.faultline.engine.cache.admission.TraceFamily;
import dev.faultline.engine.cache.policy.Known;
import dev.faultline.engine.cache.replay.FamilyReplay;
import dev.faultline.engine.cache.replay.Replay;
import dev.faultline.sim.Messages;
import dev.faultline.sim.Sentence;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What the policies of the literature made of the public traces of each [TraceFamily].
final class FamilyResults {

  /// LRU and the optimum are 0 and 100 everywhere.
  private static final List<Known> OTHERS =
      List.of(Known.W_TINYLFU, Known.TINYLFU, Known.S3_FIFO, Known.SIEVE, Known.ARC, Known.LFU);

  private final List<Family> families =
      Stream.of(TraceFamily.values()).parallel().map(Family::replayed).toList();

  /// The table with a learner's policy in it.
  ///
  /// @param figures as [FamilyReplay#run] has them, or none
  FamiliesView beside(List<Long> figures, Language language) {
    Messages words = Messages.of(LearnerPolicyRunner.ENGINE, language.locale());
    return new FamiliesView(
        FamilyReplay.TRACES,
        OTHERS.stream().map(Known::id).toList(),
        IntStream.range(0, families.size())
            .mapToObj(i -> families.get(i).row(part(figures, i), words))
            .toList());
  }

  private static List<Long> part(List<Long> figures, long family) {
    return figures.stream().skip(family * FamilyReplay.TRACES).limit(FamilyReplay.TRACES).toList();
  }

  /// @param lru its hits on each trace
  /// @param others the hits of each of [#OTHERS]
  private record Family(
      TraceFamily family, List<Long> lru, List<Long> optimum, List<List<Long>> others) {

    static Family replayed(TraceFamily family) {
      List<MadeTrace> traces = FamilyReplay.traces(family);
      return new Family(
          family,
          hits(traces, Known.LRU),
          hits(traces, Known.OPTIMUM),
          OTHERS.stream().map(policy -> hits(traces, policy)).toList());
    }

    FamiliesView.Row row(List<Long> hits, Messages words) {
      String title = words.render(Sentence.of("family." + family.id()));
      String floor = figure(family.floorPercent());
      List<String> means = others.stream().map(it -> figure(closed(it).getAverage())).toList();
      if (hits.isEmpty() || hits.contains(FamilyReplay.STOPPED)) {
        return new FamiliesView.Row(title, "", "", floor, false, means);
      }
      IntSummaryStatistics closed = closed(hits);
      boolean isBelow = closed.getMin() < family.floorPercent();
      return new FamiliesView.Row(
          title, figure(closed.getAverage()), figure(closed.getMin()), floor, isBelow, means);
    }

    private IntSummaryStatistics closed(List<Long> hits) {
      return IntStream.range(0, hits.size())
          .mapToObj(i ->
              new Score(hits.get(i).intValue(), lru.get(i).intValue(), optimum.get(i).intValue()))
          .mapToInt(Score::closedPercent)
          .summaryStatistics();
    }

    private static List<Long> hits(List<MadeTrace> traces, Known policy) {
      return traces.stream()
          .map(trace -> (long) Replay.hits(trace.accesses(), policy, trace.capacity()))
          .toList();
    }

    private static String figure(double percent) {
      return String.valueOf(Math.round(percent)).replace('-', '−');
    }
  }
}
