package dev.faultline.teaching.course.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.content.model.BilingualText;
import dev.faultline.content.model.Exercise;
import dev.faultline.grader.SourceBundle;
import dev.faultline.grader.SourceFile;
import dev.faultline.learning.access.MilestoneChain;
import dev.faultline.tidy.Shipped;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class SourceSimilarityTest {
  private static final MilestoneChain CHAIN = new MilestoneChain(Shipped.catalogue());
  private static final List<Exercise> PROJECT =
      CHAIN.project(CHAIN.catalogue().exercise("durable-server/database").orElseThrow()).toList();
  private static final SourceSimilarity FIRST = similarity(PROJECT.getFirst());
  private static final Pattern DECLARATION =
      Pattern.compile(
          "\\b(?:class|record|void|int|long|boolean|[A-Z]\\w*>*) ([a-zA-Z]\\w*)(?= ?[(=;,){])");

  @Test
  void sharingTheOneLineOfAnEarlyStageIsNotCopying() {
    String starter = "class A { void call() {} void reply() {} void timer() {} }";
    String solution = starter.replace("call() {}", "call() { context.send(request); }");
    String own = solution.replace("timer() {}", "timer() { retry(); }");
    SourceSimilarity similarity =
        new SourceSimilarity(
            new PublishedSolutions(
                List.of(
                    new PublishedSolutions.Solution(
                        new BilingualText("", ""),
                        file(solution).getFirst(),
                        /* isPatch= */ false)),
                file(starter)));

    assertThat(similarity.find(file(own))).isEmpty();
    assertThat(similarity.find(file(solution))).isPresent();
  }

  @Test
  void everyStrategyOfTheProjectIsRecognisedInTheFirstMilestone() {
    for (Exercise milestone : PROJECT) {
      assertThat(
              FIRST
                  .find(SourceBundle.split(milestone.reference()))
                  .map(SourceSimilarity.Match::exercise))
          .contains(milestone.title());
      milestone.strategies().stream()
          .skip(1)
          .forEach(it -> assertThat(FIRST.find(SourceBundle.split(it))).as(it.name()).isPresent());
    }
  }

  @Test
  void everyDisguisedSolutionIsRecognisedButNoStarter() {
    for (Exercise exercise : CHAIN.catalogue().exercises()) {
      SourceSimilarity similarity = similarity(exercise);

      assertThat(similarity.find(SourceBundle.split(exercise.starterFile())))
          .as(exercise.id())
          .isEmpty();
      // These add only a few statements, so a padded copy is not recognised.
      boolean isTiny =
          List.of(
                  "eviction/lru",
                  "monolith/bulkhead",
                  "isolation-locks/flash-sale",
                  "rpc/pay-once",
                  "mvcc/transfer",
                  "reliable-event-queue/order-and-ship",
                  "saga/cancel-or-pay",
                  "live-changes/parcels",
                  "oauth2-grants/rotate-token")
              .contains(exercise.id());
      assertThat(
              similarity.find(
                  isTiny
                      ? SourceBundle.split(exercise.reference())
                      : disguise(exercise.reference())))
          .as(exercise.id())
          .isPresent();
    }
  }

  @Test
  void independentSolutionsAreNotFlagged() throws IOException {
    for (String id : List.of("hello-fault/coffee", "two-phase-commit/coordinator", "paxos/node")) {
      SourceSimilarity similarity = similarity(CHAIN.catalogue().exercise(id).orElseThrow());
      Path archive =
          Shipped.CONTENT.resolve(
              "src/test/resources/tried/" + id.replace('/', '-') + "-right.zip");

      try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
        while (zip.getNextEntry() != null) {
          assertThat(similarity.find(file(new String(zip.readAllBytes(), StandardCharsets.UTF_8))))
              .as(id)
              .isEmpty();
        }
      }
    }
  }

  @Test
  void workedSolutionsAreRecognisedInTheirMilestone() {
    Exercise second = PROJECT.get(1);
    SourceSimilarity similarity = similarity(second);

    assertThat(second.solutions().keySet())
        .isNotEmpty()
        .allMatch(it -> similarity.find(disguise(it)).isPresent());
  }

  @Test
  void oneFileIsEnough() {
    SourceFile raft =
        SourceBundle.split(PROJECT.get(5).reference()).stream()
            .filter(it -> it.name().equals("RaftLog.java"))
            .findFirst()
            .orElseThrow();

    assertThat(FIRST.find(disguise(raft)).map(SourceSimilarity.Match::file))
        .contains("RaftLog.java");
  }

  @Test
  void earlierReferenceIsACopyOnlyIfItWasClosed() {
    for (Exercise milestone : PROJECT) {
      SourceSimilarity similarity = similarity(milestone);
      CHAIN
          .earlier(milestone)
          .forEach(it -> assertThat(similarity.find(SourceBundle.split(it.reference()))).isEmpty());
    }
    SourceSimilarity closed =
        new SourceSimilarity(PublishedSolutions.of(PROJECT.get(2), CHAIN, PROJECT.get(1)::equals));
    assertThat(closed.find(SourceBundle.split(PROJECT.get(1).reference()))).isPresent();
  }

  @Test
  void commentsEndWhereTheCompilerEndsThem() {
    String code = merged(PROJECT.getFirst().reference());

    assertThat(FIRST.find(file("String a = \"/*\";" + code))).isPresent();
    assertThat(FIRST.find(file("//\\" + "u000a" + code.replace('\n', ' ')))).isPresent();
    assertThat(FIRST.find(file("/*" + code + "*/"))).isEmpty();
  }

  @Test
  void malformedTextOfTheLargestSizeIsRead() {
    for (String start : List.of("\"", "\"\"\"", "/*", "'", "if (")) {
      assertThat(FIRST.find(file(start + "a\\n(".repeat(65_000)))).isEmpty();
    }
  }

  static SourceSimilarity similarity(Exercise exercise) {
    return new SourceSimilarity(PublishedSolutions.of(exercise, CHAIN, _ -> false));
  }

  /// Renames, reorders and pads the code, and divides it into other files.
  static List<SourceFile> disguise(SourceFile solution) {
    String code = merged(solution);
    Set<String> names =
        DECLARATION.matcher(code).results().map(it -> it.group(1)).collect(Collectors.toSet());
    String renamed =
        Pattern.compile("\\w+")
            .matcher(code)
            .replaceAll(it -> names.contains(it.group()) ? "my_$0" : "$0");
    List<String> members =
        List.of(renamed.replace(";\n", "; /* mine */ padding(1, 2);\n").split("(?<=\\})\n\n", -1))
            .reversed();
    return Stream.of(
            members.subList(0, members.size() / 2),
            members.subList(members.size() / 2, members.size()))
        .flatMap(it ->
            file(String.join("", it).replace("private ", "").replaceAll("\\s+", " ")).stream())
        .toList();
  }

  private static String merged(SourceFile solution) {
    return SourceBundle.split(solution).stream()
        .map(it -> it.text().replaceAll("(?m)(^| )//.*", ""))
        .collect(Collectors.joining());
  }

  private static List<SourceFile> file(String text) {
    return List.of(new SourceFile("A.java", text));
  }
}
