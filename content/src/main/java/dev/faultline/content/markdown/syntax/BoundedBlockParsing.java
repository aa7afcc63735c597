package dev.faultline.content.markdown.syntax;

import com.vladsch.flexmark.parser.block.BlockParserFactory;
import com.vladsch.flexmark.parser.block.BlockStart;
import com.vladsch.flexmark.parser.core.HeadingParser;
import com.vladsch.flexmark.util.data.DataHolder;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Avoids the cases in which the library's block parser takes quadratic time. It replaces the
/// library's heading parser, which is tried at the start of every nested block.
public final class BoundedBlockParsing extends HeadingParser.Factory {

  /// Each level scans the rest of the line again. The sanitiser has the same limit.
  private static final int MAX_DEPTH = 256;

  private static final Pattern TOO_MANY_QUOTATIONS =
      Pattern.compile("(?:> ?+){" + 2 * MAX_DEPTH + "}");
  private static final Pattern HEADING_OR_UNDERLINE = Pattern.compile("#|[-=]++\\s*+$");
  private static final Pattern HEADING_LINE = Pattern.compile("[-+*>.)\\d\\s]*+#");
  private static final Pattern LONG_GAP = Pattern.compile("(?<![ \\t])[ \\t]{200,}+");

  /// Blocks are nested more than {@link #MAX_DEPTH} levels deep.
  public static final class TooDeepException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /// The library copies the open paragraph for every line that it checks for a heading, such as
  /// each row of a table. So it gets to see only the lines that can be one.
  @Override
  public BlockParserFactory apply(DataHolder options) {
    BlockParserFactory headings = super.apply(options);
    return (state, matched) -> {
      CharSequence rest = state.getLine().subSequence(state.getNextNonSpaceIndex());
      if (state.getActiveBlockParsers().size() > MAX_DEPTH
          || TOO_MANY_QUOTATIONS.matcher(rest).lookingAt()) {
        throw new TooDeepException();
      }
      return HEADING_OR_UNDERLINE.matcher(rest).lookingAt()
          ? headings.tryStart(state, matched)
          : BlockStart.none();
    };
  }

  /// Shortens runs of hundreds of spaces in headings, which the library scans once for each space.
  public static String withoutLongGaps(String text) {
    if (!LONG_GAP.matcher(text).find()) {
      return text;
    }
    return Arrays.stream(text.split("\n", -1))
        .map(line ->
            HEADING_LINE.matcher(line).lookingAt() ? LONG_GAP.matcher(line).replaceAll(" ") : line)
        .collect(Collectors.joining("\n"));
  }
}
