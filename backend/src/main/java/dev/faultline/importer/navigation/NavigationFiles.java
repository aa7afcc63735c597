package dev.faultline.importer.navigation;

import dev.faultline.importer.report.ImportException;
import dev.faultline.importer.report.ImportMessage;
import dev.faultline.importer.report.ImportNotice;
import dev.faultline.importer.source.NoteFile;
import dev.faultline.importer.source.NoteText;
import dev.faultline.importer.source.SourceFolder;
import dev.faultline.importer.source.YamlNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;

/// Finds and reads the files that determine the order, and reports what is wrong with them.
final class NavigationFiles {

  private final SourceFolder folder;
  private final List<ImportNotice> notices;
  private final Map<Path, Map<String, String>> frontMatter = new HashMap<>();
  private final Map<Path, Set<Path>> children = new HashMap<>();

  NavigationFiles(SourceFolder folder, List<ImportNotice> notices) throws IOException {
    this.folder = folder;
    this.notices = notices;
    for (Path note : folder.files().stream().filter(NoteFile::isMarkdown).toList()) {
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

  /// Keeps a table of contents from becoming a lesson.
  void exclude(Path note) {
    children.getOrDefault(parent(note), new HashSet<>()).remove(note);
  }

  /// The first of `names` that is a file in `directory`.
  Optional<Path> config(Path directory, String... names) {
    return Stream.of(names).map(directory::resolve).filter(folder::isConfiguration).findFirst();
  }

  /// The JavaScript, TypeScript or JSON file whose name without its extension is `stem`.
  Optional<Path> script(Path directory, String stem) {
    return config(
        directory,
        Stream.of(".js", ".ts", ".mjs", ".mts", ".cjs", ".json")
            .map(stem::concat)
            .toArray(String[]::new));
  }

  /// Empty, with a notice, if the file cannot be read.
  String text(Path config) {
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

  /// A value in the front matter of `note`, or empty.
  String field(Path note, String key) {
    return frontMatter.computeIfAbsent(note, NavigationFiles::fieldsOf).getOrDefault(key, "");
  }

  /// The note that `link` in `config` leads to from `base`; empty, with a notice, if there is none.
  Optional<Path> page(Path config, int line, Path base, String link) {
    String path = "./" + link;
    Optional<Path> page =
        Stream.of(path, path.replaceFirst("#.*", ""))
            .flatMap(it -> SourceFolder.spellings(it).stream())
            .flatMap(it -> folder.resolve(base, it).stream())
            .filter(it -> NoteFile.isMarkdown(it) && Files.isRegularFile(it))
            .findFirst();
    if (page.isEmpty()) {
      report(config, line, "nav.skipped", link);
    }
    return page;
  }

  /// @param line from 1
  void report(Path file, int line, String key, Object... arguments) {
    notices.add(new ImportNotice(folder.nameOf(file), line, ImportMessage.of(key, arguments)));
  }

  private static Map<String, String> fieldsOf(Path note) {
    try {
      return NoteText.of(NoteText.decode(note, "")).fields();
    } catch (IOException | ImportException _) {
      // It is reported when the note is converted.
      return Map.of();
    }
  }
}
