package dev.faultline.runner.question;

import dev.faultline.sim.RandomStreamName;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.replay.ReplayableRun;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Generates the questions of one understanding check.
public final class QuestionGenerator {
  private static final int MIN_RUNS = 4;
  private static final int MAX_RUNS = 24;

  /// The work for observing the unchanged code, in steps.
  private static final long MAX_COST = 1_200_000;

  private QuestionGenerator() {}

  /// Up to [Question#PER_CHECK] questions, ordered by kind.
  ///
  /// @param families for each family, the sources of its public plans
  /// @param isLiteral whether a string is a constant of the strategy
  /// @param practised the fingerprints of questions that are asked only if there are too few others
  public static List<Question> generate(
      QuestionRuns runs,
      List<List<Supplier<ReplayableRun>>> families,
      Predicate<String> isLiteral,
      long seed,
      Set<Long> practised) {
    SeededRandom random = SeededRandom.stream(seed, RandomStreamName.of("questions"));
    List<ObservedRun> observed = new ArrayList<>();
    List<List<Supplier<ReplayableRun>>> order = shuffled(families, random);
    for (int i = 0;
        !order.isEmpty() && i < MAX_RUNS && (i < MIN_RUNS || runs.cost() < MAX_COST);
        i++) {
      runs.observe(random.pick(order.get(i % order.size())).get(), random.nextLong())
          .ifPresent(observed::add);
    }
    PredictQuestions predict =
        new PredictQuestions(runs, observed, new EffectPatterns(isLiteral), random);
    DiagnoseQuestions diagnose = new DiagnoseQuestions(runs, observed, random);
    List<Question> questions = new ArrayList<>();
    Consumer<Question> add =
        it -> {
          if (questions.stream().noneMatch(other -> isSameCall(it, other))) {
            questions.add(it);
          }
        };
    for (QuestionFilter filter : QuestionFilter.rounds(practised)) {
      if (questions.size() == Question.PER_CHECK) {
        break;
      }
      predict.beginRound(filter);
      if (questions.stream().noneMatch(it -> it.kind() == Question.Kind.CRASH)) {
        new CrashQuestions(observed, random).next(filter).ifPresent(add);
      }
      for (int turn = 0;
          turn < 4 * Question.PER_CHECK && questions.size() < Question.PER_CHECK;
          turn++) {
        (turn % 2 == 0 ? diagnose.next(filter) : predict.next(filter)).ifPresent(add);
      }
    }
    questions.sort(Comparator.comparing(Question::kind));
    return questions;
  }

  /// One question about a call would give away another.
  private static boolean isSameCall(Question one, Question other) {
    return one.replay().call() == other.replay().call()
        && one.replay().run().equals(other.replay().run());
  }

  static <T> List<T> shuffled(Collection<T> items, SeededRandom random) {
    List<T> copy = new ArrayList<>(items);
    for (int i = copy.size() - 1; i > 0; i--) {
      Collections.swap(copy, i, random.index(i + 1));
    }
    return copy;
  }
}
