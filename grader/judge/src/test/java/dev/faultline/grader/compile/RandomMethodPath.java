package dev.faultline.grader.compile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.grader.verify.BoxedTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;

/// A random path through a metered method, ignoring values: any branch may be taken and any call
/// may throw. Fails as soon as the charged and executed costs disagree.
final class RandomMethodPath {

  private static final String METER = "dev/faultline/sim/metering/Meter";
  private static final int MAX_INSTRUCTIONS = 3_000;
  private static final int MAX_UNCHARGED = 12;
  private static final int MAX_AHEAD = 16;
  private static final double THROW_PROBABILITY = 0.1;

  private static final int PRIVATE = Opcodes.ACC_PRIVATE;

  private static final Set<String> LEAF_OWNERS =
      Set.of(METER, "java/lang/Math", "java/lang/StrictMath", "java/lang/String");

  private static final Set<String> METER_METHODS =
      Set.of("tick", "enter", "leave", "depth", "guard");

  private final MethodNode method;
  private final int frameWords;
  private final Random random;
  private final boolean isMetered;

  private long executed;
  private long charged;
  private long allocatedBytes;
  private long chargedBytes;
  private int ticks;
  private int depth;
  private int saved;
  private boolean hasThrown;

  /// @param frameWords the method's frame size before metering
  RandomMethodPath(MethodNode method, int frameWords, Random random) {
    this.method = method;
    this.frameWords = frameWords;
    this.random = random;
    boolean ticks = false;
    for (AbstractInsnNode instruction : method.instructions) {
      ticks |= isMeterCall(instruction);
    }
    this.isMetered = ticks;
    int access = method.access & (Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC);
    if (!ticks && method.instructions.size() > 0) {
      assertThat(access).as("access flags of unmetered %s", this).isEqualTo(PRIVATE);
      assertThat(method.tryCatchBlocks).as("handlers in unmetered %s", this).isEmpty();
    }
  }

  void run() {
    AbstractInsnNode at = firstReal(method.instructions.getFirst());
    for (int i = 0; at != null && i < MAX_INSTRUCTIONS; i++) {
      at = firstReal(step(at));
    }
  }

  private @Nullable AbstractInsnNode step(AbstractInsnNode at) {
    AbstractInsnNode call = meterCallAt(at);
    if (call != null) {
      charge((MethodInsnNode) call, at);
      return call.getNext();
    }
    if (nests(at)) {
      assertThat(depth).as("depth of calls in %s", this).isEqualTo(frameWords);
    }
    executed += cost(at);
    allocatedBytes += bytes(at);
    if (isMetered) {
      assertThat(charged).as("steps charged before %s", this).isGreaterThanOrEqualTo(executed);
      assertThat(chargedBytes)
          .as("bytes charged before %s", this)
          .isGreaterThanOrEqualTo(allocatedBytes);
    } else {
      assertThat(executed).as("steps in unmetered %s", this).isBetween(0L, MAX_UNCHARGED + 0L);
      assertThat(allocatedBytes).as("bytes in unmetered %s", this).isZero();
    }
    TryCatchBlockNode handler = handler(at);
    boolean canThrow = at instanceof MethodInsnNode || at.getOpcode() == Opcodes.ATHROW;
    if (handler != null && canThrow && random.nextDouble() < THROW_PROBABILITY) {
      return enterHandler(handler);
    }
    return next(at);
  }

  private AbstractInsnNode enterHandler(TryCatchBlockNode handler) {
    hasThrown = true;
    depth += random.nextInt(99);
    AbstractInsnNode first = firstReal(handler.handler);
    AbstractInsnNode guard = first == null ? null : meterCallAt(first);
    if (!(guard instanceof MethodInsnNode call) || !call.name.equals("guard")) {
      throw new AssertionError("a handler of " + this + " does not begin with a guard");
    }
    assertThat(handler(call)).as("handlers that cover a guard in %s", this).isNull();
    return call.getNext();
  }

  private @Nullable AbstractInsnNode next(AbstractInsnNode at) {
    List<AbstractInsnNode> successors = new ArrayList<>();
    int opcode = at.getOpcode();
    boolean returns = opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
    if (returns) {
      assertThat(depth).as("depth where %s returns", this).isZero();
      if (!hasThrown) {
        assertThat(chargedBytes).as("bytes charged by %s", this).isEqualTo(allocatedBytes);
        assertThat(charged - executed)
            .as("steps overcharged by %s", this)
            .isBetween(isMetered ? 0L : -MAX_UNCHARGED, (long) MAX_AHEAD * ticks);
      }
    }
    if (returns || opcode == Opcodes.ATHROW) {
      return null;
    }
    switch (at) {
      case JumpInsnNode jump -> successors.add(jump.label);
      case TableSwitchInsnNode table -> {
        successors.addAll(table.labels);
        successors.add(table.dflt);
      }
      case LookupSwitchInsnNode lookup -> {
        successors.addAll(lookup.labels);
        successors.add(lookup.dflt);
      }
      default -> successors.add(at.getNext());
    }
    if (at instanceof JumpInsnNode && opcode != Opcodes.GOTO) {
      successors.add(at.getNext());
    }
    return successors.get(random.nextInt(successors.size()));
  }

  /// The meter call whose argument pushes start at `at`; null if there is none.
  private static @Nullable AbstractInsnNode meterCallAt(AbstractInsnNode at) {
    AbstractInsnNode end = at;
    while (end != null && (isPush(end) || end.getOpcode() < 0) && !isMeterCall(end)) {
      end = end.getNext();
    }
    return end != null && isMeterCall(end) && pushes(end) == between(at, end) ? end : null;
  }

  /// The first real instruction at or after `start`; null at the end of the method.
  private static @Nullable AbstractInsnNode firstReal(@Nullable AbstractInsnNode start) {
    AbstractInsnNode at = start;
    while (at != null && at.getOpcode() < 0) {
      at = at.getNext();
    }
    return at;
  }

  private static int between(AbstractInsnNode from, AbstractInsnNode to) {
    int count = 0;
    for (AbstractInsnNode at = from; !at.equals(to); at = at.getNext()) {
      count += at.getOpcode() < 0 ? 0 : 1;
    }
    return count;
  }

  private static int pushes(AbstractInsnNode call) {
    String descriptor = ((MethodInsnNode) call).desc;
    return descriptor.startsWith("(II)") ? 2 : descriptor.startsWith("()") ? 0 : 1;
  }

  private static boolean isMeterCall(AbstractInsnNode instruction) {
    return instruction instanceof MethodInsnNode call
        && call.owner.equals(METER)
        && METER_METHODS.contains(call.name);
  }

  private static boolean isPush(AbstractInsnNode instruction) {
    int opcode = instruction.getOpcode();
    return (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.ICONST_5)
        || opcode == Opcodes.BIPUSH
        || opcode == Opcodes.SIPUSH
        || opcode == Opcodes.LDC
        || opcode == Opcodes.ILOAD
        || opcode == Opcodes.DUP;
  }

  private void charge(MethodInsnNode call, AbstractInsnNode at) {
    switch (call.name + call.desc) {
      case "tick(I)V" -> {
        charged += value(at);
        ticks++;
      }
      case "tick(II)V" -> {
        charged += value(at);
        chargedBytes += value(firstReal(at.getNext()));
        ticks++;
      }
      case "enter(I)V" -> depth += frame(value(at));
      case "enter(II)V" -> {
        charged += value(at);
        ticks++;
        depth += frame(value(firstReal(at.getNext())));
      }
      case "leave(I)V" -> depth -= frame(value(at));
      case "depth()I" -> {
        saved = depth;
        // The store into a local is instrumentation, so it does not count.
        executed--;
      }
      case "depth(I)V" -> depth = saved;
      default -> throw new AssertionError(call.name + call.desc + " in " + this);
    }
  }

  private int frame(int words) {
    assertThat(words).as("words of the frame of %s", this).isEqualTo(frameWords);
    return words;
  }

  private static int value(@Nullable AbstractInsnNode push) {
    return switch (push) {
      case IntInsnNode small -> small.operand;
      case LdcInsnNode large -> (Integer) large.cst;
      case null -> throw new AssertionError("nothing is pushed");
      default -> push.getOpcode() - Opcodes.ICONST_0;
    };
  }

  private @Nullable TryCatchBlockNode handler(AbstractInsnNode at) {
    int index = method.instructions.indexOf(at);
    for (TryCatchBlockNode block : method.tryCatchBlocks) {
      if (method.instructions.indexOf(block.start) <= index
          && index < method.instructions.indexOf(block.end)) {
        return block;
      }
    }
    return null;
  }

  /// Whether this instruction can deepen the call stack.
  private static boolean nests(AbstractInsnNode at) {
    return at instanceof InvokeDynamicInsnNode
        || (at instanceof MethodInsnNode call
            && !LEAF_OWNERS.contains(call.owner)
            && !BoxedTypes.NAMES.contains(call.owner)
            && !(call.owner.equals("java/lang/Object") && call.name.equals("<init>")));
  }

  private static boolean isException(AbstractInsnNode at) {
    return at instanceof TypeInsnNode insn
        && insn.getOpcode() == Opcodes.NEW
        && insn.desc.matches("java/.*(Exception|Error|Throwable)");
  }

  private static int cost(AbstractInsnNode at) {
    if (isException(at)) {
      return 100;
    }
    return at instanceof MethodInsnNode || at instanceof InvokeDynamicInsnNode ? 3 : 1;
  }

  private static int bytes(AbstractInsnNode at) {
    if (isException(at)) {
      return 768;
    }
    return switch (at) {
      case InvokeDynamicInsnNode _ -> 32;
      case MethodInsnNode call
          when call.name.equals("valueOf") && BoxedTypes.NAMES.contains(call.owner) ->
          16;
      default -> at.getOpcode() == Opcodes.NEW ? 48 : 0;
    };
  }

  @Override
  public String toString() {
    return method.name + method.desc;
  }
}
