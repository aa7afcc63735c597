package dev.faultline.api;

/// A value that may travel in a message, be set as a timer's tag, or be stored on a {@link Disk}.
///
/// Only records implement it. Their components are primitives, `String`, `byte[]`, enums, other
/// payload records, and `List`, `Set`, `Map` and `Optional` of these. Copying, size, digest and
/// rendering are derived from the fields. A record's `toString` is not used, and its `equals` and
/// `hashCode` only where it is an element of a set or a key of a map.
public interface Payload {}
