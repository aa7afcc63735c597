package dev.faultline.grader.meter;

import dev.faultline.runner.ClassProbes;
import dev.faultline.runner.CompiledClassFile;
import dev.faultline.sim.metering.NodeStatics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/// Rewrites the classes of a submission so that they charge their steps, memory and call depth to
/// the meter. It coordinates the other instrumenters of this package in two passes. The first
/// replaces code that cannot be metered as it is. The second adds the charges and the probes.
public final class MeteringInstrumenter {

  /// The JDK classes that a submission may extend, apart from exceptions.
  private static final Set<String> PLAIN =
      Set.of("java/lang/Object", "java/lang/Record", "java/lang/Enum", "java/util/LinkedHashMap");

  private final MeteredJdkIndex meteredJdk;
  private final JdkCallRedirector redirects;

  public MeteringInstrumenter(MeteredJdkIndex meteredJdk) {
    this.meteredJdk = meteredJdk;
    this.redirects = JdkCallRedirector.load(meteredJdk);
  }

  /// Meters classes, and writes them.
  ///
  /// @param classes with expanded stack maps; they are changed
  /// @throws BytecodeTooLargeException when metered code exceeds a limit of the class file format
  public List<CompiledClassFile> meter(List<ClassNode> classes) throws BytecodeTooLargeException {
    return meter(classes, _ -> true);
  }

  /// Meters `classes`, but adds probes and a print allowance only to those whose internal names
  /// pass `isProbed`.
  public List<CompiledClassFile> meter(List<ClassNode> classes, Predicate<String> isProbed)
      throws BytecodeTooLargeException {
    // Calls such as `toString` on the `exempt` classes need no redirection, because they reach code
    // that is already metered.
    Set<String> exempt = subclassesOf(classes, PLAIN::contains);
    Set<String> exceptions = subclassesOf(classes, name -> !PLAIN.contains(name));
    MeteredJdkRemapper remapper = new MeteredJdkRemapper(meteredJdk, classes);
    List<CompiledClassFile> files = new ArrayList<>();
    List<List<Long>> constants = classes.stream().map(ConstantCollector::of).toList();
    List<List<String>> strings = classes.stream().map(ConstantCollector::strings).toList();
    ProbeInstrumenter prober = new ProbeInstrumenter();
    PrintInstrumenter printing = new PrintInstrumenter();
    printing.redirect(classes.stream().filter(it -> isProbed.test(it.name)).toList());
    for (ClassNode node : classes) {
      desugar(node);
      DeterministicHashCodeInjector.add(node, classes);
      ConstructorReferenceRewriter.rewrite(node);
      node.methods.forEach(method -> setAssertions(method, /* isEnabled= */ true));
      node.methods.forEach(method -> redirects.apply(method, exempt));
    }
    for (ClassNode node : classes) {
      ClassNode renamed = remapper.apply(node);
      List<ProbeInstrumenter.Site> sites =
          isProbed.test(node.name) ? ProbeInstrumenter.sites(renamed) : List.of();
      if (!node.name.equals(NodeStatics.HOLDER_CLASS)) {
        charge(renamed, exceptions, /* isTrusted= */ false);
      }
      printing.annotate(renamed);
      ClassProbes probes =
          prober.insert(renamed, sites, constants.get(files.size()), strings.get(files.size()));
      files.add(new CompiledClassFile(node.name.replace('/', '.'), write(renamed), probes));
    }
    return files;
  }

  /// Replaces bootstrapped record methods and pattern switches with plain bytecode.
  ///
  /// @param node before remapping
  public static void desugar(ClassNode node) {
    RecordMethodRewriter.rewrite(node);
    PatternSwitchRewriter.rewrite(node);
  }

  /// Instruments a class to charge for arrays, call depth and steps.
  ///
  /// @param node after remapping, with expanded stack maps in methods that have handlers
  /// @param exceptions the submission's throwable classes
  /// @param isTrusted whether it is a JDK class
  public static void charge(ClassNode node, Set<String> exceptions, boolean isTrusted) {
    ArrayAllocationInstrumenter.charge(node);
    for (MethodNode method : node.methods) {
      if ((method.access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) == 0) {
        SynchronizationRemover.remove(method);
        StepCountInstrumenter.insert(method, exceptions, isTrusted);
        CallDepthInstrumenter.insert(method);
        CatchGuardInstrumenter.insert(method);
        StackMapLabelFixer.repair(method);
        rewriteGetClassCalls(method);
      }
    }
  }

  /// Decides whether `assert` statements run, whatever the options of the virtual machine are.
  public static void setAssertions(MethodNode method, boolean isEnabled) {
    for (AbstractInsnNode instruction : method.instructions.toArray()) {
      if (instruction instanceof MethodInsnNode call
          && call.owner.equals("java/lang/Class")
          && call.name.equals("desiredAssertionStatus")) {
        method.instructions.insertBefore(call, new InsnNode(Opcodes.POP));
        method.instructions.set(call, BytecodeSnippets.push(isEnabled ? 1 : 0));
      }
    }
  }

  /// Makes `getClass()` a call on `Object`. javac calls it through the receiver's interface, which
  /// the C1 JIT compiler turns into a slow native call.
  private static void rewriteGetClassCalls(MethodNode method) {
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

  /// Parses a class file, with expanded stack maps.
  public static ClassNode read(byte[] file) {
    ClassNode node = new ClassNode();
    new ClassReader(file).accept(node, ClassReader.EXPAND_FRAMES);
    return node;
  }

  /// The class file.
  ///
  /// @throws BytecodeTooLargeException when it exceeds a limit of the format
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

  /// The classes whose nearest JDK superclass matches `isBase`. Any base other than a plain class
  /// is an exception, whose methods may be expensive.
  private static Set<String> subclassesOf(List<ClassNode> classes, Predicate<String> isBase) {
    Map<String, ClassNode> own = new HashMap<>();
    classes.forEach(node -> own.put(node.name, node));
    Set<String> found = new HashSet<>();
    for (ClassNode node : classes) {
      ClassNode at = node;
      for (ClassNode next = own.get(at.superName); next != null; next = own.get(at.superName)) {
        at = next;
      }
      boolean isInterface = (node.access & Opcodes.ACC_INTERFACE) != 0;
      if (!isInterface && isBase.test(at.superName)) {
        found.add(node.name);
      }
    }
    return found;
  }
}
