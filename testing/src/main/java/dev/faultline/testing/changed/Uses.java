package dev.faultline.testing.changed;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What some code uses. Class names are internal ones, such as `dev/faultline/cli/Main`.
///
/// @param constants the entries of the constant pool that it refers to
/// @param descriptors further texts that name classes, such as a method's signature
record Uses(List<PoolEntry> constants, List<String> descriptors) {

  /// In a descriptor, or in a string that names a class for reflection or for a child process.
  private static final Pattern OUR_CLASS = Pattern.compile("dev[/.]faultline[/.][\\w/.$]*\\w");

  static Uses of(MethodModel method) {
    return new Uses(
        method.code().stream().flatMap(CodeModel::elementStream).flatMap(Uses::operands).toList(),
        method.methodName().equalsString("<init>")
            ? List.of() // A bean only stores its collaborators, and its methods use them.
            : List.of(method.methodType().stringValue()));
  }

  Stream<String> classes() {
    return Stream.of(
            descriptors.stream(),
            strings(),
            ofKind(ClassEntry.class).map(ClassEntry::asInternalName),
            members().map(it -> it.owner().asInternalName()))
        .flatMap(texts -> texts)
        .flatMap(text -> OUR_CLASS.matcher(text).results())
        .map(MatchResult::group)
        .map(name -> name.replace('.', '/'));
  }

  Stream<MemberRefEntry> members() {
    return ofKind(MemberRefEntry.class);
  }

  Stream<String> strings() {
    return ofKind(StringEntry.class).map(StringEntry::stringValue);
  }

  <T extends PoolEntry> Stream<T> ofKind(Class<T> kind) {
    return constants.stream().filter(kind::isInstance).map(kind::cast);
  }

  private static Stream<PoolEntry> operands(CodeElement element) {
    return switch (element) {
      case InvokeInstruction call -> Stream.of(call.method());
      case FieldInstruction access -> Stream.of(access.field());
      case LoadConstantInstruction load -> Stream.of(load.constantEntry());
      case TypeCheckInstruction check -> Stream.of(check.type());
      case InvokeDynamicInstruction call -> arguments(call.invokedynamic());
      case CodeElement _ -> Stream.empty();
    };
  }

  /// The body of a lambda, the fixed parts of a concatenation, or the types of a switch.
  private static Stream<PoolEntry> arguments(InvokeDynamicEntry call) {
    return call.bootstrap().arguments().stream()
        .map(it -> it instanceof MethodHandleEntry handle ? handle.reference() : it);
  }
}
