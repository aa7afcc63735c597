package dev.faultline.intake;

import dev.faultline.content.Exercise;
import dev.faultline.grader.SourceFile;
import java.util.List;

/// What of somebody's files is judged.
public sealed interface Work {

  /// The files of one submission.
  ///
  /// @param answer the one of them that counts
  /// @param path where it lies
  /// @param answers how many different ones there were; the newest counts
  /// @param isStarter whether it is what everybody begins with, unchanged
  /// @param omitted the first paths of the Java files that are not passed on, for people; may be
  ///   empty
  record Found(
      List<SourceFile> files,
      SourceFile answer,
      String path,
      int answers,
      boolean isStarter,
      String omitted)
      implements Work {
    public Found {
      files = List.copyOf(files);
    }
  }

  /// There is nothing that could be judged.
  record Missing(Unread why) implements Work {}

  /// The work in `item`: the file that declares what `exercise` asks for, and its project's files.
  /// Where none does, all files, so that the grader says what is missing.
  static Work in(Item item, Exercise exercise) {
    return new Search(exercise).workIn(item);
  }
}
