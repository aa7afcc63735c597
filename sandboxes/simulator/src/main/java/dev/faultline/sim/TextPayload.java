package dev.faultline.sim;

/// An engine's message that a trace records as its own text. Other payloads are rendered from their
/// fields and truncated, which would cut off an HTTP message.
public interface TextPayload extends ImmutablePayload {

  /// The content of the trace event, of at most 20,000 characters.
  String text();
}
