package dev.faultline.engine.memory;

import dev.faultline.engine.memory.api.Ring;
import dev.faultline.sim.Check;
import dev.faultline.sim.Meter;
import dev.faultline.sim.Misuse;
import dev.faultline.sim.Strategy;
import dev.faultline.sim.search.Likeness;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What a strategy does on one side, access by access, though its code can not be stopped.
///
/// A call is run ahead to its end, on the newest values, and what it does is kept as {@link
/// Point}s. Where a load then sees something else, a fresh object lives the same life again up to
/// there. So fields and `catch` blocks need no care, and every step of it is metered.
final class Behaviour {

  private static final Act REST = new Act.Rest();

  private final Strategy strategy;
  private final int side;
  private final Tape tape;
  private final @Nullable Likeness<Point> likeness;
  private final Point fresh = new Point(0, null, REST, null, 0);
  private int points = 1;

  /// The object that ran last, and where it rests; -1 where it is of no more use.
  private @Nullable Ring ring;

  private int ringAt = -1;

  /// @param likeness makes one point of those where objects rest that are alike; null for none
  Behaviour(Strategy strategy, int side, Extent extent, @Nullable Likeness<Point> likeness) {
    this.strategy = strategy;
    this.side = side;
    this.likeness = likeness;
    tape = new Tape(extent);
  }

  /// Where a new object rests.
  Point fresh() {
    return fresh;
  }

  /// How many points have been made.
  int points() {
    return points;
  }

  /// Where `call` begins.
  Point begin(Point rest, Call call, Words words) {
    Point known = rest.next(call);
    return known != null ? known : grow(rest, call, 0, words);
  }

  /// Where the process is when the access at `point` has loaded `loaded`.
  Point after(Point point, int loaded, Words words) {
    Point known = point.next(loaded);
    return known != null ? known : grow(point, point.call(), loaded, words);
  }

  private Point grow(Point from, Call call, int loaded, Words words) {
    Act end = ahead(from, call, loaded, words);
    if (end instanceof Act.Wait) {
      // That holds for the memory as it is now, so it is not kept.
      return new Point(points++, from, end, call, loaded);
    }
    Point last = from;
    int given = loaded;
    for (Tape.Made made : tape.made()) {
      last = add(last, made.access(), call, given);
      given = made.loaded();
    }
    last = add(last, end, call, given);
    if (end instanceof Act.Return) {
      Point own = new Point(points++, last, REST, null, 0);
      last.restsAt(likeness == null ? own : likeness.first(Objects.requireNonNull(ring), own));
      ringAt = last.rest().id();
    }
    return Objects.requireNonNull(from.next(from.isAtRest() ? call : (Object) loaded));
  }

  private Point add(Point parent, Act act, Call call, int loaded) {
    Point point = new Point(points++, parent, act, call, loaded);
    parent.leadsTo(point);
    return point;
  }

  /// Runs `call` to its end, which is returned; the tape has what it did behind `from`.
  private Act ahead(Point from, Call call, int loaded, Words words) {
    Point[] trail = from.isAtRest() ? Tape.NO_TRAIL : from.trail();
    Point rest = from.isAtRest() ? from : Objects.requireNonNull(trail[0].parent());
    Act failure = ringAt == rest.id() ? null : relive(rest);
    ringAt = -1;
    tape.begin(trail, loaded, words.values());
    return failure != null ? failure : run(call);
  }

  /// Brings a new object to `rest`; returns null, or what it did instead.
  private @Nullable Act relive(Point rest) {
    Deque<Point[]> calls = new ArrayDeque<>();
    Point end = rest.parent();
    while (end != null) {
      calls.addFirst(end.trail());
      end = Objects.requireNonNull(calls.getFirst()[0].parent()).parent();
    }
    ring = null;
    for (Point[] trail : calls) {
      Point last = trail[trail.length - 1];
      tape.repeat(trail);
      Act again = run(last.call());
      if (!again.equals(last.act())) {
        return again instanceof Act.Throw ? again : Tape.unsteady();
      }
    }
    return null;
  }

  /// What is thrown counts only once the process really gets there.
  private Act run(Call call) {
    int depth = Meter.depth();
    try {
      if (ring == null) {
        ring = (Ring) strategy.create();
      }
      return tape.ending(answer(ring, call));
    } catch (Check.Failed ours) {
      throw ours;
    } catch (Exception | Error thrown) {
      Meter.depth(depth);
      return tape.ending(new Act.Throw(thrown));
    }
  }

  private Act.Return answer(Ring called, Call call) {
    if (call.isPut()) {
      int[] message = new int[call.message().size()];
      for (int i = 0; i < message.length; i++) {
        message[i] = call.message().get(i);
      }
      return new Act.Return(called.tryPut(message, tape), List.of());
    }
    if (!call.isTake()) {
      called.recover(Sides.told(side), tape);
      return new Act.Return(false, List.of());
    }
    Optional<int[]> taken = called.tryTake(tape);
    if (taken == null) {
      throw new Misuse("null-taken", "tryTake has returned null");
    }
    if (taken.isEmpty()) {
      return new Act.Return(false, List.of());
    }
    int[] all = taken.get();
    // One number too many shows that it is no message.
    Integer[] message = new Integer[Math.min(all.length, tape.longest() + 1)];
    for (int i = 0; i < message.length; i++) {
      message[i] = all[i];
    }
    return new Act.Return(true, List.of(message));
  }
}
