package dev.faultline.sim.scheduler;

import dev.faultline.api.Payload;
import dev.faultline.sim.TraceEvent;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The scheduled events with their details, stored in reusable entries.
final class ScheduledEvents {

  private static final int INITIAL_CAPACITY = 64;

  private final EventQueue queue = new EventQueue();
  private Entry[] entries = new Entry[INITIAL_CAPACITY];
  private int[] free = new int[INITIAL_CAPACITY];
  private int freeCount;

  /// The number of entries; a new one is allocated only if none is free.
  private int allocated;

  boolean isEmpty() {
    return queue.isEmpty();
  }

  long nextMicros() {
    return queue.timeMicros();
  }

  /// Schedules an event and returns its entry, for the caller to fill in.
  Entry add(long timeMicros, TraceEvent.Kind kind) {
    int slot = freeCount == 0 ? allocate() : free[--freeCount];
    if (kind == TraceEvent.Kind.CLIENT) {
      queue.append(timeMicros, slot);
    } else {
      queue.add(timeMicros, slot);
    }
    Entry entry = entries[slot];
    entry.kind = kind;
    return entry;
  }

  /// Takes the earliest event; its entry is valid until the next call of {@link #add}.
  Entry take() {
    int slot = queue.take();
    free[freeCount++] = slot;
    return entries[slot];
  }

  /// Removes every pending delivery of the message that was sent as trace event `message`, and
  /// returns their times, earliest first.
  List<Long> removeDeliveries(int message) {
    return queue.removeIf(slot -> {
      Entry entry = entries[slot];
      boolean isArrival = entry.kind == TraceEvent.Kind.DELIVER && entry.cause == message;
      if (isArrival) {
        free[freeCount++] = slot;
      }
      return isArrival;
    });
  }

  private int allocate() {
    if (allocated == entries.length) {
      entries = Arrays.copyOf(entries, 2 * allocated);
      free = Arrays.copyOf(free, 2 * allocated);
    }
    entries[allocated] = new Entry();
    return allocated++;
  }

  /// A scheduled event.
  static final class Entry {

    /// The event applies to any incarnation of the node.
    static final int ANY_INCARNATION = -1;

    TraceEvent.Kind kind = TraceEvent.Kind.HEAL;
    int node;
    int peer;
    int incarnation;
    int cause;
    @Nullable Payload payload;

    /// Sets the target node and its incarnation; `peer` is the sender of a message, else -1.
    Entry at(int node, int peer, int incarnation) {
      this.node = node;
      this.peer = peer;
      this.incarnation = incarnation;
      return this;
    }

    /// Sets the payload, and the index of the causing event or -1.
    void with(@Nullable Payload payload, int cause) {
      this.payload = payload;
      this.cause = cause;
    }
  }
}
