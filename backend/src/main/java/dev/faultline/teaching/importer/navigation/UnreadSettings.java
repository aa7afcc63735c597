package dev.faultline.teaching.importer.navigation;

import dev.faultline.teaching.importer.source.NoteFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Adds two kinds of warning to the import report about a site generator's configuration, such as
/// `mkdocs.yml`: it refers to a file of settings that the import did not read, or it has a setting
/// that selects or orders pages and that the import does not apply. [UnknownRules] reports the
/// settings that may hide a page.
final class UnreadSettings {
  /// The name of a configuration, a space, and a key or a plugin that is not applied.
  private static final Pattern UNAPPLIED =
      Pattern.compile(
          "mkdocs\\S* (nav_file|hooks|awesome-(pages|nav)|gen-files|monorepo|multirepo|i18n|blog|macros)"
              + "|config\\.[mc]?[jt]s (rewrites|extends|patterns|pagePatterns|additionalPages)"
              + "|docusaurus\\S* (sidebarItemsGenerator|numberPrefixParser)"
              + "|myst.yml projects"
              + "|book.toml preprocessor");

  private static final Pattern WORD = Pattern.compile("[\\w-]++");

  /// A module that a script imports, or a file of settings that any configuration names.
  private static final Pattern REFERENCE =
      Pattern.compile(
          "(?<=[\"'])\\.\\.?/[\\w./-]++(?=[\"'])|(?<![\\w./-])[\\w./-]{1,200}\\.(?:ya?ml|toml)\\b");

  private UnreadSettings() {}

  static void report(NavigationFiles files) {
    for (Path config : files.folder().uses().keySet().stream().sorted().toList()) {
      List<String> lines = NoteFile.isMarkdown(config) ? List.of() : UnknownRules.lines(config);
      for (int i = 0; i < lines.size(); i++) {
        for (String key : keys(lines.get(i))) {
          if (UNAPPLIED.matcher(files.formatOf(config) + " " + key).matches()) {
            files.report(config, i + 1, "nav.setting", key);
          }
        }
        for (MatchResult name : REFERENCE.matcher(lines.get(i)).results().toList()) {
          if (settingsFile(files, NavigationFiles.parent(config), name.group())
              .filter(it -> !files.folder().uses().containsKey(it) && files.isPublished(it))
              .isPresent()) {
            files.report(config, i + 1, "nav.unread-file", name.group());
          }
        }
      }
    }
  }

  /// The keys on a line, or else the name of a plugin or of a TOML table that stands alone on it.
  private static List<String> keys(String line) {
    return line.matches(" *+- ++[\\w-]++ *+|\\[[\\w.-]++] *+")
        ? WORD.matcher(line.replaceFirst("- ", "")).results().map(MatchResult::group).toList()
        : UnknownRules.KEY.matcher(line).results().map(it -> it.group(1)).toList();
  }

  /// Returns the configuration or script that `name` refers to from the folder `base`; empty if
  /// there is none, or if it belongs to a tool that publishes nothing, such as a linter.
  private static Optional<Path> settingsFile(NavigationFiles files, Path base, String name) {
    return Stream.of(
            files.config(base, name).filter(_ -> name.matches(".*\\.([mc]?[jt]s|json|ya?ml|toml)")),
            files.module(base, name))
        .flatMap(Optional::stream)
        .filter(_ -> !UnknownRules.TOOL.matcher(name).matches())
        .map(Path::normalize)
        .findFirst();
  }
}
