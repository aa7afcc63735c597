package dev.faultline.grader.meter;

import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/// Removes `synchronized`. A strategy runs on one thread, so locking changes nothing for it, and
/// without monitors it can never hold a lock that the runner needs.
final class SynchronizationRemover {

  private SynchronizationRemover() {}

  static void remove(MethodNode method) {
    method.access &= ~Opcodes.ACC_SYNCHRONIZED;
    for (AbstractInsnNode instruction : method.instructions.toArray()) {
      int opcode = instruction.getOpcode();
      if (opcode == Opcodes.MONITORENTER) {
        // Locking null must still throw.
        method.instructions.insertBefore(
            instruction,
            new MethodInsnNode(
                Opcodes.INVOKEVIRTUAL, "java/lang/Object", "getClass", "()Ljava/lang/Class;"));
      }
      if (opcode == Opcodes.MONITORENTER || opcode == Opcodes.MONITOREXIT) {
        method.instructions.set(instruction, new InsnNode(Opcodes.POP));
      }
    }
  }
}
