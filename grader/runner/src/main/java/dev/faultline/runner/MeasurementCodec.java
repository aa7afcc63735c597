package dev.faultline.runner;

import dev.faultline.runner.ipc.FrameFieldReader;
import dev.faultline.runner.ipc.FrameFieldWriter;
import dev.faultline.runner.ipc.MalformedFrameException;
import dev.faultline.sim.Measurement;
import java.util.ArrayList;
import java.util.List;

/// Writes and reads the measurements in a runner's report.
final class MeasurementCodec {
  /// More than a spec can declare.
  private static final int MAX_MEASUREMENTS = 1_000;

  private static final int MAX_ID_BYTES = 40;

  private MeasurementCodec() {}

  static void write(FrameFieldWriter out, List<Measurement> measurements) {
    out.integer(measurements.size());
    for (Measurement it : measurements) {
      out.string(it.property()).constant(it.metric()).string(it.nodeKind());
      out.longInteger(it.value()).longInteger(it.limit());
    }
  }

  static List<Measurement> read(FrameFieldReader in) throws MalformedFrameException {
    List<Measurement> measurements = new ArrayList<>();
    for (int left = in.integer(0, MAX_MEASUREMENTS); left > 0; left--) {
      measurements.add(
          new Measurement(
              in.string(MAX_ID_BYTES),
              in.constant(Measurement.Metric.class),
              in.string(MAX_ID_BYTES),
              in.longInteger(),
              in.longInteger()));
    }
    return measurements;
  }
}
