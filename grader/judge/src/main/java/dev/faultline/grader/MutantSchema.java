package dev.faultline.grader;

import dev.faultline.grader.compile.CompilerSource;
import dev.faultline.grader.compile.RequiredSourceFiles;
import dev.faultline.grader.meter.QuestionInstrumenter;
import dev.faultline.runner.debug.MutationSwitch;
import dev.faultline.runner.question.Question;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A mutant schema: one program that contains all mutants of a submission, each behind a switch, so
/// that they need only one compilation.
///
/// @param mutations in source order; the index is a mutation's number
record MutantSchema(List<SourceFile> files, List<SourceMutation> mutations) {

  /// The schema of the files that the class `className` uses. They must be known to compile.
  static MutantSchema of(String className, List<SourceFile> files) {
    List<CompilerSource> sources =
        files.stream().map(it -> new CompilerSource(it.name(), it.text())).toList();
    List<SourceMutation> all =
        RequiredSourceFiles.of(className, sources).used().stream()
            .flatMap(it -> MutationSiteScanner.scan(sources.indexOf(it), it.text()).stream())
            .toList();
    int count = Math.min(all.size(), MutationSwitch.MAX_MUTATIONS);
    return new MutantSchema(
        files, IntStream.range(0, count).mapToObj(i -> all.get(i * all.size() / count)).toList());
  }

  /// The files with the switches. Every line keeps its number.
  List<SourceFile> sources() {
    return IntStream.range(0, files.size()).mapToObj(this::source).toList();
  }

  private SourceFile source(int file) {
    NavigableMap<Integer, String> insertions = new TreeMap<>();
    for (int number = 0; number < mutations.size(); number++) {
      SourceMutation mutation = mutations.get(number);
      if (mutation.file() == file) {
        String test = "\"" + QuestionInstrumenter.MARKER + number + "\".isEmpty()";
        boolean deletes = mutation.replacement().equals(SourceMutation.DELETED);
        insertions.merge(
            mutation.from(),
            deletes ? "{if(!" + test + ")" : "(" + test + "?" + mutation.replacement() + ":(",
            String::concat);
        insertions.merge(mutation.to(), deletes ? "}" : "))", (outer, inner) -> inner + outer);
      }
    }
    StringBuilder text = new StringBuilder(files.get(file).text());
    insertions.descendingMap().forEach(text::insert);
    return new SourceFile(files.get(file).name(), text.toString());
  }

  /// Adds the fingerprints that practised mutations have in a runner, which knows only their
  /// numbers.
  List<Long> withNumbered(List<Long> practised) {
    Stream<Long> numbered =
        IntStream.range(0, mutations.size())
            .filter(i ->
                practised.contains(Question.mutationFingerprint(mutations.get(i).describe(files))))
            .mapToObj(i -> Question.mutationFingerprint(List.of(String.valueOf(i))));
    return Stream.concat(numbered, practised.stream()).toList();
  }

  /// Replaces the numbers of mutations in a runner's questions with their descriptions.
  DebugResult.Questions resolve(List<Question> questions) {
    Map<List<String>, SourceMutation> byOption = new HashMap<>();
    mutations.forEach(it -> byOption.put(List.of(String.valueOf(byOption.size())), it));
    List<Question> resolved = new ArrayList<>();
    Map<Integer, SourceMutation> keys = new TreeMap<>();
    for (Question question : questions) {
      if (question.kind() != Question.Kind.DIAGNOSE) {
        resolved.add(question);
        continue;
      }
      List<SourceMutation> changes =
          question.options().stream().map(byOption::get).filter(Objects::nonNull).toList();
      List<List<String>> options =
          changes.stream().map(it -> it.describe(files)).distinct().toList();
      if (options.size() == Question.OPTIONS) {
        keys.put(resolved.size(), changes.get(question.key()));
        resolved.add(
            new Question(
                question.kind(), question.situation(), options, question.key(), question.replay()));
      }
    }
    return new DebugResult.Questions(resolved, keys);
  }
}
