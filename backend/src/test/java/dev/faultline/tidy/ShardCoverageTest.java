package dev.faultline.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The shards of `./faultline test --full` partition this project's test classes.

class ShardCoverageTest {
  @Test
  void everyListedShardHasClassesAndNoOtherHas() throws Exception {
    assertThat(shell("shard_classes | cut -d ' ' -f 1")).hasSameElementsAs(shell("list_shards"));
  }

  @Test
  void everyPartOfEveryClassIsInExactlyOneShard() throws Exception {
    List<String> parts = shell("shard_classes | cut -d ' ' -f 2-");

    List<String> expected = new ArrayList<>();
    for (Source file : Tree.files()) {
      if (file.path().matches(".*/src/test/java/.*(Test|Suite)\\.java")) {
        String prefix = file.path().replace("/src/test/java/", " ") + " ";
        long count = Math.max(1, parts.stream().filter(it -> it.startsWith(prefix)).count());
        for (long index = 0; index < count; index++) {
          expected.add(prefix + index + " " + count);
        }
      }
    }

    assertThat(parts).isNotEmpty().containsExactlyInAnyOrderElementsOf(expected);
  }

  private static List<String> shell(String command) throws Exception {
    Process shell =
        new ProcessBuilder("sh", "-euc", "root=.; . ./.ci/test.sh; " + command)
            .directory(Tree.root().toFile())
            .redirectErrorStream(true)
            .start();
    List<String> lines = shell.inputReader().readAllLines();
    assertThat(shell.waitFor()).as("%s", lines).isZero();
    return lines;
  }
}
