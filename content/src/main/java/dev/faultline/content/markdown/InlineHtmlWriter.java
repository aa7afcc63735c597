package dev.faultline.content.markdown;

import com.vladsch.flexmark.ast.AutoLink;
import com.vladsch.flexmark.ast.Code;
import com.vladsch.flexmark.ast.Emphasis;
import com.vladsch.flexmark.ast.HardLineBreak;
import com.vladsch.flexmark.ast.HtmlEntity;
import com.vladsch.flexmark.ast.HtmlInline;
import com.vladsch.flexmark.ast.HtmlInlineComment;
import com.vladsch.flexmark.ast.Image;
import com.vladsch.flexmark.ast.ImageRef;
import com.vladsch.flexmark.ast.Link;
import com.vladsch.flexmark.ast.MailLink;
import com.vladsch.flexmark.ast.RefNode;
import com.vladsch.flexmark.ast.Reference;
import com.vladsch.flexmark.ast.SoftLineBreak;
import com.vladsch.flexmark.ast.StrongEmphasis;
import com.vladsch.flexmark.ast.Text;
import com.vladsch.flexmark.ext.footnotes.Footnote;
import com.vladsch.flexmark.ext.footnotes.FootnoteBlock;
import com.vladsch.flexmark.util.ast.Document;
import com.vladsch.flexmark.util.ast.Node;
import com.vladsch.flexmark.util.sequence.BasedSequence;
import dev.faultline.content.markdown.syntax.CjkLineJoiner;
import dev.faultline.content.markdown.syntax.DoubledDelimiters;
import dev.faultline.content.markdown.syntax.InlineSyntaxParser.Embed;
import dev.faultline.content.markdown.syntax.InlineSyntaxParser.Formula;
import dev.faultline.content.markdown.syntax.MarkdownTable;
import dev.faultline.content.markdown.syntax.SyntaxTree;
import java.util.regex.Pattern;

/// Writes the inline content of a Markdown paragraph, heading or table cell as HTML. *Strict* mode
/// applies to the built-in lessons, and allows less syntax.
final class InlineHtmlWriter {

  private static final Pattern IMAGE_FILE =
      Pattern.compile("(?i).*\\.(?:png|jpe?g|gif|webp|svg|bmp|avif)");

  private static final int MAX_EXPANDED_CHARACTERS = 1_000_000;

  private final MarkdownContext context;
  private final LineNumberIndex lines;
  private final FootnoteNumbering footnotes;
  private final HeadingIndex headings;

  /// Holds the footnotes and link definitions.
  private final Document document;

  private final LinkWriter links;
  private final ImageWriter images;
  private final RawHtmlWriter rawHtml;

  /// Whether a link is open, inside which a URL is only text.
  private boolean inLink;

  private long expandedCharacters;

  InlineHtmlWriter(
      MarkdownContext context,
      LineNumberIndex lines,
      FootnoteNumbering footnotes,
      HeadingIndex headings,
      Document document) {
    this.headings = headings;
    this.document = document;
    this.context = context;
    this.lines = lines;
    this.footnotes = footnotes;
    this.links = new LinkWriter(context, headings);
    this.images = new ImageWriter(context, () -> inLink);
    this.rawHtml = new RawHtmlWriter(context, lines, links, images);
  }

  RawHtmlWriter rawHtml() {
    return rawHtml;
  }

  /// The HTML of a callout's title, which can use the text's footnotes and link definitions.
  String title(String text, int line) {
    StringBuilder out = new StringBuilder();
    MarkdownParser.title(text)
        .ifPresentOrElse(
            title ->
                new InlineHtmlWriter(
                        context, new LineNumberIndex(text, line), footnotes, headings, document)
                    .run(title, out),
            () -> HtmlEscaper.text(text, out));
    return out.toString();
  }

  /// Writes a run of text: a paragraph, a heading or a table's cell.
  void run(Node run, StringBuilder out) {
    StringBuilder html = new StringBuilder();
    inLink = false;
    children(run, html);
    out.append(CjkLineJoiner.joinLines(html.toString()));
  }

  private void children(Node parent, StringBuilder out) {
    // A URL can span several nodes: the parser cuts text at entities and underscores.
    StringBuilder text = new StringBuilder();
    for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
      if (child instanceof Text || child instanceof HtmlEntity) {
        text.append(child.getChars().unescape());
      } else {
        flush(text, out);
        write(child, out);
      }
    }
    flush(text, out);
  }

  private void flush(StringBuilder text, StringBuilder out) {
    if (inLink) {
      HtmlEscaper.text(text, out);
    } else {
      links.writeText(text.toString(), out);
    }
    text.setLength(0);
  }

  private void write(Node node, StringBuilder out) {
    switch (node) {
      case Emphasis emphasis -> element("em", emphasis, out);
      case StrongEmphasis strong -> element("strong", strong, out);
      case DoubledDelimiters.Span span -> element(span.element(), span, out);
      case Code code -> code(code, out);
      case Formula formula -> formula(formula, out);
      case SoftLineBreak line -> out.append('\n');
      case HardLineBreak line -> out.append("<br />\n");
      case Link link -> link(link.getUrl(), link.getTitle(), link, out);
      case AutoLink link -> textLink(link.getText().toString(), link.getText(), link, out);
      case MailLink link when context.isStrict() -> HtmlEscaper.text(link.getText(), out);
      case MailLink link -> textLink("mailto:" + link.getText(), link.getText(), link, out);
      case RefNode reference -> reference(reference, out);
      case Footnote note -> footnote(note, out);
      case HtmlInlineComment comment -> {}
      case HtmlInline tag -> rawTag(tag, out);
      case Image image -> image(image.getUrl(), image.getTitle(), image, out);
      case Embed file -> embed(file, out);
      default -> children(node, out);
    }
  }

  private void element(String name, Node node, StringBuilder out) {
    out.append('<').append(name).append('>');
    children(node, out);
    out.append("</").append(name).append('>');
  }

  private static void code(Code code, StringBuilder out) {
    String text = CjkLineJoiner.inOneLine(code.getText().toString());
    if (code.getAncestorOfType(MarkdownTable.Cell.class) != null) {
      text = text.replace("\\|", "|");
    }
    // CommonMark strips one space from each end of a code span that has both.
    boolean padded = text.startsWith(" ") && text.endsWith(" ") && !text.isBlank();
    out.append("<code>");
    HtmlEscaper.text(padded ? text.substring(1, text.length() - 1) : text, out);
    out.append("</code>");
  }

  private static void formula(Formula formula, StringBuilder out) {
    out.append(formula.isDisplay() ? "<code class=\"math-display\">" : "<code class=\"math\">");
    out.append(HtmlEscaper.text(formula.tex())).append("</code>");
  }

  private void link(BasedSequence url, BasedSequence title, Node node, StringBuilder out) {
    boolean wasInLink = inLink;
    inLink = true;
    StringBuilder label = new StringBuilder();
    children(node, label);
    inLink = wasInLink;
    wrap(links.resolve(url.unescape(), lineOf(node)), title.unescape(), label, out);
  }

  private void textLink(String url, CharSequence label, Node node, StringBuilder out) {
    wrap(links.resolve(url, lineOf(node)), "", HtmlEscaper.text(label), out);
  }

  private static void wrap(
      LinkDestination destination, String title, CharSequence label, StringBuilder out) {
    switch (destination) {
      case LinkDestination.Address address -> {
        LinkWriter.open(address.href(), title, out);
        out.append(label).append("</a>");
      }
      case LinkDestination.Planned planned ->
          out.append("<span class=\"planned\">").append(label).append("</span>");
      case LinkDestination.Broken broken -> out.append(label);
    }
  }

  /// Writes a reference link or image, such as `[text][label]`. Without a definition, it is written
  /// as the text that the author typed.
  private void reference(RefNode link, StringBuilder out) {
    Reference definition = link.getReferenceNode(document);
    if (definition != null && !mayExpand(definition, link)) {
      HtmlEscaper.text(link.getChars(), out);
    } else if (definition != null && link instanceof ImageRef) {
      image(definition.getUrl(), definition.getTitle(), link, out);
    } else if (definition != null) {
      link(definition.getUrl(), definition.getTitle(), link, out);
    } else {
      boolean hasLabel = !link.isReferenceTextCombined() && !link.getReference().isEmpty();
      // Elsewhere this is valid Markdown, and usually an index such as a[i][j].
      if (hasLabel && context.isStrict()) {
        context.problem(lineOf(link), "link.undefined", link.getChars(), link.getReference());
      }
      bracketed(link, out);
      if (hasLabel || link.isDummyReference()) {
        out.append('[')
            .append(hasLabel ? HtmlEscaper.text(link.getReference().unescape()) : "")
            .append(']');
      }
    }
  }

  /// Each use of a definition repeats its address and title, so their total needs a limit.
  private boolean mayExpand(Reference definition, RefNode link) {
    boolean wasWithinLimit = expandedCharacters <= MAX_EXPANDED_CHARACTERS;
    expandedCharacters += definition.getTextLength();
    if (wasWithinLimit && expandedCharacters > MAX_EXPANDED_CHARACTERS) {
      context.problem(lineOf(link), "link.expansion", link.getReference(), MAX_EXPANDED_CHARACTERS);
    }
    return expandedCharacters <= MAX_EXPANDED_CHARACTERS;
  }

  /// Writes the first pair of brackets of a reference that has no definition.
  private void bracketed(RefNode link, StringBuilder out) {
    boolean isShort = link.isReferenceTextCombined();
    BasedSequence opening =
        isShort ? link.getReferenceOpeningMarker() : link.getTextOpeningMarker();
    BasedSequence closing =
        isShort ? link.getReferenceClosingMarker() : link.getTextClosingMarker();
    BasedSequence text = link.baseSubSequence(opening.getEndOffset(), closing.getStartOffset());
    out.append(opening);
    if (link.hasChildren() && !text.isBlank()) {
      // The parser trims the children.
      out.append(text.trimmedStart());
      children(link, out);
      out.append(text.trimmedEnd());
    } else {
      HtmlEscaper.text(text, out);
    }
    out.append(']');
  }

  private void footnote(Footnote note, StringBuilder out) {
    FootnoteBlock definition = note.getReferenceNode(document);
    if (context.isFullDocument() && definition != null) {
      footnotes.writeReference(definition, out);
      return;
    }
    String key = context.isFullDocument() ? "footnote.undefined" : "footnote.misplaced";
    context.warning(lineOf(note), key, note.getText());
    HtmlEscaper.text(note.getChars(), out);
  }

  private void rawTag(HtmlInline tag, StringBuilder out) {
    String html = tag.getChars().toString();
    inLink = html.startsWith("<a ") || (inLink && !html.equals("</a>"));
    rawHtml.write(tag, html, out);
  }

  private void image(BasedSequence path, BasedSequence title, Node image, StringBuilder out) {
    if (allowsImage(image)) {
      images.write(
          path.unescape(), SyntaxTree.plainText(image), title.unescape(), lineOf(image), out);
    }
  }

  private void embed(Embed file, StringBuilder out) {
    if (!IMAGE_FILE.matcher(file.path()).matches()) {
      context.warning(lineOf(file), "unsupported.embed", file.getChars());
      HtmlEscaper.text(file.getChars(), out);
    } else if (allowsImage(file)) {
      images.write(file.path(), file.label(), "", lineOf(file), out);
    }
  }

  /// Whether images are allowed. In strict mode they are not, and it reports `image` as an error.
  private boolean allowsImage(Node image) {
    if (context.isStrict()) {
      context.problem(lineOf(image), "markdown.image", image.getChars());
    }
    return !context.isStrict();
  }

  private int lineOf(Node node) {
    return lines.of(node.getStartOffset());
  }
}
