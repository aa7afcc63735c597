package dev.faultline.importer.navigation;

import dev.faultline.importer.report.ImportNotice;
import dev.faultline.importer.source.NoteFile;
import dev.faultline.importer.source.SiteLayout;
import dev.faultline.importer.source.SourceFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the notes of a source, with their order and their parts. A folder with a table of contents
/// follows it. In any other, each subfolder is a part.
public final class NoteOrder {

  /// Where a repository usually keeps its site.
  private static final List<String> SITE_FOLDERS = List.of("", "docs", "website", "src");

  private final NavigationFiles files;
  private final FolderOrder order;
  private final Path root;
  private final Map<Path, NoteFile> notes = new LinkedHashMap<>();

  private NoteOrder(NavigationFiles files) {
    this.files = files;
    order = new FolderOrder(files, true);
    root = files.folder().root();
  }

  /// The notes in `source`, which is the real path of a note or of the folder
  public static List<NoteFile> read(SourceFolder folder, Path source, List<ImportNotice> notices)
      throws IOException {
    if (!Files.isDirectory(source)) {
      return List.of(
          new NoteFile(
              source,
              NoteFile.nameOf(source),
              "",
              SiteLayout.plain(folder.root()),
              NoteFile.Placement.BY_FOLDER));
    }
    NoteOrder reader = new NoteOrder(new NavigationFiles(folder, notices));
    reader.addFolder(source, NoteFile.stem(source));
    return List.copyOf(reader.notes.values());
  }

  private void addFolder(Path directory, String part) {
    Optional<SiteNavigation> site = siteIn(directory);
    if (site.isPresent()) {
      addSite(site.get(), site.get().title().isBlank() ? part : site.get().title());
      files
          .notesBelow(directory)
          .filter(note -> !notes.containsKey(note))
          .forEach(note ->
              files.report(
                  note, 1, "nav.outside", files.folder().nameOf(site.get().layout().pages())));
      return;
    }
    for (Path path : order.sorted(directory, directory.equals(root))) {
      if (Files.isDirectory(path)) {
        addFolder(path, directory.equals(root) ? order.label(path) : part);
      } else {
        add(
            List.of(NavigationEntry.page("", Optional.of(path))),
            part,
            SiteLayout.plain(root),
            NoteFile.Placement.BY_FOLDER);
      }
    }
  }

  private Optional<SiteNavigation> siteIn(Path directory) {
    return SITE_FOLDERS.stream()
        .flatMap(name -> files.folder().resolve(directory, name).stream())
        .flatMap(project ->
            MkDocsNavigation.read(files, project)
                .or(() -> SummaryNavigation.readMdBook(files, project))
                .or(() -> VuePressNavigation.read(files, project))
                .or(() -> DocusaurusNavigation.read(files, project))
                .stream())
        .findFirst()
        .or(() ->
            directory.equals(root)
                ? MkDocsNavigation.read(files, NavigationFiles.parent(root))
                : Optional.empty())
        .or(() -> SummaryNavigation.read(files, directory));
  }

  private void addSite(SiteNavigation site, String title) {
    add(site.entries(), title, site.layout(), NoteFile.Placement.LISTED);
    add(
        order.entries(site.layout().pages()),
        title,
        site.layout(),
        site.entries().isEmpty() ? NoteFile.Placement.BY_FOLDER : NoteFile.Placement.UNLISTED);
  }

  /// The top-level sections become parts, and the sections in them are flattened.
  private void add(
      List<NavigationEntry> entries, String title, SiteLayout site, NoteFile.Placement placement) {
    for (NavigationEntry top : entries) {
      if (top.label().isBlank() && top.page().isEmpty()) {
        add(top.children(), title, site, placement);
        continue;
      }
      String part = top.children().isEmpty() || top.label().isBlank() ? title : top.label();
      top.flattened()
          .forEach(entry ->
              entry
                  .page()
                  .ifPresent(page -> {
                    String label =
                        entry.label().isBlank()
                            ? files.field(page, "sidebar_label")
                            : entry.label();
                    notes.putIfAbsent(page, new NoteFile(page, part, label, site, placement));
                  }));
    }
  }
}
