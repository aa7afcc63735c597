package dev.faultline.importer.source;

import java.util.ArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/// Reads the tables, arrays and values of TOML into the nodes of YAML. Every value is a string.
final class TomlReader {
  private static final int MAX_DEPTH = 32;
  private static final Pattern SPACE = Pattern.compile("(?:\\s|#.*+)*+");
  private static final Pattern KEY = Pattern.compile("[\\p{L}\\w-]++");
  private static final Pattern VALUE = Pattern.compile("[^,\\]}#\\n\"']++");
  private static final Pattern STRING =
      Pattern.compile("(?s)(\"{3}|'{3}).*?\\1(?![\"'])|\"(?:[^\"\\\\\\n]|\\\\.)*+\"|'[^'\\n]*+'");

  private final String text;
  private int at;

  private TomlReader(String text) {
    this.text = text;
  }

  /// @throws YAMLException if `text` is not TOML
  static Node parse(String text) {
    TomlReader reader = new TomlReader(text);
    MappingNode root = table();
    MappingNode current = root;
    while (reader.hasMore()) {
      if (reader.skip("[")) {
        current = reader.header(root);
      } else {
        reader.assignment(current, 0);
      }
    }
    return root;
  }

  private MappingNode header(MappingNode root) {
    boolean isArray = skip("[");
    MappingNode parent = root;
    String key = token(KEY);
    for (; skip("."); key = token(KEY)) {
      parent = tableAt(parent, key);
    }
    if (!skip(isArray ? "]]" : "]")) {
      throw invalid();
    }
    if (isArray && child(parent, key, array()) instanceof SequenceNode tables) {
      tables.getValue().add(table());
    }
    return tableAt(parent, key);
  }

  private void assignment(MappingNode table, int depth) {
    String key = token(KEY);
    if (depth < MAX_DEPTH && skip(".")) {
      assignment(tableAt(table, key), depth + 1);
    } else if (skip("=")) {
      table.getValue().add(new NodeTuple(scalar(key), value(depth + 1)));
    } else {
      throw invalid();
    }
  }

  private Node value(int depth) {
    if (depth > MAX_DEPTH) {
      throw invalid();
    } else if (skip("[")) {
      SequenceNode array = array();
      for (; !skip("]"); skip(",")) {
        array.getValue().add(value(depth + 1));
      }
      return array;
    } else if (skip("{")) {
      MappingNode table = table();
      for (; !skip("}"); skip(",")) {
        assignment(table, depth);
      }
      return table;
    }
    return scalar(token(VALUE));
  }

  /// Reads a string, or else what `bare` matches.
  private String token(Pattern bare) {
    boolean isString = hasMore() && "\"'".indexOf(text.charAt(at)) >= 0;
    Matcher token = (isString ? STRING : bare).matcher(text).region(at, text.length());
    if (!token.lookingAt()) {
      throw invalid();
    }
    at = token.end();
    int quotes = !isString ? 0 : token.group(1) == null ? 1 : 3;
    String value = text.substring(token.start() + quotes, at - quotes);
    return token.group().startsWith("\"") ? value.replaceAll("\\\\([\"\\\\])", "$1") : value;
  }

  private boolean skip(String mark) {
    boolean isNext = hasMore() && text.startsWith(mark, at);
    at += isNext ? mark.length() : 0;
    return isNext;
  }

  private boolean hasMore() {
    Matcher space = SPACE.matcher(text).region(at, text.length());
    at = space.lookingAt() ? space.end() : at;
    return at < text.length();
  }

  /// The name of an array of tables stands for its last table.
  private MappingNode tableAt(MappingNode parent, String key) {
    Node node = child(parent, key, table());
    if (node instanceof SequenceNode tables && !tables.getValue().isEmpty()) {
      node = tables.getValue().getLast();
    }
    if (node instanceof MappingNode table) {
      return table;
    }
    throw invalid();
  }

  private static Node child(MappingNode parent, String key, Node ifAbsent) {
    for (NodeTuple entry : parent.getValue()) {
      if (((ScalarNode) entry.getKeyNode()).getValue().equals(key)) {
        return entry.getValueNode();
      }
    }
    parent.getValue().add(new NodeTuple(scalar(key), ifAbsent));
    return ifAbsent;
  }

  private YAMLException invalid() {
    return new YAMLException(
        "invalid TOML on line " + (text.substring(0, at) + " ").lines().count());
  }

  private static MappingNode table() {
    return new MappingNode(Tag.MAP, new ArrayList<>(), DumperOptions.FlowStyle.AUTO);
  }

  private static SequenceNode array() {
    return new SequenceNode(Tag.SEQ, new ArrayList<>(), DumperOptions.FlowStyle.AUTO);
  }

  private static Node scalar(String value) {
    return new ScalarNode(Tag.STR, value, null, null, DumperOptions.ScalarStyle.PLAIN);
  }
}
