package dev.faultline.testing.changed;

/// A node of the [DependencyGraph]: a whole source file, or the methods of one name in it.
///
/// @param source the path from the project's root
/// @param method empty for the whole file
record CodeUnit(String source, String method) {

  static CodeUnit ofFile(String source) {
    return new CodeUnit(source, "");
  }
}
