package dev.faultline.testing.changed;

import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// What a class file says about the code that it uses, and about how it is called.
///
/// @param source the path of its source file, from the project's root
record CompiledClass(String source, ClassModel model) {

  private static final String SPRING = "org/springframework/";
  private static final Set<String> BEAN_ANNOTATIONS =
      Set.of("Component", "Service", "Repository", "RestController");
  private static final Set<String> CALLBACK_ANNOTATIONS =
      Set.of("Bean", "EventListener", "Scheduled", "ReadOperation", "ExceptionHandler");

  /// Such as `dev/faultline/cli/Main`.
  String name() {
    return model.thisClass().asInternalName();
  }

  boolean isInTestFolder() {
    return source.contains("/src/test/java/");
  }

  /// Everything that the class refers to.
  Uses uses() {
    List<PoolEntry> constants = new ArrayList<>();
    model.constantPool().forEach(constants::add);
    return new Uses(
        constants,
        constants.stream()
            .filter(Utf8Entry.class::isInstance)
            .map(it -> ((Utf8Entry) it).stringValue())
            .toList());
  }

  /// Whether each method runs only when code names it. That holds for most services and fixtures,
  /// whose users need only a few of their methods.
  boolean hasIndependentMethods() {
    boolean isFixture = isInTestFolder() && !source.matches(".*(Test|Suite)\\.java");
    return (isFixture || isBean())
        && model.flags().has(AccessFlag.FINAL)
        && model.superclass().orElseThrow().asInternalName().matches("java/lang/(Object|Record)")
        && model.interfaces().isEmpty()
        && !isCalledBySpring();
  }

  /// The unit that holds the methods of this name. What initializes the class can affect all of it.
  CodeUnit unitOf(String method) {
    return method.startsWith("<") || !hasIndependentMethods()
        ? CodeUnit.ofFile(source)
        : new CodeUnit(source, method);
  }

  CodeUnit unitOf(MethodModel method) {
    return unitOf(method.methodName().stringValue());
  }

  Stream<String> interfaces() {
    return model.interfaces().stream().map(ClassEntry::asInternalName);
  }

  /// The names of the methods and fields of `owner` that it uses.
  Stream<String> usedMembersOf(String owner) {
    return uses()
        .members()
        .filter(it -> it.owner().asInternalName().equals(owner))
        .map(it -> it.name().stringValue());
  }

  /// Whether it uses a class, also a library's, whose name contains `part`.
  boolean usesClassLike(String part) {
    return uses().ofKind(ClassEntry.class).anyMatch(it -> it.asInternalName().contains(part));
  }

  /// The strings in the annotations of `method`, such as the cases of a parameterized test.
  static Stream<String> annotationStrings(MethodModel method) {
    return annotations(method).flatMap(CompiledClass::stringsOf);
  }

  /// The path patterns of the requests that `method` handles.
  List<String> routesOf(MethodModel method) {
    List<String> prefixes = mappings(model);
    return mappings(method).stream()
        .flatMap(
            path -> prefixes.isEmpty() ? Stream.of(path) : prefixes.stream().map(it -> it + path))
        .toList();
  }

  /// Whether other classes can use one of its compile-time constants.
  boolean hasConstants() {
    return model.fields().stream()
        .filter(it -> !it.flags().has(AccessFlag.PRIVATE))
        .anyMatch(it -> it.findAttribute(Attributes.constantValue()).isPresent());
  }

  boolean hasRoutes() {
    return model.methods().stream().anyMatch(it -> !routesOf(it).isEmpty());
  }

  boolean isBean() {
    return annotations(model).anyMatch(it -> BEAN_ANNOTATIONS.contains(springName(it)));
  }

  boolean isApplication() {
    return annotations(model).anyMatch(it -> springName(it).equals("SpringBootConfiguration"));
  }

  /// Whether Spring calls it other than for a route, as it does a filter or a listener.
  boolean isCalledBySpring() {
    return model.methods().stream()
            .flatMap(CompiledClass::annotations)
            .anyMatch(it -> CALLBACK_ANNOTATIONS.contains(springName(it)))
        || (isBean() && interfaces().anyMatch(it -> it.startsWith(SPRING)));
  }

  boolean hasMainMethod() {
    return model.methods().stream().anyMatch(it -> it.methodName().equalsString("main"));
  }

  /// A mapping without a path has the empty one.
  private static List<String> mappings(AttributedElement element) {
    return annotations(element)
        .filter(it -> springName(it).endsWith("Mapping"))
        .map(it -> stringsOf(it).filter(path -> path.startsWith("/")).toList())
        .flatMap(paths -> paths.isEmpty() ? Stream.of("") : paths.stream())
        .toList();
  }

  private static Stream<Annotation> annotations(AttributedElement element) {
    return element.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
        .flatMap(it -> it.annotations().stream());
  }

  /// The simple name of one of Spring's annotations, and otherwise the empty string.
  private static String springName(Annotation annotation) {
    return annotation.className().stringValue().startsWith("L" + SPRING)
        ? annotation.classSymbol().displayName()
        : "";
  }

  private static Stream<String> stringsOf(Annotation annotation) {
    return annotation.elements().stream().flatMap(it -> stringsOf(it.value()));
  }

  private static Stream<String> stringsOf(AnnotationValue value) {
    if (value instanceof AnnotationValue.OfArray array) {
      return array.values().stream().flatMap(CompiledClass::stringsOf);
    }
    return value instanceof AnnotationValue.OfString text
        ? Stream.of(text.stringValue())
        : Stream.empty();
  }
}
