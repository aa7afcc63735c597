package dev.faultline.engine.cache.edge.http;

import dev.faultline.engine.cache.api.EdgeRequest;
import dev.faultline.sim.Meter;
import dev.faultline.sim.Misuse;
import java.util.Optional;

/// A request as an edge is handed it.
///
/// @param id tells it from all others; what `with` makes of it has the same
public record Request(int id, String method, String url, Fields fields) implements EdgeRequest {

  /// The most characters of a header that is set, and the most headers.
  static final int MOST = 1_000;

  @Override
  public Optional<String> header(String name) {
    Meter.tick(fields.size());
    return fields.get(Misuse.given("header", name));
  }

  @Override
  public Request with(String name, String value) {
    int length = Misuse.given("with", name).length() + Misuse.given("with", value).length();
    if (length > MOST || fields.size() > MOST || value.contains(Fields.BETWEEN)) {
      throw new Misuse("edge-header", "with: the header is too long, or has ' | ' in it", MOST);
    }
    Meter.array(fields.size(), Long.BYTES);
    return new Request(id, method, url, fields.with(name, value));
  }

  /// Whether its method is `GET`.
  public boolean isGet() {
    return method.equals("GET");
  }
}
