package dev.faultline.course.assessment;

import dev.faultline.content.model.ContentNamespace;
import dev.faultline.course.CourseAuditLog;
import dev.faultline.course.WorkRecorder;
import dev.faultline.coursework.NewAttempt;
import dev.faultline.submission.StoredSubmission;
import dev.faultline.understanding.UnderstandingCheck;
import dev.faultline.web.RequestRefusedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Begins understanding checks for marks, and records their answers.
@Service
record MarkedCheckService(
    AssignedItemReader items,
    CheckAttemptTable attempts,
    WorkRecorder recorder,
    CourseAuditLog audit,
    TransactionOperations transactions) {
  /// Stores new questions, unless the learner has unanswered ones. If the code gives too few, the
  /// check earns its points without them.
  void begin(AssignedItem check, Function<StoredSubmission, UnderstandingCheck> generator) {
    if (!needsQuestions(check)) {
      return;
    }
    String exercise = ContentNamespace.local(check.key().id());
    StoredSubmission pass =
        items
            .checkedSubmission(check)
            .orElseThrow(() ->
                RequestRefusedException.of(HttpStatus.CONFLICT, "check-needs-pass", exercise));
    UnderstandingCheck questions = generator.apply(pass);
    change(
        check,
        current -> {
          if (!needsQuestions(current)) {
            return;
          }
          if (questions.isComplete()) {
            attempts.insert(
                current.cell(),
                new CheckAttempt(
                    UUID.randomUUID(), current.now(), pass.createdAt(), questions, ""));
            log(current, "check-started");
          } else if (current.item().assessed().isEmpty()) {
            record(current, 0, "");
            log(current, "check-excused");
          } else {
            // Otherwise a learner could retry until a seed gives the points away.
            throw RequestRefusedException.of(HttpStatus.CONFLICT, "check-no-more", exercise);
          }
        });
  }

  /// Records the answers in `form` for the attempt that it names. Sending them twice changes
  /// nothing.
  void answer(AssignedItem check, Map<String, String> form) {
    Predicate<CheckAttempt> isNamed = it -> it.id().toString().equals(form.get("attempt"));
    change(
        check,
        current -> {
          if (attempts
              .lastAnswered(current.cell())
              .filter(isNamed)
              .filter(it -> it.chosen().equals(it.check().answers(form)))
              .isPresent()) {
            return;
          }
          CheckAttempt attempt =
              attempts
                  .unanswered(current.cell())
                  .filter(isNamed)
                  .orElseThrow(
                      () -> RequestRefusedException.of(HttpStatus.CONFLICT, "check-answered"));
          if (!current.grade().state(current.now()).acceptsWork()) {
            throw refusal(current);
          }
          List<Integer> chosen = attempt.check().answers(form);
          attempts.setAnswers(attempt.id(), CheckAttempt.letters(chosen));
          record(
              current,
              100 * attempt.check().score(chosen) / chosen.size(),
              CheckAttempt.letters(chosen));
          log(current, "check-answered");
        });
  }

  private boolean needsQuestions(AssignedItem check) {
    if (!check.state().acceptsWork()) {
      throw refusal(check);
    }
    return !check.item().isExcused() && attempts.unanswered(check.cell()).isEmpty();
  }

  private static RequestRefusedException refusal(AssignedItem check) {
    return check.refusal().orElseGet(RequestRefusedException::notFound);
  }

  private void change(AssignedItem check, Consumer<AssignedItem> change) {
    transactions.executeWithoutResult(_ -> {
      recorder.lock(
          check.learner().account().orElseThrow(RequestRefusedException::notFound), check.key());
      change.accept(items.find(check.course(), check.cell()));
    });
  }

  private void record(AssignedItem check, int score, String answers) {
    NewAttempt attempt = new NewAttempt(check.key(), check.now(), Optional.empty(), score, answers);
    recorder.addAssessed(
        check.cell(), check.withUniqueTime(attempt), /* isWaived= */ answers.isEmpty());
  }

  private void log(AssignedItem check, String action) {
    audit.append(
        check.learner(),
        Optional.of(check.learner().id()),
        action,
        List.of(check.grade().assignment().title(), ContentNamespace.local(check.key().id())));
  }
}
