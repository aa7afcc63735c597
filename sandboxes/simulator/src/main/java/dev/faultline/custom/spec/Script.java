package dev.faultline.custom.spec;

import dev.faultline.api.NodeId;
import dev.faultline.api.Payload;

/// Specific operations and faults. Times are in milliseconds, and at most one hour.
public interface Script {
  /// Makes a client request `operation`, or passes it to a locally called node.
  Script request(long atMillis, NodeId caller, Payload operation);

  /// Loses message number `index`, from 0, of those from `from` to `to` whose record is named
  /// `type`. Clients send a `Request` and receive a `Reply`.
  Script lose(String type, NodeId from, NodeId to, int index);

  /// Delays one message, selected as in [#lose].
  Script delay(String type, NodeId from, NodeId to, int index, long millis);

  Script crash(NodeId node, long atMillis, long downMillis);

  /// Separates `group` from all other nodes.
  Script partition(long atMillis, long millis, NodeId... group);

  /// Drops the messages from `from` to `to`. The other direction still works.
  default Script cut(NodeId from, NodeId to, long atMillis, long millis) {
    throw new UnsupportedOperationException("Script.cut is not implemented");
  }

  /// Suspends the process of `node`.
  default Script pause(NodeId node, long atMillis, long millis) {
    throw new UnsupportedOperationException("Script.pause is not implemented");
  }

  /// Makes `node` run the first program that [ScenarioBuilder#byzantine] has declared for its kind.
  default Script byzantine(NodeId node) {
    throw new UnsupportedOperationException("Script.byzantine is not implemented");
  }

  /// Keeps `node` down until its first start at `atMillis`.
  default Script startLate(NodeId node, long atMillis) {
    throw new UnsupportedOperationException("Script.startLate is not implemented");
  }

  /// Crashes `node`, which never restarts.
  default Script failPermanently(NodeId node, long atMillis) {
    throw new UnsupportedOperationException("Script.failPermanently is not implemented");
  }
}
