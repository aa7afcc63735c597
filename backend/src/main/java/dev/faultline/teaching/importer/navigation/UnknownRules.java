package dev.faultline.teaching.importer.navigation;

import dev.faultline.teaching.importer.report.ImportException;
import dev.faultline.teaching.importer.source.NoteText;
import dev.faultline.teaching.importer.source.SourceFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Warns of settings in an imported folder that may keep a page private, but that the import has
/// not applied, so that the author does not publish such a page by accident. It judges by the names
/// of files and keys, so it also works for a site generator that the importer does not know.
final class UnknownRules {
  private static final int MAX_LINES = 5_000;

  /// The name of a site generator's configuration, such as `_quarto.yml` or `astro.config.mjs`.
  private static final Pattern SITE =
      Pattern.compile(
          "(?i)\\.pages|\\.?_?(quarto.*|bookdown|site|book|toc|nav|meta|config|conf|hugo|mkdocs.*|myst|antora|docfx|docs|mint|retype|zensical|gitbook|eleventy|pelicanconf"
              + "|(astro|eleventy|gatsby|quartz|next|nuxt|rspress|docusaurus|observablehq)[.-]config)\\.(ya?ml|toml|json|py|rb|[mc]?[jt]s)");

  /// The name of any file that may hold settings, such as `course.toml` or `.bookignore`.
  private static final Pattern SETTINGS =
      Pattern.compile(
          "(?i).*\\.(ya?ml|toml|json[c5]?|ini|cfg|conf)|.*(conf|settings).*\\.(py|rb|php|lua|xml|[mc]?[jt]s)|\\..*(ignore|exclude)");

  /// The files of tools that publish nothing.
  static final Pattern TOOL =
      Pattern.compile(
          "(?i).*(lint|prettier|docker|npm|package|[.-]lock|[tj]sconfig|pyproject|cargo|pre-commit|spell|typos|renovate|codecov|travis|gitlab-ci|biome|lychee).*");

  /// Group 1 is a key whose value is neither false nor empty.
  static final Pattern KEY =
      Pattern.compile(
          "(?i)(?:^[\\s-]*+|[{,\\[.]\\s*+)[\"']?([\\w-]++)[\"']?\\s*+(?:[:=](?!\\s*+(?:false|\\[]|\"\"|''))|(?<=^\\[\\w{1,30})])");

  /// A key that sounds as if it leaves pages out, such as `exclude`, but not `search_exclude`.
  private static final Pattern EXCLUDING =
      Pattern.compile(
          "(?i)(?!.*(search|nav_|error|logs|links|cache|sitemap|(build|show_)drafts))"
              + "(.*(exclu|ignore|draft|unpublish|private|hidden|unlisted|skip|encrypt|password|file-filter|(hide|remove).?(sol|answer|cell|code|page|file)|include.?(files|patterns)).*|omit|roles|segments|disableKinds)");

  /// The excluding keys that the import does apply. Each entry maps a regular expression for the
  /// name of a configuration to one for its keys.
  private static final Map<String, String> APPLIED =
      Map.of(
          "_config.*",
          "exclude|exclude_patterns|external_toc_exclude_missing|hide_solutions|nb_remove_code_\\w+",
          "myst.yml",
          "exclude|hidden",
          "(hugo|config|module|cascade)\\..*",
          "ignoreFiles|excludeFiles|includeFiles|draft|srcExclude",
          "mkdocs.*",
          "exclude",
          ".*\\.ya?ml",
          "exclude_docs|draft_docs");

  /// The name of a file of ignore patterns, such as `.gitignore`.
  private static final String IGNORE_FILE = "\\..*(ignore|exclude)";

  /// The end of a path such as `docs/config/_default/hugo.toml`, without which `docs/` remains.
  private static final String SETTINGS_FOLDER_AND_NAME =
      "(?<![^/])(_?config/([^/]+/)?|site/|website/)?[^/]+$";

  private final NavigationFiles files;
  private final List<Path> pages;

  UnknownRules(NavigationFiles files, Collection<Path> notes) {
    this.files = files;
    pages = notes.stream().filter(files::isPublished).toList();
  }

  void report() throws IOException {
    SourceFolder folder = files.folder();
    for (Path file : Stream.concat(folder.files().stream(), folder.skipped().stream()).toList()) {
      String name = files.formatOf(file);
      if (DocsifyNavigation.isIndex(file) && !folder.uses().containsKey(file)) {
        files.report(file, 1, "unknown.site");
      } else if ((SITE.matcher(name).matches() || SETTINGS.matcher(name).matches())
          && !TOOL.matcher(name).matches()
          && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
          && governsPages(file)) {
        inspect(file, name);
      }
    }
  }

  /// Whether `file` may apply to a published page. A configuration lies in a folder above its
  /// pages, or in a folder of settings directly inside such a folder.
  private boolean governsPages(Path file) {
    SourceFolder folder = files.folder();
    Path scope =
        folder.root().resolve(folder.nameOf(file).replaceFirst(SETTINGS_FOLDER_AND_NAME, ""));
    return pages.stream().anyMatch(it -> it.startsWith(scope));
  }

  /// Reports a site's configuration that the import did not read, and each key that may exclude
  /// pages but was not applied.
  private void inspect(Path file, String name) {
    List<String> lines = lines(file);
    boolean isRead = files.folder().uses().containsKey(file);
    if (name.matches(IGNORE_FILE)) {
      inspectIgnoreFile(file, lines);
      return;
    }
    // A file of settings that names a page is probably a site's configuration too.
    if (!isRead
        && (SITE.matcher(name).matches()
            || lines.stream().anyMatch(it -> it.matches(".*\\w\\.(md|ipynb)\\b.*")))) {
      files.report(file, 1, "unknown.site");
    }
    for (int i = 0; i < lines.size(); i++) {
      for (String key : KEY.matcher(lines.get(i)).results().map(it -> it.group(1)).toList()) {
        boolean mayExclude =
            EXCLUDING.matcher(key).matches()
                || (name + " " + key)
                    .matches("docusaurus.* include|(hugo|module)\\..* (versions|complements)");
        if (mayExclude && !(isRead && isApplied(name, key))) {
          files.report(file, i + 1, "unknown.rule", key);
        }
      }
    }
  }

  private static boolean isApplied(String fileName, String key) {
    return APPLIED.entrySet().stream()
        .anyMatch(it -> fileName.matches(it.getKey()) && key.matches("(?i)" + it.getValue()));
  }

  /// Reports the published pages that `file` ignores. As in Git, the last matching line decides.
  private void inspectIgnoreFile(Path file, List<String> lines) {
    Map<String, Path> below = files.filesBelow(NavigationFiles.parent(file));
    below.values().retainAll(new HashSet<>(pages));
    Map<Path, Boolean> ignored = new HashMap<>();
    for (String line : lines.stream().filter(it -> !it.isBlank()).toList()) {
      PathPattern pattern = PathPattern.gitignore(line.strip().replaceFirst("^!", ""));
      below.forEach((name, page) -> {
        if (pattern.matches(name)) {
          ignored.put(page, !line.startsWith("!"));
        }
      });
    }
    ignored.values().removeIf(it -> !it);
    ignored
        .keySet()
        .forEach(page -> files.report(page, 1, "unknown.page", files.folder().nameOf(file)));
  }

  /// The first lines, with comments left blank.
  static List<String> lines(Path file) {
    try {
      return NoteText.decode(file, "")
          .lines()
          .limit(MAX_LINES)
          .map(it -> it.matches("\\s*+(#|//).*") ? "" : it)
          .toList();
    } catch (IOException | ImportException _) {
      // Only its name is judged.
      return List.of();
    }
  }
}
