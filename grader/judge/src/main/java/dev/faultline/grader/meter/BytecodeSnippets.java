package dev.faultline.grader.meter;

import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/// Builds short bytecode sequences.
final class BytecodeSnippets {

  static final String METER = "dev/faultline/sim/metering/Meter";
  static final String REPLACEMENTS = "dev/faultline/runner/metered/DeterministicJdkReplacements";

  private BytecodeSnippets() {}

  /// Pushes an int constant by the shortest instruction.
  static AbstractInsnNode push(int value) {
    if (value >= -1 && value <= 5) {
      return new InsnNode(Opcodes.ICONST_0 + value);
    }
    if (value == (byte) value) {
      return new IntInsnNode(Opcodes.BIPUSH, value);
    }
    if (value == (short) value) {
      return new IntInsnNode(Opcodes.SIPUSH, value);
    }
    return new LdcInsnNode(value);
  }

  static MethodInsnNode callStatic(String owner, String name, String descriptor) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
  }

  /// Places `label`, reached by a jump with an empty stack and the locals of the method's entry.
  static void addJumpTarget(InsnList code, LabelNode label) {
    code.add(label);
    code.add(new FrameNode(Opcodes.F_SAME, 0, null, 0, null));
  }

  /// Pushes `value` and returns it.
  static void returnInt(InsnList code, int value) {
    code.add(push(value));
    code.add(new InsnNode(Opcodes.IRETURN));
  }

  /// The first real instruction at or after `start`; null at the end of the method.
  static @Nullable AbstractInsnNode firstReal(@Nullable AbstractInsnNode start) {
    AbstractInsnNode at = start;
    while (at != null && at.getOpcode() < 0) {
      at = at.getNext();
    }
    return at;
  }

  /// The method behind the lambda or method reference that `instruction` creates, if it does.
  static @Nullable Handle lambdaTarget(AbstractInsnNode instruction) {
    return instruction instanceof InvokeDynamicInsnNode dynamic
            && dynamic.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        ? (Handle) dynamic.bsmArgs[1]
        : null;
  }

  /// Replaces the method handles of `dynamic`. If a static method replaces a bound one, as in
  /// `node::equals`, the receiver must be captured as the exact type of its first parameter, or
  /// linking fails.
  static void redirect(InvokeDynamicInsnNode dynamic, UnaryOperator<Object> replacement) {
    Arrays.setAll(dynamic.bsmArgs, i -> replacement.apply(dynamic.bsmArgs[i]));
    if (dynamic.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        && Type.getArgumentCount(dynamic.desc) == 1
        && dynamic.bsmArgs[1] instanceof Handle method
        && method.getTag() == Opcodes.H_INVOKESTATIC) {
      Type captured = Type.getArgumentTypes(method.getDesc())[0];
      dynamic.desc = Type.getMethodDescriptor(Type.getReturnType(dynamic.desc), captured);
    }
  }
}
