package dev.faultline.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The simulator and the engines are compiled without deprecation warnings, for the sake of
/// existing engines.
class DeprecatedUseTest {

  /// These translate between former and current names.
  private static final Set<String> ADAPTERS =
      Set.of(
          "AbstractEngine.java",
          "Engine.java",
          "FlowRole.java",
          "Fuzzable.java",
          "RoleDefinition.java",
          "TraceFormatter.java");

  @Test
  @Tag("integration")
  void onlyAdaptersUseDeprecatedMembers() {
    assertThat(
            new ClassFileImporter()
                    .importPaths(
                        Stream.of(BuildModule.SIMULATOR.target(), BuildModule.ENGINES.target())
                            .flatMap(it -> Stream.of("classes", "test-classes").map(it::resolve))
                            .toList())
                    .stream()
                    .filter(it -> !isDeprecated(it))
                    .filter(it ->
                        it.getAccessesFromSelf().stream()
                            .anyMatch(DeprecatedUseTest::hasDeprecatedTarget))
                    .map(it -> it.getSourceCodeLocation().getSourceFileName()))
        .hasSameElementsAs(ADAPTERS);
  }

  private static boolean hasDeprecatedTarget(JavaAccess<?> access) {
    return isDeprecated(access.getTargetOwner())
        || access.getTarget().isAnnotatedWith(Deprecated.class);
  }

  private static boolean isDeprecated(JavaClass type) {
    return type.isAnnotatedWith(Deprecated.class)
        || type.getEnclosingClass().filter(DeprecatedUseTest::isDeprecated).isPresent();
  }
}
