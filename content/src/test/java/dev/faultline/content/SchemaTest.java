package dev.faultline.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.faultline.content.model.ContentProblem;
import dev.faultline.content.model.Language;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks that the published JSON schemas agree with the readers.
class SchemaTest {

  private static final Path DOCS = Path.of("..", "docs");
  private static final String EXERCISE = read(DOCS.resolve("exercise.schema.json"));
  private static final String OUTLINE = read(DOCS.resolve("outline.schema.json"));
  private static final SchemaRegistry REGISTRY =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

  @TempDir private Path directory;
  private ContentFolder folder;

  @BeforeEach
  void makeFolder() {
    folder = new ContentFolder(directory);
  }

  static List<Path> shipped() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("lessons"))) {
      return files.filter(file -> file.endsWith("exercise.yaml")).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("shipped")
  void acceptsShippedExercise(Path file) {
    assertThat(schemaErrors(EXERCISE, read(file))).isEmpty();
  }

  @Test
  void acceptsShippedOutline() {
    assertThat(schemaErrors(OUTLINE, read(Path.of("outline.yaml")))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"exercise", "outline"})
  void schemaMatchesMetaSchema(String name) {
    String text = read(DOCS.resolve(name + ".schema.json"));
    String dialect = SpecificationVersion.DRAFT_2020_12.getDialectId();
    Schema metaSchema = REGISTRY.getSchema(com.networknt.schema.SchemaLocation.of(dialect));

    assertThat(JsonMapper.shared().readTree(text).path("$schema").asString()).isEqualTo(dialect);
    assertThat(metaSchema.validate(text, InputFormat.JSON)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "engine: toy        | engine: a.b.C",
        "engine: toy        | engine: Toy",
        "class: MyPlayer    | class: a.B",
        "class: MyPlayer    | class: myPlayer",
        "class: MyPlayer    | class: My-Player",
        "title: { zh: 游戏, en: Game } | title: {}",
        "title: { zh: 游戏, | title: { zh: '',",
        "title: { zh: 游戏, | title: { zh: [a],",
        "title: { zh: 游戏, en: Game } | title: Game",
        "steps: 1000        | steps: 0",
        "steps: 1000        | steps: many",
        "steps: 1000        | steps: -5",
        "steps: 1000        | steps: 100000001",
        "steps: 1000        | steps: 1.5",
        "steps: 1000        | steps:",
        "reveal: trace      | reveal: all",
        "reveal: trace      | reveal: Trace",
        "visible: 3         | visible: 0",
        "visible: 3         | visible: 3.5",
        "visible: 3         | visible: 10001",
        "hidden: 20         | hidden: -1",
        "visible: 3,        | exhaustive: 9,",
        "hidden: 20,        | exhaustive: 9,",
        "calm, visible: 3, hidden: 0 | small, exhaustive: 0",
        "calm, visible: 3, hidden: 0 | small, exhaustive: 500001",
        "calm, visible: 3, hidden: 0, points: 10 | small, exhaustive: 9",
        "points: 30         | points: -1",
        "points: 30         | points: 1001",
        "id: calm           | id: ' '",
        "id: calm           | id: [calm]",
        "Forgets: keeps     | Forgets: ''",
        "Forgets: keeps     | Forgets: [keeps]",
        "Forgets: keeps     | ../Forgets: keeps",
        "Forgets: keeps     | Forgets.java: keeps",
        "right: [Slow]      | right: Slow",
        "right: [Slow]      | right: [Slow.java]",
        "right: [Slow]      | right: [[Slow]]",
        "right: [Slow]      | right: ['']",
      })
  void bothRejectInvalidExercise(String target, String replacement) {
    folder.replace(ContentFolder.EXERCISE, target, replacement);

    assertThat(problems()).isNotEmpty();
    assertThat(schemaErrors(EXERCISE, folder.read(ContentFolder.EXERCISE))).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "engine: toy        | engine: toy # the toy",
        "class: MyPlayer    | class: X",
        "steps: 1000        | steps: 100000000",
        "steps: 1000        | steps: 1",
        "reveal: trace      | reveal: property",
        "visible: 3         | visible: 10000",
        "hidden: 20         | hidden: 0",
        "calm, visible: 3, hidden: 0 | small, exhaustive: 1",
        "calm, visible: 3, hidden: 0 | small, exhaustive: 500000",
        "points: 30         | points: 0",
        "points: 30         | points: 1000",
        "visible: 1         | visible: 0",
        "Forgets: keeps     | 'Forgets': \"keeps\"",
        "right: [Slow]      | right: []",
        "- { zh: 想想*磁盘*, en: Think of the *disk* } | []",
      })
  void bothAcceptValidExercise(String target, String replacement) {
    folder.replace(ContentFolder.EXERCISE, target, replacement);

    assertThat(problems()).isEmpty();
    assertThat(schemaErrors(EXERCISE, folder.read(ContentFolder.EXERCISE))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'title: {', '', /$defs/both",
    "'- title: {', '- zzz: 1\n    title: {', /$defs/stage",
    "'- { id: calm', '- { zzz: 1, id: calm', /$defs/family",
    "'- title: {', '- rules: [{ zzz: 1 }]\n    title: {', /$defs/rule",
    "'- title: {', '- hints: [{ zzz: 1 }]\n    title: {', /$defs/hint",
    "'- title: {', '- hints: [{ when: { zzz: 1 } }]\n    title: {', /$defs/hint/properties/when",
    "'- { zh: 想想', '', /$defs/both"
  })
  void readerAndSchemaKnowTheSameKeys(String target, String replacement, String position) {
    String text = folder.read(ContentFolder.EXERCISE);
    folder.write(ContentFolder.EXERCISE, withUnknownKey(text, target, replacement));

    assertThat(readerKeys()).isEqualTo(keys(JsonMapper.shared().readTree(EXERCISE).at(position)));
    assertThat(schemaErrors(EXERCISE, folder.read(ContentFolder.EXERCISE))).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "kind: break        | kind: brake",
        "kind: break        | kind: [break]",
        "engine: remote     | engine: Remote",
        "class: MyCall      | class: my.Call",
        "steps: 1000        | steps: 0",
        "tools: [drop, ask] | tools: [drop, sleep]",
        "tools: [drop, ask] | tools: drop",
        "tools: [drop, ask] | tools: []",
        "- 4 drop.3         | - drop.3",
        "- 4 drop.3         | - 4 drop.x",
        "- 4 drop.3         | - [4 drop.3]",
        "preset: calm       | preset: ''",
        "property: executed-once | property: ''",
        "property: executed-once | reveal: trace",
      })
  void bothRejectInvalidPuzzle(String target, String replacement) {
    folder.puzzle();
    assertThat(problems()).isEmpty();
    assertThat(schemaErrors(EXERCISE, folder.read(ContentFolder.EXERCISE))).isEmpty();

    folder.replace(ContentFolder.EXERCISE, target, replacement);

    assertThat(problems()).isNotEmpty();
    assertThat(schemaErrors(EXERCISE, folder.read(ContentFolder.EXERCISE))).isNotEmpty();
  }

  @Test
  void readerAndSchemaKnowTheSameKeysOfBuiltInAndCustomExercises() {
    folder.write(
        ContentFolder.EXERCISE, withUnknownKey(folder.read(ContentFolder.EXERCISE), "", ""));
    assertThat(schemaErrors(EXERCISE, folder.read(ContentFolder.EXERCISE))).isNotEmpty();
    Set<String> known = new TreeSet<>(readerKeys());

    folder.replace(ContentFolder.EXERCISE, "engine: toy\nrole: player", "interface: Player");
    known.addAll(readerKeys());

    assertThat(known)
        .containsExactlyInAnyOrderElementsOf(
            keys(JsonMapper.shared().readTree(EXERCISE).at("/$defs/strategy")));
  }

  @Test
  void readerAndSchemaKnowTheSameKeysOfAPuzzle() {
    folder.puzzle();
    folder.write(
        ContentFolder.EXERCISE, withUnknownKey(folder.read(ContentFolder.EXERCISE), "", ""));

    assertThat(readerKeys())
        .isEqualTo(keys(JsonMapper.shared().readTree(EXERCISE).at("/$defs/break")));
    assertThat(schemaErrors(EXERCISE, folder.read(ContentFolder.EXERCISE))).isNotEmpty();
  }

  @Test
  void readerAndSchemaKnowTheSameKeysOfAFlawedStrategy() {
    folder.puzzle().replace(ContentFolder.EXERCISE, "shortest:", "flawed: { zzz: 1 }\nshortest:");

    assertThat(readerKeys())
        .isEqualTo(
            keys(JsonMapper.shared().readTree(EXERCISE).at("/$defs/break/properties/flawed")));
    assertThat(schemaErrors(EXERCISE, folder.read(ContentFolder.EXERCISE))).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'parts:', 'zzz: 1\nparts:', ''",
    "'- id: one', '- zzz: 1\n    id: one', /$defs/part",
    "'{ id: first', '{ zzz: 1, id: first', /$defs/lesson"
  })
  void readerAndSchemaKnowTheSameKeysOfAnOutline(
      String target, String replacement, String position) {
    folder.replace("outline.yaml", target, replacement);

    assertThat(readerKeys()).isEqualTo(keys(JsonMapper.shared().readTree(OUTLINE).at(position)));
    assertThat(schemaErrors(OUTLINE, folder.read("outline.yaml"))).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "parts:, 'standalone: maybe\nparts:'",
    "id: one, id: One",
    "id: first, id: first--one",
    "'en: First', \"en: ''\"",
    "zh: 第一, zh: [a]"
  })
  void bothRejectInvalidOutline(String target, String replacement) {
    folder.replace("outline.yaml", target, replacement);

    assertThat(folder.problems())
        .anySatisfy(problem -> assertThat(problem.file()).endsWith("outline.yaml"));
    assertThat(schemaErrors(OUTLINE, folder.read("outline.yaml"))).isNotEmpty();
  }

  @Test
  void bothRequireTheSameKeys() {
    JsonNode schema = JsonMapper.shared().readTree(EXERCISE).at("/$defs/strategy");
    String text = folder.read(ContentFolder.EXERCISE);
    for (String key : keys(schema)) {
      folder.write(ContentFolder.EXERCISE, without(text, key));
      boolean required =
          Stream.of("/required", "/else/required")
              .flatMap(it -> schema.at(it).valueStream())
              .anyMatch(each -> each.asString().equals(key));

      assertThat(schemaErrors(EXERCISE, folder.read(ContentFolder.EXERCISE)).isEmpty())
          .as(key)
          .isEqualTo(!required);
      assertThat(
              problems().stream()
                  .anyMatch(p -> p.message(Language.EN).contains("'" + key + "' is missing")))
          .as(key)
          .isEqualTo(required);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "engine: toy, engine: nope",
    "role: player, role: referee",
    "id: calm, id: windy",
    "id: calm, id: small",
    "'visible: 3, hidden: 0', exhaustive: 9",
    "id: rough, id: calm",
    "Forgets: keeps, Forgets: holds",
    "right: [Slow], right: [Fast]"
  })
  void onlyReaderDetectsSemanticErrors(String target, String replacement) {
    folder.replace(ContentFolder.EXERCISE, target, replacement);

    assertThat(problems()).isNotEmpty();
    assertThat(schemaErrors(EXERCISE, folder.read(ContentFolder.EXERCISE))).isEmpty();
  }

  private static String withUnknownKey(String text, String target, String replacement) {
    if (target.isEmpty()) {
      return "zzz: 1\n" + text;
    }
    String replaced = replacement.isEmpty() ? target.replace("{", "{ zzz: 1, ") : replacement;
    int position = text.indexOf(target);
    return text.substring(0, position) + replaced + text.substring(position + target.length());
  }

  /// `text` without the top-level `key` and its value.
  private static String without(String text, String key) {
    return text.replaceFirst("(?m)^" + key + ":.*\\R(?:[ -].*\\R)*", "");
  }

  /// The keys that the unknown-key error suggests.
  private Set<String> readerKeys() {
    ContentProblem problem =
        folder.problems().stream()
            .filter(each -> each.message(Language.EN).equals("the key 'zzz' is unknown"))
            .findFirst()
            .orElseThrow();
    return new TreeSet<>(
        List.of(problem.fix(Language.EN).replace("use one of ", "").split(", ", -1)));
  }

  private static Set<String> keys(JsonNode schema) {
    return new TreeSet<>(schema.path("properties").propertyNames());
  }

  private List<ContentProblem> problems() {
    return folder.problems().stream()
        .filter(problem -> problem.file().endsWith(ContentFolder.EXERCISE))
        .toList();
  }

  private static List<String> schemaErrors(String schema, String yaml) {
    return REGISTRY.getSchema(schema).validate(yaml, InputFormat.YAML).stream()
        .map(Object::toString)
        .toList();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
