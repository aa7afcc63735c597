package dev.faultline.tidy;

import dev.faultline.content.ContentException;
import dev.faultline.content.ContentFolders;
import dev.faultline.content.ContentLoader;
import dev.faultline.content.CourseCatalogue;
import dev.faultline.content.model.Exercise;
import dev.faultline.content.model.WrongStrategy;
import dev.faultline.grader.SourceFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The built-in content, loaded once per JVM.
public final class Shipped {

  /// Absolute, as in commands: parsed lessons are cached by their path.
  public static final Path CONTENT = Path.of("..", "content").toAbsolutePath().normalize();

  public static final ContentLoader LOADER = load();

  private Shipped() {}

  /// The source of the strategy `name` of `exercise`, whether it is a file or a patch to the
  /// reference.
  public static String strategy(String exercise, String name) {
    Exercise found = catalogue().exercise(exercise).orElseThrow();
    List<SourceFile> all = new ArrayList<>(found.right());
    all.add(new SourceFile("Starter.java", found.starter()));
    all.add(found.reference());
    found.wrong().stream().map(WrongStrategy::source).forEach(all::add);
    return all.stream()
        .filter(source -> source.name().equals(name + ".java"))
        .findFirst()
        .orElseThrow()
        .text();
  }

  public static CourseCatalogue catalogue() {
    return LOADER.catalogue();
  }

  private static ContentLoader load() {
    try {
      return ContentLoader.open(ContentFolders.only(CONTENT));
    } catch (ContentException e) {
      throw new IllegalStateException(e);
    }
  }
}
