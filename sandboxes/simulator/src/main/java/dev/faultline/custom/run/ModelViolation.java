package dev.faultline.custom.run;

import dev.faultline.sim.value.PayloadValues;
import java.util.List;
import java.util.stream.Stream;

/// Ends the check of a reply that a ready-made model cannot explain.
final class ModelViolation extends RuntimeException {
  private final String key;
  private final List<String> values;

  /// The values that the message names.
  final transient List<Object> named;

  /// @param key the message key after `custom.`
  /// @param values the message's arguments after the caller, the request and the reply
  ModelViolation(String key, Object... values) {
    super(key, null, false, false);
    this.key = key;
    named = List.of(values);
    this.values = Stream.of(values).map(ModelViolation::render).toList();
  }

  /// An author's key or value as text. It need not be a valid part of a payload.
  static String render(Object value) {
    try {
      return PayloadValues.describe(value);
    } catch (IllegalArgumentException _) {
      return value.getClass().getSimpleName();
    }
  }

  void report(HistoryEvent<?> reply, RunHistory history) {
    Stream<String> call =
        Stream.of(
            history.name(reply.node()), render(reply.request().value()), render(reply.value()));
    history.report(key, Stream.concat(call, values.stream()).toArray());
  }
}
