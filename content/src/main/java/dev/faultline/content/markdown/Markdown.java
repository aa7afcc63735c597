package dev.faultline.content.markdown;

import com.vladsch.flexmark.ext.footnotes.FootnoteExtension;
import com.vladsch.flexmark.parser.Parser;
import com.vladsch.flexmark.util.ast.Document;
import com.vladsch.flexmark.util.ast.Node;
import com.vladsch.flexmark.util.data.MutableDataSet;
import java.util.List;

/// Reads Markdown: CommonMark with tables, footnotes, directives, and emphasis that works beside
/// Chinese.
public final class Markdown {

  private static final Parser PARSER =
      Parser.builder(new MutableDataSet().set(Parser.ASTERISK_DELIMITER_PROCESSOR, false))
          .extensions(List.of(FootnoteExtension.create()))
          .paragraphPreProcessorFactory(new TableReader.Factory())
          .customDelimiterProcessor(new AsteriskDelimiters())
          .customBlockParserFactory(new DirectiveLine.Factory())
          .build();

  private Markdown() {}

  /// Reads a whole text.
  ///
  /// @param text with `\n` at the end of each line
  /// @param firstLine the number of its first line in its file, from 1
  public static MarkdownDocument read(String text, int firstLine, MarkdownContext surroundings) {
    Document document = MarkdownLinter.parse(PARSER, text, firstLine, surroundings);
    return new MarkdownDocumentReader(linesOf(document, firstLine), surroundings).read(document);
  }

  /// Reads one paragraph, such as a caption, and gives HTML without the paragraph's tags.
  ///
  /// @param line the line it stands in, from 1
  public static String inline(String text, int line, MarkdownContext surroundings) {
    Document document = MarkdownLinter.parse(PARSER, text.strip(), line, surroundings);
    Node only = document.getFirstChild();
    if (only == null) {
      return "";
    }
    if (only.getNext() != null || !(only instanceof com.vladsch.flexmark.ast.Paragraph)) {
      surroundings.problem(line, "markdown.one-line", text.strip());
      return "";
    }
    StringBuilder out = new StringBuilder();
    new InlineWriter(surroundings, linesOf(document, line), new Footnotes()).run(only, out);
    return Sanitiser.clean(out.toString());
  }

  private static LineIndex linesOf(Document document, int firstLine) {
    return new LineIndex(document.getChars().toString(), firstLine);
  }
}
