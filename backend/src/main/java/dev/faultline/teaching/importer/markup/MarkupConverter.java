package dev.faultline.teaching.importer.markup;

import dev.faultline.teaching.importer.source.NoteFile;
import dev.faultline.teaching.importer.source.Notebook;
import dev.faultline.teaching.importer.source.SiteLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Converts an imported note from its site generator's Markdown dialect to that of a lesson. The
/// order of the steps matters. Template tags come first, so that no include in a comment is read.
/// Includes follow, so that their text is converted too.
public final class MarkupConverter {

  /// Markup with which other tools hide text, and which a lesson would show.
  private static final Pattern HIDING =
      Pattern.compile(
          "(?i)<\\w++(?=\\s)[^<>]{0,200}?(?:\\shidden(?=[>=]| [\\w-]+=)|display: *none|class=\"hidden\")|:::[ {.]*+[\\w-]{0,20}(?:hidden|content-visible|instructor|teacher|private)");

  /// The markers with which nbgrader and Otter begin text that is only for staff.
  public static final Pattern SOLUTION =
      Pattern.compile("BEGIN (?:SOLUTION|HIDDEN TESTS|MARK SCHEME)");

  /// Markers that hide text in code or comments, as nbgrader, Otter and Quarto write them. It also
  /// finds a cell that an unclosed fence has turned into code.
  private static final Pattern HIDING_IN_CODE =
      Pattern.compile(
          SOLUTION.pattern()
              + "|#\\| *+(?:echo|include): *+false|(?:echo|include) ?= ?FALSE"
              + "|tags\\W.{0,80}?remove[-_](?:cell|input)");

  private MarkupConverter() {}

  /// Converts a notebook or MyST to Markdown, and returns whether `note` is either. It precedes
  /// [#convert].
  public static boolean convertMyst(
      NoteBuffer note,
      TemplateContext templates,
      Path file,
      IncludeResolver includes,
      Optional<Notebook> notebook) {
    boolean isMyst =
        notebook.isPresent()
            || templates.site().dialect() == SiteLayout.Dialect.MYST
            || MystConverter.recognises(note, templates.page());
    if (isMyst) {
      MystConverter converter = new MystConverter(note, templates, includes, file);
      notebook.ifPresentOrElse(converter::convert, converter::convert);
    }
    return isMyst;
  }

  public static void convert(
      NoteBuffer note, TemplateContext templates, NoteFile file, IncludeResolver includes)
      throws IOException {
    boolean isMdx =
        file.site().dialect() == SiteLayout.Dialect.MDX
            || note.name().toLowerCase(Locale.ROOT).endsWith(".mdx")
            || MdxStatements.imports(MarkdownLines.prose(note.text())).values().stream()
                .anyMatch(
                    path -> path.matches("@(theme|site|docusaurus)/.*|.*/components/.*|.*\\.mdx?"));
    MdxStatements.unwrap(note);
    templates.convert(note);
    includes.resolve(note, file, templates);
    Stream.concat(note.findInProse(HIDING).stream(), HIDING_IN_CODE.matcher(note.text()).results())
        .forEach(it -> note.reportAt(it.start(), "unknown.text", it.group()));
    MediaMarkup.addVideos(note, templates.page());
    ComponentConverter.convertDiagrams(note);
    if (isMdx) {
      Map<String, String> imports = MdxStatements.imports(MarkdownLines.prose(note.text()));
      MdxStatements.hide(note);
      MarkdownInHtml.separate(note, /* isMdx= */ true);
      ComponentConverter.convert(note, MarkdownLines.prose(note.text()), imports);
      ContainerConverter.unindentBodies(note);
    } else if (file.site().dialect() == SiteLayout.Dialect.VUE) {
      ComponentConverter.convert(note, note.syntax().prose(), Map.of());
    } else {
      MarkdownInHtml.separate(note, /* isMdx= */ false);
      if (file.site().isHugoOrJekyll() || file.site().dialect() == SiteLayout.Dialect.MYST) {
        ComponentConverter.convert(note, note.syntax().prose(), Map.of());
      }
    }
    AdmonitionConverter.convert(note);
    ContainerConverter.convert(note);
    NoteNormalizer.normalize(note);
    if (file.site().dialect() == SiteLayout.Dialect.GITBOOK
        || file.site().dialect() == SiteLayout.Dialect.JEKYLL) {
      NoteNormalizer.inlineFormulas(note);
    }
    LinksInHtml.convert(note);
    AttributeListConverter.convert(note);
    ShortcodeConverter.convert(note);
    if (isMdx) {
      MdxStatements.convertExpressions(note);
    }
  }
}
