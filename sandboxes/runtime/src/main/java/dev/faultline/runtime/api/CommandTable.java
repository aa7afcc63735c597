package dev.faultline.runtime.api;

import dev.faultline.api.Payload;
import java.util.List;
import java.util.function.Function;

/// The commands of a cluster, as a [CommandMapping] declares them.
public interface CommandTable {
  /// Adds a command, whose name is not case-sensitive.
  ///
  /// @param parser gets the arguments after the name, with one `char` for each byte. The message of
  ///   an `IllegalArgumentException` becomes an error reply, and aborts an open transaction
  void add(String name, int minArguments, int maxArguments, Function<List<String>, Command> parser);

  /// Allows more than one operation between `MULTI` and `EXEC`.
  ///
  /// @param combine makes one atomic operation of two or more
  /// @param split turns its result into a result for each of them
  void transactions(
      Function<List<Payload>, Payload> combine, Function<Payload, List<? extends Payload>> split);

  /// Whether a client in the spec sends `operation`.
  boolean declares(Class<? extends Payload> operation);

  /// The names of the nodes of `kind`, in the order of their indices.
  List<String> nodeNames(String kind);
}
