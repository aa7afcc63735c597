package dev.faultline.content.markdown;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.vladsch.flexmark.ast.Heading;
import com.vladsch.flexmark.ast.Paragraph;
import com.vladsch.flexmark.util.ast.Node;
import dev.faultline.content.markdown.MarkdownLinter.Told;
import dev.faultline.content.wording.AuthoringError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds Markdown mistakes in one paragraph, heading or table row.
final class ParagraphLinter {

  private static final Pattern MARGIN = Pattern.compile("[\\s>]*");
  private static final Pattern WIDE_INDENT =
      Pattern.compile(
          "\\s*\u3000[\\s\u3000]*(?=(?:[-*+]|[0-9]{1,9}[.)]|#{2,6})\\s|```|\\||>|:::).*");
  private static final Pattern COUNTED = Pattern.compile("\\s*[0-9]{1,3}、.*");

  private static final int MAX_CLEAN_CHARACTERS = 1 << 20;

  /// Lines in which no inline pattern matches. An edit leaves most lines of a lesson unchanged, and
  /// searching them costs more than parsing them.
  private static final Cache<String, Boolean> CLEAN_LINES =
      Caffeine.newBuilder()
          .maximumWeight(MAX_CLEAN_CHARACTERS)
          .<String, Boolean>weigher((line, _) -> 64 + line.length())
          .executor(Runnable::run)
          .build();

  private final Node run;
  private final int firstLine;
  private final List<String> mended;
  private final List<Told> mistakes = new ArrayList<>();
  private final Set<MarkdownMistake> toldOfRun = new HashSet<>();

  /// @param firstLine from 0
  /// @param lines whole lines of the text
  ParagraphLinter(Node run, int firstLine, List<String> lines) {
    this.run = run;
    this.firstLine = firstLine;
    this.mended = new ArrayList<>(lines);
  }

  /// The lines as they were meant.
  List<String> mended() {
    return mended;
  }

  /// What is wrong with them as they are.
  List<Told> mistakes() {
    return mistakes;
  }

  /// @param open the same lines, without the text of what is Markdown already
  void check(List<String> open) {
    for (int i = 0; i < open.size(); i++) {
      String line = mended.get(i);
      int start = margin(line, i);
      if (!isWholeLine(i, start)) {
        text(i, start, open.get(i).substring(start));
      }
    }
  }

  /// Where the run's own text begins.
  private int margin(String line, int index) {
    Matcher margin = MARGIN.matcher(line);
    return index > 0
        ? (margin.lookingAt() ? margin.end() : 0)
        : run.getStartOffset()
            - CodeBlockText.lineStart(run.getChars().getBaseSequence(), run.getStartOffset());
  }

  private boolean isWholeLine(int index, int start) {
    String line = mended.get(index).substring(start);
    if (run instanceof MarkdownTable.Row row) {
      int columns = ((MarkdownTable) row.getParent()).columns().size();
      return line.indexOf('｜') >= 0
          && MarkdownTableRowSplitter.cells(line).size() < columns
          && mendLine(index, start, MarkdownLineLinter.OF_ROW);
    }
    if (!(run instanceof Paragraph)) {
      return false;
    }
    if (WIDE_INDENT.matcher(line).matches()) {
      tell(index, AuthoringError.of("text.indent", MarkdownMistake.quoted(line)));
      mended.set(index, mended.get(index).substring(0, start) + line.strip());
      return true;
    }
    int columns = MarkdownTableRowSplitter.delimiters(line).size();
    if (columns > 0 && line.indexOf('|') >= 0) {
      int cells = index == 0 ? 0 : MarkdownTableRowSplitter.cells(mended.get(index - 1)).size();
      tell(index, AuthoringError.of("table.head", cells, columns));
      return true;
    }
    boolean isCounted = mended.size() > 1 && index == 0 && COUNTED.matcher(mended.get(1)).matches();
    return mendLine(index, start, MarkdownLineLinter.ANYWHERE)
        || (index == 0 && mendLine(index, start, MarkdownLineLinter.FIRST))
        || (isCounted && mendLine(index, start, MarkdownLineLinter.COUNTED));
  }

  private boolean mendLine(int index, int start, List<MarkdownMistake> slips) {
    String line = mended.get(index).substring(start);
    for (MarkdownMistake slip : slips) {
      Matcher matcher = slip.pattern().matcher(line);
      if (matcher.find()) {
        String better = slip.mend().apply(matcher);
        if (!better.equals(line)) {
          tell(index, slip, line, better);
          mended.set(index, mended.get(index).substring(0, start) + better);
          return true;
        }
      }
    }
    return false;
  }

  /// Looks for slips within a line, of which `open` is what begins at `start`.
  private void text(int index, int start, String open) {
    if (!(run instanceof Heading) && CLEAN_LINES.getIfPresent(open) != null) {
      return;
    }
    boolean isClean = true;
    StringBuilder line = new StringBuilder(mended.get(index));
    StringBuilder left = new StringBuilder(open);
    List<MarkdownMistake> slips = new ArrayList<>(InlineMarkdownLinter.ALL);
    if (run instanceof Heading) {
      slips.addAll(InlineMarkdownLinter.OF_HEADING);
    }
    for (MarkdownMistake slip : slips) {
      List<MatchResult> found = slip.pattern().matcher(left.toString()).results().toList();
      isClean &= found.isEmpty();
      for (MatchResult match : found.reversed()) {
        String written = line.substring(start + match.start(), start + match.end());
        Matcher whole = slip.pattern().matcher(written);
        if (whole.find()) {
          String better = slip.mend().apply(whole);
          tell(index, slip, written, better);
          line.replace(start + match.start(), start + match.end(), better);
          left.replace(
              match.start(),
              match.end(),
              String.valueOf(MarkdownLinter.READ).repeat(better.length()));
        }
      }
    }
    List<AuthoringError> unsupported = UnsupportedSyntax.in(line.substring(start), left.toString());
    unsupported.forEach(mistake -> tell(index, mistake));
    mended.set(index, line.toString());
    if (isClean && unsupported.isEmpty()) {
      CLEAN_LINES.put(open, true);
    }
  }

  private void tell(int index, MarkdownMistake slip, String written, String better) {
    if (!slip.isOfRun() || toldOfRun.add(slip)) {
      tell(index, MarkdownMistake.mistake(written, better));
    }
  }

  private void tell(int index, AuthoringError mistake) {
    mistakes.add(new Told(firstLine + index, mistake));
  }
}
