package dev.faultline.teaching.importer.navigation;

import dev.faultline.teaching.importer.source.NoteFile;
import dev.faultline.teaching.importer.source.SiteLayout;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads the sidebar of VuePress 1 and 2 and of VitePress, as far as it is a literal.
final class VuePressNavigation {

  private final NavigationFiles files;

  /// The site's folder of pages.
  private final Path root;

  /// The folder at which links start. It differs from `root` in a group that has a `base`.
  private final Path pages;

  private VuePressNavigation(NavigationFiles files, Path root, Path pages) {
    this.root = root;
    this.files = files;
    this.pages = pages;
  }

  static Optional<SiteNavigation> read(NavigationFiles files, Path project) {
    return Stream.of(".vuepress", ".vitepress")
        .map(project::resolve)
        .filter(it -> Files.isDirectory(it, LinkOption.NOFOLLOW_LINKS))
        .findFirst()
        .map(settings -> read(files, project, settings));
  }

  /// Reads the site whose settings folder is `settings`: its `srcDir`, its `srcExclude`, and its
  /// sidebar.
  private static SiteNavigation read(NavigationFiles files, Path project, Path settings) {
    Path config = files.module(settings, "config").orElse(settings);
    ScriptLiteralParser script =
        config.equals(settings) ? new ScriptLiteralParser("") : files.parser(config);
    Path pages = project;
    for (ScriptValue srcDir : script.properties("srcDir")) {
      Optional<Path> named =
          srcDir instanceof ScriptValue.StringLiteral name
              ? files.folder().resolve(project, name.text())
              : Optional.empty();
      pages = named.orElse(project);
      if (named.isEmpty()) {
        files.report(
            config,
            srcDir instanceof ScriptValue.Computed it ? it.line() : 1,
            "nav.setting",
            "srcDir");
      }
    }
    for (ScriptValue globs : script.properties("srcExclude")) {
      for (ScriptValue item :
          globs instanceof ScriptValue.ArrayLiteral array ? array.items() : List.of(globs)) {
        if (item instanceof ScriptValue.StringLiteral glob) {
          PathPattern pattern = PathPattern.gitignore("/" + glob.text().replaceFirst("^\\.?/", ""));
          files
              .filesBelow(pages)
              .forEach((name, file) -> {
                if (NoteFile.isMarkdown(file) && pattern.matches(name)) {
                  files.markPartial(file, "srcExclude: " + glob.text());
                }
              });
        } else if (item instanceof ScriptValue.Computed computed) {
          files.report(computed.file(), computed.line(), "unknown.rule", "srcExclude");
        }
      }
    }
    List<ScriptValue> sidebars = sidebars(files, settings, script);
    if (sidebars.isEmpty()) {
      files.report(config, 1, "nav.no-sidebar");
    }
    VuePressNavigation reader = new VuePressNavigation(files, pages, pages);
    List<NavigationEntry> entries = new ArrayList<>();
    // A string, such as 'auto', is a mode and not a page.
    sidebars.stream()
        .filter(it -> !(it instanceof ScriptValue.StringLiteral))
        .forEach(it -> entries.addAll(reader.entries(it, "/")));
    return new SiteNavigation(
            new SiteLayout(project, pages, SiteLayout.Dialect.VUE),
            script.text("title"),
            entries.isEmpty() ? SummaryNavigation.entries(files, pages) : entries)
        .withHome(files.config(pages, "README.md", "index.md"));
  }

  /// The sidebars of the configuration `script`, or else of a module called `theme` or `sidebar`.
  private static List<ScriptValue> sidebars(
      NavigationFiles files, Path settings, ScriptLiteralParser script) {
    List<ScriptValue> sidebars = script.properties("sidebar");
    if (sidebars.isEmpty()) {
      sidebars =
          files
              .script(settings, "theme")
              .map(it -> files.parser(it).properties("sidebar"))
              .orElse(List.of());
    }
    Optional<Path> module = files.module(settings, "sidebar");
    return module.isPresent() && sidebars.stream().allMatch(ScriptValue.Computed.class::isInstance)
        ? List.of(files.parser(module.get()).exported())
        : sidebars;
  }

  /// @param prefix the path at which relative links start
  private List<NavigationEntry> entries(ScriptValue value, String prefix) {
    return switch (value) {
      case ScriptValue.StringLiteral link -> List.of(NavigationEntry.page("", page(link, prefix)));
      case ScriptValue.ArrayLiteral array ->
          array.items().stream().flatMap(it -> item(it, prefix).stream()).toList();
      case ScriptValue.ObjectLiteral group
          when group.field("children", "items", "path", "link", "text", "title").isPresent() ->
          List.of(group(group, prefix));
      case ScriptValue.ObjectLiteral byPath ->
          byPath.fields().entrySet().stream()
              .flatMap(it -> sidebarOf(it.getKey(), it.getValue()).stream())
              .toList();
      case ScriptValue.Computed computed -> {
        files.report(computed.file(), computed.line(), "nav.computed");
        yield List.of();
      }
    };
  }

  /// One of several sidebars. If it has no groups, it is a section itself.
  private List<NavigationEntry> sidebarOf(String path, ScriptValue value) {
    List<NavigationEntry> entries = entries(value, path);
    return entries.stream().allMatch(it -> it.children().isEmpty())
        ? List.of(NavigationEntry.section(path.replaceAll("^/|/$", ""), entries))
        : entries;
  }

  /// In a list, `[link, title]` is one page.
  private List<NavigationEntry> item(ScriptValue value, String prefix) {
    return value instanceof ScriptValue.ArrayLiteral(List<ScriptValue> pair)
            && pair.size() == 2
            && pair.getFirst() instanceof ScriptValue.StringLiteral link
            && pair.getLast() instanceof ScriptValue.StringLiteral title
        ? List.of(NavigationEntry.page(title.text(), page(link, prefix)))
        : entries(value, prefix);
  }

  private NavigationEntry group(ScriptValue.ObjectLiteral group, String prefix) {
    if (!group.text("base").isEmpty()) {
      // In VitePress, even a link that begins with a slash starts at the base.
      Path base = files.folder().resolve(root, "./" + group.text("base")).orElse(root);
      if (!base.equals(pages)) {
        return new VuePressNavigation(files, root, base).group(group, "/");
      }
    }
    String inner = join(prefix, group.text("prefix"));
    return new NavigationEntry(
        group.text("title", "text"),
        group
            .field("path", "link")
            .flatMap(it -> entries(it, prefix).stream().findFirst())
            .flatMap(NavigationEntry::page),
        group.field("children", "items").map(it -> entries(it, inner)).orElse(List.of()));
  }

  private Optional<Path> page(ScriptValue.StringLiteral link, String prefix) {
    return files.page(link.file(), link.line(), pages, join(prefix, link.text()));
  }

  private static String join(String prefix, String path) {
    return path.startsWith("/") || path.contains("://")
        ? path
        : prefix.replaceFirst("/?$", "/") + path;
  }
}
