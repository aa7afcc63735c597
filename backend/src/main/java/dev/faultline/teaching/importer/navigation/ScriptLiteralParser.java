package dev.faultline.teaching.importer.navigation;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the strings, arrays and objects that a JavaScript or TypeScript file spells out.
///
/// It follows imports of other modules, but never runs a script. Any other expression becomes a
/// [ScriptValue.Computed].
final class ScriptLiteralParser {

  private static final int MAX_DEPTH = 40;
  private static final int MAX_TOKENS = 500_000;

  /// Whitespace, a comment, or a token in group 1: a string, a word, `...` or one character.
  private static final Pattern TOKEN =
      Pattern.compile(
          "\\s++|//.*+|/\\*(?s:.*?)(?:\\*/|\\z)|(\"(?:[^\"\\\\\\n]|\\\\.)*+\"?|'(?:[^'\\\\\\n]|\\\\.)*+'?"
              + "|`(?:[^`\\\\]|\\\\.)*+`?|[\\p{L}\\p{N}_$]++|\\.\\.\\.|\\\\?.)");

  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|(.))");

  /// A token between `import` and `from`.
  private static final Pattern IMPORTED =
      Pattern.compile("(?!(?:import|export)$)[\\p{L}\\p{N}_$]++|[{},*]");

  private static final String DEFAULT = "default";

  /// Functions of VuePress themes that only give their argument a type.
  private static final Set<String> TYPE_HELPERS =
      Set.of("sidebar", "arraySidebar", "objectSidebar");

  private static final Set<String> OPERATORS = Set.of(".", "(", "[", "+", "?", "|", "&");
  private static final Set<String> OPENING = Set.of("(", "[", "{");
  private static final Set<String> CLOSING = Set.of(")", "]", "}", "");

  private final List<ScriptToken> tokens = new ArrayList<>();

  /// The index of each variable's value. It is removed when it is read, so that none is read twice.
  private final Map<String, Integer> variables = new HashMap<>();

  /// Where each imported name comes from.
  private final Map<String, Import> imports = new HashMap<>();

  /// The modules of `export * from`.
  private final List<String> reexported = new ArrayList<>();

  /// The names that other modules have imported from this one.
  private final Set<String> given = new HashSet<>();

  private final Path file;
  private final Function<String, Optional<ScriptLiteralParser>> modules;

  /// The index of the next token to read.
  private int next;

  private record ScriptToken(String text, int line) {}

  private record Import(String module, String name) {}

  /// For a script that is part of a page, and so imports nothing.
  ScriptLiteralParser(String script) {
    this(Path.of(""), script, _ -> Optional.empty());
  }

  /// @param modules finds a module by the name under which `script` imports it
  ScriptLiteralParser(
      Path file, String script, Function<String, Optional<ScriptLiteralParser>> modules) {
    this.file = file;
    this.modules = modules;
    int line = 1;
    for (Matcher token = TOKEN.matcher(script); tokens.size() < MAX_TOKENS && token.find(); ) {
      if (token.group(1) != null) {
        tokens.add(new ScriptToken(token.group(), line));
      }
      line += (int) token.group().chars().filter(it -> it == '\n').count();
    }
    String declared = "";
    for (int i = 0; i < tokens.size(); i++) {
      if (Set.of("const", "let", "var").contains(at(i))) {
        declared = at(i + 1);
      } else if (at(i).equals("=") && !declared.isEmpty()) {
        variables.putIfAbsent(declared, i + 1);
        declared = "";
      } else if (Set.of("import", "export").contains(at(i))) {
        readImport(i + 1);
      }
    }
  }

  /// Records the names of `a, {b, c as d} from "module"` or `* from "module"` at `start`, if that
  /// is what stands there.
  private void readImport(int start) {
    int from = start;
    while (!at(from).equals("from") && IMPORTED.matcher(at(from)).matches()) {
      from++;
    }
    if (!at(from).equals("from") || !isString(at(from + 1))) {
      return;
    }
    String module = unquoted(at(from + 1));
    if (at(start).equals("*") && from == start + 1) {
      reexported.add(module);
    }
    for (int i = start; i < from; i++) {
      String name = i == start ? DEFAULT : at(i - 1).equals("as") ? at(i - 2) : at(i);
      if (Character.isJavaIdentifierStart(at(i).charAt(0)) && !at(i + 1).equals("as")) {
        imports.put(at(i), new Import(module, name));
      }
    }
  }

  /// The value of each property called `name`, in any object.
  List<ScriptValue> properties(String name) {
    List<ScriptValue> values = new ArrayList<>();
    for (next = 1; next < tokens.size(); next++) {
      if (Set.of("{", ",").contains(at(next - 1)) && unquoted(at(next)).equals(name)) {
        // Without a colon, the property is a shorthand such as `{sidebar}`, which names a variable.
        next += at(next + 1).equals(":") ? 2 : 0;
        values.add(value(0));
      }
    }
    return values;
  }

  /// The first property called `name` if it is a string; otherwise empty.
  String text(String name) {
    return properties(name).stream().findFirst().orElse(null)
            instanceof ScriptValue.StringLiteral it
        ? it.text()
        : "";
  }

  /// What the module exports, or the whole of a JSON file.
  ScriptValue exported() {
    return exported(0);
  }

  private ScriptValue exported(int depth) {
    next = 0;
    for (int i = 0; i < tokens.size(); i++) {
      if (Set.of("exports =", "export default", "export const").contains(at(i) + " " + at(i + 1))) {
        next = i + 2;
      }
    }
    return value(depth);
  }

  /// The value that the module exports as `name`. Each is given out once, which ends any cycle.
  private Optional<ScriptValue> export(String name, int depth) {
    if (depth > MAX_DEPTH || !given.add(name)) {
      return Optional.empty();
    }
    // In a cycle of imports, this module is already being read.
    int resume = next;
    Optional<ScriptValue> value;
    if (variables.containsKey(name)) {
      next = variables.remove(name);
      value = Optional.of(value(depth));
    } else if (imports.containsKey(name)) {
      value = follow(imports.get(name), depth);
    } else if (name.equals(DEFAULT)) {
      value = Optional.of(exported(depth));
    } else {
      value =
          reexported.stream()
              .flatMap(it -> follow(new Import(it, name), depth).stream())
              .findFirst();
    }
    next = resume;
    return value;
  }

  private Optional<ScriptValue> follow(Import source, int depth) {
    return modules.apply(source.module()).flatMap(it -> it.export(source.name(), depth + 1));
  }

  /// Reads the value at `next`. A variable stands for the literal that was assigned to it.
  private ScriptValue value(int depth) {
    String token = at(next);
    int line = next < tokens.size() ? tokens.get(next).line : 1;
    ScriptValue value = new ScriptValue.Computed(file, line);
    if (depth > MAX_DEPTH) {
      return value;
    } else if (token.equals("[") || token.equals("{")) {
      value = collection(depth + 1);
    } else if (isString(token)) {
      next++;
      value = new ScriptValue.StringLiteral(unquoted(token), file, line);
    } else if (TYPE_HELPERS.contains(token) && at(next + 1).equals("(")) {
      next += 2;
      value = value(depth + 1);
      skipExpression();
      next++;
    } else if (variables.containsKey(token)) {
      int after = next + 1;
      next = variables.remove(token);
      value = value(depth + 1);
      next = after;
    } else if (imports.containsKey(token)) {
      next++;
      value = follow(imports.get(token), depth).orElse(value);
    } else if (token.equals("require") && isString(at(next + 2)) && at(next + 3).equals(")")) {
      value = follow(new Import(unquoted(at(next + 2)), DEFAULT), depth).orElse(value);
      next += 4;
    }
    // A literal that an operator follows, as in `'a' + b`, is only part of an expression.
    return OPERATORS.contains(at(next)) ? new ScriptValue.Computed(file, line) : value;
  }

  /// Reads an array or an object. In an object, a spread element gets an empty key.
  private ScriptValue collection(int depth) {
    boolean isArray = at(next++).equals("[");
    List<ScriptValue> items = new ArrayList<>();
    Map<String, ScriptValue> fields = new LinkedHashMap<>();
    while (!CLOSING.contains(at(next))) {
      boolean isSpread = at(next).equals("...");
      String key = isSpread ? "" : unquoted(at(next));
      next += isSpread ? 1 : at(next + 1).equals(":") ? 2 : 0;
      ScriptValue value = value(depth);
      items.addAll(
          isSpread && value instanceof ScriptValue.ArrayLiteral array
              ? array.items()
              : List.of(value));
      fields.put(key, value);
      skipExpression();
      next += at(next).equals(",") ? 1 : 0;
    }
    next++;
    return isArray ? new ScriptValue.ArrayLiteral(items) : new ScriptValue.ObjectLiteral(fields);
  }

  /// Advances to the comma or the closing bracket that ends the current expression.
  private void skipExpression() {
    for (int open = 0; next < tokens.size(); next++) {
      open += OPENING.contains(at(next)) ? 1 : CLOSING.contains(at(next)) ? -1 : 0;
      if (open < 0 || (open == 0 && at(next).equals(","))) {
        return;
      }
    }
  }

  private String at(int index) {
    return index < tokens.size() ? tokens.get(index).text : "";
  }

  private static boolean isString(String token) {
    return token.length() > 1 && "\"'`".indexOf(token.charAt(0)) >= 0 && !token.contains("${");
  }

  private static String unquoted(String token) {
    if (!isString(token)) {
      return token;
    }
    return ESCAPE
        .matcher(token.substring(1, token.length() - 1))
        .replaceAll(it ->
            Matcher.quoteReplacement(
                it.group(1) == null
                    ? it.group(2)
                    : Character.toString(Integer.parseInt(it.group(1), 16))));
  }
}
