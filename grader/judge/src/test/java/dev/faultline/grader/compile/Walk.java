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

/// One random way through a metered method, whatever its values would be: branches go either way,
/// and what can throw may throw. Keeps account of what is done and what was paid, and complains as
/// soon as they do not fit.
final class Walk {

  private static final String METER = "dev/faultline/sim/Meter";
  private static final int MAX_INSTRUCTIONS = 3_000;
  private static final int MAX_UNPAID = 12;
  private static final int MAX_AHEAD = 16;
  private static final double THROWS = 0.1;

  private static final int PRIVATE = Opcodes.ACC_PRIVATE;

  private static final Set<String> QUICK =
      Set.of(METER, "java/lang/Math", "java/lang/StrictMath", "java/lang/String");

  private static final Set<String> METERS_OWN = Set.of("tick", "enter", "leave", "depth", "guard");

  private final MethodNode method;
  private final int frameWords;
  private final Random random;
  private final boolean isMetered;

  private long done;
  private long paid;
  private long doneBytes;
  private long paidBytes;
  private int ticks;
  private int depth;
  private int saved;
  private boolean hasThrown;

  /// @param frameWords of the method before it was metered
  Walk(MethodNode method, int frameWords, Random random) {
    this.method = method;
    this.frameWords = frameWords;
    this.random = random;
    boolean ticks = false;
    for (AbstractInsnNode instruction : method.instructions) {
      ticks |= isMeters(instruction);
    }
    this.isMetered = ticks;
    int access = method.access & (Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC);
    if (!ticks && method.instructions.size() > 0) {
      assertThat(access).as("access of %s, which pays nothing", this).isEqualTo(PRIVATE);
      assertThat(method.tryCatchBlocks).as("handlers in %s, which pays nothing", this).isEmpty();
    }
  }

  void go() {
    AbstractInsnNode at = real(method.instructions.getFirst());
    for (int i = 0; at != null && i < MAX_INSTRUCTIONS; i++) {
      at = real(step(at));
    }
  }

  private @Nullable AbstractInsnNode step(AbstractInsnNode at) {
    AbstractInsnNode call = meters(at);
    if (call != null) {
      pay((MethodInsnNode) call, at);
      return call.getNext();
    }
    if (nests(at)) {
      assertThat(depth).as("depth of calls in %s", this).isEqualTo(frameWords);
    }
    done += price(at);
    doneBytes += bytes(at);
    if (isMetered) {
      assertThat(paid).as("steps paid before %s", this).isGreaterThanOrEqualTo(done);
      assertThat(paidBytes).as("bytes paid before %s", this).isGreaterThanOrEqualTo(doneBytes);
    } else {
      assertThat(done).as("steps in %s, which pays nothing", this).isBetween(0L, MAX_UNPAID + 0L);
      assertThat(doneBytes).as("bytes in %s, which pays nothing", this).isZero();
    }
    TryCatchBlockNode handler = handler(at);
    boolean canThrow = at instanceof MethodInsnNode || at.getOpcode() == Opcodes.ATHROW;
    if (handler != null && canThrow && random.nextDouble() < THROWS) {
      return caught(handler);
    }
    return next(at);
  }

  private AbstractInsnNode caught(TryCatchBlockNode handler) {
    hasThrown = true;
    depth += random.nextInt(99);
    AbstractInsnNode first = real(handler.handler);
    AbstractInsnNode guard = first == null ? null : meters(first);
    if (!(guard instanceof MethodInsnNode call) || !call.name.equals("guard")) {
      throw new AssertionError("a handler of " + this + " does not begin with a guard");
    }
    assertThat(handler(call)).as("who catches what a guard throws in %s", this).isNull();
    return call.getNext();
  }

  private @Nullable AbstractInsnNode next(AbstractInsnNode at) {
    List<AbstractInsnNode> ways = new ArrayList<>();
    int opcode = at.getOpcode();
    boolean returns = opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
    if (returns) {
      assertThat(depth).as("depth where %s returns", this).isZero();
      if (!hasThrown) {
        assertThat(paidBytes).as("bytes paid by %s", this).isEqualTo(doneBytes);
        assertThat(paid - done)
            .as("steps paid for nothing by %s", this)
            .isBetween(isMetered ? 0L : -MAX_UNPAID, (long) MAX_AHEAD * ticks);
      }
    }
    if (returns || opcode == Opcodes.ATHROW) {
      return null;
    }
    switch (at) {
      case JumpInsnNode jump -> ways.add(jump.label);
      case TableSwitchInsnNode table -> {
        ways.addAll(table.labels);
        ways.add(table.dflt);
      }
      case LookupSwitchInsnNode lookup -> {
        ways.addAll(lookup.labels);
        ways.add(lookup.dflt);
      }
      default -> ways.add(at.getNext());
    }
    if (at instanceof JumpInsnNode && opcode != Opcodes.GOTO) {
      ways.add(at.getNext());
    }
    return ways.get(random.nextInt(ways.size()));
  }

  /// The meter's own call that begins at `at`, with what is pushed for it; null when none does.
  private static @Nullable AbstractInsnNode meters(AbstractInsnNode at) {
    AbstractInsnNode end = at;
    while (end != null && (isPush(end) || end.getOpcode() < 0) && !isMeters(end)) {
      end = end.getNext();
    }
    return end != null && isMeters(end) && pushes(end) == between(at, end) ? end : null;
  }

  /// The first real instruction at or after `start`; null at the end of the method.
  private static @Nullable AbstractInsnNode real(@Nullable AbstractInsnNode start) {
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

  private static boolean isMeters(AbstractInsnNode instruction) {
    return instruction instanceof MethodInsnNode call
        && call.owner.equals(METER)
        && METERS_OWN.contains(call.name);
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

  private void pay(MethodInsnNode call, AbstractInsnNode at) {
    switch (call.name + call.desc) {
      case "tick(I)V" -> {
        paid += value(at);
        ticks++;
      }
      case "tick(II)V" -> {
        paid += value(at);
        paidBytes += value(real(at.getNext()));
        ticks++;
      }
      case "enter(I)V" -> depth += frame(value(at));
      case "enter(II)V" -> {
        paid += value(at);
        ticks++;
        depth += frame(value(real(at.getNext())));
      }
      case "leave(I)V" -> depth -= frame(value(at));
      case "depth()I" -> {
        saved = depth;
        // Kept in a local, which is none of the method's own doing.
        done--;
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

  /// Whether calls could nest deeper by this one.
  private static boolean nests(AbstractInsnNode at) {
    return at instanceof InvokeDynamicInsnNode
        || (at instanceof MethodInsnNode call
            && !QUICK.contains(call.owner)
            && !BoxedTypes.NAMES.contains(call.owner)
            && !(call.owner.equals("java/lang/Object") && call.name.equals("<init>")));
  }

  private static boolean isException(AbstractInsnNode at) {
    return at instanceof TypeInsnNode made
        && made.getOpcode() == Opcodes.NEW
        && made.desc.matches("java/.*(Exception|Error|Throwable)");
  }

  private static int price(AbstractInsnNode at) {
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
