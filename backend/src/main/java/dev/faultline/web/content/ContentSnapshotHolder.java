package dev.faultline.web.content;

import dev.faultline.content.ContentFolders;
import dev.faultline.content.ContentLoader;
import dev.faultline.content.ContentProblem;
import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.Exercise;
import dev.faultline.content.wording.AuthoringError;
import dev.faultline.web.content.ContentSnapshot.Closed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/// Holds the current {@link ContentSnapshot} and replaces it atomically.
///
/// Exercises that were there at the start, in the built-in folder, were proved when this program
/// was built. All others are closed until the gate has passed them on this server. An edit of an
/// exercise that is open takes its place when the gate has passed it, and not before.
public final class ContentSnapshotHolder {

  private final ContentFolders folders;
  private final ExerciseValidationCache proofs = new ExerciseValidationCache();

  /// As it was read last, with edits that are not proved.
  private CourseCatalogue read;

  private Map<String, Exercise> inPlaceOfEdits;
  private List<ContentProblem> readProblems;
  private volatile ContentSnapshot current;
  private List<ContentProblem> figureProblems = List.of();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile CourseCatalogue.CourseLookup courses = (_, _) -> Optional.empty();

  /// With what is in `loader`.
  public ContentSnapshotHolder(ContentLoader loader) {
    this.folders = loader.folders();
    this.read = loader.catalogue();
    this.readProblems = loader.problems();
    read.exercises().stream()
        .filter(exercise -> !folders.isOwn(read.folderOf(exercise)))
        .forEach(proofs::pass);
    this.inPlaceOfEdits = proofs.inPlaceOfEdits(read);
    // So that a page of the last run of this server shows an edition that is not this one.
    this.current =
        new ContentSnapshot(
            System.currentTimeMillis(),
            withCourses(read),
            proofs.closed(read),
            List.of(),
            problems());
  }

  /// What is shown now.
  public ContentSnapshot current() {
    return current;
  }

  /// Lets every snapshot find courses' content through `lookup`. It is asked each time, so a
  /// version that another node has published is used immediately.
  public void serveCourses(CourseCatalogue.CourseLookup lookup) {
    courses = lookup;
  }

  private CourseCatalogue withCourses(CourseCatalogue catalogue) {
    return catalogue.withCourses((site, namespace) -> courses.find(site, namespace));
  }

  /// Calls `then` after every change, on the thread that made it.
  public void onChange(Runnable then) {
    listeners.add(then);
  }

  /// The folders were read: this is their last good state, and what is wrong with the present one.
  synchronized void read(CourseCatalogue good, List<ContentProblem> problems) {
    boolean isSame = read == good;
    read = good;
    readProblems = List.copyOf(problems);
    change(isSame);
  }

  /// The next exercise that the gate is to look at.
  public synchronized Optional<Exercise> unproved() {
    return proofs.next(read);
  }

  /// The gate has looked at `exercise`: whatever else has changed since, this holds for all that
  /// have the same proof.
  ///
  /// @param complaints what is wrong with it; none when it is sound
  public synchronized void judged(Exercise exercise, List<String> complaints) {
    if (complaints.isEmpty()) {
      proofs.pass(exercise);
    } else {
      proofs.refuse(exercise, complaints);
    }
    change(/* isSame= */ true);
  }

  /// The figures of this catalogue were held against their runs.
  ///
  /// @param problems what is wrong with them
  public synchronized void figures(List<ContentProblem> problems) {
    if (!figureProblems.equals(problems)) {
      figureProblems = List.copyOf(problems);
      change(/* isSame= */ true);
    }
  }

  /// Where the lessons are read from.
  public ContentFolders folders() {
    return folders;
  }

  /// The edition in which the gate is done with an exercise, if it is so within `atMost`; else the
  /// current one.
  public synchronized ContentSnapshot settled(String exercise, Duration atMost)
      throws InterruptedException {
    long deadline = System.nanoTime() + atMost.toNanos();
    long left = atMost.toNanos();
    while (current.closed().get(exercise) == Closed.CHECKING && left > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
      left = deadline - System.nanoTime();
    }
    return current;
  }

  /// @param isSame whether what was read is what was read before
  private void change(boolean isSame) {
    Map<String, Exercise> earlier = proofs.inPlaceOfEdits(read);
    boolean keeps = isSame && earlier.equals(inPlaceOfEdits);
    inPlaceOfEdits = earlier;
    CourseCatalogue shown = keeps ? current.catalogue() : withCourses(read.with(earlier));
    Map<String, Closed> closed = proofs.closed(shown);
    boolean looksSame = keeps && current.closed().equals(closed);
    long number = looksSame ? current.number() : current.number() + 1;
    current = new ContentSnapshot(number, shown, closed, proofs.edited(read), problems());
    notifyAll();
    listeners.forEach(Runnable::run);
  }

  /// Those of the reading, then those of figures, then those of the gate.
  private List<ContentProblem> problems() {
    List<ContentProblem> problems = new ArrayList<>(readProblems);
    problems.addAll(figureProblems);
    for (Exercise exercise : read.exercises()) {
      proofs.complaints(exercise).forEach(complaint -> problems.add(ofGate(exercise, complaint)));
    }
    return problems;
  }

  private ContentProblem ofGate(Exercise exercise, String complaint) {
    Path folder = read.folderOf(exercise);
    Path root = folders.holding(folder);
    return new ContentProblem(
        root,
        root.relativize(folder).resolve("exercise.yaml").toString().replace('\\', '/'),
        1,
        AuthoringError.of("gate.refuses", exercise.id(), complaint));
  }
}
