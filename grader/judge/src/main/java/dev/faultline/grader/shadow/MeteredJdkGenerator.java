package dev.faultline.grader.shadow;

import dev.faultline.grader.meter.BytecodeTooLargeException;
import dev.faultline.grader.meter.JdkCallRedirector;
import dev.faultline.grader.meter.MeteredJdkIndex;
import dev.faultline.grader.meter.MeteredJdkRemapper;
import dev.faultline.grader.meter.MeteringInstrumenter;
import dev.faultline.grader.meter.PrintInstrumenter;
import dev.faultline.sim.metering.Meter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/// Generates the metered JDK: copies of the JDK's collections and streams that charge steps as a
/// submission does. It takes the classes that [ReachableJdkClasses] finds in the running JDK, adds
/// our replacements and the generated wrappers, and then renames and instruments them.
public final class MeteredJdkGenerator {

  /// Serialisation methods, which strategies cannot use.
  private static final Set<String> SERIAL =
      Set.of("readObject", "writeObject", "readObjectNoData", "readResolve", "writeReplace");

  private static final String ARRAYS = "jdk/internal/util/ArraysSupport";

  private final JdkClassFileReader jdk = new JdkClassFileReader();
  private final JdkReplacementClassReader replacements = new JdkReplacementClassReader();

  private MeteredJdkGenerator() {}

  /// The class files, and the index, by their paths in an archive.
  public static Map<String, byte[]> generate() {
    return new MeteredJdkGenerator().all();
  }

  private Map<String, byte[]> all() {
    ReachableJdkClasses reachable =
        new ReachableJdkClasses(jdk, replacements.replacements().keySet());
    reachable.find();
    InterfaceCompanionGenerator companions =
        new InterfaceCompanionGenerator(jdk, reachable.companions());
    MeteredJdkIndex index = new MeteredJdkIndex(reachable.copied(), companions.describe());
    JdkCallRedirector redirects = JdkCallRedirector.load(index);
    DefaultMethodBridgeGenerator bridges = new DefaultMethodBridgeGenerator(jdk, reachable);
    List<ClassNode> nodes = new ArrayList<>(companions.generate());
    for (String name : reachable.copied()) {
      if (!replacements.replacements().containsKey(name)) {
        ClassNode node = JdkClassFileReader.copy(name);
        bridges.add(node);
        nodes.add(node);
      }
    }
    nodes.add(PrintWrapperGenerator.generate());
    nodes.forEach(MeteredJdkGenerator::strip);
    nodes.forEach(MeteringInstrumenter::desugar);
    nodes.forEach(node -> node.methods.forEach(method -> redirects.apply(method, Set.of())));
    replacements
        .all()
        .forEach(node -> {
          MeteringInstrumenter.desugar(node);
          nodes.add(node);
        });
    nodes.add(MeteringWrapperGenerator.generate());
    Map<String, byte[]> files = new TreeMap<>();
    MeteredJdkRemapper remapper = new MeteredJdkRemapper(index, List.of());
    for (ClassNode node : nodes) {
      node.methods.forEach(it -> MeteringInstrumenter.setAssertions(it, /* isEnabled= */ false));
      ClassNode renamed = remapper.apply(node);
      if (!node.name.equals(PrintInstrumenter.WRAPPERS)) {
        MeteringInstrumenter.charge(renamed, Set.of(), /* isTrusted= */ true);
      }
      renamed.methods.forEach(PrintWrapperGenerator::reportCaching);
      renamed.methods.forEach(MeteredJdkGenerator::exemptStaticInitialiser);
      files.put(renamed.name + ".class", write(renamed));
    }
    files.put(MeteredJdkIndex.INDEX, index.index().getBytes(StandardCharsets.UTF_8));
    return files;
  }

  /// Class initialisation is not charged, because only the first user would pay for it.
  private static void exemptStaticInitialiser(MethodNode method) {
    if (method.name.equals("<clinit>")) {
      for (AbstractInsnNode instruction : method.instructions.toArray()) {
        if (instruction.getOpcode() == Opcodes.RETURN) {
          method.instructions.insertBefore(instruction, meter("release"));
        }
      }
      method.instructions.insert(meter("hold"));
    }
  }

  private static MethodInsnNode meter(String name) {
    String owner = Type.getInternalName(Meter.class);
    return new MethodInsnNode(Opcodes.INVOKESTATIC, owner, name, "()V", /* isInterface= */ false);
  }

  private static byte[] write(ClassNode node) {
    try {
      return MeteringInstrumenter.write(node);
    } catch (BytecodeTooLargeException e) {
      throw new IllegalStateException("a metered copy is too large", e);
    }
  }

  /// Removes unneeded members and metadata, and direct memory access.
  private static void strip(ClassNode node) {
    node.methods.removeIf(method -> SERIAL.contains(method.name));
    if (node.name.equals("java/io/ByteArrayOutputStream")) {
      // The verifier refuses these, and they create strings in ways that have no charge.
      node.methods.removeIf(
          it -> it.name.equals("toString") && it.desc.matches("\\((I|Ljava/lang/String;)\\).*"));
    }
    node.visibleAnnotations = null;
    node.invisibleAnnotations = null;
    node.module = null;
    node.outerClass = null;
    node.innerClasses.clear();
    for (MethodNode method : node.methods) {
      method.visibleAnnotations = null;
      method.invisibleAnnotations = null;
      if (node.name.equals(ARRAYS) && method.name.equals("vectorizedMismatch")) {
        disableVectorizedMismatch(method);
      }
    }
    node.fields.forEach(field -> {
      field.visibleAnnotations = null;
      field.invisibleAnnotations = null;
    });
  }

  /// Makes the method report that it compared no elements, so that the fallback loop compares all.
  private static void disableVectorizedMismatch(MethodNode method) {
    int last = 0;
    for (Type parameter : Type.getArgumentTypes(method.desc)) {
      last += parameter.getSize();
    }
    // The length is the second to last parameter. The result ~length means that all remain.
    int length = last - 2;
    InsnList code = new InsnList();
    code.add(new VarInsnNode(Opcodes.ILOAD, length));
    code.add(new InsnNode(Opcodes.ICONST_M1));
    code.add(new InsnNode(Opcodes.IXOR));
    code.add(new InsnNode(Opcodes.IRETURN));
    method.instructions = code;
    method.tryCatchBlocks.clear();
  }
}
