package dev.faultline.content.custom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.cache.DiskCache;
import dev.faultline.custom.SpecDescription;
import dev.faultline.grader.CustomSources;
import dev.faultline.grader.SourceFile;
import dev.faultline.sim.Engines;
import dev.faultline.sim.Plan;
import dev.faultline.sim.Property;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpecDescriptionCacheTest {
  private static final SourceFile FILE = new SourceFile("Spec.java", "");
  private static final CustomSources SOURCES = new CustomSources("A", List.of(), FILE, "B", FILE);

  private final Path folder;
  private int described;

  SpecDescriptionCacheTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void nextProcessReadsTheFolder() throws Exception {
    String first = loadInNewCache();

    assertThat(loadInNewCache()).isEqualTo(first);
    assertThat(described).isEqualTo(1);
  }

  @Test
  void corruptFileIsReplaced() throws Exception {
    String description = loadInNewCache();
    try (Stream<Path> files = Files.list(folder)) {
      Files.writeString(files.findAny().orElseThrow(), "node");
    }
    assertThat(List.of(loadInNewCache(), loadInNewCache())).containsOnly(description);
    assertThat(described).isEqualTo(2);
  }

  private String loadInNewCache() throws Exception {
    return new SpecDescriptionCache(new DiskCache(Optional.of(folder), Optional.empty()))
        .get(SOURCES, _ -> describe())
        .encode();
  }

  private SpecDescription describe() {
    described++;
    Plan plan = Engines.named("remote").presets().getFirst().plan();
    List<List<String>> requests = Collections.nCopies(plan.nodeCount(), List.of());
    return new SpecDescription(
        Collections.nCopies(plan.nodeCount(), "node"),
        List.of(new SpecDescription.Family("calm", List.of())),
        List.of(new Property("safe", Property.Kind.SAFETY)),
        List.of(SpecDescription.preset("calm", plan, requests, false)),
        requests);
  }
}
