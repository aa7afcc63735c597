package dev.faultline.server.authoring;

import dev.faultline.server.fixture.TestAuthor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/// The YAML files of a draft, each with the value of one key enlarged.
final class LargeYaml {

  /// One enlarged file.
  ///
  /// @param name the file and the keys that lead to the value
  record Variant(String name, String path, String text) {}

  private final Yaml yaml;
  private final String path;
  private final Object root;
  private final int size;
  private final Map<String, Variant> variants = new LinkedHashMap<>();

  private LargeYaml(String path, String text, int size) {
    DumperOptions options = new DumperOptions();
    options.setSplitLines(false);
    options.setDereferenceAliases(true);
    this.yaml = new Yaml(options);
    this.path = path;
    this.root = yaml.load(text);
    this.size = size;
  }

  /// @param size about how many bytes are added to a file
  static List<Variant> of(TestAuthor author, int size) {
    List<Variant> all = new ArrayList<>();
    for (String path : author.draft().files().keySet()) {
      if (path.endsWith(".yaml")) {
        LargeYaml file = new LargeYaml(path, author.text(path), size);
        file.visit(path.replaceFirst(".*/(?=.*/)", ""), file.root);
        all.addAll(file.variants.values());
      }
    }
    return all;
  }

  /// Lists and mappings get more entries, texts are repeated, and numbers become huge. Of each,
  /// only the first few entries are visited.
  @SuppressWarnings("unchecked")
  private void visit(String name, Object node) {
    if (node instanceof Map<?, ?> untyped && !untyped.isEmpty()) {
      Map<Object, Object> map = (Map<Object, Object>) untyped;
      Map<Object, Object> before = new LinkedHashMap<>(map);
      Map.Entry<Object, Object> first = before.entrySet().iterator().next();
      for (int i = size / (bytesOf(first.getValue()) + 30); i > 0; i--) {
        map.put(first.getKey() + "-" + i, first.getValue());
      }
      record(name + " entries");
      map.keySet().retainAll(before.keySet());
      before.forEach((key, value) -> visitValue(name + "." + key, value, it -> map.put(key, it)));
    } else if (node instanceof List<?> untyped && !untyped.isEmpty()) {
      List<Object> list = (List<Object>) untyped;
      int length = list.size();
      list.addAll(Collections.nCopies(size / bytesOf(list.getFirst()), list.getFirst()));
      record(name + " items");
      list.subList(length, list.size()).clear();
      visitValue(name + "[0]", list.getFirst(), it -> list.set(0, it));
    }
  }

  private void visitValue(String name, Object value, Consumer<Object> setter) {
    if (value instanceof Map || value instanceof List) {
      visit(name, value);
      return;
    }
    setter.accept(
        value instanceof Number ? 999_999_999 : (value + " ").repeat(size / bytesOf(value)));
    record(name);
    setter.accept(value);
  }

  private void record(String name) {
    variants.put(name, new Variant(name, path, yaml.dump(root)));
  }

  /// An upper bound that allows for indentation.
  private int bytesOf(Object value) {
    String text = yaml.dump(value);
    return text.getBytes(StandardCharsets.UTF_8).length + 8 * (int) text.lines().count();
  }
}
