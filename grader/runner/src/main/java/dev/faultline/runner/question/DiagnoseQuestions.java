package dev.faultline.runner.question;

import dev.faultline.runner.debug.ObservedCall;
import dev.faultline.sim.RunOutcome;
import dev.faultline.sim.SeededRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Shows the first call in which a failing mutant differs from the learner's code, and asks for the
/// mutation. The other three options are executed in the same state, to prove that they do
/// something else. Where possible they fail some run too, so none looks more harmless than the key.
final class DiagnoseQuestions {
  /// The work for finding failing mutants, in steps.
  private static final long MAX_COST = 2_000_000;

  private static final int MIN_FAILURES = 6;
  private static final int MAX_FAILURES = 16;
  private static final int RUNS_PER_MUTATION = 5;
  private static final int MAX_CANDIDATES = 12;

  private final QuestionRuns runs;
  private final SeededRandom random;
  private final Map<Integer, List<ObservedRun>> reachedBy = new TreeMap<>();
  private final Map<Integer, Failure> failures = new LinkedHashMap<>();
  private final Deque<Failure> unasked;
  private final List<Question> ready = new ArrayList<>();
  private final Set<List<Object>> asked = new LinkedHashSet<>();

  private record Failure(int mutation, ObservedRun run) {}

  DiagnoseQuestions(QuestionRuns runs, List<ObservedRun> observed, SeededRandom random) {
    this.runs = runs;
    this.random = random;
    for (ObservedRun run : observed) {
      BitSet reached = new BitSet();
      run.calls().forEach(it -> reached.or(it.mutations()));
      reached.stream()
          .forEach(it -> reachedBy.computeIfAbsent(it, _ -> new ArrayList<>()).add(run));
    }
    findFailures();
    unasked = new ArrayDeque<>(QuestionGenerator.shuffled(failures.values(), random));
  }

  /// Keeps the questions that `filter` rejects for a later round.
  Optional<Question> next(QuestionFilter filter) {
    while (!unasked.isEmpty() && ready.stream().noneMatch(filter::accepts)) {
      Failure failure = unasked.remove();
      firstDifference(failure).flatMap(it -> ask(failure, it)).ifPresent(ready::add);
    }
    Optional<Question> question = ready.stream().filter(filter::accepts).findFirst();
    question.ifPresent(ready::remove);
    return question;
  }

  private void findFailures() {
    long start = runs.cost();
    var order = QuestionGenerator.shuffled(reachedBy.entrySet(), random);
    for (int round = 0; round < RUNS_PER_MUTATION; round++) {
      for (var entry : order) {
        long limit = failures.size() < MIN_FAILURES ? 3 * MAX_COST : MAX_COST;
        if (runs.cost() - start > limit || failures.size() == MAX_FAILURES) {
          return;
        }
        int mutation = entry.getKey();
        List<ObservedRun> untried = entry.getValue();
        if (!failures.containsKey(mutation) && !untried.isEmpty()) {
          ObservedRun run = untried.remove(random.index(untried.size()));
          if (runs.mutate(run, mutation, /* hasFullBudget= */ false).outcome()
              instanceof RunOutcome.Broken) {
            failures.put(mutation, new Failure(mutation, run));
          }
        }
      }
    }
  }

  private Optional<ObservedCall> firstDifference(Failure failure) {
    List<ObservedCall> calls = failure.run().calls();
    IntSummaryStatistics reaching =
        calls.stream()
            .filter(it -> it.mutations().get(failure.mutation()))
            .mapToInt(it -> it.input().index())
            .summaryStatistics();
    return runs
        .mutateCalls(failure.run(), failure.mutation(), reaching.getMin(), reaching.getMax() + 1)
        .stream()
        .filter(it -> !it.effects().equals(calls.get(it.input().index()).effects()))
        .findFirst();
  }

  private Optional<Question> ask(Failure failure, ObservedCall changed) {
    ObservedRun run = failure.run();
    ObservedCall original = run.calls().get(changed.input().index());
    // With the reads of both, the learner can work out what the unchanged code does.
    List<String> reads =
        Stream.concat(original.reads().stream(), changed.reads().stream()).distinct().toList();
    List<ObservedCall> mutants = new ArrayList<>(List.of(changed));
    if (!original.isComplete()
        || original.input().isConstructor()
        || !original.input().equals(changed.input())
        || looksAlike(original, changed)
        || runs.mutateCall(run, failure.mutation(), original).filter(changed::equals).isEmpty()
        || !(runs.mutate(run, failure.mutation(), /* hasFullBudget= */ true).outcome()
            instanceof RunOutcome.Broken broken)
        || !asked.add(List.of(original.path(), changed.path(), changed.effects().size()))) {
      return Optional.empty();
    }
    List<Integer> options = new ArrayList<>(List.of(failure.mutation()));
    Predicate<Integer> isWrong =
        it ->
            !options.contains(it)
                && runs.mutateCall(run, it, original)
                    .filter(call -> !looksAlike(call, changed))
                    .map(mutants::add)
                    .isPresent();
    // The key must not be the only option that this call executes.
    candidates(failure.mutation())
        .filter(original.mutations()::get)
        .limit(MAX_CANDIDATES)
        .filter(isWrong)
        .findFirst()
        .ifPresent(options::add);
    options.addAll(
        candidates(failure.mutation())
            .limit(MAX_CANDIDATES)
            .filter(isWrong)
            .limit(Question.OPTIONS - options.size())
            .toList());
    List<Integer> order = QuestionGenerator.shuffled(options, random);
    return order.size() < Question.OPTIONS
        ? Optional.empty()
        : Optional.of(
            new Question(
                Question.Kind.DIAGNOSE,
                run.situation(original, mutants, reads, changed.effects()),
                order.stream().map(it -> List.of(it.toString())).toList(),
                order.indexOf(failure.mutation()),
                run.replayOf(original, broken.says())));
  }

  /// The failing mutations form groups of four in source order, and those in the key's group come
  /// first. Its nearest neighbours would put the key in the middle.
  private Stream<Integer> candidates(int key) {
    List<Integer> failing = failures.keySet().stream().sorted().toList();
    int group = failing.indexOf(key) / Question.OPTIONS;
    return QuestionGenerator.shuffled(reachedBy.keySet(), random).stream()
        .filter(it -> it != key)
        .sorted(
            Comparator.comparingInt(it ->
                failing.contains(it)
                    ? Math.abs(failing.indexOf(it) / Question.OPTIONS - group)
                    : MAX_FAILURES));
  }

  /// Differences only in times or random numbers would take arithmetic to see.
  private static boolean looksAlike(ObservedCall one, ObservedCall other) {
    return outline(one).equals(outline(other));
  }

  private static List<String> outline(ObservedCall call) {
    return call.effects().stream().map(it -> it.replaceAll("\\d{4,}", "#")).sorted().toList();
  }
}
