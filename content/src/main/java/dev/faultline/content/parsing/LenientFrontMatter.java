package dev.faultline.content.parsing;

import dev.faultline.content.markdown.MarkdownParser;
import dev.faultline.content.parsing.source.ContentFileText;
import dev.faultline.content.parsing.source.FileProblemCollector;
import dev.faultline.content.parsing.source.WhitespaceNormalizer;
import dev.faultline.content.parsing.source.YamlFileReader;
import dev.faultline.content.parsing.source.YamlMapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.owasp.html.Encoding;

/// Reads the front matter of an instructor's lesson, where all of it is optional and the keys of
/// other tools (Obsidian, MkDocs, Jekyll) are ignored.
final class LenientFrontMatter {

  private static final List<String> KNOWN_KEYS =
      List.of("title", "summary", "description", "after", "sources");

  private static final Pattern KEY = Pattern.compile("([^\\s#>|*-][^:：]*?)\\s*[:：].*");
  private static final Pattern FENCE = Pattern.compile("[-－—–―─−]{2,}\\s*");
  private static final Pattern DRAFT =
      Pattern.compile(
          "(?i)(?:(?:draft|private) *[:：]\\s*[\"']?(?:true|yes)|publish(?:ed)? *[:：]\\s*[\"']?(?:false|no))[\"']?\\s*(?:#.*)?");

  /// A level 1 heading, in either notation, with nothing but a table of contents before it.
  private static final Pattern TITLE =
      Pattern.compile(
          "(?i)\\s*+(?:\\[toc]\\s*+)?(?<heading>#[ \\t]+(?<atx>\\S.*)|(?<setext>\\S.*)\\n=+[ \\t]*(?=\\n|\\z))");

  private static final Pattern TITLE_END = Pattern.compile("\\s(?:#+|\\{#[^{}]*})\\s*$");

  private final List<String> lines;
  private final LinkResolver links;

  private LenientFrontMatter(ContentFileText source, LinkResolver links) {
    this.lines = linesOf(source);
    this.links = links;
  }

  /// Reads it from the beginning of a lesson's file; empty, with problems, if its YAML is invalid.
  static Optional<FrontMatter> read(ContentFileText source, LinkResolver links) {
    return new LenientFrontMatter(source, links).read();
  }

  /// Whether the front matter of `source` marks it as a draft. If so, a warning names the line.
  static boolean reportsDraft(ContentFileText source) {
    List<String> lines = linesOf(source);
    int begin = firstContent(lines);
    if (opensFrontMatter(lines, begin)) {
      for (int i = begin + 1; i < lines.size() && !closesFrontMatter(lines.get(i)); i++) {
        if (DRAFT.matcher(lines.get(i)).matches()) {
          source.problems().warn(i + 1, "front.draft", lines.get(i).strip());
          return true;
        }
      }
    }
    return false;
  }

  private static List<String> linesOf(ContentFileText source) {
    return List.of(WhitespaceNormalizer.normalize(source.text()).split("\n", -1));
  }

  private Optional<FrontMatter> read() {
    int begin = firstContent(lines);
    if (!opensFrontMatter(lines, begin)) {
      return Optional.of(of(Optional.empty(), 0));
    }
    int end = begin + 1;
    while (end < lines.size() && !closesFrontMatter(lines.get(end))) {
      end++;
    }
    if (end == lines.size()) {
      links.problem(begin + 1, "front.open");
      return Optional.empty();
    }
    String whole = String.join("\n", lines.subList(begin + 1, end));
    String yaml = isValid(whole) ? whole : knownKeys(begin + 1, end);
    int textStart = end + 1;
    if (yaml.lines().allMatch(line -> line.isBlank() || line.strip().startsWith("#"))) {
      return Optional.of(of(Optional.empty(), textStart));
    }
    return YamlFileReader.read(yaml, begin + 2, links.problems())
        .map(keys -> of(Optional.of(keys), textStart));
  }

  private static int firstContent(List<String> lines) {
    int at = 0;
    while (at < lines.size() && lines.get(at).isBlank()) {
      at++;
    }
    return at;
  }

  /// Three hyphens that are followed by text rather than by keys are a horizontal rule.
  private static boolean opensFrontMatter(List<String> lines, int index) {
    if (index == lines.size() || !FENCE.matcher(lines.get(index)).matches()) {
      return false;
    }
    return lines.stream()
        .skip(index + 1)
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .findFirst()
        .filter(line -> closesFrontMatter(line) || KEY.matcher(line.strip()).matches())
        .isPresent();
  }

  private static boolean closesFrontMatter(String line) {
    return FENCE.matcher(line).matches() || line.stripTrailing().equals("...");
  }

  private boolean isValid(String yaml) {
    FileProblemCollector trial = new FileProblemCollector(links.file(), new ArrayList<>());
    return YamlFileReader.read(yaml, 1, trial).isPresent() && trial.errorCount() == 0;
  }

  /// The YAML with the lines of all other keys left blank, so that their syntax does not matter.
  private String knownKeys(int from, int to) {
    List<String> filtered = new ArrayList<>();
    boolean known = true;
    for (int i = from; i < to; i++) {
      String line = lines.get(i);
      Matcher key = KEY.matcher(line);
      if (key.matches()) {
        known = KNOWN_KEYS.contains(key.group(1).replaceAll("[\"']", ""));
      }
      filtered.add(known ? line : "");
    }
    return String.join("\n", filtered);
  }

  /// Builds the front matter from `keys`. A heading at the top of the text becomes the title and is
  /// removed from the text, unless `keys` give another title.
  ///
  /// @param textStart index of the first line after the front matter
  private FrontMatter of(Optional<YamlMapping> keys, int textStart) {
    String text = String.join("\n", lines.subList(textStart, lines.size()));
    Optional<String> title = value(keys, "title");
    Matcher heading = TITLE.matcher(text);
    if (heading.lookingAt()) {
      String before = text.substring(0, heading.start("heading"));
      String written = plainTitle(heading, textStart + before.split("\n", -1).length);
      if (!written.isEmpty() && title.orElse(written).equals(written)) {
        title = Optional.of(written);
        // The line breaks stay, so that problems are reported with the right line.
        text =
            before
                + heading.group("heading").replaceAll("[^\n]", "")
                + text.substring(heading.end());
      }
    }
    return new FrontMatter(
        title.orElse(links.lesson().title().in(links.textLanguage())),
        value(keys, "summary").or(() -> value(keys, "description")).orElse(""),
        keys.map(it -> it.optionalTexts("after")).orElse(List.of()),
        keys.map(it -> it.optionalTexts("sources")).orElse(List.of()),
        text,
        textStart + 1);
  }

  private static Optional<String> value(Optional<YamlMapping> keys, String key) {
    return keys.filter(it -> it.hasValue(key))
        .flatMap(it -> it.text(key))
        .map(text -> text.value().strip());
  }

  private String plainTitle(Matcher heading, int line) {
    String markdown = heading.group(heading.group("atx") != null ? "atx" : "setext");
    // The prefix keeps a title such as "1. Introduction" from being parsed as a list.
    String prefix = "Title: ";
    String html =
        MarkdownParser.inline(prefix + TITLE_END.matcher(markdown).replaceFirst(""), line, links);
    String plain = Encoding.decodeHtml(html.replaceAll("<[^>]*>", ""), false);
    return plain.replaceFirst("^" + prefix.strip(), "").strip();
  }
}
