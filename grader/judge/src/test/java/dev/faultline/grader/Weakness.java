package dev.faultline.grader;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/// A defence that is disabled in order to test the ones behind it. The product has no such
/// switches: a class of the grader's processes is replaced by a copy in which a method does
/// nothing.
enum Weakness {
  VERIFIER("verifier", "dev/faultline/grader/verify/SubmissionBytecodeVerifier"),
  COLLECTIONS("metered collections", "dev/faultline/grader/meter/MeteredJdkIndex"),
  WRAPPERS("charged wrappers", "dev/faultline/grader/meter/JdkCallRedirector"),
  STEPS("steps", "dev/faultline/sim/metering/Meter"),
  MEMORY("memory", "dev/faultline/sim/metering/Meter"),
  DEPTH("depth", "dev/faultline/sim/metering/Meter"),
  GUARDS("guards of handlers", "dev/faultline/sim/metering/Meter"),
  SECOND_RUN("second run", "dev/faultline/runner/DeterminismCheckSample"),
  RLIMITS("rlimits", "dev/faultline/runner/jail/Rlimits"),
  LANDLOCK("landlock", "dev/faultline/runner/jail/Landlock"),
  SECCOMP("seccomp", "dev/faultline/runner/jail/Seccomp"),
  /// Applied by the server; {@link WeakJail} omits it.
  OUTER_LANDLOCK("outer landlock", "");

  private static final String LAYER = "dev/faultline/runner/jail/JailLayer";

  private final String label;
  private final String owner;

  Weakness(String label, String owner) {
    this.label = label;
    this.owner = owner;
  }

  /// The internal name of the class to replace; empty if there is none.
  String owner() {
    return owner;
  }

  /// The bytecode of `owner` with all of `weaknesses` applied.
  static byte[] weaken(String owner, List<Weakness> weaknesses) {
    ClassNode type = read(owner);
    weaknesses.forEach(weakness -> weakness.disableIn(type));
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.accept(writer);
    return writer.toByteArray();
  }

  @Override
  public String toString() {
    return label;
  }

  private void disableIn(ClassNode type) {
    switch (this) {
      case VERIFIER -> returnEmptyList(type, "verify");
      case COLLECTIONS -> disableMeteredJdk(type);
      case WRAPPERS -> stubNoOp(type, "apply");
      case STEPS -> removeThrow(type, "tick");
      case MEMORY -> stubNoOp(type, "allocate");
      case DEPTH -> removeThrow(type, "enter");
      case GUARDS -> stubNoOp(type, "guard");
      case SECOND_RUN -> stubNoOp(type, "add");
      case RLIMITS, SECCOMP -> stubMissingLayer(type, "apply");
      case LANDLOCK -> stubMissingLayer(type, "restrict");
      case OUTER_LANDLOCK -> throw new IllegalStateException("the server applies this layer");
    }
  }

  private static ClassNode read(String owner) {
    ClassNode type = new ClassNode();
    try (InputStream bytes =
        Weakness.class.getClassLoader().getResourceAsStream(owner + ".class")) {
      new ClassReader(bytes).accept(type, 0);
    } catch (IOException e) {
      throw new UncheckedIOException(owner + " cannot be read", e);
    }
    return type;
  }

  private static MethodNode clearBody(ClassNode type, String name) {
    MethodNode method = findMethod(type, name);
    method.instructions.clear();
    method.tryCatchBlocks.clear();
    method.localVariables = null;
    return method;
  }

  private static MethodNode findMethod(ClassNode type, String name) {
    List<MethodNode> named =
        type.methods.stream().filter(method -> method.name.equals(name)).toList();
    List<MethodNode> found =
        named.size() == 1
            ? named
            : named.stream().filter(method -> (method.access & Opcodes.ACC_PUBLIC) != 0).toList();
    if (found.size() != 1) {
      throw new IllegalStateException(type.name + " has " + found.size() + " methods " + name);
    }
    return found.getFirst();
  }

  private static void stubNoOp(ClassNode type, String name) {
    clearBody(type, name).instructions.add(new InsnNode(Opcodes.RETURN));
  }

  private static void returnEmptyList(ClassNode type, String name) {
    MethodNode method = clearBody(type, name);
    method.instructions.add(
        new MethodInsnNode(
            Opcodes.INVOKESTATIC, "java/util/List", "of", "()Ljava/util/List;", true));
    method.instructions.add(new InsnNode(Opcodes.ARETURN));
  }

  /// Makes a jail layer report itself as missing.
  private static void stubMissingLayer(ClassNode type, String name) {
    MethodNode method = clearBody(type, name);
    String kind = LAYER + "$Kind";
    method.instructions.add(
        new FieldInsnNode(Opcodes.GETSTATIC, kind, "SECCOMP", "L" + kind + ";"));
    method.instructions.add(new LdcInsnNode("left out"));
    method.instructions.add(
        new MethodInsnNode(
            Opcodes.INVOKESTATIC,
            LAYER,
            "missing",
            "(L" + kind + ";Ljava/lang/String;)L" + LAYER + ";",
            false));
    method.instructions.add(new InsnNode(Opcodes.ARETURN));
  }

  /// Makes the meter's methods of this name continue instead of throwing.
  private static void removeThrow(ClassNode type, String name) {
    int found = 0;
    for (MethodNode method : type.methods) {
      for (AbstractInsnNode instruction : method.instructions.toArray()) {
        if (method.name.equals(name) && instruction.getOpcode() == Opcodes.ATHROW) {
          method.instructions.set(instruction, new InsnNode(Opcodes.POP));
          found++;
        }
      }
    }
    if (found == 0) {
      throw new IllegalStateException(type.name + " never throws in " + name);
    }
  }

  /// Makes code use the JDK's own classes instead of their metered copies.
  private static void disableMeteredJdk(ClassNode type) {
    MethodNode constructor = findMethod(type, "<init>");
    int changed = 0;
    for (AbstractInsnNode instruction : constructor.instructions.toArray()) {
      if (instruction instanceof MethodInsnNode call && call.name.equals("copyOf")) {
        boolean isSet = call.owner.equals("java/util/Set");
        constructor.instructions.insertBefore(call, new InsnNode(Opcodes.POP));
        call.name = "of";
        call.desc = isSet ? "()Ljava/util/Set;" : "()Ljava/util/Map;";
        changed++;
      }
    }
    if (changed != 2) {
      throw new IllegalStateException(type.name + " must copy exactly one set and one map");
    }
  }
}
