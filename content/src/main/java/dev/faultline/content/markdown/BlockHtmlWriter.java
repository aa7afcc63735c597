package dev.faultline.content.markdown;

import com.vladsch.flexmark.ast.BlockQuote;
import com.vladsch.flexmark.ast.BulletList;
import com.vladsch.flexmark.ast.FencedCodeBlock;
import com.vladsch.flexmark.ast.Heading;
import com.vladsch.flexmark.ast.HtmlBlock;
import com.vladsch.flexmark.ast.HtmlCommentBlock;
import com.vladsch.flexmark.ast.IndentedCodeBlock;
import com.vladsch.flexmark.ast.ListBlock;
import com.vladsch.flexmark.ast.ListItem;
import com.vladsch.flexmark.ast.OrderedList;
import com.vladsch.flexmark.ast.Paragraph;
import com.vladsch.flexmark.ast.Reference;
import com.vladsch.flexmark.ast.ThematicBreak;
import com.vladsch.flexmark.ext.admonition.AdmonitionBlock;
import com.vladsch.flexmark.ext.definition.DefinitionItem;
import com.vladsch.flexmark.ext.definition.DefinitionList;
import com.vladsch.flexmark.ext.definition.DefinitionTerm;
import com.vladsch.flexmark.ext.footnotes.FootnoteBlock;
import com.vladsch.flexmark.ext.gfm.tasklist.TaskListItem;
import com.vladsch.flexmark.util.ast.Node;
import dev.faultline.content.markdown.syntax.FormulaBlock;
import dev.faultline.content.markdown.syntax.MarkdownDirectiveLine;
import dev.faultline.content.markdown.syntax.MarkdownTable;
import dev.faultline.content.markdown.syntax.MarkdownTableRowSplitter;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/// Writes paragraphs, lists, tables, code and quotations.
final class BlockHtmlWriter {

  /// Lets a wide table scroll, also by keyboard.
  static final String TABLE_WRAPPER = "<div class=\"table\" tabindex=\"0\">\n";

  /// A table of up to this many cells may have rows of any length.
  private static final int SMALL_TABLE_CELLS = 100;

  private static final Pattern TABLE_OF_CONTENTS =
      Pattern.compile("(?i)(?:\\[toc]|\\[\\[_?toc_?]])\\s*");

  /// Languages of code blocks that other tools draw or run.
  private static final Set<String> UNSUPPORTED_LANGUAGES =
      Set.of("plantuml", "puml", "flow", "sequence", "dataview", "dataviewjs");

  private final MarkdownContext context;
  private final LineNumberIndex lines;
  private final InlineHtmlWriter inline;
  private final HeadingIndex headings;
  private boolean hasContents;

  BlockHtmlWriter(
      MarkdownContext context,
      LineNumberIndex lines,
      InlineHtmlWriter inline,
      HeadingIndex headings) {
    this.context = context;
    this.lines = lines;
    this.inline = inline;
    this.headings = headings;
  }

  void children(Node parent, StringBuilder out) {
    for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
      write(child, out);
    }
  }

  void write(Node node, StringBuilder out) {
    switch (node) {
      case Paragraph paragraph -> paragraph(paragraph, out);
      case BulletList list -> element("ul", list, out);
      case OrderedList list -> orderedList(list, out);
      case DefinitionList list -> element("dl", list, out);
      case DefinitionTerm term -> element("dt", term, out);
      case DefinitionItem item ->
          element(item.getParent() instanceof DefinitionList ? "dd" : "div", item, out);
      case ListItem item -> listItem(item, out);
      case Heading heading -> heading(heading, out);
      case BlockQuote quote ->
          Alert.takeFrom(quote)
              .ifPresentOrElse(
                  alert -> alert(alert, quote, out), () -> element("blockquote", quote, out));
      case AdmonitionBlock block -> alert(Alert.of(block), block, out);
      case FormulaBlock formula -> formula(formula, out);
      case FencedCodeBlock code -> fencedCode(code, out);
      case IndentedCodeBlock code -> code("", CodeBlockText.of(code), out);
      case MarkdownTable table -> table(table, out);
      case ThematicBreak rule -> out.append("<hr />\n");
      case HtmlCommentBlock comment -> {}
      case HtmlBlock block ->
          inline.rawHtml().write(block, block.getContentChars().toString(), out);
      case FootnoteBlock note -> {} // written at the end
      case Reference reference -> {} // a link's definition
      default ->
          throw new IllegalStateException(
              "cannot render " + node.getNodeName() + " at line " + lineOf(node));
    }
  }

  private void element(String name, Node node, StringBuilder out) {
    out.append('<').append(name).append(">\n");
    children(node, out);
    out.append("</").append(name).append(">\n");
  }

  private void heading(Heading heading, StringBuilder out) {
    // A heading has no section in a footnote, or in a text that is not a whole lesson.
    MarkdownSection section = headings.of(heading).orElse(null);
    if (section == null && context.hasSubheadings()) {
      out.append("<h3>");
      inline.run(heading, out);
      out.append("</h3>\n");
      return;
    }
    if (section == null) {
      context.warning(lineOf(heading), "heading.misplaced");
      out.append("<p><strong>");
      inline.run(heading, out);
      out.append("</strong></p>\n");
      return;
    }
    out.append("<h").append(section.level());
    out.append(" id=\"").append(HtmlEscaper.text(section.id())).append("\">");
    inline.run(heading, out);
    out.append("</h").append(section.level()).append(">\n");
  }

  private void alert(Alert alert, Node body, StringBuilder out) {
    String style = alert.kind().directive();
    String title = inline.title(alert.titleIn(context.locale()), lineOf(body));
    if (alert.fold().isEmpty()) {
      out.append("<aside class=\"").append(style).append("\" role=\"note\">\n");
      out.append("<p class=\"aside-title\">").append(title).append("</p>\n");
    } else {
      out.append("<details class=\"").append(style);
      out.append(alert.fold().equals("+") ? "\" open=\"open\">\n" : "\">\n");
      out.append("<summary>").append(title).append("</summary>\n");
    }
    children(body, out);
    out.append(alert.fold().isEmpty() ? "</aside>\n" : "</details>\n");
  }

  private void paragraph(Paragraph paragraph, StringBuilder out) {
    if (paragraph.getChars().startsWith(MarkdownDirectiveLine.FENCE)) {
      context.problem(
          lineOf(paragraph),
          "directive.indented",
          paragraph.getChars().toString().lines().findFirst().orElse(""));
      return;
    }
    if (!hasContents && TABLE_OF_CONTENTS.matcher(paragraph.getChars()).matches()) {
      hasContents = true;
      headings.writeContents(out);
      return;
    }
    // A term, or an item of a list without blank lines, gets no `p` element.
    boolean tight =
        paragraph.getParent() instanceof DefinitionTerm
            || (paragraph.getParent() instanceof ListItem item
                && item.getParent() instanceof ListBlock list
                && !(list instanceof DefinitionList)
                && list.isTight());
    out.append(tight ? "" : "<p>");
    if (paragraph.getParent() instanceof TaskListItem task && paragraph.getPrevious() == null) {
      out.append("<label><input type=\"checkbox\" disabled=\"disabled\"");
      out.append(task.isItemDoneMarker() ? " checked=\"checked\" /> " : " /> ");
      inline.run(paragraph, out);
      out.append("</label>");
    } else {
      inline.run(paragraph, out);
    }
    out.append(tight ? "" : "</p>\n");
  }

  private void listItem(ListItem item, StringBuilder out) {
    out.append(item instanceof TaskListItem ? "<li class=\"task-item\">" : "<li>");
    children(item, out);
    out.append("</li>\n");
  }

  private void orderedList(OrderedList list, StringBuilder out) {
    int start = list.getStartNumber();
    out.append(start == 1 ? "<ol>\n" : "<ol start=\"" + start + "\">\n");
    children(list, out);
    out.append("</ol>\n");
  }

  private void formula(FormulaBlock formula, StringBuilder out) {
    if (!formula.isClosed()) {
      context.warning(lineOf(formula), "markdown.formula.open");
    }
    code("math", formula.tex(), out);
  }

  private void fencedCode(FencedCodeBlock code, StringBuilder out) {
    String language = CodeBlockText.language(code);
    if (UNSUPPORTED_LANGUAGES.contains(language)) {
      context.warning(lineOf(code), "unsupported.diagram", language);
    }
    String text = CodeBlockText.of(code);
    UnsupportedSyntax.INCLUDE
        .matcher(text)
        .results()
        .findFirst()
        .ifPresent(it ->
            context.warning(
                new LineNumberIndex(text, lineOf(code) + 1).of(it.start()),
                "unsupported.template",
                MarkdownMistake.quoted(it.group())));
    CodeBlockText.title(code)
        .ifPresent(title ->
            out.append("<p class=\"code-title\">")
                .append(HtmlEscaper.text(title))
                .append("</p>\n"));
    code(language, text, out);
  }

  /// The browser draws blocks in the languages `math` and `mermaid`.
  private static void code(String language, String text, StringBuilder out) {
    // Focusable, so that keyboard users can scroll a wide listing.
    out.append("<pre tabindex=\"0\"><code");
    if (language.matches("[a-z][a-z0-9+-]*")) {
      out.append(" class=\"language-").append(language).append('"');
    }
    out.append('>');
    if (language.equals("java")) {
      out.append(JavaHighlighter.html(text));
    } else {
      HtmlEscaper.text(text, out);
    }
    out.append("</code></pre>\n");
  }

  private void table(MarkdownTable table, StringBuilder out) {
    // Short rows are filled up, so the HTML could grow with the square of the text. A table in
    // which every cell is written has more characters than cells.
    long rowCount = StreamSupport.stream(table.getChildren().spliterator(), false).count();
    if (rowCount * table.columns().size() > Math.max(SMALL_TABLE_CELLS, table.getTextLength())) {
      context.problem(lineOf(table), "table.sparse", table.columns().size(), rowCount);
      return;
    }
    out.append(TABLE_WRAPPER).append("<table>\n<thead>\n");
    row(table.getFirstChild(), table, out);
    out.append("</thead>\n");
    if (table.getFirstChild().getNext() != null) {
      out.append("<tbody>\n");
      for (Node row = table.getFirstChild().getNext(); row != null; row = row.getNext()) {
        row(row, table, out);
      }
      out.append("</tbody>\n");
    }
    out.append("</table>\n</div>\n");
  }

  /// Writes a cell for each column. Missing cells are empty; extra cells are dropped, and reported
  /// unless they are empty.
  private void row(Node row, MarkdownTable table, StringBuilder out) {
    Node cell = row.getFirstChild();
    out.append("<tr>");
    for (MarkdownTable.Alignment alignment : table.columns()) {
      // An empty corner cell labels nothing, so screen readers must not take it for a header.
      String name = row.getPrevious() == null && cell != null && cell.hasChildren() ? "th" : "td";
      out.append('<').append(name).append(name.equals("th") ? " scope=\"col\"" : "");
      if (alignment != MarkdownTable.Alignment.PLAIN) {
        String side = alignment.name().toLowerCase(Locale.ROOT);
        out.append(" class=\"align-").append(side).append('"');
      }
      out.append('>');
      if (cell != null) {
        inline.run(cell, out);
        cell = cell.getNext();
      }
      out.append("</").append(name).append('>');
    }
    out.append("</tr>\n");
    for (; cell != null; cell = cell.getNext()) {
      if (cell.hasChildren()) {
        int cells = MarkdownTableRowSplitter.cells(row.getChars()).size();
        context.warning(lineOf(row), "table.row", cells, table.columns().size());
        return;
      }
    }
  }

  private int lineOf(Node node) {
    return lines.of(node.getStartOffset());
  }
}
