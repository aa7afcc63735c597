package dev.faultline.content;

import java.util.ArrayList;
import java.util.List;

/// Collects the problems and unresolved links that content readers find.
///
/// @param problems mistakes
/// @param anchors links into lessons, to be looked up when all are read
record ContentFindings(List<ContentProblem> problems, List<Anchor> anchors) {

  static ContentFindings none() {
    return new ContentFindings(new ArrayList<>(), new ArrayList<>());
  }
}
