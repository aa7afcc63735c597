package dev.faultline.content;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Links terms of the glossary where a lesson first uses them. Code, headings, links, folded
/// answers, quotations and what stands in quotation marks are left alone. Of names that overlap the
/// longest counts.
///
/// A name with a capital letter is looked for as it is written, any other also at the beginning of
/// a sentence. English names end where words do, and may have an s; Chinese has no such ends.
final class GlossaryTermLinker {

  /// A tag, or text up to the next one. Every character matches, so that none is dropped.
  private static final Pattern TOKEN = Pattern.compile("<(/?)([a-z0-9]+)([^>]*)>|[^<]+|<");

  /// Matched as a whole, so that no name is found inside it.
  private static final String ENTITY = "&#?[a-z0-9]+;";

  private static final Set<String> SKIPPED =
      Set.of(
          "a",
          "code",
          "pre",
          "h2",
          "h3",
          "h4",
          "h5",
          "h6",
          "blockquote",
          "abbr",
          "kbd",
          "ruby",
          "details");
  private static final Pattern SKIPPED_CLASS = Pattern.compile(" class=\"(planned|aside-title)\"");
  private static final String OPENING = "“《「";
  private static final String CLOSING = "”》」";

  private final Language language;
  private final Pattern asked;
  private final Pattern names;
  private final Map<String, GlossaryTerm> byName = new HashMap<>();
  private final Map<String, GlossaryTerm> byId = new HashMap<>();
  private final Set<String> done = new HashSet<>();

  /// @param prose all in which names are looked for
  private GlossaryTermLinker(LinkResolver context, String prose) {
    String lesson = ContentNamespace.local(context.lesson().id());
    Glossary glossary = context.site().glossary();
    this.language = context.language();
    this.asked = Pattern.compile("<a href=\"" + Glossary.url(language) + "#([a-z0-9-]+)\">");
    List<String> all = new ArrayList<>();
    List<GlossaryTerm> particularLast =
        glossary.terms().stream()
            .sorted(Comparator.comparing(term -> !term.lessons().isEmpty()))
            .toList();
    for (GlossaryTerm term : particularLast) {
      byId.put(term.id(), term);
      if (term.lessons().isEmpty() || term.lessons().contains(lesson)) {
        for (String name : term.names(context.textLanguage())) {
          byName.put(key(name), term);
          // Each name is tried at each place of the text, and a lesson uses few of them.
          if (prose.contains(name.substring(1))) {
            all.add(name);
          }
        }
      }
    }
    all.sort(Comparator.comparingInt(String::length).reversed());
    StringBuilder pattern = new StringBuilder("[" + OPENING + CLOSING + "]|" + ENTITY);
    Map<Boolean, List<String>> byStart =
        all.stream().collect(Collectors.partitioningBy(name -> isLatin(name.charAt(0))));
    byStart.forEach((isLatin, group) -> {
      if (!group.isEmpty()) {
        // One cheap test rules out all Latin names in the middle of an English word.
        pattern.append(isLatin ? "|(?<![a-z])" : "|");
        pattern.append(
            group.stream()
                .map(GlossaryTermLinker::patternOf)
                .collect(Collectors.joining("|", "(?:", ")")));
      }
    });
    this.names = Pattern.compile(pattern.toString());
  }

  /// `blocks` of a lesson, with links to the terms of the glossary.
  static List<LessonBlock> link(List<LessonBlock> blocks, LinkResolver context) {
    if (context.site().glossary().terms().isEmpty()) {
      return blocks;
    }
    String prose =
        blocks.stream()
            .map(block -> block instanceof LessonBlock.Prose(String html) ? html : "")
            .collect(Collectors.joining());
    GlossaryTermLinker links = new GlossaryTermLinker(context, prose);
    blocks.forEach(links::noteAsked);
    return blocks.stream()
        .map(block ->
            block instanceof LessonBlock.Prose(String html)
                ? new LessonBlock.Prose(links.link(html))
                : block)
        .toList();
  }

  /// Where an author links a term by hand, that is its link.
  private void noteAsked(LessonBlock block) {
    if (block instanceof LessonBlock.Prose(String html)) {
      asked.matcher(html).results().map(found -> found.group(1)).forEach(done::add);
    }
  }

  private String link(String html) {
    StringBuilder out = new StringBuilder(html.length() + 512);
    Matcher token = TOKEN.matcher(html);
    String skippedUntil = "";
    int depth = 0;
    int quotes = 0;
    while (token.find()) {
      String name = token.group(2);
      if (name == null) {
        quotes = skippedUntil.isEmpty() ? text(token.group(), quotes, out) : quotes;
        out.append(skippedUntil.isEmpty() ? "" : token.group());
        continue;
      }
      boolean opens = token.group(1).isEmpty();
      if (name.equals(skippedUntil)) {
        depth += opens ? 1 : -1;
        skippedUntil = depth == 0 ? "" : skippedUntil;
      } else if (opens && skippedUntil.isEmpty() && isSkipped(name, token.group(3))) {
        skippedUntil = name;
        depth = 1;
      }
      quotes = name.equals("p") || name.equals("li") ? 0 : quotes;
      out.append(asked(token.group()));
    }
    return out.toString();
  }

  private static boolean isSkipped(String name, String attributes) {
    return SKIPPED.contains(name) || SKIPPED_CLASS.matcher(attributes).find();
  }

  /// A tag; that of a link by hand as if it were one of ours.
  private String asked(String tag) {
    Matcher link = asked.matcher(tag);
    GlossaryTerm term = link.matches() ? byId.get(link.group(1)) : null;
    return term == null ? tag : opening(term);
  }

  /// Writes `text` with its links; returns how many quotations are open behind it.
  private int text(String text, int quotesBefore, StringBuilder out) {
    int quotes = quotesBefore;
    int written = 0;
    Matcher found = names.matcher(text);
    while (found.find()) {
      if (OPENING.contains(found.group())) {
        quotes++;
      } else if (CLOSING.contains(found.group())) {
        quotes = Math.max(0, quotes - 1);
      } else if (quotes == 0) {
        GlossaryTerm term = termOf(found.toMatchResult());
        if (term != null && done.add(term.id())) {
          out.append(text, written, found.start());
          out.append(opening(term)).append(found.group()).append("</a>");
          written = found.end();
        }
      }
    }
    out.append(text, written, text.length());
    return quotes;
  }

  private @org.jspecify.annotations.Nullable GlossaryTerm termOf(MatchResult found) {
    String text = found.group();
    GlossaryTerm term = byName.get(key(text));
    return term == null && text.endsWith("s")
        ? byName.get(key(text.substring(0, text.length() - 1)))
        : term;
  }

  private String opening(GlossaryTerm term) {
    String about = term.about().in(language);
    return "<a class=\"term\" href=\""
        + term.url(language)
        + "\" data-about=\""
        + about
            .replace("&", "&amp;")
            .replace("\"", "&quot;")
            .replace("<", "&lt;")
            .replace(">", "&gt;")
        + "\">";
  }

  private static String key(String name) {
    return hasCapital(name.substring(1)) ? name : name.toLowerCase(Locale.ROOT);
  }

  private static boolean hasCapital(String text) {
    return text.chars().anyMatch(Character::isUpperCase);
  }

  private static String patternOf(String name) {
    boolean begins = isLatin(name.charAt(0));
    boolean ends = isLatin(name.charAt(name.length() - 1));
    char first = name.charAt(0);
    String start =
        begins && !hasCapital(name)
            ? "[" + first + Character.toUpperCase(first) + "]"
            : Pattern.quote(name.substring(0, 1));
    // The letter first: what stands before it is much dearer to ask.
    return start
        + (begins ? "(?<![\\p{IsLatin}\\p{N}_-].)" : "")
        + Pattern.quote(name.substring(1))
        + (ends ? "s?(?![\\p{IsLatin}\\p{N}_-])" : "");
  }

  private static boolean isLatin(char c) {
    return c < 0x250 && Character.isLetterOrDigit(c);
  }
}
