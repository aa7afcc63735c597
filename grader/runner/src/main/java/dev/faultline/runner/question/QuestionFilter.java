package dev.faultline.runner.question;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The questions that one round of generation accepts.
///
/// @param allowsLargeState whether a question may show shortened values, or more than fits on a
///   screen
/// @param avoided see [Question#fingerprint]
record QuestionFilter(boolean allowsLargeState, Set<Long> avoided) {
  /// The strictest comes first. The last avoids nothing, so that practice cannot use up the
  /// questions.
  static List<QuestionFilter> rounds(Set<Long> practised) {
    return Stream.of(practised, Set.<Long>of())
        .distinct()
        .flatMap(it ->
            Stream.of(
                new QuestionFilter(/* allowsLargeState= */ false, it),
                new QuestionFilter(/* allowsLargeState= */ true, it)))
        .toList();
  }

  boolean accepts(Question question) {
    return shows(question.situation()) && !avoided.contains(question.fingerprint());
  }

  boolean shows(Question.Situation situation) {
    return allowsLargeState ? ObservedRun.isShowable(situation) : ObservedRun.isReadable(situation);
  }
}
