package dev.faultline.content.markdown;

import com.vladsch.flexmark.ast.Heading;
import com.vladsch.flexmark.ast.Text;
import com.vladsch.flexmark.ext.footnotes.FootnoteBlock;
import com.vladsch.flexmark.util.ast.Node;
import dev.faultline.content.markdown.syntax.SyntaxTree;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The headings of a text with their ids and levels. It is built before the text is written,
/// because links and `[TOC]` can refer to later headings.
///
/// In *strict* mode, which applies to the built-in lessons, every heading needs an explicit
/// `{#id}`. Elsewhere a missing id is derived from the heading's text.
final class HeadingIndex {

  /// The characters of an id outside the built-in lessons.
  static final String ID_CHARACTERS = "\\p{L}\\p{N}\\p{M}_-";

  private static final Pattern EXPLICIT_ID = Pattern.compile("\\{\\s*+#([^{}]*+)}\\s*+$");
  private static final Pattern STRICT_ID = Pattern.compile("[a-z][a-z0-9-]*");
  private static final Pattern NOT_IN_ID = Pattern.compile("[^" + ID_CHARACTERS + "]");
  private static final Pattern RESERVED_ID =
      Pattern.compile("(fn|fnref|figure|exercise|lesson|page)-.*|main|sources");
  private static final int MAX_ID_CHARACTERS = 1_000;
  private static final int MAX_STRICT_LEVEL = 4;
  private static final int MAX_LEVEL = 6;

  private final LineNumberIndex lines;
  private final MarkdownContext context;
  private final List<MarkdownSection> sections = new ArrayList<>();
  private final IdentityHashMap<Heading, MarkdownSection> byHeading = new IdentityHashMap<>();
  private final IdentityHashMap<Heading, String> explicitIds = new IdentityHashMap<>();
  private final Set<String> ids = new HashSet<>();
  private final Map<String, Integer> repeats = new HashMap<>();

  HeadingIndex(Node document, LineNumberIndex lines, MarkdownContext context) {
    this.lines = lines;
    this.context = context;
    List<Heading> headings = new ArrayList<>();
    for (Node node : document.getDescendants()) {
      if (node instanceof Heading heading
          && context.isFullDocument()
          && heading.getAncestorOfType(FootnoteBlock.class) == null) {
        headings.add(heading);
        takeExplicitId(heading);
      }
    }
    // The page's title is its only h1.
    int shift = !context.isStrict() && headings.stream().anyMatch(h -> h.getLevel() == 1) ? 1 : 0;
    for (Heading heading : headings) {
      String text = SyntaxTree.plainText(heading);
      String id = explicitIds.containsKey(heading) ? explicitIds.get(heading) : newId(text);
      int level = Math.min(heading.getLevel() + shift, MAX_LEVEL);
      sections.add(new MarkdownSection(level, id, text, lines.of(heading.getStartOffset())));
      byHeading.put(heading, sections.getLast());
    }
  }

  /// In the order of the text.
  List<MarkdownSection> sections() {
    return sections;
  }

  /// Empty where the text may have no heading.
  Optional<MarkdownSection> of(Heading heading) {
    return Optional.ofNullable(byHeading.get(heading));
  }

  /// The id that a link to `#fragment` means: editors also accept the heading's text, and encode
  /// it.
  String resolve(String fragment) {
    String decoded;
    try {
      decoded = URLDecoder.decode(fragment.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notEncoded) {
      decoded = fragment;
    }
    String slug = unreserved(slug(decoded));
    return !ids.contains(decoded) && ids.contains(slug) ? slug : decoded;
  }

  /// Writes a nested list of links to the headings.
  void writeContents(StringBuilder out) {
    // These are the heading levels of the lists that are still open, the outermost first.
    List<Integer> open = new ArrayList<>();
    out.append("<div class=\"toc\">");
    for (MarkdownSection section : sections) {
      while (open.size() > 1 && section.level() <= open.get(open.size() - 2)) {
        open.removeLast();
        out.append("</li></ul>");
      }
      if (open.isEmpty() || section.level() > open.getLast()) {
        out.append("<ul>");
      } else {
        open.removeLast();
        out.append("</li>");
      }
      open.add(section.level());
      out.append("<li><a href=\"#").append(HtmlEscaper.text(section.id())).append("\">");
      out.append(HtmlEscaper.text(section.text())).append("</a>");
    }
    out.append("</li></ul>".repeat(open.size())).append("</div>\n");
  }

  /// Takes `{#id}` off the end of `heading`.
  private void takeExplicitId(Heading heading) {
    int line = lines.of(heading.getStartOffset());
    int level = heading.getLevel();
    if (context.isStrict() && (level < 2 || level > MAX_STRICT_LEVEL)) {
      context.problem(line, "heading.level", heading.getText(), level);
    }
    if (heading.getLastChild() instanceof Text text) {
      Matcher matcher = EXPLICIT_ID.matcher(text.getChars());
      if (matcher.find()) {
        String id = matcher.group(1).strip();
        text.setChars(text.getChars().subSequence(0, matcher.start()).trimEnd());
        if (claimId(id, line) || context.isStrict()) {
          explicitIds.put(heading, id);
        }
        return;
      }
    }
    if (context.isStrict()) {
      context.problem(line, "heading.id.missing", heading.getText());
      explicitIds.put(heading, "");
    }
  }

  /// Claims `id` and returns true, or warns and returns false if it is malformed, reserved or
  /// taken.
  private boolean claimId(String id, int line) {
    boolean isWellFormed =
        context.isStrict()
            ? STRICT_ID.matcher(id).matches()
            : !id.isEmpty() && !NOT_IN_ID.matcher(id).find();
    if (!isWellFormed || id.length() > MAX_ID_CHARACTERS || RESERVED_ID.matcher(id).matches()) {
      context.warning(line, "heading.id.refused", id);
      return false;
    }
    if (!ids.add(id)) {
      context.warning(line, "heading.id.taken", id);
      return false;
    }
    return true;
  }

  /// As on GitHub: the second heading "Setup" is `setup-1`.
  private String newId(String text) {
    String base = unreserved(slug(text));
    String id = base;
    while (!ids.add(id)) {
      id = unreserved(base + "-" + repeats.merge(base, 1, Integer::sum));
    }
    return id;
  }

  private static String slug(String text) {
    String slug = NOT_IN_ID.matcher(text.toLowerCase(Locale.ROOT).replace(' ', '-')).replaceAll("");
    return slug.isEmpty() || slug.length() > MAX_ID_CHARACTERS ? "section" : slug;
  }

  /// Returns `id`, with a prefix if the page's own elements use such ids.
  static String unreserved(String id) {
    return RESERVED_ID.matcher(id).matches() ? "section-" + id : id;
  }
}
