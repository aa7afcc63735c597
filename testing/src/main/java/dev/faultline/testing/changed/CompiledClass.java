package dev.faultline.testing.changed;

import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// What a class file says about the code that it uses, and about how it is called.
///
/// Class names are internal ones, such as `dev/faultline/cli/Main`.
///
/// @param source the path of its source file, from the project's root
record CompiledClass(String source, ClassModel model) {

  /// In a descriptor, or in a string that names a class for reflection or for a child process.
  private static final Pattern OUR_CLASS = Pattern.compile("dev[/.]faultline[/.][\\w/.$]*\\w");

  private static final String SPRING = "org/springframework/";
  private static final Set<String> BEAN_ANNOTATIONS = Set.of("Component", "Service", "Repository");
  private static final Set<String> CALLBACK_ANNOTATIONS =
      Set.of("Bean", "EventListener", "Scheduled", "ReadOperation", "ExceptionHandler");

  String name() {
    return model.thisClass().asInternalName();
  }

  boolean isInTestFolder() {
    return source.contains("/src/test/java/");
  }

  Stream<String> referencedClasses() {
    return constants(Utf8Entry.class)
        .flatMap(text -> OUR_CLASS.matcher(text.stringValue()).results())
        .map(MatchResult::group)
        .map(name -> name.replace('.', '/'));
  }

  Stream<String> interfaces() {
    return model.interfaces().stream().map(it -> it.asInternalName());
  }

  /// The string literals of its code and of its methods' annotations.
  Stream<String> strings() {
    return Stream.concat(
        constants(StringEntry.class).map(StringEntry::stringValue),
        methodAnnotations()
            .flatMap(it -> it.elements().stream())
            .flatMap(it -> stringsOf(it.value())));
  }

  /// The names of the methods and fields of `owner` that it uses.
  Stream<String> usedMembersOf(String owner) {
    return constants(MemberRefEntry.class)
        .filter(it -> it.owner().asInternalName().equals(owner))
        .map(it -> it.name().stringValue());
  }

  /// Whether it uses a class, also a library's, whose name contains `part`.
  boolean usesClassLike(String part) {
    return constants(ClassEntry.class).anyMatch(it -> it.asInternalName().contains(part));
  }

  /// The path patterns of its request handlers.
  List<String> routes() {
    return Stream.concat(annotations(model), methodAnnotations())
        .filter(it -> springName(it).endsWith("Mapping"))
        .flatMap(it -> it.elements().stream())
        .flatMap(it -> stringsOf(it.value()))
        .filter(it -> it.startsWith("/"))
        .toList();
  }

  boolean isBean() {
    return annotations(model).anyMatch(it -> BEAN_ANNOTATIONS.contains(springName(it)));
  }

  boolean isApplication() {
    return annotations(model).anyMatch(it -> springName(it).equals("SpringBootConfiguration"));
  }

  /// Whether Spring calls it other than for a route, as it does a filter or a listener.
  boolean isCalledBySpring() {
    return methodAnnotations().anyMatch(it -> CALLBACK_ANNOTATIONS.contains(springName(it)))
        || (isBean() && interfaces().anyMatch(it -> it.startsWith(SPRING)));
  }

  boolean hasMainMethod() {
    return model.methods().stream().anyMatch(it -> it.methodName().equalsString("main"));
  }

  private <T extends PoolEntry> Stream<T> constants(Class<T> kind) {
    return StreamSupport.stream(model.constantPool().spliterator(), false)
        .filter(kind::isInstance)
        .map(kind::cast);
  }

  private Stream<Annotation> methodAnnotations() {
    return model.methods().stream().flatMap(CompiledClass::annotations);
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

  private static Stream<String> stringsOf(AnnotationValue value) {
    if (value instanceof AnnotationValue.OfArray array) {
      return array.values().stream().flatMap(CompiledClass::stringsOf);
    }
    return value instanceof AnnotationValue.OfString text
        ? Stream.of(text.stringValue())
        : Stream.empty();
  }
}
