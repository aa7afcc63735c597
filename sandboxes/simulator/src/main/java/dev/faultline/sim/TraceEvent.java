package dev.faultline.sim;

import java.util.List;
import java.util.stream.Stream;

/// One event of a trace; its index is its position in {@link Trace#events()}.
///
/// @param timeMicros virtual time
/// @param kind what happened
/// @param node index of the node that it happened at
/// @param peer the other node of a message, else -1
/// @param cause index of the event that led to this one (a delivery's send, a timer's setting, a
///   restart's crash), else -1
/// @param type simple name of the payload's record, or empty
/// @param content the payload rendered from its fields, a log line, or empty
public record TraceEvent(
    long timeMicros, Kind kind, int node, int peer, int cause, String type, String content) {

  /// The last word of the content of a crash that tore the newest unsynced put. It follows the
  /// numbers of the unsynced writes that survived.
  public static final String TORN = "torn";

  /// Begins the content of a [Kind#EXECUTE] event that stands for a disk read.
  public static final String READ_PREFIX = "from disk ";

  /// The content of the [Kind#EXECUTE] event at which a process is suspended.
  public static final String PAUSED = "paused";

  /// The same for the end of a pause.
  public static final String RESUMED = "resumed";

  /// The same for a permanent failure.
  public static final String FAILED = "failed";

  /// The content of the event that marks a node as running a faulty program.
  public static final String BYZANTINE = "byzantine";

  /// The content of the event that marks a node as starting late.
  public static final String NOT_STARTED = "not-started";

  /// The type of a service's step that suffers a delay or a fault.
  public static final String DISTURBED = "Disturbed";

  /// The contents of all events that mark a fault of a node's process.
  public static final List<String> PROCESS_FAULTS =
      List.of(PAUSED, RESUMED, FAILED, BYZANTINE, NOT_STARTED);

  /// The content as a tree, parsed on each call. A strategy's log line is always
  /// [TraceValue.Kind#TEXT], even if it looks like a record.
  public TraceValue payload() {
    return kind == Kind.LOG
        ? TraceValue.ofText(TraceValueParser.truncate(content))
        : TraceValue.parse(content);
  }

  /// Whether it is a crash that left the newest unsynced put unreadable.
  public boolean tears() {
    return kind == Kind.CRASH && content.endsWith(TORN);
  }

  /// For a crash, the numbers of the unsynced writes that survived it, from 0. Puts are numbered
  /// before appends.
  public List<Integer> survivingWrites() {
    return kind != Kind.CRASH
        ? List.of()
        : Stream.of(content.split(" "))
            .filter(it -> it.matches("\\d{1,9}"))
            .map(Integer::valueOf)
            .toList();
  }

  /// Whether it is a read of a disk, as {@link dev.faultline.sim.disk.DiskReadEvents} shows it.
  public boolean readsDisk() {
    return kind == Kind.EXECUTE && content.startsWith(READ_PREFIX);
  }

  /// Whether it is a read, write or sync, after which a visitor can cut the power.
  public boolean usesDisk() {
    return kind == Kind.WRITE || kind == Kind.SYNC || readsDisk();
  }

  /// The kinds of event. The code is part of every digest and never changes.
  public enum Kind {
    START(1),
    SEND(2),
    DELIVER(3),
    LOSE(4),
    DUPLICATE(5),
    SET_TIMER(6),
    TIMER(7),
    WRITE(8),
    SYNC(9),
    CRASH(10),
    RESTART(11),
    HEAL(12),
    LOG(13),
    /// A client makes a request.
    CLIENT(14),
    /// A node decides or emits a value.
    DECIDE(15),
    /// A property is violated.
    BREAK(16),
    /// Another step of a node, which the content describes, such as a disk read.
    EXECUTE(17),
    /// A client's request has its reply.
    COMPLETE(18),
    /// A message is held manually.
    HOLD(19),
    /// A message is delayed manually.
    DELAY(20),
    /// A partition is created manually.
    CUT(21),
    /// All manual partitions are healed.
    MEND(22),
    /// A manual crash is scheduled for a node's next sync.
    AIM(23);

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    /// Whether it belongs to no particular node, regardless of the event's `node`.
    public boolean isEverywhere() {
      return this == HEAL || this == CUT || this == MEND;
    }

    public int code() {
      return code;
    }
  }
}
