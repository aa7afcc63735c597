package dev.faultline.runner;

/// The next instruction for a runner that takes its work from the supervisor in turns. It asks with
/// [#QUESTION] and waits for this.
///
/// @param family of the job; one that the job does not have ends the work
/// @param mayShow false where an earlier failure is shown already, so that none is worth shrinking
public record JobInstruction(int family, boolean mayShow) {

  /// What a runner asks with.
  public static final Frame QUESTION = new Frame(Frame.Type.TURN, new byte[0]);

  /// Nothing is left to do.
  public static final JobInstruction OVER = new JobInstruction(Integer.MAX_VALUE, false);

  /// What gives way goes on.
  public static final JobInstruction GO_ON = new JobInstruction(0, false);

  /// The answer to a runner.
  public Frame toFrame() {
    return new Frame(Frame.Type.TURN, new FieldWriter().integer(family).bool(mayShow).toBytes());
  }

  static JobInstruction from(Frame frame) throws MalformedFrameException {
    if (frame.type() != Frame.Type.TURN) {
      throw new MalformedFrameException("a turn was due, not " + frame.type());
    }
    FieldReader fields = new FieldReader(frame.payload());
    JobInstruction turn = new JobInstruction(fields.integer(0, Integer.MAX_VALUE), fields.bool());
    fields.end();
    return turn;
  }
}
