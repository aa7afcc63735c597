package dev.faultline.grader.verify;

import java.util.List;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/// Verifies the classes of one submission after another.
public final class Verifier {

  private final AllowList allowed = AllowList.load();
  private final Remedies remedies = Remedies.load();

  /// What is refused in `classes`; empty when all may run.
  public List<VerifierFinding> verify(List<ClassNode> classes, SourceLines lines) {
    AllowedSymbols known = new AllowedSymbols(allowed, classes);
    VerifierFindings findings = new VerifierFindings();
    for (ClassNode node : classes) {
      CheckLocation place = new CheckLocation(node, lines, findings);
      new ClassCheck(known, remedies, place).check();
      new PayloadCheck(known, place).check();
      for (MethodNode method : node.methods) {
        new CodeCheck(known, remedies, place, method).check();
      }
    }
    return findings.all();
  }
}
