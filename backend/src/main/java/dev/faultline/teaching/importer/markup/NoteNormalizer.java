package dev.faultline.teaching.importer.markup;

import com.vladsch.flexmark.ast.FencedCodeBlock;
import com.vladsch.flexmark.ast.Heading;
import com.vladsch.flexmark.ast.Paragraph;
import com.vladsch.flexmark.util.ast.DelimitedNode;
import com.vladsch.flexmark.util.ast.Document;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Rewrites block syntax that other tools accept into its equivalent in a lesson.
final class NoteNormalizer {
  private static final int MAX_ROUNDS = 4;

  /// `1.文字` or `1、文字`, which is a list item without its space.
  private static final Pattern TIGHT_ITEM =
      Pattern.compile("^([ \\t>]*[0-9]{1,3})(?:[.)](?=\\p{L})|[、．] ?(?![0-9]))(?=.*\\p{IsHan})");

  private static final Pattern TIGHT_HEADING = Pattern.compile("^(#{2,6})(?=[^#\\s])");

  /// Group 1 is the colon of a definition that has a comment or a heading in place of its term.
  private static final Pattern DEFINITION_WITHOUT_TERM =
      Pattern.compile("(?m)^ *+(?:<!--.*-->|#++ .*)\\n\\s*+(:) ++\\S");

  /// `[link][^1]`, in which CommonMark takes the footnote for the label of the link.
  private static final Pattern LINK_BEFORE_FOOTNOTE =
      Pattern.compile("(?<!])\\[([^\\[\\]^]++)](?=\\[\\^)");

  /// `[![image]][link]`, whose outer link the parser does not see. Group 2 is its label.
  private static final Pattern LINKED_IMAGE =
      Pattern.compile("\\[!(?:\\[[^\\[\\]]*+]){1,2}](\\[([^\\[\\]]++)])");

  /// MkDocs measures the indentation of a footnote's text from the margin, also below a list.
  private static final Pattern INDENTED_FOOTNOTE =
      Pattern.compile("(?m)^ {1,3}(?=\\[\\^[^\\[\\]]++]: *+\\n {4}\\S)");

  /// `[[1]][paper]` or `[[1]]`, which is not a wiki link if its label has a definition.
  private static final Pattern CITATION =
      Pattern.compile("(?<![\\\\!])\\[\\[([^\\[\\]\\n]++)]](?!\\()(?:\\[([^\\[\\]]++)])?");

  private static final Pattern FORMULA = Pattern.compile("(?<![\\\\$])\\$\\$([^$`]++)\\$\\$");

  /// A link definition, which the parser would make part of the underlined heading below it.
  private static final Pattern DEFINITION_ABOVE_HEADING =
      Pattern.compile("(?m)^\\[[^\\[\\]^]++]: ++\\S++(?=\\n(?:\\w.*+\\n)?(?:=++|-{2,}+)$)");

  /// Text between two pairs of asterisks. Groups 1 and 3 are the spaces inside them.
  private static final Pattern BOLD =
      Pattern.compile(
          "(?<![*\\\\\\w])\\*\\*(\\h*+)([^*\\n]{0,500}[^*\\s\\h\\\\])(\\h*+)\\*\\*(?!\\*)");

  private NoteNormalizer() {}

  /// GitBook and kramdown show `$$x$$` inline unless it is alone on its line.
  static void inlineFormulas(NoteBuffer note) {
    for (MatchResult it : FORMULA.matcher(note.syntax().withoutCode()).results().toList()) {
      String before = note.before(it.start());
      String after = note.text().substring(it.end(), note.text().indexOf('\n', it.end()));
      String tex = note.source(it, 1).strip();
      if (!it.group().contains("\n") && !(before + after).matches("[\\s>]*")) {
        // Beside a letter or before a digit, a single dollar sign is taken for a price.
        boolean isPlain =
            !before.matches(".*\\w") && !after.matches("\\w.*") && !tex.matches("\\d.*");
        note.replace(it.start(), it.end(), isPlain ? "$" + tex + "$" : "$`" + tex + "`$");
      }
    }
    note.apply();
  }

  static void normalize(NoteBuffer note) {
    disambiguate(note);
    String before = "";
    for (int round = 0; round < MAX_ROUNDS && !before.equals(note.text()); round++) {
      before = note.text();
      note.setLines(
          new IndentedProse(note.syntax(), line -> note.report(line, "text.unindented"))
              .unindented());
    }
    NoteSyntax syntax = note.syntax();
    List<String> lines = syntax.lines();
    for (Paragraph paragraph : syntax.all(Paragraph.class)) {
      addSpaces(lines, syntax.firstLine(paragraph), syntax.lastLine(paragraph), note::report);
    }
    syntax.all(Heading.class).forEach(toAtx(syntax, lines));
    for (FencedCodeBlock code : syntax.all(FencedCodeBlock.class)) {
      // Footnotes that are appended to the last lesson must not become part of its code.
      if (code.getClosingMarker().isEmpty() && code.getParent() instanceof Document) {
        lines.add(lines.removeLast() + "\n" + code.getOpeningMarker());
        note.report(syntax.firstLine(code), "code.unclosed");
      }
    }
    note.setLines(lines);
    tightenBold(note);
  }

  /// Moves a space out of `**Note: **text`, whose asterisks would be shown as they are.
  private static void tightenBold(NoteBuffer note) {
    if (note.findInProse(BOLD).isEmpty()) {
      return;
    }
    // The asterisks that already work are blanked out, so that no pair is made of them.
    StringBuilder prose = new StringBuilder(note.syntax().prose());
    for (DelimitedNode it : note.syntax().all(DelimitedNode.class)) {
      prose.setCharAt(it.getOpeningMarker().getStartOffset(), '_');
      prose.setCharAt(it.getClosingMarker().getStartOffset(), '_');
    }
    for (MatchResult it : BOLD.matcher(prose).results().toList()) {
      String text = note.source(it, 2);
      boolean isChinese = text.codePoints().anyMatch(Character::isIdeographic);
      boolean isOneSided = it.group(1).isEmpty() != it.group(3).isEmpty();
      // In `**args and **kwargs`, the second pair begins a word. In `2 ** 3 ** 4`, both are
      // operators.
      boolean beginsWord =
          Character.isLetterOrDigit(prose.charAt(it.end())) && !text.matches(".*[:.!?]");
      if (!(it.group(1) + it.group(3)).isEmpty() && (isChinese || (isOneSided && !beginsWord))) {
        String before = note.before(it.start()).isBlank() ? "" : it.group(1);
        note.replace(it.start(), it.end(), before + "**" + text + "**" + it.group(3));
        note.report(note.lineOf(it.start()), "text.bold");
      }
    }
    note.apply();
  }

  /// Rewrites the link, footnote and definition syntax that CommonMark would misread. Each
  /// pattern's comment describes one case.
  private static void disambiguate(NoteBuffer note) {
    DEFINITION_WITHOUT_TERM
        .matcher(note.text())
        .results()
        .filter(it -> note.syntax().prose().charAt(it.start(1)) == ':')
        .forEach(it -> note.replace(it.start(1), it.end(1), "-"));
    for (MatchResult link : note.findInProse(LINK_BEFORE_FOOTNOTE)) {
      if (note.syntax().definedUrl(link.group(1)).isPresent()) {
        note.replace(link.end() - 1, link.end(), "][]");
      }
    }
    for (MatchResult link : note.findInProse(CITATION)) {
      String text = note.source(link, 1);
      if (link.group(2) != null && note.syntax().definedUrl(link.group(2)).isPresent()) {
        note.replace(link.start(), link.end(1) + 2, "[&#91;" + text + "&#93;]");
      } else if (note.syntax()
          .definedUrl(link.group(1))
          .filter(it -> it.matches("\\w+://.*") || text.matches("\\d+"))
          .isPresent()) {
        note.replace(link.start(), link.end(1) + 2, "&#91;[" + text + "]&#93;");
      }
    }
    for (MatchResult link : note.findInProse(LINKED_IMAGE)) {
      note.syntax()
          .definedUrl(link.group(2))
          .ifPresent(url -> note.replace(link.start(1), link.end(1), "(" + url + ")"));
    }
    note.findInProse(DEFINITION_ABOVE_HEADING)
        .forEach(it -> note.replace(it.end(), it.end() + 1, "\n\n"));
    note.findInProse(INDENTED_FOOTNOTE).forEach(it -> note.replace(it.start(), it.end(), ""));
    note.apply();
  }

  private static void addSpaces(
      List<String> lines, int first, int last, BiConsumer<Integer, String> notices) {
    boolean isList = TIGHT_ITEM.matcher(lines.get(first)).find();
    for (int line = first; line <= last; line++) {
      String spaced = TIGHT_HEADING.matcher(lines.get(line)).replaceFirst("$1 ");
      spaced = isList ? TIGHT_ITEM.matcher(spaced).replaceFirst("$1. ") : spaced;
      // `set` returns the previous line.
      if (!spaced.equals(lines.set(line, spaced))) {
        notices.accept(line, "text.spaced");
      }
    }
  }

  /// Writes an underlined heading with `#`, so that every heading is a single line.
  private static Consumer<Heading> toAtx(NoteSyntax syntax, List<String> lines) {
    return heading -> {
      if (heading.isSetextHeading() && heading.getParent() instanceof Document) {
        int first = syntax.firstLine(heading);
        List<String> own = lines.subList(first, syntax.lastLine(heading) + 1);
        String title = String.join(" ", own.subList(0, own.size() - 1)).strip();
        own.replaceAll(_ -> "");
        lines.set(first, "#".repeat(heading.getLevel()) + " " + title);
      }
    };
  }
}
