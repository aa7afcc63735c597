package dev.faultline.runner.question;

import dev.faultline.runner.debug.ObservedCall;
import dev.faultline.sim.SeededRandom;
import dev.faultline.sim.TraceEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Asks what a call does. The options are what the same callback did in different states. They are
/// chosen before the call that is asked about, so they do not show which one that is. Mutants
/// supply the rest if a callback has fewer than four behaviours.
final class PredictQuestions {
  private static final int MAX_OPTION_CHARACTERS = 600;
  private static final int MAX_MUTANTS = 10;
  private static final int MAX_ATTEMPTS = 30;

  /// The last resort: options from all callbacks, which are easier to tell apart.
  private static final String ANY_CALLBACK = "";

  /// Calls along the same lines mostly behave alike, so only this many are examined.
  private static final int CALLS_PER_PATH = 4;

  private final QuestionRuns runs;
  private final List<ObservedRun> observed;
  private final EffectPatterns patterns;
  private final SeededRandom random;
  private final List<Topic> topics = new ArrayList<>();
  private final List<Example> asked = new ArrayList<>();
  private int attempts;

  private record Example(ObservedRun run, ObservedCall call) {}

  /// One callback for one type of message, with an example of each of its behaviours.
  private record Topic(
      String callback, Question.Kind kind, Map<List<String>, Example> behaviours) {}

  PredictQuestions(
      QuestionRuns runs, List<ObservedRun> observed, EffectPatterns patterns, SeededRandom random) {
    this.runs = runs;
    this.patterns = patterns;
    this.random = random;
    this.observed = observed;
  }

  /// Collects the topics from the calls that `filter` can show.
  void beginRound(QuestionFilter filter) {
    topics.clear();
    attempts = 0;
    Map<String, List<Example>> byCallback = examples(filter);
    byCallback.put(ANY_CALLBACK, byCallback.values().stream().flatMap(List::stream).toList());
    byCallback.forEach((callback, examples) -> {
      for (Question.Kind kind :
          List.of(Question.Kind.ACTIONS, Question.Kind.FIELDS, Question.Kind.EFFECTS)) {
        Map<List<String>, Example> behaviours = new LinkedHashMap<>();
        for (Example example : examples) {
          List<String> option = option(kind, example.run(), example.call());
          if ((kind == Question.Kind.ACTIONS || !example.call().mayHideChanges())
              && fits(option, behaviours.keySet())) {
            behaviours.put(option, example);
          }
        }
        if (behaviours.size() > 1) {
          topics.add(new Topic(callback, kind, behaviours));
        }
      }
    });
  }

  Optional<Question> next(QuestionFilter filter) {
    while (!topics.isEmpty() && attempts++ < MAX_ATTEMPTS) {
      Topic topic =
          Collections.max(
              QuestionGenerator.shuffled(topics, random), Comparator.comparingInt(this::merit));
      Optional<Question> question = ask(topic, filter);
      if (question.isPresent()) {
        return question;
      }
      topics.remove(topic);
    }
    return Optional.empty();
  }

  /// Prefers many behaviours, a callback that is not yet asked about, and short options.
  private int merit(Topic topic) {
    if (topic.callback().equals(ANY_CALLBACK)) {
      return Integer.MIN_VALUE;
    }
    long repeats =
        asked.stream().filter(it -> callback(it.call()).equals(topic.callback())).count();
    return 2 * Math.min(topic.behaviours().size(), Question.OPTIONS)
        - 3 * (int) repeats
        - (topic.kind() == Question.Kind.ACTIONS ? 0 : 1);
  }

  private Optional<Question> ask(Topic topic, QuestionFilter filter) {
    Predicate<Example> isPractised =
        it ->
            filter
                .avoided()
                .contains(
                    Question.fingerprint(
                        it.call().input().text(), option(topic.kind(), it.run(), it.call())));
    var behaviours = QuestionGenerator.shuffled(topic.behaviours().entrySet(), random);
    // A learner could rule out the options that they know as keys from practice.
    behaviours.sort(Comparator.comparing(it -> isPractised.test(it.getValue())));
    List<List<String>> options = new ArrayList<>();
    List<Example> candidates = new ArrayList<>();
    for (var behaviour : behaviours) {
      if (options.size() < Question.OPTIONS) {
        options.add(behaviour.getKey());
        candidates.add(behaviour.getValue());
      }
    }
    for (int i = 0; i < MAX_MUTANTS && options.size() < Question.OPTIONS; i++) {
      mutant(topic.kind(), candidates.get(i % candidates.size()))
          .filter(it -> fits(it, options))
          .ifPresent(options::add);
    }
    List<ObservedCall> alternatives = candidates.stream().map(Example::call).toList();
    Function<Example, Question.Situation> situation =
        it -> it.run().situation(it.call(), alternatives, it.call().reads(), List.of());
    candidates.removeIf(it ->
        isPractised.test(it)
            || !ObservedRun.isShowable(situation.apply(it))
            || asked.stream().anyMatch(old -> old.call().path().equals(it.call().path())));
    List<List<String>> order = QuestionGenerator.shuffled(options, random);
    List<List<String>> shown = EffectPatterns.shorten(order);
    if (candidates.isEmpty() || shown.stream().distinct().count() < Question.OPTIONS) {
      return Optional.empty();
    }
    Example example = random.pick(candidates);
    asked.add(example);
    ObservedRun run = example.run();
    return Optional.of(
        new Question(
            topic.kind(),
            situation.apply(example),
            shown,
            order.indexOf(option(topic.kind(), run, example.call())),
            run.replayOf(example.call(), null)));
  }

  private Optional<List<String>> mutant(Question.Kind kind, Example example) {
    List<Integer> mutations = example.call().mutations().stream().boxed().toList();
    return mutations.isEmpty()
        ? Optional.empty()
        : runs.mutateCall(example.run(), random.pick(mutations), example.call())
            .filter(it -> it.actions().stream().noneMatch(action -> action.startsWith("throw ")))
            .map(it -> option(kind, example.run(), it));
  }

  private List<String> option(Question.Kind kind, ObservedRun run, ObservedCall call) {
    return patterns.of(
        switch (kind) {
          case ACTIONS -> call.actions();
          case FIELDS -> call.changes();
          case EFFECTS, CRASH, DIAGNOSE -> call.effects();
        },
        run.nodes());
  }

  private static boolean fits(List<String> option, Collection<List<String>> others) {
    return !others.contains(option)
        && option.toString().length() <= MAX_OPTION_CHARACTERS
        && others.stream().noneMatch(it -> EffectPatterns.overlap(it, option));
  }

  /// The calls that can be asked about, by callback.
  private Map<String, List<Example>> examples(QuestionFilter filter) {
    Map<String, List<Example>> examples = new LinkedHashMap<>();
    Map<List<Object>, Integer> paths = new LinkedHashMap<>();
    for (ObservedRun run : observed) {
      Set<List<Object>> seen = new LinkedHashSet<>();
      for (ObservedCall call : run.calls()) {
        if (call.isComplete()
            && !call.input().isConstructor()
            && call.input().trigger() != TraceEvent.Kind.START
            && paths.getOrDefault(call.path(), 0) < CALLS_PER_PATH
            && (seen.add(call.path()) || random.oneIn(CALLS_PER_PATH))
            && filter.shows(run.situation(call, List.of(), call.reads(), List.of()))) {
          paths.merge(call.path(), 1, Integer::sum);
          examples
              .computeIfAbsent(callback(call), _ -> new ArrayList<>())
              .add(new Example(run, call));
        }
      }
    }
    return examples;
  }

  /// The first line of the method, and the types of the records that it receives.
  private static String callback(ObservedCall call) {
    return call.lines().getFirst()
        + call.input().arguments().stream()
            .map(it -> it.substring(0, it.indexOf('(') + 1))
            .collect(Collectors.joining());
  }
}
