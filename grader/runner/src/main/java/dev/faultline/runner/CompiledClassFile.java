package dev.faultline.runner;

/// One compiled class.
///
/// @param name binary name, such as `MyAcceptor$State`
/// @param bytes not copied
@SuppressWarnings("ArrayRecordComponent") // Class files are never compared.
public record CompiledClassFile(String name, byte[] bytes, ClassProbes probes) {
  /// A class without probes.
  public CompiledClassFile(String name, byte[] bytes) {
    this(name, bytes, ClassProbes.NONE);
  }
}
