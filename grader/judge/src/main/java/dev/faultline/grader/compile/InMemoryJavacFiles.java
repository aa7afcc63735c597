package dev.faultline.grader.compile;

import dev.faultline.grader.verify.Dialect;
import dev.faultline.runner.CompiledClassFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardLocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.parsing.Location;

/// The files of one compilation: sources and classes in memory, and only the learner API from the
/// class path.
final class InMemoryJavacFiles extends ForwardingJavaFileManager<JavaFileManager> {

  private static final Pattern API =
      Pattern.compile(
          "dev\\.faultline\\.(api|custom\\.(api|spec)|engine\\.([a-z]+\\.api|spring\\.spec))");

  /// The packages beside Spring's on a service's class path. The verifier decides about the others.
  private static final Pattern NOT_FOR_SERVICES = Pattern.compile("(dev|com|org\\.luaj)\\b.*");

  private final Map<String, ByteArrayOutputStream> classes = new LinkedHashMap<>();
  private final Map<URI, SourceObject> sources = new LinkedHashMap<>();

  private final Dialect dialect;

  InMemoryJavacFiles(JavaFileManager standard, Dialect dialect) {
    super(standard);
    this.dialect = dialect;
  }

  /// The classes that were written.
  List<CompiledClassFile> classes() {
    List<CompiledClassFile> files = new ArrayList<>();
    classes.forEach((name, bytes) -> files.add(new CompiledClassFile(name, bytes.toByteArray())));
    return files;
  }

  /// How many bytes were written.
  int classBytes() {
    return classes.values().stream().mapToInt(ByteArrayOutputStream::size).sum();
  }

  /// The sources as javac reads them.
  List<SourceObject> open(List<CompilerSource> opened) {
    for (CompilerSource source : opened) {
      SourceObject object = new SourceObject(source, sources.size());
      sources.put(object.toUri(), object);
    }
    return List.copyOf(sources.values());
  }

  /// The source that javac reads as `file`; javac may have wrapped it.
  Optional<CompilerSource> source(@Nullable FileObject file) {
    return file == null
        ? Optional.empty()
        : Optional.ofNullable(sources.get(file.toUri())).map(SourceObject::source);
  }

  @Override
  public Iterable<JavaFileObject> list(
      Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse)
      throws IOException {
    boolean isLibrary =
        dialect == Dialect.SPRING && !NOT_FOR_SERVICES.matcher(packageName).matches();
    boolean isOpen =
        location != StandardLocation.CLASS_PATH || isLibrary || API.matcher(packageName).matches();
    return isOpen && location != StandardLocation.CLASS_OUTPUT
        ? super.list(location, packageName, kinds, recurse)
        : List.of();
  }

  @Override
  public JavaFileObject getJavaFileForOutput(
      Location location, String className, JavaFileObject.Kind kind, @Nullable FileObject sibling) {
    return new ClassObject(className);
  }

  /// A source in memory, whose name need not be that of its class.
  static final class SourceObject extends SimpleJavaFileObject {

    private final CompilerSource source;

    SourceObject(CompilerSource source, int index) {
      super(URI.create("memory:///" + index + "/" + uriPart(source.name())), Kind.SOURCE);
      this.source = source;
    }

    CompilerSource source() {
      return source;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return source.text();
    }

    @Override
    public boolean isNameCompatible(String simpleName, Kind kind) {
      return !simpleName.equals("package-info") && !simpleName.equals("module-info");
    }

    private static String uriPart(String name) {
      return name.substring(name.lastIndexOf('/') + 1).replaceAll("[^A-Za-z0-9_.-]", "_");
    }
  }

  private final class ClassObject extends SimpleJavaFileObject {

    private final String className;

    ClassObject(String className) {
      super(URI.create("memory:///" + Integer.toHexString(className.hashCode())), Kind.CLASS);
      this.className = className;
    }

    @Override
    public OutputStream openOutputStream() {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      classes.put(className, bytes);
      return bytes;
    }
  }
}
