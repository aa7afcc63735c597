package dev.faultline.authoring.edit;

import dev.faultline.content.model.Language;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/// Copies an `exercise.yaml` in one language.
final class ExerciseYamlCopier {

  private static final Set<String> STRATEGY_KEYS = Set.of("wrong", "right", "same", "solution");

  private ExerciseYamlCopier() {}

  static String withoutStrategies(String text, Language language) {
    return copy(text, language, STRATEGY_KEYS);
  }

  static String copy(String text, Language language, Set<String> omitted) {
    DumperOptions layout = new DumperOptions();
    layout.setIndicatorIndent(2);
    layout.setIndentWithIndicator(true);
    layout.setSplitLines(false);
    Yaml yaml = new Yaml(layout);
    Node root = yaml.compose(new StringReader(text));
    prune(root, language, omitted);
    StringWriter copy = new StringWriter();
    yaml.serialize(root, copy);
    return copy.toString();
  }

  /// A built-in file without the stages that its wrong strategies name. A copy has other seeds,
  /// under which a rare bug may first show in a later stage. That must not keep it from being
  /// published.
  static String withoutExpectedStages(String text) {
    return text.replaceAll("(?m)^ {4}stage: \\d+\\R|, stage: \\d+(?= }$)", "");
  }

  private static void prune(Node node, Language language, Set<String> omitted) {
    if (node instanceof SequenceNode list) {
      list.getValue().forEach(item -> prune(item, language, omitted));
    } else if (node instanceof MappingNode mapping) {
      List<NodeTuple> entries = mapping.getValue();
      boolean hasLanguage = entries.stream().anyMatch(it -> key(it).equals(language.code()));
      entries.removeIf(it ->
          omitted.contains(key(it)) || (hasLanguage && key(it).equals(language.other().code())));
      entries.forEach(it -> prune(it.getValueNode(), language, omitted));
    }
  }

  private static String key(NodeTuple entry) {
    return entry.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
  }
}
