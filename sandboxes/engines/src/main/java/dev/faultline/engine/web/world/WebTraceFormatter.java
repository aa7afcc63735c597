package dev.faultline.engine.web.world;

import dev.faultline.engine.web.api.HttpRequest;
import dev.faultline.engine.web.http.HttpMessageCodec;
import dev.faultline.sim.FigureLabeler;
import dev.faultline.sim.Sentence;
import dev.faultline.sim.Trace;
import dev.faultline.sim.TraceEvent;
import dev.faultline.sim.TraceFormatter;
import dev.faultline.sim.TraceValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Labels requests as `GET /orders` and responses as `401 Unauthorized`. The node `shop2` has the
/// role key `role.shop`.
public final class WebTraceFormatter implements TraceFormatter {

  private static final int MAX_BRIEF_CHARACTERS = 80;

  private final Function<HttpRequest, String> detail;

  /// @param detail a word or two to add to a request's label, such as `nc=1`; may be empty
  public WebTraceFormatter(Function<HttpRequest, String> detail) {
    this.detail = detail;
  }

  @Override
  public String role(String node) {
    return "role." + node.replaceAll("[0-9]+$", "");
  }

  @Override
  public String brief(TraceEvent event, TraceValue payload) {
    String brief =
        message(event)
            .or(() -> HttpTraceEventReader.note(event).map(note -> note.arguments().getFirst()))
            .orElse(event.content());
    return brief.length() <= MAX_BRIEF_CHARACTERS
        ? brief
        : brief.substring(0, MAX_BRIEF_CHARACTERS) + "…";
  }

  /// Sentences are in the third person, so the node `you` is called by its role.
  @Override
  public Sentence says(TraceEvent event, Sentence standard) {
    List<String> arguments = new ArrayList<>(standard.arguments());
    arguments.subList(0, 2).replaceAll(node -> node.equals("you") ? "@role.you" : node);
    return new Sentence(standard.key(), arguments);
  }

  @Override
  public FigureLabeler figureLabeler(Trace trace) {
    return (event, figure) ->
        HttpTraceEventReader.note(event)
            .ifPresent(note -> figure.label(note.key(), note.arguments().getFirst()));
  }

  private Optional<String> message(TraceEvent event) {
    return HttpTraceEventReader.request(event)
        .map(RequestMessage::request)
        .map(it -> (it.method() + " " + it.url().path() + " " + detail.apply(it)).strip())
        .or(() ->
            HttpTraceEventReader.response(event)
                .map(it -> HttpMessageCodec.status(it.response().status())));
  }
}
