package dev.faultline.engine.web.world;

import dev.faultline.engine.web.api.HttpRequest;
import dev.faultline.engine.web.api.HttpResponse;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Topology;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceFormatter.Changes;

/// The architecture of a web role, and the state that its panel draws. One is made for each trace.
///
/// A trace has only the HTTP messages, so the state is derived from them. Both the requests and the
/// responses may contain any text.
public interface WebStateModel {

  /// A request with its response.
  ///
  /// @param client the index of the browser
  /// @param server the index of the server
  /// @param seconds the time of the current event, since 1970
  record Exchange(
      int client, int server, HttpRequest request, HttpResponse response, long seconds) {

    /// Whether the status is 2xx.
    public boolean isSuccess() {
      return response.status() / 100 == 2;
    }
  }

  Topology topology();

  /// Called when a server sends its response.
  default void responded(Exchange exchange, Changes changes) {}

  /// Called when a browser receives a response.
  default void received(Exchange exchange, Changes changes) {}

  /// Called for a [WebCluster#note], whose key starts with `note.`.
  default void noted(Sentence note, Changes changes) {}

  /// Called for every event, after the other methods.
  default void after(TraceEvent event, Changes changes) {}

  /// The first `characters` of a message's `text`, for a cell or an item. A text that starts with
  /// `@` is quoted, since it would be read as a message key.
  static String excerpt(String text, int characters) {
    String start = text.length() <= characters ? text : text.substring(0, characters) + "…";
    return start.startsWith("@") ? "“" + start + "”" : start;
  }
}
