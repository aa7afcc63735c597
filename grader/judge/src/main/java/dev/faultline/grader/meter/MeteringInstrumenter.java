package dev.faultline.grader.meter;

import dev.faultline.runner.ClassProbes;
import dev.faultline.runner.CompiledClassFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/// Meters the classes of a submission.
public final class MeteringInstrumenter {

  private static final Set<String> PLAIN =
      Set.of("java/lang/Object", "java/lang/Record", "java/lang/Enum");

  private final MeteredJdkIndex shadows;
  private final JdkCallRedirector redirects;

  public MeteringInstrumenter(MeteredJdkIndex shadows) {
    this.shadows = shadows;
    this.redirects = JdkCallRedirector.load(shadows);
  }

  /// Meters classes, and writes them.
  ///
  /// @param classes with expanded stack maps; they are changed
  /// @throws BytecodeTooLargeException when metered code passes a bound of the class file format
  public List<CompiledClassFile> meter(List<ClassNode> classes) throws BytecodeTooLargeException {
    Set<String> closed = belowOf(classes, PLAIN::contains);
    Set<String> exceptions = belowOf(classes, name -> !PLAIN.contains(name));
    MeteredJdkRemapper renames = new MeteredJdkRemapper(shadows, classes);
    List<CompiledClassFile> files = new ArrayList<>();
    List<List<Long>> constants = classes.stream().map(ConstantCollector::of).toList();
    ProbeInstrumenter prober = new ProbeInstrumenter();
    for (ClassNode node : classes) {
      writeOut(node);
      DeterministicHashCodeInjector.add(node, classes);
      ConstructorReferenceRewriter.rewrite(node);
      node.methods.forEach(MeteringInstrumenter::enableAssertions);
      node.methods.forEach(method -> redirects.apply(method, closed));
    }
    for (ClassNode node : classes) {
      ClassNode renamed = renames.apply(node);
      List<ProbeInstrumenter.Site> sites = ProbeInstrumenter.sites(renamed);
      charge(renamed, exceptions, /* isTrusted= */ false);
      ClassProbes probes = prober.insert(renamed, sites, constants.get(files.size()));
      files.add(new CompiledClassFile(node.name, write(renamed), probes));
    }
    return files;
  }

  /// Writes out what javac leaves to a bootstrap: the methods of records, the switches over types.
  ///
  /// @param node with the names that javac gave it
  public static void writeOut(ClassNode node) {
    RecordMethodRewriter.rewrite(node);
    PatternSwitchRewriter.rewrite(node);
  }

  /// Has a class charge what it costs: its arrays, the depth of its calls, its steps.
  ///
  /// @param node with the names that it will have, and expanded stack maps where it catches
  /// @param exceptions the submission's own classes that can be thrown
  /// @param isTrusted whether it is a class of the JDK's
  public static void charge(ClassNode node, Set<String> exceptions, boolean isTrusted) {
    ArrayAllocationInstrumenter.charge(node);
    for (MethodNode method : node.methods) {
      if ((method.access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) == 0) {
        SynchronizationRemover.remove(method);
        StepCountInstrumenter.insert(method, exceptions, isTrusted);
        CallDepthInstrumenter.insert(method);
        CatchGuardInstrumenter.insert(method);
        StackMapLabelFixer.repair(method);
        askObjectForClasses(method);
      }
    }
  }

  /// Makes `assert` statements run whatever the options of the virtual machine are.
  private static void enableAssertions(MethodNode method) {
    for (AbstractInsnNode instruction : method.instructions.toArray()) {
      if (instruction instanceof MethodInsnNode call
          && call.owner.equals("java/lang/Class")
          && call.name.equals("desiredAssertionStatus")) {
        method.instructions.insertBefore(call, new InsnNode(Opcodes.POP));
        method.instructions.set(call, BytecodeSnippets.push(1));
      }
    }
  }

  /// javac calls `getClass()` by way of an interface, for which the first compiler of the virtual
  /// machine leaves Java.
  private static void askObjectForClasses(MethodNode method) {
    for (AbstractInsnNode instruction : method.instructions) {
      if (instruction instanceof MethodInsnNode call
          && call.itf
          && call.name.equals("getClass")
          && call.desc.equals("()Ljava/lang/Class;")) {
        call.setOpcode(Opcodes.INVOKEVIRTUAL);
        call.owner = "java/lang/Object";
        call.itf = false;
      }
    }
  }

  /// The class file.
  ///
  /// @throws BytecodeTooLargeException when it passes a bound of the format
  public static byte[] write(ClassNode node) throws BytecodeTooLargeException {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    try {
      node.accept(writer);
      return writer.toByteArray();
    } catch (MethodTooLargeException e) {
      throw new BytecodeTooLargeException(node.name, e.getMethodName(), e);
    } catch (ClassTooLargeException e) {
      throw new BytecodeTooLargeException(node.name, "", e);
    }
  }

  /// The classes whose nearest class of the JDK above them is such a one. Above all others than
  /// plain classes stands an exception; its methods may work long.
  private static Set<String> belowOf(List<ClassNode> classes, Predicate<String> above) {
    Map<String, ClassNode> own = new HashMap<>();
    classes.forEach(node -> own.put(node.name, node));
    Set<String> found = new HashSet<>();
    for (ClassNode node : classes) {
      ClassNode at = node;
      for (ClassNode next = own.get(at.superName); next != null; next = own.get(at.superName)) {
        at = next;
      }
      boolean isInterface = (node.access & Opcodes.ACC_INTERFACE) != 0;
      if (!isInterface && above.test(at.superName)) {
        found.add(node.name);
      }
    }
    return found;
  }
}
