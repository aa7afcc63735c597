package dev.faultline.frontend;

import static dev.faultline.frontend.NpmScripts.FRONTEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The TypeScript sources pass the type checker, and those not exempted in `biome.json` pass the
/// linter.
final class TypeScriptTest {

  /// The number of files that predate the linter. Lower it when one leaves `biome.json`; never
  /// raise it.
  private static final int UNLINTED_FILES = 45;

  @Test
  void sourcesHaveNoTypeErrors() throws Exception {
    NpmScripts.Result result = NpmScripts.run(FRONTEND, "check");

    assertThat(result.exitCode()).as("npm run check:%n%s", result.output()).isZero();
  }

  @Test
  void sourcesHaveNoLintErrors() throws Exception {
    NpmScripts.Result result = NpmScripts.run(FRONTEND, "lint");

    assertThat(result.exitCode()).as("npm run lint:%n%s", result.output()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "check, export const count: number = true;, TS2322",
    "lint, export const isOne = (n: number) => n == 1;, noDoubleEquals",
    "lint, export const count: any = 1;, noExplicitAny"
  })
  @Tag("integration")
  void errorInANewFileFails(String script, String source, String rule, @TempDir Path project)
      throws Exception {
    for (String file : List.of("package.json", "tsconfig.json", "biome.json")) {
      Files.copy(FRONTEND.resolve(file), project.resolve(file));
    }
    Path packages =
        Files.createSymbolicLink(project.resolve("node_modules"), FRONTEND.resolve("node_modules"));
    Files.writeString(Files.createDirectories(project.resolve("src/ts")).resolve("new.ts"), source);

    NpmScripts.Result result = NpmScripts.run(project, script);
    Files.delete(packages);

    assertThat(result.exitCode()).isNotZero();
    assertThat(result.output()).contains("new.ts", rule);
  }

  @Test
  void listOfUnlintedFilesOnlyShrinks() throws IOException {
    List<Path> unlinted =
        Pattern.compile("\"!+([^\"]*)\"")
            .matcher(Files.readString(FRONTEND.resolve("biome.json")))
            .results()
            .map(match -> Path.of(match.group(1)))
            .filter(path -> !path.equals(Path.of("target")))
            .toList();

    assertThat(unlinted)
        .as("biome.json may exempt only the existing files that predate the linter")
        .allMatch(Files::isRegularFile)
        .hasSize(UNLINTED_FILES);
  }
}
