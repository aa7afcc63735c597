package dev.faultline.teaching.importer;

import static dev.faultline.teaching.importer.markup.NoteBuffer.comment;

import com.vladsch.flexmark.ast.Image;
import com.vladsch.flexmark.ast.ImageRef;
import com.vladsch.flexmark.ast.InlineLinkNode;
import com.vladsch.flexmark.ast.LinkNodeBase;
import com.vladsch.flexmark.ast.RefNode;
import com.vladsch.flexmark.ast.Reference;
import com.vladsch.flexmark.util.ast.Node;
import com.vladsch.flexmark.util.sequence.BasedSequence;
import dev.faultline.teaching.importer.markup.NoteSyntax;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Points the links and images of a note at the imported lessons and assets. A dead link keeps its
/// text, and a dead image is not shown; the destination of either stays in an HTML comment.
final class LinkRewriter {
  private static final Pattern HTML_LINK =
      Pattern.compile(
          "(?i)<(img|a)\\s(?:[^<>]*?\\s)?(?:src|href)\\s*=\\s*(\"[^\"]*\"|'[^']*'|[^\\s<>]+)[^<>]*>");
  private static final Pattern SIZE = Pattern.compile("([0-9]{1,4})(?:x[0-9]{1,4})?");

  private final Note note;
  private final NoteSyntax syntax;
  private final LinkTargetFinder finder;
  private final TextEdits edits;
  private final Map<Integer, List<LinkTarget.Asset>> assetsByLine = new HashMap<>();

  LinkRewriter(Note note, LinkTargetFinder finder) {
    this.note = note;
    this.syntax = note.syntax();
    this.finder = finder;
    this.edits = new TextEdits(syntax.text());
  }

  RewrittenNote rewrite() throws IOException {
    NoteDefinitions definitions = new NoteDefinitions(note, edits);
    for (InlineLinkNode link : syntax.all(InlineLinkNode.class)) {
      String url = syntax.source(link.getUrl());
      rewrite(link, link.getText(), url, title(syntax, link));
    }
    for (RefNode link : syntax.all(RefNode.class)) {
      Optional<Reference> definition = definitions.of(link);
      if (definition.isPresent()) {
        BasedSequence text = link.isReferenceTextCombined() ? link.getReference() : link.getText();
        String url = syntax.source(definition.get().getUrl());
        boolean isInlined = rewrite(link, text, url, title(syntax, definition.get()));
        definitions.use(link, definition.get(), isInlined);
      }
    }
    for (MatchResult link : NoteSyntax.WIKI_LINK.matcher(syntax.prose()).results().toList()) {
      rewriteWikiLink(link);
    }
    for (MatchResult tag : HTML_LINK.matcher(syntax.prose()).results().toList()) {
      rewriteTag(tag);
    }
    note.hideBlockIds(edits);
    return new RewrittenNote(edits.lines(), assetsByLine, definitions);
  }

  /// Rewrites one Markdown link or image, and returns whether it was changed. It edits only the
  /// markup around `text`, since that may hold an image with edits of its own.
  private boolean rewrite(Node link, BasedSequence text, String url, String title)
      throws IOException {
    boolean isImage = link instanceof Image || link instanceof ImageRef;
    int start = link.getStartOffset();
    int end = link.getEndOffset();
    int textEnd = text.isEmpty() ? syntax.text().indexOf(']', start) : text.getEndOffset();
    LinkTarget target = find(start, url, /* isWikiLink= */ false, isImage);
    // In MyST, a link without a text shows the title of its target.
    boolean needsText = note.isMyst() && text.isEmpty() && !isImage;
    String generatedText =
        !needsText
            ? ""
            : (target instanceof LinkTarget.InLesson(DraftLesson lesson, String fragment)
                    ? lesson.titleAt(fragment)
                    : url.replaceFirst("^#", ""))
                .replaceAll("[\\\\\\[\\]*_<`|$]", "\\\\$0");
    switch (target) {
      // In a lesson, an address on another site needs its scheme.
      case LinkTarget.External _ when url.startsWith("//") ->
          edits.replace(
              textEnd, end, generatedText + "](https:" + url.replace(" ", "%20") + title + ")");
      case LinkTarget.External _ -> {
        return false;
      }
      case LinkTarget.Dead _ when needsText -> edits.replace(start, end, generatedText);
      case LinkTarget.Dead _ when isImage || text.isEmpty() -> commentOut(start, end);
      case LinkTarget.Dead _ -> {
        edits.replace(start, text.getStartOffset(), "");
        edits.replace(textEnd, end, comment(url + title));
      }
      case LinkTarget.Asset _, LinkTarget.InLesson _ -> {
        // Removing the `!` turns an embedded note or file into a link.
        if (isImage && !isImage(target)) {
          edits.replace(start, start + 1, "");
        }
        edits.replace(textEnd, end, generatedText + "](" + address(target, start) + title + ")");
      }
    }
    return true;
  }

  private void rewriteWikiLink(MatchResult link) throws IOException {
    // In a table, the bar before the label is escaped.
    String[] parts = syntax.text().substring(link.start(2), link.end(2)).split("\\\\?\\|", 2);
    String name = parts[0].strip();
    String label = parts.length > 1 ? parts[1].strip() : "";
    boolean isEmbed = !link.group(1).isEmpty();
    LinkTarget target = find(link.start(), name, /* isWikiLink= */ true, isEmbed);
    String text = label.isEmpty() ? name.replaceFirst("^#", "").replace("#", " › ") : label;
    if (target instanceof LinkTarget.Dead && isEmbed) {
      commentOut(link.start(), link.end());
    } else if (target instanceof LinkTarget.Dead) {
      // Without a letter it is more likely a citation or a matrix, whose brackets have a meaning.
      text = text.matches("\\P{L}*") ? "[[" + text + "]]" : text;
      edits.replace(link.start(), link.end(), label.isEmpty() ? text : text + comment(name));
    } else {
      String address = address(target, link.start());
      Matcher size = SIZE.matcher(label);
      String markdown = "[%s](%s)".formatted(text, address);
      if (isEmbed && isImage(target)) {
        markdown =
            size.matches()
                ? "<img src=\"%s\" width=\"%s\">".formatted(address, size.group(1))
                : "![%s](%s)".formatted(label, address);
      }
      edits.replace(link.start(), link.end(), markdown);
    }
  }

  private void rewriteTag(MatchResult tag) throws IOException {
    boolean isImage = tag.group(1).equalsIgnoreCase("img");
    String url = syntax.text().substring(tag.start(2), tag.end(2)).replaceAll("^[\"']|[\"']$", "");
    LinkTarget target = find(tag.start(), url, /* isWikiLink= */ false, isImage);
    if (target instanceof LinkTarget.Dead && isImage) {
      commentOut(tag.start(), tag.end());
    } else if (target instanceof LinkTarget.Dead) {
      edits.replace(tag.start(), tag.end(), "<a>" + comment(url));
    } else if (!(target instanceof LinkTarget.External)) {
      edits.replace(tag.start(2), tag.end(2), '"' + address(target, tag.start()) + '"');
    } else if (url.startsWith("//")) {
      edits.replace(tag.start(2), tag.end(2), "\"https:" + url.replace("\"", "%22") + '"');
    }
  }

  /// Resolves `url`. It also reports a dead link or an embedded note, and records a linked asset so
  /// that it is copied.
  private LinkTarget find(int offset, String url, boolean isWikiLink, boolean isImage)
      throws IOException {
    int line = syntax.lineOf(offset);
    LinkTarget target =
        finder.find(new LinkTargetFinder.Destination(note, line, url, isWikiLink, isImage));
    if (target instanceof LinkTarget.Dead dead) {
      boolean isMissingImage = isImage && dead.reason().equals("missing");
      note.report(
          line,
          isMissingImage ? "image.missing" : "link." + dead.reason(),
          url.startsWith("data:") ? url.replaceFirst(",.*", ",…") : url);
    } else if (target instanceof LinkTarget.Asset asset) {
      assetsByLine.computeIfAbsent(line, _ -> new ArrayList<>()).add(asset);
    } else if (target instanceof LinkTarget.InLesson && isImage) {
      note.report(line, "link.embedded", url);
    }
    return target;
  }

  private String address(LinkTarget target, int offset) {
    if (target instanceof LinkTarget.InLesson(DraftLesson lesson, String fragment)) {
      int line = syntax.lineOf(offset);
      // A footnote may move to another lesson.
      boolean isLocal = finder.lessonAt(note, line) == lesson && !note.isInFootnote(line);
      return isLocal && !fragment.isEmpty() ? fragment : "lesson:" + lesson.id() + fragment;
    }
    return ImportWriter.ASSETS + "/" + ((LinkTarget.Asset) target).name();
  }

  private void commentOut(int start, int end) {
    edits.replace(start, end, comment(syntax.text().substring(start, end)));
  }

  private static boolean isImage(LinkTarget target) {
    return target instanceof LinkTarget.Asset asset
        && LinkTarget.IMAGE_NAME.matcher(asset.name()).matches();
  }

  /// The title of a link with its quotation marks and a leading space, or empty.
  private static String title(NoteSyntax syntax, LinkNodeBase link) {
    String title = syntax.source(link.getTitle()).replace('\n', ' ');
    return title.isEmpty()
        ? ""
        : " " + link.getTitleOpeningMarker() + title + link.getTitleClosingMarker();
  }
}
