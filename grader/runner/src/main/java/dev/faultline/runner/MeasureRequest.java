package dev.faultline.runner;

import java.util.List;

/// A request to evaluate the runner's loaded strategy on the given data; see {@link
/// dev.faultline.sim.Measurable}.
public record MeasureRequest(List<Long> data) {

  /// More is not taken.
  public static final int MAX_LENGTH = 200_000;

  public MeasureRequest {
    data = List.copyOf(data);
  }

  /// This data in a frame.
  public Frame toFrame() {
    return new Frame(Frame.Type.MEASURE, new FieldWriter().longs(data).toBytes());
  }

  /// The data that a frame carries.
  static MeasureRequest from(Frame frame) throws MalformedFrameException {
    FieldReader in = new FieldReader(frame.payload());
    MeasureRequest measure = new MeasureRequest(in.longs(MAX_LENGTH));
    in.end();
    return measure;
  }
}
