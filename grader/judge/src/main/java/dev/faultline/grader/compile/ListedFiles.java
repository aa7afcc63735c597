package dev.faultline.grader.compile;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;

/// The classes of the JDK and of the learner API, each package listed once: javac would go through
/// thousands of files anew for each submission. Nothing of a submission is kept here.
final class ListedFiles extends ForwardingJavaFileManager<JavaFileManager> {

  private final Map<Asked, List<JavaFileObject>> listed = new HashMap<>();

  private record Asked(
      String location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse) {}

  ListedFiles(JavaFileManager files) {
    super(files);
  }

  @Override
  public Iterable<JavaFileObject> list(
      Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse)
      throws IOException {
    Asked asked = new Asked(location.getName(), packageName, Set.copyOf(kinds), recurse);
    List<JavaFileObject> files = listed.get(asked);
    if (files == null) {
      files = new ArrayList<>();
      super.list(location, packageName, kinds, recurse).forEach(files::add);
      // Of packages that are not there, a source can name any number.
      if (!files.isEmpty()) {
        listed.put(asked, files);
      }
    }
    return files;
  }
}
