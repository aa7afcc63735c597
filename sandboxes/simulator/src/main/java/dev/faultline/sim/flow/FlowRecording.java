package dev.faultline.sim.flow;

import dev.faultline.sim.Sentence;
import java.util.List;
import java.util.Optional;

/// A recording of a flow for display: its stations, their state over time, and the paths of sampled
/// requests.
///
/// @param millis the planned duration
/// @param frames [#FRAMES] of equal length; fewer where the run ended early
/// @param samples one request of every `sampleInterval`, and some of those that show the failure
/// @param totals the statistics of all requests
/// @param failure the violation, or why the run ended early; empty if it passed
public record FlowRecording(
    int millis,
    List<Station> stations,
    List<Frame> frames,
    List<SampledRequest> samples,
    int sampleInterval,
    RequestStatistics totals,
    Optional<Failure> failure) {

  public static final int FRAMES = 100;

  public FlowRecording {
    stations = List.copyOf(stations);
    frames = List.copyOf(frames);
    samples = List.copyOf(samples);
  }

  /// A copy with one request in `newInterval`. Equal arrivals give the same sample.
  ///
  /// @param newInterval at least [#sampleInterval]
  /// @param keepMarked whether to keep and mark the requests that show the failure
  public FlowRecording downsampled(int newInterval, boolean keepMarked) {
    List<SampledRequest> sampled =
        samples.stream()
            .map(it ->
                keepMarked
                    ? it
                    : new SampledRequest(
                        it.arrivedMillis,
                        it.endedMillis,
                        it.outcome,
                        false,
                        it.maxSampleInterval,
                        it.hops))
            .filter(it -> it.isMarked || it.maxSampleInterval >= newInterval)
            .toList();
    return new FlowRecording(millis, stations, frames, sampled, newInterval, totals, failure);
  }

  /// How many calls came to the last station, frame by frame.
  public List<Integer> receivedByLast() {
    return frames.stream().map(frame -> frame.gauges().getLast().received()).toList();
  }

  /// A station.
  ///
  /// @param column from 0, where requests come from
  public record Station(Sentence name, int column) {}

  /// A time interval.
  ///
  /// @param arrived the number of arrivals
  /// @param ended the statistics of the requests that ended in it
  /// @param gauges by station
  public record Frame(int arrived, RequestStatistics ended, List<Gauge> gauges) {

    public Frame {
      gauges = List.copyOf(gauges);
    }
  }

  /// A station at the end of a frame.
  ///
  /// @param workers 0 where it only passes calls on
  /// @param busyPercent how much of the frame its workers were busy
  /// @param received how many calls came in the frame
  /// @param health as [QueueingStationHealth#word]
  /// @param badge a key, or empty
  public record Gauge(
      int workers, int busyPercent, int waiting, int received, String health, String badge) {}

  /// A sampled request, drawn as a dot.
  ///
  /// @param isMarked whether it shows the failure
  /// @param maxSampleInterval the largest `sampleInterval` at which it is sampled
  /// @param hops its calls; empty if it ended on arrival
  public record SampledRequest(
      int arrivedMillis,
      int endedMillis,
      CallOutcome outcome,
      boolean isMarked,
      int maxSampleInterval,
      List<Hop> hops) {

    public SampledRequest {
      hops = List.copyOf(hops);
    }
  }

  /// A call from one station to another, by index.
  ///
  /// @param beganMillis when a worker took it; `endedMillis` where none had by then
  /// @param endedMillis when its caller got the outcome
  public record Hop(
      int from, int to, int sentMillis, int beganMillis, int endedMillis, CallOutcome outcome) {}

  /// What went wrong in a run, and when.
  ///
  /// @param property the violated property's id; empty where the run was stopped
  public record Failure(String property, int atMillis, Sentence message) {}
}
