package dev.faultline.testing.cost;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Appends the cost of each test class to the file that the property `faultline.costs` names.
///
/// A JVM runs one class at a time. A shared server or grader counts for the class that starts it.
public final class TestClassCosts implements TestExecutionListener {

  private final Optional<Path> file =
      Optional.ofNullable(System.getProperty("faultline.costs")).map(Path::of);
  private final Map<TestIdentifier, CostMeter> meters = new HashMap<>();

  @Override
  public void executionStarted(TestIdentifier test) {
    if (file.isPresent()
        && meters.isEmpty() // A nested class counts as part of its outer class.
        && test.getSource().orElse(null) instanceof ClassSource source) {
      meters.put(test, new CostMeter(source.getClassName(), ProcessHandle.current()));
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    CostMeter meter = meters.remove(test);
    if (meter != null) {
      meter.appendTo(file.orElseThrow());
    }
  }
}
