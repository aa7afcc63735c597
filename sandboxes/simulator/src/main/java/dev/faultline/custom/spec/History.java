package dev.faultline.custom.spec;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;
import java.util.List;

/// What has happened in a run so far.
public interface History {
  /// The events whose value is a `type`, oldest first. In an invariant, these are the events before
  /// the one being checked. Each call scans the whole history, so keep totals in fields.
  <T extends Payload> List<Event<T>> events(Class<T> type);

  /// How often `node` has crashed so far.
  int crashes(NodeId node);

  /// The name that learners see, such as `replica2`.
  String name(NodeId node);

  /// Names an earlier event that the violation is about. Call it before `fail`, for up to eight
  /// events. The learner is shown what led to each.
  default void cite(Event<?> event) {}

  /// Reports that the property is violated, in plain text for the learner. The first report counts.
  void fail(String message);

  /// The same with a message in each language.
  void fail(String english, String chinese);
}
