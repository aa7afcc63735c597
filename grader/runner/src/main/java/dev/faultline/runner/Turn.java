package dev.faultline.runner;

/// What a runner that works in turns is to do next. It asks with [#QUESTION] and waits for this.
///
/// @param family of the job; one that the job does not have ends the work
/// @param mayShow false where an earlier failure is shown already, so that none is worth shrinking
public record Turn(int family, boolean mayShow) {

  /// What a runner asks with.
  public static final Frame QUESTION = new Frame(Frame.Type.TURN, new byte[0]);

  /// Nothing is left to do.
  public static final Turn OVER = new Turn(Integer.MAX_VALUE, false);

  /// What gives way goes on.
  public static final Turn GO_ON = new Turn(0, false);

  /// The answer to a runner.
  public Frame toFrame() {
    return new Frame(Frame.Type.TURN, new FieldWriter().integer(family).bool(mayShow).toBytes());
  }

  static Turn from(Frame frame) throws MalformedFrameException {
    if (frame.type() != Frame.Type.TURN) {
      throw new MalformedFrameException("a turn was due, not " + frame.type());
    }
    FieldReader fields = new FieldReader(frame.payload());
    Turn turn = new Turn(fields.integer(0, Integer.MAX_VALUE), fields.bool());
    fields.end();
    return turn;
  }
}
