package dev.faultline.importer.markup;

import dev.faultline.importer.source.NoteFile;
import dev.faultline.importer.source.SiteLayout;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;

/// Runs the conversions in their order. Template tags come first, so that no include in a comment
/// is read. Includes follow, so that their text is converted too.
public final class MarkupConverter {

  private MarkupConverter() {}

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
    MediaMarkup.addVideos(note, templates.page());
    ComponentConverter.convertDiagrams(note);
    if (isMdx) {
      Map<String, String> imports = MdxStatements.imports(MarkdownLines.prose(note.text()));
      MdxStatements.hide(note);
      MarkdownInHtml.separate(note, true);
      ComponentConverter.convert(note, MarkdownLines.prose(note.text()), imports);
      ContainerConverter.unindentBodies(note);
    } else if (file.site().dialect() == SiteLayout.Dialect.VUE) {
      ComponentConverter.convert(note, note.syntax().prose(), Map.of());
    } else {
      MarkdownInHtml.separate(note, false);
      if (file.site().isHugoOrJekyll()) {
        ComponentConverter.convert(note, note.syntax().prose(), Map.of());
      }
    }
    AdmonitionConverter.convert(note);
    ContainerConverter.convert(note);
    NoteNormalizer.normalize(note);
    AttributeListConverter.convert(note);
    ShortcodeConverter.convert(note);
    if (isMdx) {
      MdxStatements.convertExpressions(note);
    }
  }
}
