package dev.faultline.infrastructure.storage;

import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/// Recognises the copies of built-in lessons by the rule of release 1.0.0, and marks them in an
/// `outline.yaml`. It is part of the migration [MarkLessonCopies], so it never changes.
final class UnmarkedLessonCopies {

  private static final int MIN_SHARED_SECTIONS = 3;
  private static final Pattern HEADING = Pattern.compile("(?m)^#{2,4} .*\\{#([a-z0-9-]+)}");

  private final Properties builtInSections;

  UnmarkedLessonCopies() throws IOException {
    builtInSections =
        PropertiesLoaderUtils.loadProperties(
            new ClassPathResource("/db/lesson-sections-1.0.0.properties", getClass()));
  }

  /// Returns `outline` with `replaces: NAME` on each lesson `my-NAME` that is a copy of the
  /// built-in lesson `NAME`, and has no such key. The rest of the text stays as it is.
  ///
  /// @param texts the Markdown of each lesson `my-NAME`, by `NAME`
  String mark(String outline, Map<String, String> texts) {
    String marked = outline;
    for (Map.Entry<String, String> lesson : texts.entrySet()) {
      if (isCopy(lesson.getKey(), lesson.getValue())) {
        marked = withMark(marked, lesson.getKey());
      }
    }
    return marked;
  }

  /// The id is not enough evidence, because a new lesson with the title "Paxos" is `my-paxos` too.
  /// Most of the original's section ids must also be there.
  private boolean isCopy(String original, String text) {
    Set<String> sections = Set.of(builtInSections.getProperty(original, "").split(" "));
    long shared =
        HEADING.matcher(text).results().map(it -> it.group(1)).filter(sections::contains).count();
    return shared >= MIN_SHARED_SECTIONS && 2 * shared > sections.size();
  }

  private static String withMark(String outline, String original) {
    for (MappingNode lesson : lessons(outline).toList()) {
      NodeTuple id = field(lesson, "id").orElse(null);
      if (id != null
          && isText(id.getValueNode(), "my-" + original)
          && field(lesson, "replaces").isEmpty()) {
        String newline = outline.contains("\r\n") ? "\r\n" : "\n";
        String separator =
            lesson.getFlowStyle() == FlowStyle.FLOW
                ? ", "
                : newline + " ".repeat(id.getKeyNode().getStartMark().getColumn());
        // The parser counts code points.
        int afterId = outline.offsetByCodePoints(0, id.getValueNode().getEndMark().getIndex());
        return new StringBuilder(outline)
            .insert(afterId, separator + "replaces: " + original)
            .toString();
      }
    }
    return outline;
  }

  private static Stream<MappingNode> lessons(String outline) {
    try {
      return items(new Yaml().compose(new StringReader(outline)), "parts")
          .flatMap(part -> items(part, "lessons"));
    } catch (YAMLException _) {
      // A draft may have been saved with a syntax error, which must not stop the upgrade.
      return Stream.empty();
    }
  }

  /// The mappings in the list that `parent` has under `key`.
  private static Stream<MappingNode> items(@Nullable Node parent, String key) {
    return parent instanceof MappingNode mapping
            && field(mapping, key).map(NodeTuple::getValueNode).orElse(null)
                instanceof SequenceNode list
        ? list.getValue().stream()
            .filter(MappingNode.class::isInstance)
            .map(MappingNode.class::cast)
        : Stream.empty();
  }

  private static Optional<NodeTuple> field(MappingNode mapping, String key) {
    return mapping.getValue().stream().filter(it -> isText(it.getKeyNode(), key)).findFirst();
  }

  private static boolean isText(Node node, String text) {
    return node instanceof ScalarNode scalar && scalar.getValue().equals(text);
  }
}
