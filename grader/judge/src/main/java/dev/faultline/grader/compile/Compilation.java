package dev.faultline.grader.compile;

import dev.faultline.grader.verify.SourceLines;
import dev.faultline.runner.ClassFile;
import java.util.List;

/// What javac made of the sources.
sealed interface Compilation {

  /// It compiled.
  ///
  /// @param strategyClass qualified name of the class that was asked for
  /// @param remarks warnings
  record Done(
      List<ClassFile> classes,
      String strategyClass,
      SourceLines lines,
      List<SourceDiagnostic> remarks)
      implements Compilation {

    public Done {
      classes = List.copyOf(classes);
      remarks = List.copyOf(remarks);
    }
  }

  /// It did not.
  record Failed(List<SourceDiagnostic> remarks) implements Compilation {

    public Failed {
      remarks = List.copyOf(remarks);
    }
  }
}
