package dev.faultline.learning.debugger;

import dev.faultline.diagram.CauseLink;
import dev.faultline.diagram.SequenceDiagram;
import dev.faultline.learning.failingrun.StepTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The view model of the debugger.
///
/// @param outcome `passed`, `failed`, `inconclusive` or `rejected`
/// @param edited whether it ran edited code in place of the submission's
/// @param message the violation; may be empty
/// @param advice the rule that is violated, or what to do; may be empty
/// @param causes what led to the violation
/// @param diagram null in a panel, which has its own, and if there is no trace
/// @param table takes the diagram's place for a service
/// @param timelineJson a [DebuggerTimeline]; empty if no call was recorded
public record DebuggerView(
    String outcome,
    boolean edited,
    String message,
    String advice,
    List<Diagnostic> diagnostics,
    List<CauseLink> causes,
    SequenceDiagram.@Nullable Rendered diagram,
    @Nullable StepTable table,
    String timelineJson) {

  /// A compiler's message; `line` is 0 if it has no position.
  ///
  /// @param file empty if there is only one
  public record Diagnostic(String file, int line, int column, String message) {}
}
