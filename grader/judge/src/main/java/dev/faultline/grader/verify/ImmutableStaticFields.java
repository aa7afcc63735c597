package dev.faultline.grader.verify;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/// Finds the static fields whose values are immutable although their types are not, such as
/// `List.of("a", "b")` or a comparator built from non-capturing lambdas.
///
/// Their values are followed through the static initialiser. Whatever is not known to stand still
/// is taken to change.
final class ImmutableStaticFields {

  private static final String LAMBDAS = "java/lang/invoke/LambdaMetafactory";

  /// Their factories copy what they are given, and what they make never changes.
  private static final Set<String> FACTORIES =
      Set.of(
          "java/util/List.of",
          "java/util/Set.of",
          "java/util/Map.of",
          "java/util/Map.entry",
          "java/util/Map.ofEntries");

  /// They make comparators, as do comparators themselves.
  private static final Set<String> COMPARATORS =
      Set.of("java/util/Map$Entry", "java/util/Collections");

  /// So many values are followed at the most, each variable at each instruction: whoever has more
  /// in an initialiser is asked to have less there.
  private static final int MAX_VALUES = 2_000_000;

  private ImmutableStaticFields() {}

  /// The names of these fields.
  ///
  /// @param isImmutable whether nothing that can change is reachable through a value of a type
  static Set<String> of(ClassNode node, Predicate<Type> isImmutable) {
    Set<String> constant = new HashSet<>();
    Set<String> changing = new HashSet<>();
    for (MethodNode method : node.methods) {
      long values = (long) method.instructions.size() * (method.maxLocals + method.maxStack);
      if (method.name.equals("<clinit>") && values <= MAX_VALUES) {
        follow(node, method, isImmutable, constant, changing);
      }
    }
    constant.removeAll(changing);
    return constant;
  }

  private static void follow(
      ClassNode node,
      MethodNode method,
      Predicate<Type> isImmutable,
      Set<String> constant,
      Set<String> changing) {
    Frame<BasicValue>[] frames;
    Reader reader = new Reader(isImmutable);
    try {
      // What is learned about an array late in one pass only takes effect in the next.
      int known;
      do {
        known = reader.changingArrays.size();
        frames = new Analyzer<>(reader).analyze(node.name, method);
      } while (reader.changingArrays.size() > known);
    } catch (AnalyzerException _) {
      return;
    }
    for (int i = 0; i < frames.length; i++) {
      Frame<BasicValue> frame = frames[i];
      if (frame != null
          && method.instructions.get(i) instanceof FieldInsnNode field
          && field.getOpcode() == Opcodes.PUTSTATIC) {
        boolean stands = frame.getStack(frame.getStackSize() - 1) instanceof Still;
        (stands ? constant : changing).add(field.name);
      }
    }
  }

  /// A value that stands still.
  private static final class Still extends BasicValue {

    Still(Type type) {
      super(type);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Still && super.equals(other);
    }

    @Override
    public int hashCode() {
      return super.hashCode();
    }
  }

  /// An array that only the operand stack refers to, as the one that holds variable arguments.
  private static final class FreshArray extends BasicValue {
    private final AbstractInsnNode creation;

    FreshArray(Type type, AbstractInsnNode creation) {
      super(type);
      this.creation = creation;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof FreshArray array && array.creation.equals(creation);
    }

    @Override
    public int hashCode() {
      return super.hashCode();
    }
  }

  /// Tells values that stand still from others.
  private static final class Reader extends BasicInterpreter {

    private final Predicate<Type> isImmutable;

    /// Where arrays are created that are given an element that can change.
    private final Set<AbstractInsnNode> changingArrays = new HashSet<>();

    Reader(Predicate<Type> isImmutable) {
      super(Opcodes.ASM9);
      this.isImmutable = isImmutable;
    }

    @Override
    public @Nullable BasicValue newValue(@Nullable Type type) {
      if (type == null || type.getSort() < Type.ARRAY) {
        return super.newValue(type);
      }
      return isImmutable.test(type) ? new Still(type) : new BasicValue(type);
    }

    @Override
    public @Nullable BasicValue naryOperation(
        AbstractInsnNode instruction, List<? extends BasicValue> values) throws AnalyzerException {
      BasicValue result = super.naryOperation(instruction, values);
      boolean stands =
          switch (instruction) {
            case InvokeDynamicInsnNode dynamic ->
                isLambda(dynamic.bsm) && values.stream().allMatch(this::stands);
            case MethodInsnNode call ->
                (makesFunction(call) && values.stream().allMatch(this::stands))
                    || (makesCollection(call) && holdsWhatStands(call, values));
            default -> false;
          };
      return stands && result != null ? new Still(result.getType()) : result;
    }

    /// What has been read from a static field of the submission stands, or is refused there.
    @Override
    public @Nullable BasicValue newOperation(AbstractInsnNode instruction)
        throws AnalyzerException {
      BasicValue result = super.newOperation(instruction);
      boolean isOwnConstant =
          instruction instanceof FieldInsnNode field
              && field.owner.indexOf('/') < 0
              && Type.getType(field.desc).getSort() == Type.OBJECT;
      boolean isLock =
          instruction instanceof TypeInsnNode made && made.desc.equals("java/lang/Object");
      return result != null && (isOwnConstant || isLock) ? new Still(result.getType()) : result;
    }

    @Override
    public @Nullable BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue value)
        throws AnalyzerException {
      BasicValue result = super.unaryOperation(instruction, value);
      return result != null && instruction.getOpcode() == Opcodes.ANEWARRAY
          ? new FreshArray(result.getType(), instruction)
          : result;
    }

    @Override
    public BasicValue copyOperation(AbstractInsnNode instruction, BasicValue value) {
      boolean isStored = value instanceof FreshArray && instruction.getOpcode() == Opcodes.ASTORE;
      return isStored ? new BasicValue(value.getType()) : value;
    }

    @Override
    public @Nullable BasicValue ternaryOperation(
        AbstractInsnNode instruction, BasicValue array, BasicValue index, BasicValue element) {
      if (array instanceof FreshArray fresh && !(element instanceof Still)) {
        changingArrays.add(fresh.creation);
      }
      return null;
    }

    @Override
    public BasicValue merge(BasicValue one, BasicValue other) {
      return one.equals(other) && other.equals(one) ? one : BasicValue.UNINITIALIZED_VALUE;
    }

    private static boolean isLambda(Handle bootstrap) {
      return bootstrap.getOwner().equals(LAMBDAS);
    }

    /// A function that was made of others, and not what one has returned.
    private static boolean makesFunction(MethodInsnNode call) {
      Type made = Type.getReturnType(call.desc);
      return made.getSort() == Type.OBJECT
          && JdkFunctionalInterfaces.isOne(made.getInternalName())
          && (JdkFunctionalInterfaces.isOne(call.owner) || COMPARATORS.contains(call.owner));
    }

    private static boolean makesCollection(MethodInsnNode call) {
      return FACTORIES.contains(call.owner + "." + call.name);
    }

    private boolean stands(BasicValue value) {
      return value instanceof Still
          || (value.getType() != null && value.getType().getSort() < Type.ARRAY);
    }

    /// Whether a collection's elements stand, which may come in an array.
    private boolean holdsWhatStands(MethodInsnNode call, List<? extends BasicValue> values) {
      boolean isArray = call.desc.startsWith("([");
      return values.stream().allMatch(it -> isArray ? holdsWhatStands(it) : stands(it));
    }

    private boolean holdsWhatStands(BasicValue array) {
      return isOfWhatStands(array.getType())
          || (array instanceof FreshArray fresh && !changingArrays.contains(fresh.creation));
    }

    private boolean isOfWhatStands(@Nullable Type type) {
      return type != null
          && type.getSort() == Type.ARRAY
          && type.getDimensions() == 1
          && isImmutable.test(type.getElementType());
    }
  }
}
