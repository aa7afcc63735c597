package dev.faultline.importer.navigation;

import dev.faultline.importer.source.SiteLayout;
import dev.faultline.importer.source.YamlNodes;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/// Reads `nav` in `mkdocs.yml`.
final class MkDocsNavigation {

  private static final int MAX_DEPTH = 10;

  private final NavigationFiles files;
  private final Path config;
  private final Path pages;

  /// YAML aliases can make a list contain itself.
  private final Set<Node> visited = Collections.newSetFromMap(new IdentityHashMap<>());

  private MkDocsNavigation(NavigationFiles files, Path config, Path pages) {
    this.files = files;
    this.config = config;
    this.pages = pages;
  }

  /// @param project may be the folder above the source, if the source is its `docs_dir`
  static Optional<SiteNavigation> read(NavigationFiles files, Path project) {
    return Stream.of("mkdocs.yml", "mkdocs.yaml")
        .map(project::resolve)
        .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
        .findFirst()
        .flatMap(config -> read(files, project, config));
  }

  private static Optional<SiteNavigation> read(NavigationFiles files, Path project, Path config) {
    Map<String, Node> settings = files.yaml(config);
    String named = YamlNodes.text(settings.get("docs_dir"));
    Node nav = settings.getOrDefault("nav", settings.get("pages"));
    return files
        .folder()
        .resolve(project, named.isEmpty() ? "docs" : named)
        .map(pages ->
            new SiteNavigation(
                new SiteLayout(project, pages, SiteLayout.Dialect.PLAIN),
                YamlNodes.text(settings.get("site_name")),
                nav == null
                    ? SummaryNavigation.entries(files, pages)
                    : new MkDocsNavigation(files, config, pages).entry("", nav, 0).children()));
  }

  private NavigationEntry entry(String label, Node node, int depth) {
    if (node instanceof ScalarNode page) {
      int line = page.getStartMark().getLine() + 1;
      return NavigationEntry.page(label, files.page(config, line, pages, page.getValue()));
    }
    List<NavigationEntry> children = new ArrayList<>();
    if (node instanceof SequenceNode list && depth < MAX_DEPTH && visited.add(list)) {
      for (Node item : list.getValue()) {
        Map<String, Node> labelled =
            item instanceof ScalarNode ? Map.of("", item) : YamlNodes.entries(item);
        labelled.forEach((key, value) -> children.add(entry(key, value, depth + 1)));
      }
    }
    return NavigationEntry.section(label, children);
  }
}
