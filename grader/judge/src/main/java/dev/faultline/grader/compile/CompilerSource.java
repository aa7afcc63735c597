package dev.faultline.grader.compile;

/// A source file to compile.
///
/// @param name for messages alone, such as `MyAcceptor.java`
public record CompilerSource(String name, String text) {}
