package dev.faultline.teaching.importer.navigation;

import dev.faultline.teaching.importer.report.ImportException;
import dev.faultline.teaching.importer.report.ImportMessage;
import dev.faultline.teaching.importer.report.ImportNotice;
import dev.faultline.teaching.importer.source.Exclusion;
import dev.faultline.teaching.importer.source.NoteFile;
import dev.faultline.teaching.importer.source.NoteText;
import dev.faultline.teaching.importer.source.Notebook;
import dev.faultline.teaching.importer.source.SiteSettings;
import dev.faultline.teaching.importer.source.SourceFolder;
import dev.faultline.teaching.importer.source.YamlNodes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;

/// The source folder as the readers of site generators see it during an import. It lists the notes
/// (the Markdown files), reads configurations and front matter, and collects notices. A reader can
/// *withhold* a file, which keeps it out of the import entirely, or mark it *partial*, which only
/// keeps it from becoming a page.
final class NavigationFiles {

  private final SourceFolder folder;
  private final List<ImportNotice> notices;
  private final List<Path> all;
  private final Map<Path, NoteText> frontMatter = new HashMap<>();
  private final Map<Path, Set<Path>> children = new HashMap<>();
  private final Map<Path, ScriptLiteralParser> parsers = new HashMap<>();
  private final Set<Path> claimed = new HashSet<>();
  private final Map<Path, String> formats = new HashMap<>();

  NavigationFiles(SourceFolder folder, List<ImportNotice> notices) throws IOException {
    this.folder = folder;
    this.notices = notices;
    all = folder.files().stream().sorted().toList();
    addNotes(
        all.stream().anyMatch(NoteFile::isMarkdown) ? NoteFile::isMarkdown : NoteFile::isNotebook);
  }

  /// Counts more files as notes. Beside Markdown, a notebook is otherwise an attachment.
  void addNotes(Predicate<Path> isNote) {
    for (Path note : all.stream().filter(isNote).toList()) {
      for (Path path = note; !path.equals(folder.root()); path = parent(path)) {
        children.computeIfAbsent(parent(path), _ -> new HashSet<>()).add(path);
      }
    }
  }

  static Path parent(Path path) {
    return path.resolveSibling("").normalize();
  }

  SourceFolder folder() {
    return folder;
  }

  /// The notes in `directory`, and its subfolders that contain notes.
  Set<Path> childrenOf(Path directory) {
    return children.getOrDefault(directory, Set.of());
  }

  Stream<Path> notesBelow(Path directory) {
    return childrenOf(directory).stream()
        .sorted()
        .flatMap(path -> children.containsKey(path) ? notesBelow(path) : Stream.of(path));
  }

  /// The notes below `directory` that no earlier call has returned.
  List<Path> claimNotes(Path directory) {
    return notesBelow(directory).filter(claimed::add).toList();
  }

  /// The files of all types below `directory`, by their path from there.
  Map<String, Path> filesBelow(Path directory) {
    Map<String, Path> named = new LinkedHashMap<>();
    all.stream()
        .filter(it -> it.startsWith(directory))
        .forEach(it ->
            named.put(directory.relativize(it).toString().replace(File.separatorChar, '/'), it));
    return named;
  }

  /// Keeps a file or folder out of the lessons, their attachments and their includes.
  void withhold(Path path, String rule) {
    folder.exclude(path, new Exclusion(rule, /* isIncludable= */ false));
  }

  void withhold(Path directory, PathPattern pattern, String rule) {
    filesBelow(directory)
        .forEach((name, file) -> {
          if (pattern.matches(name)) {
            withhold(file, rule);
          }
        });
  }

  /// Excludes `path` as a page because of `rule`, but still lets other pages include it.
  void markPartial(Path path, String rule) {
    folder.exclude(path, new Exclusion(rule, /* isIncludable= */ true));
  }

  /// Skips a page in another format. As an attachment, its source would show its comments.
  void skipPage(Path page) {
    if (isPublished(page)) {
      report(page, 1, "file.not-markdown");
      markPartial(page, folder.nameOf(page));
    }
  }

  boolean isPublished(Path file) {
    return folder.exclusionOf(file).isEmpty();
  }

  /// Keeps a table of contents from becoming a lesson.
  void exclude(Path note) {
    children.getOrDefault(parent(note), new HashSet<>()).remove(note);
  }

  /// The first of `names` that is a file in `directory`.
  Optional<Path> config(Path directory, String... names) {
    return Stream.of(names).map(directory::resolve).filter(folder::isConfiguration).findFirst();
  }

  /// Records that `config` is read like a file called `name`.
  void setFormat(Path config, String name) {
    formats.put(config, name);
  }

  /// The name that tells which settings `config` can have. It is usually its own.
  String formatOf(Path config) {
    return formats.getOrDefault(config, String.valueOf(config.getFileName()));
  }

  /// The JavaScript, TypeScript or JSON file whose name without its extension is `stem`.
  Optional<Path> script(Path directory, String stem) {
    return config(
        directory,
        Stream.of(".js", ".ts", ".mjs", ".mts", ".cjs", ".json")
            .map(stem::concat)
            .toArray(String[]::new));
  }

  /// The script that `name`, such as `./sidebar.js` or `./sidebar`, stands for in an import from
  /// `directory`.
  Optional<Path> module(Path directory, String name) {
    try {
      // TypeScript imports a module under the name that it has once it is compiled.
      return script(directory, name.replaceFirst("\\.([mc]?[jt]s|json)$", ""))
          .or(() -> script(directory, name + "/index"))
          .map(Path::normalize);
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }

  /// The parser of the script `file`. It reads the modules of the source folder that it needs.
  ScriptLiteralParser parser(Path file) {
    return parsers.computeIfAbsent(
        file,
        _ ->
            new ScriptLiteralParser(
                file,
                text(file),
                name ->
                    name.startsWith(".")
                        ? module(parent(file), name).map(this::parser)
                        : Optional.empty()));
  }

  /// Empty, with a notice, if the file cannot be read.
  String text(Path config) {
    folder.markUsed(config, SourceFolder.Use.CONFIGURATION);
    try {
      return NoteText.decode(config, folder.nameOf(config));
    } catch (IOException | ImportException e) {
      report(config, 1, "nav.unreadable", String.valueOf(e.getMessage()));
      return "";
    }
  }

  /// Empty, with a notice, if the file is neither YAML nor JSON.
  Map<String, Node> yaml(Path config) {
    try {
      return YamlNodes.parse(text(config).replace('\t', ' '));
    } catch (YAMLException e) {
      report(config, 1, "nav.unreadable", String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
      return Map.of();
    }
  }

  /// The settings of the site in `project`. If they are invalid and may exclude files, the whole
  /// site is withheld.
  SiteSettings settings(Path project, Path config) {
    String text = text(config);
    try {
      return SiteSettings.parse(text, config.toString().endsWith(".toml"));
    } catch (YAMLException e) {
      String problem = String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
      report(config, 1, "nav.unreadable", problem);
      if (text.matches(
          "(?is).*(exclude|draft|ignoreFiles|published|cascade|disable|inherit|mounts|only_build|hide_|remove_).*")) {
        withhold(project, folder.nameOf(config) + ": " + problem);
      }
      return SiteSettings.EMPTY;
    }
  }

  /// The front matter of `note`. The body is only its first line of text.
  NoteText head(Path note) {
    return frontMatter.computeIfAbsent(note, NavigationFiles::headOf);
  }

  /// A value in the front matter of `note`, or empty.
  String field(Path note, String key) {
    return head(note).fields().text(key);
  }

  /// The date in the front matter of `note` or at the start of its name, in ISO order; or empty.
  String date(Path note) {
    return Stream.of(
            field(note, "date"),
            field(note, "publishDate"),
            String.valueOf(note.getFileName()).replaceFirst("^(\\d+-\\d+-\\d+).*", "$1"))
        // Single digits are padded, as in 2024-3-1.
        .map(it -> it.replace('T', ' ').replaceAll("\\b(?=\\d\\b)", "0"))
        .filter(it -> it.matches("\\d{4}-\\d\\d-\\d\\d.*"))
        .findFirst()
        .orElse("");
  }

  /// The note that `link` in `config` leads to from `base`; empty, with a notice, if there is none.
  Optional<Path> page(Path config, int line, Path base, String link) {
    Optional<Path> page = findPage(base, link);
    if (page.isEmpty()) {
      report(config, line, "nav.skipped", link);
    }
    return page;
  }

  /// The page that `link` names, starting at `base`. If there is none, no notice is reported.
  Optional<Path> findPage(Path base, String link) {
    String path = "./" + link;
    return Stream.of(path, path.replaceFirst("#.*", ""))
        .flatMap(it -> SourceFolder.spellings(it).stream())
        .flatMap(it -> folder.resolve(base, it).stream())
        .filter(it ->
            (NoteFile.isMarkdown(it) || childrenOf(parent(it)).contains(it))
                && Files.isRegularFile(it))
        .findFirst();
  }

  /// @param line from 1
  void report(Path file, int line, String key, Object... arguments) {
    notices.add(new ImportNotice(folder.nameOf(file), line, ImportMessage.of(key, arguments)));
  }

  /// Whether a notice about `config` names `key`.
  boolean isReported(Path config, String key) {
    String name = folder.nameOf(config);
    return notices.stream()
        .anyMatch(it -> it.file().equals(name) && it.message().arguments().contains(key));
  }

  private static NoteText headOf(Path note) {
    try {
      String decoded = NoteText.decode(note, "");
      NoteText text =
          NoteFile.isNotebook(note) ? Notebook.parse(decoded, "").head() : NoteText.of(decoded);
      return new NoteText(
          text.body()
              .lines()
              // This skips blank lines, and the comments and `(label)=` targets of MyST.
              .filter(it -> !it.matches("\\s*|%.*|\\(.*\\)= *"))
              .findFirst()
              .orElse(""),
          text.title(),
          "",
          text.otherFields(),
          text.fields());
    } catch (IOException | ImportException _) {
      // It is reported when the note is converted.
      return NoteText.of("");
    }
  }
}
