package dev.faultline.teaching.authoring.edit;

import dev.faultline.content.model.CustomExercise;
import dev.faultline.grader.CustomSources;
import dev.faultline.grader.ExerciseSpec;
import dev.faultline.grader.SourceFile;
import dev.faultline.grader.Submission;
import dev.faultline.grader.compile.SourceDiagnostic;
import dev.faultline.infrastructure.web.RequestRefusedException;
import dev.faultline.learning.submission.grading.GraderGateway;
import dev.faultline.teaching.authoring.store.ContentTree;
import dev.faultline.teaching.authoring.store.CourseContentStore;
import dev.faultline.teaching.authoring.store.CourseFileTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;

/// Compiles one starter or solution of a draft, without running it. A spec and its API are compiled
/// when the draft is loaded.
@Service
public final class DraftCompiler {

  private static final int MAX_WAIT_SECONDS = 20;

  private final CourseContentStore store;
  private final CourseFileTable files;
  private final GraderGateway grader;

  /// One at a time, since learners wait for the same compilers.
  private final Semaphore slot = new Semaphore(1, /* fair= */ true);

  DraftCompiler(CourseContentStore store, CourseFileTable files, GraderGateway grader) {
    this.store = store;
    this.files = files;
    this.grader = grader;
  }

  /// The errors in the file `path`; none if it is no strategy, or its exercise names no valid role
  /// or class.
  ///
  /// @throws RequestRefusedException with 503 if other authors keep the compiler busy
  public List<SourceDiagnostic> errors(UUID course, String path) throws InterruptedException {
    ContentTree tree = store.draft(course);
    UnaryOperator<String> texts = it -> files.text(course, tree.hashAt(it));
    ExerciseDraft exercise = ExerciseDraft.at(course, path, tree, texts).orElse(null);
    Matcher name = DraftSources.SOURCE.matcher(exercise == null ? "" : exercise.nameOf(path));
    if (exercise == null || !name.matches() || name.group(1).equals("Spec")) {
      return List.of();
    }
    DraftSources sources = new DraftSources(course, exercise, tree, texts);
    String fileName = path.substring(path.lastIndexOf('/') + 1);
    List<SourceFile> solution =
        new ArrayList<>(List.of(new SourceFile(fileName, texts.apply(path))));
    sources.filesOf(name.group(1)).stream()
        .filter(it -> !it.name().equals(sources.folderForm(name.group())))
        .forEach(solution::add);
    // With `engine: ./NAME`, the API belongs to the custom exercise in the sibling folder `NAME`.
    String engine = exercise.setting("engine");
    String sibling =
        exercise.folder().replaceFirst("[^/]+$", "")
            + engine.replace(CustomExercise.LOCAL_PREFIX, "")
            + "/";
    Optional<ExerciseDraft> owner =
        engine.startsWith(CustomExercise.LOCAL_PREFIX)
            ? ExerciseDraft.at(course, sibling, tree, texts)
            : Optional.of(exercise);
    Optional<ExerciseSpec> spec =
        owner.flatMap(it ->
            spec(
                it,
                exercise.setting("class"),
                new DraftSources(course, it, tree, texts).filesOf("api")));
    if (spec.isEmpty()) {
      return List.of();
    }
    if (!slot.tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
      throw RequestRefusedException.of(HttpStatus.SERVICE_UNAVAILABLE, "busy");
    }
    try {
      return grader
          .compileErrors(new Submission(spec.get(), solution, Submission.Mode.RUN))
          .stream()
          .filter(it ->
              it.severity().equals(SourceDiagnostic.ERROR)
                  && (it.file().isEmpty() || it.file().equals(fileName)))
          .toList();
    } finally {
      slot.release();
    }
  }

  /// A spec that is filled in only as far as the compiler needs. It is empty if the role or class
  /// is invalid, or a custom exercise lacks its interface.
  private static Optional<ExerciseSpec> spec(
      ExerciseDraft exercise, String className, List<SourceFile> api) {
    String type = exercise.setting("interface");
    SourceFile unused = new SourceFile("", "");
    Optional<CustomSources> custom =
        Optional.of(new CustomSources(type, api, unused, className, unused, exercise.dialect()))
            .filter(_ -> api.stream().anyMatch(it -> it.name().equals("api/" + type + ".java")));
    return exercise
        .role()
        .filter(_ ->
            className.matches(ExerciseSourceService.TYPE_NAME)
                && custom.isPresent() == exercise.isCustom())
        .map(role ->
            new ExerciseSpec(
                exercise.id(),
                "",
                exercise.engineName(),
                role.id(),
                className,
                List.of(),
                1,
                ExerciseSpec.Reveal.TRACE,
                custom));
  }
}
