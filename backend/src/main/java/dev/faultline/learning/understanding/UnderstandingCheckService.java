package dev.faultline.learning.understanding;

import dev.faultline.content.model.BilingualText;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.Language;
import dev.faultline.grader.DebugResult;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.ReplayCompatibility;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.infrastructure.web.Page;
import dev.faultline.infrastructure.web.RequestRefusedException;
import dev.faultline.learning.access.ContentAccess;
import dev.faultline.learning.debugger.DebuggerForm;
import dev.faultline.learning.debugger.DebuggerService;
import dev.faultline.learning.debugger.DebuggerView;
import dev.faultline.learning.submission.StoredSubmission;
import dev.faultline.learning.submission.SubmissionTable;
import dev.faultline.learning.submission.VerdictLocalizedText;
import dev.faultline.learning.submission.grading.GraderGateway;
import dev.faultline.runner.DebugRequest;
import dev.faultline.runner.SingleRunRequest;
import dev.faultline.runner.question.Question;
import dev.faultline.runner.question.QuestionFocus;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.SentenceRenderer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;

/// Has the grader generate *understanding checks*, which are multiple-choice questions about a
/// learner's own code, and opens the runs behind them in the debugger. Some questions are about a
/// *mutant*: that code with one small change that makes it fail.
@Service
public final class UnderstandingCheckService {
  private final GraderGateway grader;
  private final DebuggerService debugger;
  private final ContentAccess content;
  private final SubmissionTable submissions;

  UnderstandingCheckService(
      GraderGateway grader,
      DebuggerService debugger,
      ContentAccess content,
      SubmissionTable submissions) {
    this.content = content;
    this.submissions = submissions;
    this.grader = grader;
    this.debugger = debugger;
  }

  /// Generates a check in a runner of `learner`. The same code and seed give the same check.
  ///
  /// @param avoided the fingerprints of questions to ask only if there are too few others
  /// @throws RequestRefusedException if the grader or a custom spec failed
  public UnderstandingCheck generate(
      Exercise exercise, StoredSubmission code, long seed, List<Long> avoided, UUID learner) {
    QuestionFocus focus = new QuestionFocus(avoided, earlierCode(exercise, code), List.of());
    Submission submission = new Submission(exercise.spec(), code.files(), Submission.Mode.RUN);
    DebugResult.Questions none = new DebugResult.Questions(List.of());
    DebugResult result =
        exercise.spec().supportsQuestions()
            ? grader.debug(submission, DebugRequest.questions(seed, focus), learner)
            : none;
    return check(
        submission,
        switch (result) {
          case DebugResult.Questions it -> it;
          // The code no longer compiles or starts, which a retry would not change.
          case DebugResult.Refused _, DebugResult.Replayed _ -> none;
          case DebugResult.SpecFailed(String file) ->
              throw RequestRefusedException.of(
                  HttpStatus.UNPROCESSABLE_CONTENT, "panel-spec", file);
          case DebugResult.Failed _, DebugResult.Tallied _, DebugResult.Tested _ ->
              throw RequestRefusedException.of(
                  HttpStatus.SERVICE_UNAVAILABLE, "understanding-failed");
        });
  }

  /// The debugger at the call that the question `index` is about. It reveals the right answer.
  public Page debug(
      ExerciseSpec exercise,
      UnderstandingCheck check,
      int index,
      DebuggerForm form,
      UUID learner,
      Language language) {
    if (index < 0 || index >= check.questions().size()) {
      throw RequestRefusedException.notFound();
    }
    if (!ReplayCompatibility.canReplay(check.engineVersion(), exercise.engineVersion())) {
      throw RequestRefusedException.of(HttpStatus.CONFLICT, "understanding-changed");
    }
    Question.Replay replay = check.questions().get(index).replay();
    UnderstandingCheck.FailingMutant mutant = check.mutants().get(index);
    List<SourceFile> files =
        mutant == null ? check.files() : mutant.mutation().applyTo(check.files());
    DebuggerView view =
        debugger.open(
            new Submission(exercise, files, Submission.Mode.RUN),
            new SingleRunRequest(replay.run(), "", replay.maxEvents()),
            replay.call(),
            form,
            learner,
            language);
    return Page.fragment("fragments/debugger", "debugger", Map.of("debugger", view));
  }

  /// The code that the learner had before this exercise, as one text: the starter, and their
  /// previous milestone as it was when they submitted `code`. If they skipped that milestone, its
  /// reference takes its place.
  private String earlierCode(Exercise exercise, StoredSubmission code) {
    return content.milestones().previous(exercise).stream()
        .flatMap(previous ->
            submissions
                .newestBefore(code, previous.id())
                .map(StoredSubmission::files)
                .orElseGet(() -> List.of(previous.reference()))
                .stream())
        .map(SourceFile::text)
        .collect(Collectors.joining("\n", exercise.starter(), ""));
  }

  /// Builds the check from the `generated` questions, with all its texts in both languages.
  static UnderstandingCheck check(Submission submission, DebugResult.Questions generated) {
    ExerciseSpec exercise = submission.exercise();
    Map<Integer, UnderstandingCheck.FailingMutant> mutants = new TreeMap<>();
    generated
        .mutations()
        .forEach((index, mutation) -> {
          Sentence failure =
              Objects.requireNonNull(generated.questions().get(index).replay().failure());
          BilingualText text =
              new BilingualText(
                  VerdictLocalizedText.of(exercise, Language.ZH).render(failure),
                  VerdictLocalizedText.of(exercise, Language.EN).render(failure));
          mutants.put(index, new UnderstandingCheck.FailingMutant(mutation, text));
        });
    return new UnderstandingCheck(
        submission.files(),
        generated.questions(),
        mutants,
        exercise.engineVersion(),
        texts(exercise, generated.questions()));
  }

  /// The translated names and descriptions of the nodes, families and properties in `questions`.
  private static Map<String, BilingualText> texts(ExerciseSpec exercise, List<Question> questions) {
    SentenceRenderer zh =
        SentenceRenderer.of(exercise.engine(), Language.ZH.locale()).forRole(exercise.role());
    SentenceRenderer en =
        SentenceRenderer.of(exercise.engine(), Language.EN.locale()).forRole(exercise.role());
    Map<String, BilingualText> texts = new TreeMap<>();
    for (Question question : questions) {
      question
          .situation()
          .nodes()
          .forEach(
              it -> texts.put("node." + it, new BilingualText(zh.nodeName(it), en.nodeName(it))));
      Stream.concat(
              Stream.ofNullable(question.explanation()).map(it -> "family." + it.family()),
              question.options().stream()
                  .flatMap(List::stream)
                  .filter(it -> it.startsWith("property.")))
          .flatMap(it -> Stream.of(it, it + ".about"))
          .filter(it -> en.find(it).isPresent())
          .forEach(it ->
              texts.put(
                  it, new BilingualText(zh.render(Sentence.of(it)), en.render(Sentence.of(it)))));
    }
    return texts;
  }
}
