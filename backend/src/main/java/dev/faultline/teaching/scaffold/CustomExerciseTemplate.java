package dev.faultline.teaching.scaffold;

import dev.faultline.content.model.ContentFileNames;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The complete, valid exercises from which an author starts a custom one.
public enum CustomExerciseTemplate {
  /// A server with retrying clients.
  SERVICE("Counter"),
  /// Replicas that must converge.
  REPLICATED("Replica"),
  /// One node that is called without a network.
  FUNCTION("Filter"),
  /// Unique ids with total availability.
  UNIQUE_IDS("IdGenerator", "wrong/UsesCoordinator.java", "right/RandomIds.java"),
  /// Broadcast in a grid, within budgets for messages and latency.
  BROADCAST("Broadcaster", "right/AntiEntropy.java"),
  /// A Kafka-style log over the author's key-value store.
  KAFKA_LOG("Broker"),
  /// Primary-backup replication with a view server and permanent failures.
  PRIMARY_BACKUP("PrimaryBackup", "wrong/ViewServerStoresEverything.java"),
  /// A key-value store on Raft, with snapshots.
  RAFT("Store"),
  /// A word count on workers that fail or pause.
  MAPREDUCE("MapReduce"),
  /// Chandy-Lamport snapshots over FIFO links.
  SNAPSHOT("Bank"),
  /// SWIM membership, with late nodes that know only a seed.
  SWIM("Membership"),
  /// Bracha's reliable broadcast, with a hidden Byzantine node.
  BYZANTINE("Bracha"),
  /// A state-based observed-remove set.
  OR_SET("OrSet"),
  /// A Spring service on SQL, which calls a remote service.
  SPRING("Coupons", "api/Wallet.java");

  private final String interfaceName;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> otherPaths;

  CustomExerciseTemplate(String interfaceName, String... otherPaths) {
    this.interfaceName = interfaceName;
    this.otherPaths = List.of(otherPaths);
  }

  public static Optional<CustomExerciseTemplate> of(String id) {
    return Stream.of(values()).filter(it -> it.id().equals(id)).findFirst();
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// The files of the exercise `name`, by their paths in its folder.
  public Map<String, String> files(String name) {
    Map<String, String> values =
        Map.of("title", YamlQuoting.of(ScaffoldNameValidator.toTitle(name)));
    Map<String, String> files = new LinkedHashMap<>();
    List<String> paths =
        new ArrayList<>(
            List.of(
                ContentFileNames.EXERCISE,
                "api/" + interfaceName + ".java",
                "Spec.java",
                "Starter.java",
                "Reference.java"));
    paths.addAll(otherPaths);
    for (String path : paths) {
      files.put(path, ScaffoldTemplate.named("custom/" + id() + "/" + path).render(values));
    }
    return files;
  }

  /// The scaffold of `new exercise --custom`.
  ///
  /// @param exerciseId of the form `LESSON/NAME`
  /// @param home the folder of the launcher, which has the schema
  public ScaffoldFiles scaffold(String exerciseId, Path content, Path home)
      throws ScaffoldException {
    ExerciseLocation location = ExerciseLocation.of(exerciseId, content, home);
    List<ScaffoldFiles.NewFile> files = new ArrayList<>();
    String modeline = location.modeline(files); // May also add the schema to `files`.
    files(location.name())
        .forEach((path, text) ->
            files.add(
                new ScaffoldFiles.NewFile(
                    location.folder().resolve(path),
                    path.equals(ContentFileNames.EXERCISE) ? modeline + text : text)));
    return new ScaffoldFiles(files, location.texts(), nextSteps(exerciseId, location));
  }

  private List<String> nextSteps(String exerciseId, ExerciseLocation location) {
    String adapt = "adapt api/, Spec.java, Reference.java, Starter.java and exercise.yaml";
    String check =
        "./faultline check "
            + exerciseId
            + location.contentOption()
            + " validates it; add --fast while you edit";
    if (this == SPRING) {
      return List.of(adapt + " (docs/spring-exercises.md)", check);
    }
    return List.of(
        adapt + " (docs/custom-exercises.md)",
        "for a live panel, add ':::sandbox engine=./"
            + location.name()
            + " preset=calm' to the lesson",
        check);
  }
}
