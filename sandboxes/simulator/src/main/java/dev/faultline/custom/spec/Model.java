package dev.faultline.custom.spec;

import dev.faultline.api.Payload;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Maps an exercise's records to a ready-made data type, whose consistency is checked without a
/// search. Each key is a separate object. No value may be written to a key twice: take the values
/// from a counter in a field of the spec.
public interface Model {
  /// Declares that an `operation` puts, appends, adds or enqueues `value`.
  <O extends Payload> Model write(Class<O> operation, Function<O, ?> value);

  /// Declares that the `reply` to an `operation` contains the value of a register, the value
  /// removed from a queue, or the whole set or list as a `List`.
  ///
  /// A list of strings may be read as their concatenation, if none is a prefix of another. An
  /// append may also be a read: it returns the list that ends with its own value.
  <R extends Payload> Model read(
      Class<? extends Payload> operation, Class<R> reply, Function<R, ?> value);

  /// For a list: declares that every append gets a `reply` with the offset of its value, from 0.
  <R extends Payload> Model offset(Class<R> reply, ToLongFunction<R> offset);

  /// For a list with [#offset]: declares that the read `operation` omits the values before
  /// `offset`.
  <O extends Payload> Model from(Class<O> operation, ToLongFunction<O> offset);
}
