package dev.faultline.sim.value;

import org.jspecify.annotations.Nullable;

/// Visits the components of a record in order, directly from its fields. See {@link
/// RecordAccessor}.
///
/// It is a class rather than an interface because virtual calls are cheaper, and every message is
/// read.
public abstract class PayloadFieldVisitor {

  /// A `byte`, `short`, `int` or `long`, widened.
  public abstract void integer(long value);

  /// A `float` or `double`, widened.
  public abstract void real(double value);

  /// Anything else, null included; a `boolean` or `char` is boxed.
  public abstract void value(@Nullable Object value);

  /// A component whose declared type is a `String`.
  public void text(@Nullable String value) {
    value(value);
  }

  /// A component whose declared type is the record class of `accessor`.
  public void record(RecordAccessor accessor, @Nullable Object value) {
    value(value);
  }
}
