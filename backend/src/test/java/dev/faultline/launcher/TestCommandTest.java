package dev.faultline.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.launcher.FakeMachine.Result;
import dev.faultline.tidy.Prerequisites;
import dev.faultline.tidy.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `./faultline test` in a small project, with scripts in place of Maven and npm.
class TestCommandTest {

  private static final String MAVEN =
      """
      [ "$2" != -v ] || { echo 'Apache Maven 3.10.3'; exit; }
      echo "$*" >mvn-arguments
      echo "$LC_CTYPE" >mvn-locale
      mkdir -p content/target/surefire-reports backend/target/faultline
      cp reports/* content/target/surefire-reports
      """;

  private static final String NPM =
      """
      echo "$1" >>npm-calls
      mkdir -p frontend/node_modules
      [ ! -e offline ]
      """;

  /// Stands in for `ChangedTestsCommand`.
  private static final String SELECTOR =
      """
      #!/bin/sh
      echo content/src/test/java/a/FastTest.java >"$6/changed-tests"
      echo tcc/ >"$6/changed-lessons"
      """;

  private FakeMachine machine;
  private Path project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    machine = new FakeMachine(folder);
    project = machine.root;
    for (String file :
        List.of(
            "content/pom.xml",
            "content/src/test/java/a/FastTest.java",
            "backend/src/test/java/a/PackageTest.java",
            "frontend/package.json",
            "frontend/package-lock.json",
            "sandboxes/engines/pom.xml",
            "sandboxes/engines/src/main/java/dev/faultline/engine/cache/CacheEngine.java",
            "sandboxes/engines/src/main/java/dev/faultline/engine/web/WebEngine.java")) {
      machine.write(file, "");
    }
    for (String file : List.of("pom.xml", ".ci/shards.txt")) {
      machine.write(file, Files.readString(Tree.root().resolve(file)));
    }
    machine.addTool("mvn", MAVEN);
    machine.addTool("npm", NPM);
    machine.addTool("chromium-headless-shell", "");
    report("a.FastTest", "9.5", 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          content | -pl content -am verify
          cache | -Dfaultline.engines=cache -Dtest=EveryEngineTest,dev/faultline/engine/cache/\\S+ \\S+ verify
          FastTest#one | -DexcludedGroups= -pl content -am -Dtest=FastTest#one,!PackageTest \\S+ package
          PackageTest | -pl backend -am -Dtest=PackageTest,!PackageTest \\S+ verify
          cache web | -Dfaultline.engines=cache,web \\S+/cache/\\S+,dev/faultline/engine/web/\\S+ \\S+ verify
          --integration | -DexcludedGroups=full -Plint verify
          --integration --slice 2 | -Plint -Dfaultline.sliceIndex=1 -Dfaultline.sliceCount=3 verify
          --quick --lint content | -Plint -pl content -am package
          --full | -DexcludedGroups= -Plint -Dfaultline.tier=4 -Dfaultline.full=true verify
          --full cache | -pl content -am -Dfaultline.engines=cache \\S+/cache/\\S+,EveryExerciseTest,\\S+Suite .*full=true.*
          --full custom | -pl content -am -Dfaultline.engines=custom \\S+,EveryExerciseTest,\\S+Suite .*full=true.*
          --update-counterexamples cache | engines=cache -Dtest=EveryCounterexampleTest,\\S+ \\S+ -Dfaultline.updateCounterexamples=true package
          """)
  void argumentsSelectTests(String arguments, String endOfMavenCall) throws Exception {
    assertThat(test(arguments).exitCode()).isZero();

    assertThat(project.resolve("mvn-arguments")).content().containsPattern(endOfMavenCall + "$");
  }

  @ParameterizedTest
  @CsvSource({
    "MissingTest, no test class 'MissingTest'",
    "Fast*, is not the name of a test class",
    "FastTest content, without modules or engines",
    "--quick --full, not both",
    "--full --shard, takes one name",
    "--full --shard load --shard kills, takes one name",
    "--shard load, needs --full",
    "--full --shard load content, takes no modules",
    "--full --shard=exercises, there is no shard 'exercises'; the shards are: engine-seeds",
    "--slice 1, needs --integration",
    "--integration --slice 4, from 1 to 3",
    "--integration --slice, from 1 to 3",
    "--full --changed, not both",
    "--changed HEAD content, selects the tests itself",
    "content cache, not both",
    "--update-counterexamples content, takes engines only",
    "--quick cache, takes modules only"
  })
  void wrongSelectionIsAUsageError(String arguments, String message) throws Exception {
    Result result = test(arguments);

    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err()).contains(message);
  }

  @Test
  void plainRunSelectsTheDefaultTierAndEndsWithTheSlowestClassesAndTheCount() throws Exception {
    report("a.SlowTest", "1,200.25", 1);
    report("a.tidy.TidyTest", "80", 0);
    report("a.MediumTest", "20", 0);

    Result result = test("");

    assertThat(project.resolve("mvn-arguments"))
        .content()
        .doesNotContain("-Dtest", "-pl ")
        .endsWith(" -DexcludedGroups=integration,full verify\n");
    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.err())
        .endsWith(
            """
            Slowest classes:
              1200.25 s  a.SlowTest
                80.00 s  a.tidy.TidyTest
                20.00 s  a.MediumTest
                 9.50 s  a.FastTest
            """);
    assertThat(result.out()).isEqualTo("7 passed, 1 failed, 0 skipped\n");
    assertThat(project.resolve("backend/target/faultline/stamp")).exists();
  }

  @Test
  void quickRunExcludesTheSlowClassesAndInstallsNoApplication() throws Exception {
    assertThat(test("--quick").exitCode()).isZero();

    assertThat(project.resolve("mvn-arguments"))
        .content()
        .endsWith(" -DexcludedGroups=slow,integration,full package\n");
    assertThat(project.resolve("backend/target/faultline/stamp")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fast-2 | Index=1 \\S+Count=2 -pl content -am -Dtest=a/FastTest.java,!PackageTest .*full=true.* package
          lint | -Plint \\S+ \\S+Count=1 -Dtest=a/PackageTest.java,!PackageTest .* verify
          """)
  void shardSelectsItsClassesAndCases(String shard, String endOfMavenCall) throws Exception {
    machine.write(".ci/shards.txt", "fast 2 cases 1 /Fast\nlint 1 classes 1 .\n");

    argumentsSelectTests("--full --shard " + shard, endOfMavenCall);
  }

  @Test
  void listsTheShards() throws Exception {
    assertThat(test("--list-shards").out().lines())
        .contains("lint", "exercises-2")
        .doesNotHaveDuplicates();
    assertThat(project.resolve("mvn-arguments")).doesNotExist();
  }

  @Test
  void npmPackagesAreInstalledOnlyWhenMissingOrStale() throws Exception {
    test("");
    test("");
    assertThat(project.resolve("npm-calls")).hasContent("ci");

    machine.write("frontend/package-lock.json", "changed");
    machine.write("offline", "");

    assertThat(test("").err()).contains("npm ci failed");
    assertThat(project.resolve("frontend/node_modules")).doesNotExist();
  }

  @Test
  void ciRunsTheSliceThatTheFilesOfTheCommitSelect() throws Exception {
    for (int tree = 0; tree < 3; tree++) {
      machine.addTool("git", "[ \"$4\" = 'HEAD^{tree}' ] && echo 000000%dffffffff".formatted(tree));

      assertThat(machine.run(".ci/run").err()).contains("--integration --slice " + (tree + 1));
      assertThat(project.resolve("mvn-arguments"))
          .content()
          .endsWith(
              "=full -Plint -Dfaultline.sliceIndex=" + tree + " -Dfaultline.sliceCount=3 verify\n");
    }
  }

  @Test
  void changedPassesCommittedEditedAndNewFilesOnAndRunsTheSelectedTests() throws Exception {
    commitTwice();
    machine.write("frontend/package.json", "edited");
    machine.write("content/新 file.md", "");
    machine.writeExecutable("jdk/bin/javac", "");
    machine.write("jdk/release", "JAVA_VERSION=\"25.0.1\"\n");
    machine.writeExecutable("jdk/bin/java", SELECTOR);
    machine.environment.put("JAVA_HOME", project.resolve("jdk").toString());

    assertThat(test("--changed HEAD~1").exitCode()).isZero();

    assertThat(Files.readString(project.resolve("target/faultline/changed-files")).split("\0", -1))
        .containsExactly("content/pom.xml", "frontend/package.json", "content/新 file.md", "");
    assertThat(project.resolve("mvn-arguments"))
        .content()
        .contains("-DexcludedGroups=full -Dexercise=tcc/ -pl content -am -Dtest=a/FastTest.java,");
  }

  @ParameterizedTest
  @CsvSource({"--changed, no file differs from HEAD", "--changed mian, 'mian'' is no commit'"})
  void changedWithNothingToCompareIsNoPass(String arguments, String message) throws Exception {
    commitTwice();

    wrongSelectionIsAUsageError(arguments, message);
  }

  @Test
  void ciRunsAllSlicesWithoutGit() throws Exception {
    assertThat(machine.run(".ci/run").exitCode()).isZero();

    assertThat(project.resolve("mvn-arguments"))
        .content()
        .endsWith(" -DexcludedGroups=full -Plint verify\n");
  }

  @Test
  void testsCanUseChineseFileNamesWhereNoLocaleIsSet() throws Exception {
    test("");

    assertThat(project.resolve("mvn-locale")).hasContent("C.UTF-8");
  }

  /// The second commit edits `content/pom.xml`.
  private void commitTwice() throws Exception {
    Prerequisites.require(machine.addRealTool("git"), "no Git");
    machine.write(".gitignore", "/*\n!/content\n!/frontend\ntarget\nnode_modules\n");
    machine.writeExecutable(
        "commit",
        """
        #!/bin/sh -e
        git init -q
        for text in one two; do
          echo $text >content/pom.xml
          git add -A
          git -c user.name=Test -c user.email=test@example.org commit -q -m $text
        done
        """);
    assertThat(machine.run("commit").exitCode()).isZero();
  }

  private void report(String name, String seconds, int failures) throws IOException {
    machine.write(
        "reports/TEST-" + name + ".xml",
        "<testsuite name=\"%s\" time=\"%s\" tests=\"2\" failures=\"%d\">\n"
            .formatted(name, seconds, failures));
  }

  private Result test(String arguments) throws IOException, InterruptedException {
    return machine.run("faultline test " + arguments);
  }
}
